public import Events
public import Foundation
public import Kernel

/// What the rules of a pupil's day need to know of a lesson.
public struct LessonOutline: Sendable, Equatable, ClassLesson {
    public let id: UUID?
    /// Nil in a copy that an older version has stored.
    public let subject: String?
    /// The group that has the lesson; nil for the whole class.
    public let groupID: UUID?

    public init(id: UUID?, subject: String?, groupID: UUID?) {
        self.id = id
        self.subject = subject
        self.groupID = groupID
    }

    public var outline: LessonOutline { self }
}

/// A lesson as a service keeps it.
public protocol ClassLesson: Sendable {
    var outline: LessonOutline { get }
}

extension LessonSlot: ClassLesson {
    public var outline: LessonOutline { LessonOutline(id: lessonID, subject: subject, groupID: groupID) }
}

/// The groups in which a pupil learns on one day.
public protocol GroupsOfDay: Sendable {
    func isMember(of group: UUID) -> Bool
    /// Whether he is in one of the groups into which his class is divided for a subject.
    func hasGroup(for subject: String) -> Bool
}

extension GroupsOfDay {
    /// Whether a group's lesson is his; a nil group is the whole class.
    ///
    /// A pupil who is in no group of a divided subject has the lessons of all its groups: an extra lesson is safer than a false free hour.
    public func hasLesson(in subject: String?, of group: UUID?) -> Bool {
        guard let group, !isMember(of: group) else { return true }
        return subject.map { !hasGroup(for: $0) } ?? false
    }
}

/// The result of `Directory.groups(beside:on:in:)` for one pupil.
extension Dictionary: GroupsOfDay where Key == UUID, Value == String {
    public func isMember(of group: UUID) -> Bool { self[group] != nil }
    public func hasGroup(for subject: String) -> Bool { values.contains(subject) }
}

/// A pupil's day: his places, his groups, his own lessons and his excused hours. [The README](../README.md) has the rules.
public struct DayOfPupil<Lesson: ClassLesson>: Sendable {
    /// What a service knows of one class on the day.
    public struct ClassFacts {
        /// The lessons that are held, of all the class's groups.
        let lessons: [Lesson]
        let groups: any GroupsOfDay
        let calendar: SchoolDays

        public init(lessons: [Lesson], groups: any GroupsOfDay, calendar: SchoolDays) {
            self.lessons = lessons
            self.groups = groups
            self.calendar = calendar
        }
    }

    /// The pupil's share of one class's day.
    public struct Part: Sendable {
        public let place: DayPlaces.Place
        public let groups: any GroupsOfDay
        /// The lessons of the whole class and of his groups, without those that his own curriculum takes him out of.
        public let lessons: [Lesson]
        public let learning: LearningDay
        /// Whether he has a mark, an absence or a lateness in one of the lessons.
        public let isNoted: Bool
        /// Whether the lessons are his. If not, he may still keep to their hours.
        public fileprivate(set) var isOwn: Bool = true
    }

    public let places: DayPlaces
    /// The class in which he finishes the day, unless it is the ordered one.
    public let former: Part?
    /// The class that the orders give him.
    public let ordered: Part?
    public let excused: [ExcusedHours]

    /// Works out a day from the facts that a service has.
    ///
    /// - Parameters:
    ///   - seenAt: the schools whose gates or tills have seen him on this day.
    ///   - noted: the lessons in which he has a mark, an absence or a lateness.
    ///   - facts: returns a class's lessons with the groups that he has on the given day. In a former class that is the day before.
    public init(
        _ places: DayPlaces, seenAt: Set<UUID> = [], noted: Set<UUID> = [], notes: [ExcusedHours.Note] = [],
        facts: (_ place: DayPlaces.Place, _ groupsOn: Day) throws -> ClassFacts
    ) rethrows {
        let day: Day = places.day
        let began: DayPlaces.Finishing? = places.began(seenAt: seenAt).flatMap { $0.place == places.ordered ? nil : $0 }
        let next: (place: DayPlaces.Place, facts: ClassFacts)? = try places.ordered.map { ($0, try facts($0, day)) }
        var former: Part? = try began.map { Self.part(of: places, in: $0.place, try facts($0.place, day - 1), noted) }
        var ordered: Part? = next.map { Self.part(of: places, in: $0.place, $0.facts, noted) }
        if let began, let left = former {
            let isNotedInNew: Bool = next?.facts.lessons.contains { $0.outline.id.map(noted.contains) == true } == true
            let isFree: Bool = left.lessons.isEmpty && !left.learning.isTaughtWithoutTimetable
            if began.move == .correction || places.opensSchoolYear || began.move == .classChange && isFree {
                former?.isOwn = false
            } else if began.move != .classChange {
                ordered?.isOwn = isNotedInNew
            } else if let next, !next.facts.calendar.isShift(of: next.place.classID, laterThan: left.place.classID, on: day) {
                ordered?.isOwn = isNotedInNew
                // Without an entry in the former class, an order of the early morning has sent him straight to the new one.
                former?.isOwn = left.isNoted || !isNotedInNew
            }
        }
        self.places = places
        self.former = former
        self.ordered = ordered
        excused = notes.map { ExcusedHours($0, on: places) }
    }

    /// Whether the lessons of both classes are his.
    public var isInBoth: Bool { former?.isOwn == true && ordered?.isOwn == true }

    /// His lessons in the ordered class, without a joint lesson that is among his lessons in the former class.
    public var lessonsInOrdered: [Lesson] {
        guard let ordered, ordered.isOwn else { return [] }
        guard let former, former.isOwn else { return ordered.lessons }
        let joint: Set<UUID> = Set(former.lessons.compactMap(\.outline.id))
        return ordered.lessons.filter { $0.outline.id.map(joint.contains) != true }
    }

    /// His own lessons, those of the former class first.
    public var lessons: [Lesson] { (former.flatMap { $0.isOwn ? $0.lessons : nil } ?? []) + lessonsInOrdered }

    private static func part(of places: DayPlaces, in place: DayPlaces.Place, _ facts: ClassFacts, _ noted: Set<UUID>) -> Part {
        let own: [Lesson] = facts.lessons.filter {
            facts.calendar.curricula.gives($0.outline, to: places.pupilID, in: facts.groups, on: places.day)
        }
        return Part(
            place: place, groups: facts.groups, lessons: own,
            learning: facts.calendar.learningDay(places.day, of: place.classID, pupil: places.pupilID),
            isNoted: own.contains { $0.outline.id.map(noted.contains) == true })
    }
}

extension Curricula {
    /// Whether a lesson of a pupil's class is his, by his own curriculum and his groups.
    public func gives(_ lesson: LessonOutline, to pupil: UUID, in groups: some GroupsOfDay, on day: Day) -> Bool {
        if let subject = lesson.subject, exempts(pupil, from: subject, in: lesson.groupID, on: day) { return false }
        return groups.hasLesson(in: lesson.subject, of: lesson.groupID)
    }
}

extension SchoolDays {
    fileprivate func isShift(of schoolClass: UUID, laterThan other: UUID, on day: Day) -> Bool {
        shift(of: schoolClass, on: day) > shift(of: other, on: day)
    }
}
