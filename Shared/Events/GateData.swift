public import Foundation
public import Kernel

/// Up to which moment the passages of each building of a school are complete. Access publishes it every minute, after those passages.
///
/// That somebody has not passed a gate is known only before that moment. A consumer takes the event from the queue of its passages,
/// and keeps the one with the latest ``checkedAt``. A building's moment goes back when one of its gates turns out to be silent.
public struct PassagesConfirmed: Event {
    public static let name: String = "access.passages.confirmed.v1"

    /// A building that has an entrance gate.
    public struct Building: Codable, Sendable, Equatable {
        /// The main building has the school's own identifier.
        public let buildingID: UUID
        public let completeUntil: Date

        public init(buildingID: UUID, completeUntil: Date) {
            self.buildingID = buildingID
            self.completeUntil = completeUntil
        }
    }

    public let schoolID: UUID
    /// Access has recorded every reading that reached the broker before this moment.
    public let checkedAt: Date
    /// The school's day at ``checkedAt``.
    public let day: Day
    /// How many entries and exits the school's pupils made on that day up to ``checkedAt``. A consumer that has fewer is behind.
    public let passageCount: Int
    public let buildings: [Building]

    public init(schoolID: UUID, checkedAt: Date, day: Day, passageCount: Int, buildings: [Building]) {
        self.schoolID = schoolID
        self.checkedAt = checkedAt
        self.day = day
        self.passageCount = passageCount
        self.buildings = buildings
    }

    /// Returns the moment from which a building's data count as missing, unless another event follows.
    /// That is when two events have failed to come, or when a gate that reports every five minutes is overdue.
    public func expiry(of building: Building) -> Date { min(checkedAt + 3 * 60, building.completeUntil + 9 * 60) }

    /// Returns what a consumer that is behind may still rely on: the days before this one.
    public func withoutItsDay(in zone: SchoolZone) -> PassagesConfirmed {
        let midnight: Date = zone.date(day, .midnight)
        return PassagesConfirmed(
            schoolID: schoolID, checkedAt: checkedAt, day: day, passageCount: 0,
            buildings: buildings.map { Building(buildingID: $0.buildingID, completeUntil: min($0.completeUntil, midnight)) })
    }

    public var aggregate: UUID { schoolID }

    public static var example: PassagesConfirmed {
        PassagesConfirmed(
            schoolID: Example.school, checkedAt: Example.later, day: Example.day, passageCount: 412,
            buildings: [Building(buildingID: Example.building, completeUntil: Example.moment)])
    }
}

/// The gates' data have been missing for a quarter of an hour, so the class teacher is asked to check who is at school.
public struct AttendanceCheckChanged: VersionedEvent {
    public static let name: String = "journal.attendance-check.changed.v1"

    /// Each gap in the data has its own.
    public let checkID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    public let classID: UUID
    public let day: Day
    /// Since when the data are missing.
    public let since: Date
    /// True when the data have arrived, the register accounts for every pupil, or lessons are over.
    public let ended: Bool

    public init(checkID: UUID, version: Int64, schoolID: UUID, classID: UUID, day: Day, since: Date, ended: Bool = false) {
        self.checkID = checkID
        self.version = version
        self.schoolID = schoolID
        self.classID = classID
        self.day = day
        self.since = since
        self.ended = ended
    }

    public var aggregate: UUID { checkID }

    public static var example: AttendanceCheckChanged {
        AttendanceCheckChanged(
            checkID: Example.silence, version: 1, schoolID: Example.school, classID: Example.schoolClass, day: Example.day,
            since: Example.moment, ended: false)
    }
}
