public import Events
public import Kernel

/// What one day is for a class or a pupil: whether it is a school day, where the lessons are, and who is expected at school.
public struct LearningDay: Sendable, Equatable {
    public enum Lessons: Sendable, Equatable {
        /// The day is a weekend, a day off or a day of holidays.
        case noSchoolDay
        /// The day is a school day, but every lesson of it is cancelled.
        case cancelled
        /// The lessons are held remotely.
        case remote
        /// The pupil is taught at home.
        case atHome
        /// The lessons are held at the school.
        case atSchool
    }

    public let lessons: Lessons
    /// The period that keeps the pupils at home on this day, or lets them stay there. A period includes its weekends.
    public let homePeriod: HomePeriod?

    /// Whether a pupil who is taught at home has individual subjects. He then takes his other subjects as any classmate does (HM-7).
    public internal(set) var hasOwnLessons: Bool = false

    /// The class's usual week if it has no timetable on this day. A day without known lessons is then no day without lessons (BS-3).
    public internal(set) var routine: ClassRoutine?

    /// Whether the class has lessons, at school or remote, that no timetable lists.
    public var isTaughtWithoutTimetable: Bool { routine != nil && (lessons == .atSchool || lessons == .remote) }

    /// Whether a pupil is taught at home and has no individual subject yet, so that he only follows his class's topics and homework.
    public var followsClassFromHome: Bool { lessons == .atHome && !hasOwnLessons }

    public var isSchoolDay: Bool { lessons != .noSchoolDay }

    /// Whether lessons are held and recorded, in whatever place.
    public var hasLessons: Bool { lessons != .noSchoolDay && lessons != .cancelled }

    /// Whether the pupils are expected at the gate and in the canteen, so that one who does not come is missed.
    public var isExpectedAtSchool: Bool { lessons == .atSchool && homePeriod == nil }

    /// Whether a home period or the cancelling of all lessons takes the day's meals off (HM-2, HM-4).
    ///
    /// An ordinary weekend or day off does not count, so a kitchen that has a menu for such a day keeps its own rule.
    public var areMealsOff: Bool { lessons == .cancelled || homePeriod != nil }
}

extension ClassRoutine {
    /// Nobody says when the day of a class without a timetable ends, so it may last until a second shift goes home.
    public static let usualLatestEnd: TimeOfDay = TimeOfDay.midnight.adding(minutes: 19 * 60)

    /// The latest end of this class's day. An evening class has four hours from its start.
    public var latestEnd: TimeOfDay { max(Self.usualLatestEnd, (start ?? .midnight).adding(minutes: 4 * 60)) }
}
