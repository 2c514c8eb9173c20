public import Foundation
public import Kernel

/// When a lesson begins and ends.
public struct BellTime: Codable, Sendable, Equatable {
    /// The school shift, counted from 1.
    public let shift: Int
    /// The lesson's number in the day.
    public let number: Int
    public let startsAt: TimeOfDay
    public let endsAt: TimeOfDay

    public init(shift: Int, number: Int, startsAt: TimeOfDay, endsAt: TimeOfDay) {
        self.shift = shift
        self.number = number
        self.startsAt = startsAt
        self.endsAt = endsAt
    }
}

/// Days without lessons.
public struct SchoolHolidays: Codable, Sendable, Equatable {
    public let first: Day
    public let last: Day
    /// What the school calls a day off; none for the holidays between its terms.
    public let name: String?

    public init(first: Day, last: Day, name: String? = nil) {
        self.first = first
        self.last = last
        self.name = name
    }
}

/// A day on which other bells ring than usual, such as a short day before a holiday.
public struct ChangedBells: Codable, Sendable, Equatable {
    public let day: Day
    /// What the school calls these bells.
    public let name: String
    /// The classes whose lessons they move; a shift may keep its usual bells.
    public let classIDs: [UUID]

    public init(day: Day, name: String, classIDs: [UUID]) {
        self.day = day
        self.name = name
        self.classIDs = classIDs
    }
}

/// The usual bells and the holidays of a school year, as a school announces them publicly.
public struct SchoolHoursChanged: VersionedEvent {
    public static let name = "journal.school-hours.changed.v1"

    public let schoolID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The lesson times, sorted by shift and number.
    public let bells: [BellTime]
    /// The holidays, in calendar order.
    public let holidays: [SchoolHolidays]
    /// The days with other bells, from the day of publishing on and in calendar order; nil when there are none.
    public let changedBells: [ChangedBells]?
    public let ended: Bool

    public init(
        schoolID: UUID, version: Int64, bells: [BellTime], holidays: [SchoolHolidays],
        changedBells: [ChangedBells]? = nil, ended: Bool = false
    ) {
        self.schoolID = schoolID
        self.version = version
        self.bells = bells
        self.holidays = holidays
        self.changedBells = changedBells
        self.ended = ended
    }

    public var aggregate: UUID { schoolID }

    public static var example: SchoolHoursChanged {
        SchoolHoursChanged(
            schoolID: Example.school, version: 2,
            bells: [BellTime(shift: 1, number: 3, startsAt: Example.lessonStart, endsAt: Example.lessonEnd)],
            holidays: [SchoolHolidays(first: Example.day, last: Example.lastDay, name: "День школы")],
            changedBells: [ChangedBells(day: Example.day - 1, name: "Уроки по 30 минут", classIDs: [Example.schoolClass])],
            ended: false)
    }
}
