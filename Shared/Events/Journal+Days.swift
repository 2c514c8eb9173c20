public import Foundation
public import Kernel

/// The first and last day of a term.
public struct TermDays: Codable, Sendable, Equatable {
    public let first: Day
    public let last: Day

    public init(first: Day, last: Day) {
        self.first = first
        self.last = last
    }
}

/// Days that concern only some classes, such as the Saturdays of a six-day week.
public struct DaysOfClasses: Codable, Sendable, Equatable {
    public let classIDs: [UUID]
    public let days: [Day]

    public init(classIDs: [UUID], days: [Day]) {
        self.classIDs = classIDs
        self.days = days
    }
}

/// The week of a class between two dates on which it has no timetable (BS-3).
public struct ClassRoutine: Codable, Sendable, Equatable {
    public let classID: UUID
    /// The weekdays on which the class learns, with 1 for Monday. They are Monday to Friday until the school enters others.
    public let weekdays: [Int]
    /// When the class's day usually begins; nil if the school has not said, and then no missing entry is reported.
    public let start: TimeOfDay?
    /// The first and the last day on which this holds; nil for no bound.
    public let first: Day?
    public let last: Day?

    public init(classID: UUID, weekdays: [Int] = [1, 2, 3, 4, 5], start: TimeOfDay? = nil, first: Day? = nil, last: Day? = nil) {
        self.classID = classID
        self.weekdays = weekdays
        self.start = start
        self.first = first
        self.last = last
    }

    public func holds(on day: Day) -> Bool { (first ?? day) <= day && day <= (last ?? day) }
}

/// Which days are school days for which classes: Monday to Friday within the terms, with lists of exceptions.
///
/// It also says who stays at home on which days, who takes which subject apart from his class, and in which shift a class learns.
public struct SchoolDaysChanged: VersionedEvent {
    public static let name = "journal.school-days.changed.v1"

    public let schoolID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The terms, sorted by their first day.
    public let terms: [TermDays]
    /// Days on which no class has lessons, except those that `classDays` names.
    public let daysOff: [Day]
    /// Days on which every class has lessons, even at a weekend or between terms.
    public let workingDays: [Day]
    /// Days on which only some classes have lessons.
    public let classDays: [DaysOfClasses]
    /// The periods at home of this school year, the one before and all later ones, without the withdrawn; nil when there are none.
    public let homePeriods: [HomePeriod]?
    /// The school days on which single changes have cancelled all of a class's lessons, however far ahead; nil when there are none.
    public let cancelledDays: [DaysOfClasses]?
    /// The shifts of classes. The last rule that holds counts, and a class without one is in the first shift; nil when there are none.
    public let shifts: [ShiftOfClasses]?
    /// The subjects that pupils take apart from their classes, in the same years as `homePeriods`; nil when there are none.
    public let ownSubjects: [OwnSubject]?
    /// The classes without a timetable. Their Saturdays are in `classDays` too; nil when there are none, and from an older publisher.
    public let routines: [ClassRoutine]?
    /// When Journal published this version; nil from an older publisher.
    public let at: Date?
    public let ended: Bool

    public init(
        schoolID: UUID, version: Int64, terms: [TermDays], daysOff: [Day] = [], workingDays: [Day] = [], classDays: [DaysOfClasses] = [],
        homePeriods: [HomePeriod]? = nil, cancelledDays: [DaysOfClasses]? = nil, shifts: [ShiftOfClasses]? = nil,
        ownSubjects: [OwnSubject]? = nil, routines: [ClassRoutine]? = nil, at: Date? = nil, ended: Bool = false
    ) {
        self.schoolID = schoolID
        self.version = version
        self.terms = terms
        self.daysOff = daysOff
        self.workingDays = workingDays
        self.classDays = classDays
        self.homePeriods = homePeriods
        self.cancelledDays = cancelledDays
        self.shifts = shifts
        self.ownSubjects = ownSubjects
        self.routines = routines
        self.at = at
        self.ended = ended
    }

    public var aggregate: UUID { schoolID }

    public static var example: SchoolDaysChanged {
        let monday = Example.day.monday
        return SchoolDaysChanged(
            schoolID: Example.school, version: 2, terms: [TermDays(first: monday, last: Example.lastDay)], daysOff: [monday + 7],
            workingDays: [monday + 5], classDays: [DaysOfClasses(classIDs: [Example.schoolClass], days: [monday + 12])],
            homePeriods: [
                HomePeriod(
                    id: Example.homePeriod, kind: .mayStayHome, first: monday + 1, last: monday + 2, classIDs: [Example.otherClass],
                    shift: 1, pupilID: nil, reason: "Мороз", order: "№ 112 от 16.11.2026", changedAt: Example.moment),
                HomePeriod(
                    id: Example.ownHomePeriod, kind: .taughtAtHome, first: monday + 14, last: Example.lastDay,
                    pupilID: Example.otherChild, changedAt: Example.moment),
            ],
            cancelledDays: [DaysOfClasses(classIDs: [Example.schoolClass], days: [monday + 9])],
            shifts: [ShiftOfClasses(classIDs: [Example.schoolClass], shift: 2, weekdays: [2, 4], first: monday, last: Example.lastDay)],
            ownSubjects: [
                OwnSubject(
                    pupilIDs: [Example.otherChild], classID: Example.schoolClass, subject: "Алгебра", way: .individually,
                    groupID: Example.group, first: monday + 14, last: Example.lastDay)
            ],
            routines: [ClassRoutine(classID: Example.otherClass, start: TimeOfDay("08:30"), first: monday, last: Example.lastDay)],
            at: Example.moment, ended: false)
    }
}
