import Foundation

/// Everything that a school's week must hold: the subject of the check, and the problem that the composer solves.
///
/// It needs no database and names no person. Where its lessons stand, a ``WeekPlacement`` says.
struct SchoolWeek: Codable, Sendable, Equatable {
    /// A lesson number on a weekday. Its clock time depends on the class.
    struct Hour: Codable, Sendable, Hashable, Comparable {
        /// 1 for Monday.
        var weekday: Int
        var number: Int

        static func < (one: Hour, other: Hour) -> Bool { (one.weekday, one.number) < (other.weekday, other.number) }
    }

    /// A stretch of a weekday, in minutes after midnight; by default the whole day.
    struct Span: Codable, Sendable, Hashable {
        var weekday: Int
        var starts: Int = 0
        var ends: Int = 24 * 60

        func overlaps(_ other: Span) -> Bool { weekday == other.weekday && starts < other.ends && other.starts < ends }
    }

    /// The clock time of a lesson number, in minutes after midnight.
    struct Bell: Codable, Sendable, Hashable {
        var number: Int
        var starts: Int
        var ends: Int
    }

    /// A weekday on which a class learns.
    struct StudyDay: Codable, Sendable, Hashable {
        var weekday: Int
        var shift: Int = 1
        /// The hours that the class can use, sorted by number.
        var bells: [Bell]

        /// The number with which the day must begin. A lesson 0 is optional.
        var firstNumber: Int { bells.first { $0.number > 0 }?.number ?? 1 }
    }

    struct SchoolClass: Codable, Sendable, Equatable {
        var id: UUID
        /// The name that pages show, such as `5 «А»`.
        var name: String
        var grade: Int
        /// Sorted by weekday.
        var days: [StudyDay]
        var building: UUID?
        /// The distinct sets of subgroups that its pupils attend; empty while nobody is placed.
        var pupilSets: [Set<UUID>] = []
        /// The days that have only «внеурочная деятельность». They raise no limit, and no other lesson is placed on them.
        var extraDays: [StudyDay] = []

        func day(_ weekday: Int) -> StudyDay? { days.first { $0.weekday == weekday } ?? extraDays.first { $0.weekday == weekday } }

        /// Returns the clock time of an hour; nil if the class has no such day or bell.
        func span(of hour: Hour) -> Span? {
            let bell: Bell? = day(hour.weekday)?.bells.first { $0.number == hour.number }
            return bell.map { Span(weekday: hour.weekday, starts: $0.starts, ends: $0.ends) }
        }
    }

    /// Where a lesson stands: its first hour and its rooms.
    struct Place: Codable, Sendable, Hashable {
        var hour: Hour
        var rooms: [String] = []
    }

    /// One weekly lesson of one group. Its index in ``SchoolWeek/lessons`` identifies it.
    struct Lesson: Codable, Sendable, Equatable {
        /// The group that learns; for a whole class, the class.
        var group: UUID
        /// The classes from which its pupils come. It follows the bells of the first.
        var classes: [UUID]
        /// What the classes are divided by, usually a subject; nil if all their pupils attend. Groups of one division share no pupil.
        var division: String?
        var subject: String
        var teachers: [UUID] = []
        /// The rooms of which it needs one; empty if it needs none.
        var roomChoices: [String] = []
        /// The difficulty of one hour.
        var points: Int = 0
        /// How many hours in a row it takes: 2 for a double.
        var length: Int = 1
        var weeks: WeekMask = .everyWeek
        /// Whether it counts toward its classes' limits. «Внеурочная деятельность» does not.
        var counts: Bool = true
        var isSport: Bool = false
        /// Nil unless it is mathematics or Russian.
        var core: CoreSubject?
        /// Whether it may stand right beside another lesson of its subject, and so form a double.
        var mayDouble: Bool = false
        /// Lessons with one value begin at one hour: the groups of a division, or lessons that alternate by weeks.
        var tie: Int?
        /// Lessons with one value sit together, as a класс-комплект does, and take no teacher or room from each other.
        var meeting: Int?
        /// Where it must stay.
        var pinned: Place?
        /// Where the present timetable has it.
        var present: Place?
    }

    /// A time at which a teacher can take no lesson.
    struct Block: Codable, Sendable, Hashable {
        var teacher: UUID
        var span: Span
        /// Whether the teacher asked for it. Otherwise the teacher is at work then, as in an individual lesson or a club.
        var isWish: Bool = true
    }

    /// The weekly hours that the curriculum gives a group in a subject.
    struct Demand: Codable, Sendable, Equatable {
        var group: UUID
        var classes: [UUID]
        var subject: String
        /// A lesson in every second week is half an hour.
        var hours: Double
    }

    var classes: [SchoolClass]
    var lessons: [Lesson]
    var blocks: [Block] = []
    /// The curriculum. The hours of a class without any demand are not compared.
    var demands: [Demand] = []
    /// How many lessons a room takes at once, where that is more than one.
    var roomCapacities: [String: Int] = [:]
    var norms: WeekNorms = WeekNorms()

    /// The lessons as the present timetable has them.
    var presentPlacement: WeekPlacement { WeekPlacement(places: lessons.map(\.present)) }

    func schoolClass(_ id: UUID) -> SchoolClass? { classes.first { $0.id == id } }
}

extension WeekMask: Codable {
    init(from decoder: any Decoder) throws { self = try WeekMask(String(from: decoder)) ?? .everyWeek }

    func encode(to encoder: any Encoder) throws { try text.encode(to: encoder) }

    /// The share of the weeks in which a lesson is held.
    var share: Double { Double(text.utf8.count { $0 == UInt8(ascii: "1") }) / Double(text.utf8.count) }
}
