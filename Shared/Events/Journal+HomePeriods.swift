public import Foundation
public import Kernel

/// What becomes of the lessons of pupils who stay at home (HM-2).
public enum HomePeriodKind: String, DescribedEnum {
    /// The days are no school days.
    case holidays
    /// The lessons are cancelled, as in a quarantine.
    case suspended
    /// The lessons are held and recorded, but not at the school.
    case remote
    /// The lessons are held at the school, and parents decide whether a child goes, as on a frost day.
    case mayStayHome
    /// One pupil has his lessons at home.
    case taughtAtHome
}

/// The days on which some classes, or one pupil, stay at home (HM-1).
public struct HomePeriod: Codable, Sendable, Hashable {
    public let id: UUID
    public let kind: HomePeriodKind
    public let first: Day
    /// The last day, which is included.
    public let last: Day
    /// The classes that stay at home, also where the school has named grades or a shift; empty for one pupil's period.
    public let classIDs: [UUID]
    /// The shift to which the period is limited: a class stays at home only on the days on which it learns in that shift.
    public let shift: Int?
    /// The pupil whom alone the period concerns, in whichever class of the school he is.
    public let pupilID: UUID?
    /// The reason as families read it. One pupil's period has none, because it could name an illness.
    public let reason: String?
    /// The number and date of the school's order, as they were typed.
    public let order: String?
    /// When the school last entered or changed the period; nil for holidays that follow from a grade's own terms.
    public let changedAt: Date?

    public init(
        id: UUID, kind: HomePeriodKind, first: Day, last: Day, classIDs: [UUID] = [], shift: Int? = nil,
        pupilID: UUID? = nil, reason: String? = nil, order: String? = nil, changedAt: Date? = nil
    ) {
        self.id = id
        self.kind = kind
        self.first = first
        self.last = last
        self.classIDs = classIDs
        self.shift = shift
        self.pupilID = pupilID
        self.reason = reason
        self.order = order
        self.changedAt = changedAt
    }
}

/// The shift in which some classes learn on some weekdays between two dates.
public struct ShiftOfClasses: Codable, Sendable, Hashable {
    public let classIDs: [UUID]
    /// The shift, counted from 1.
    public let shift: Int
    /// The weekdays of the calendar, with 1 for Monday; nil for every day.
    public let weekdays: [Int]?
    /// The first day; nil for no limit.
    public let first: Day?
    /// The last day, which is included; nil for no limit.
    public let last: Day?

    public init(classIDs: [UUID], shift: Int, weekdays: [Int]? = nil, first: Day? = nil, last: Day? = nil) {
        self.classIDs = classIDs
        self.shift = shift
        self.weekdays = weekdays
        self.first = first
        self.last = last
    }

    /// Whether the rule applies to a class on a day.
    public func holds(for schoolClass: UUID, on day: Day) -> Bool {
        (first ?? day) <= day && day <= (last ?? day) && weekdays?.contains(day.weekday) != false
            && classIDs.contains(schoolClass)
    }
}
