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

/// Days on which only some classes have lessons, such as the Saturdays of a six-day week.
public struct DaysOfClasses: Codable, Sendable, Equatable {
    public let classIDs: [UUID]
    public let days: [Day]

    public init(classIDs: [UUID], days: [Day]) {
        self.classIDs = classIDs
        self.days = days
    }
}

/// Which days are school days for which classes: Monday to Friday within the terms, with three lists of exceptions.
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
    public let classDays: [DaysOfClasses]
    public let ended: Bool

    public init(
        schoolID: UUID, version: Int64, terms: [TermDays], daysOff: [Day] = [], workingDays: [Day] = [], classDays: [DaysOfClasses] = [],
        ended: Bool = false
    ) {
        self.schoolID = schoolID
        self.version = version
        self.terms = terms
        self.daysOff = daysOff
        self.workingDays = workingDays
        self.classDays = classDays
        self.ended = ended
    }

    public var aggregate: UUID { schoolID }

    public static var example: SchoolDaysChanged {
        let monday = Example.day.monday
        return SchoolDaysChanged(
            schoolID: Example.school, version: 2, terms: [TermDays(first: monday, last: Example.lastDay)], daysOff: [monday + 7],
            workingDays: [monday + 5], classDays: [DaysOfClasses(classIDs: [Example.schoolClass], days: [monday + 12])], ended: false)
    }
}
