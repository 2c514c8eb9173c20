public import Foundation
import Kernel

/// The hours of a parents' evening, for which Journal publishes the teachers' lessons.
public struct EveningAnnounced: VersionedEvent {
    public static let name: String = "notifier.evening.announced.v1"

    public let eveningID: UUID
    /// An evening's hours never change, so this is 1.
    public let version: Int64
    public let schoolID: UUID
    public let startsAt: Date
    public let endsAt: Date
    public let ended: Bool

    public init(eveningID: UUID, version: Int64 = 1, schoolID: UUID, startsAt: Date, endsAt: Date, ended: Bool = false) {
        self.eveningID = eveningID
        self.version = version
        self.schoolID = schoolID
        self.startsAt = startsAt
        self.endsAt = endsAt
        self.ended = ended
    }

    public var aggregate: UUID { eveningID }

    public static var example: EveningAnnounced {
        EveningAnnounced(
            eveningID: .derived(from: Example.school, "evening"), schoolID: Example.school, startsAt: Example.moment,
            endsAt: Example.moment + 7200)
    }
}

/// A time in which a teacher cannot meet parents.
public struct BusyTime: Codable, Sendable, Hashable {
    public let teacherID: UUID
    public let startsAt: Date
    /// The first moment at which the teacher is free again.
    public let endsAt: Date
    /// True for days of absence, whose reason stays in Journal; false for a lesson or a group's meeting.
    public let isAbsence: Bool

    public init(teacherID: UUID, startsAt: Date, endsAt: Date, isAbsence: Bool) {
        self.teacherID = teacherID
        self.startsAt = startsAt
        self.endsAt = endsAt
        self.isAbsence = isAbsence
    }
}

/// The recent and coming absences of a school's teachers, and their lessons during its parents' evenings.
public struct BusyTimesChanged: VersionedEvent {
    public static let name: String = "journal.busy-times.changed.v1"

    public let schoolID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let times: [BusyTime]
    public let ended: Bool

    public init(schoolID: UUID, version: Int64, times: [BusyTime], ended: Bool = false) {
        self.schoolID = schoolID
        self.version = version
        self.times = times
        self.ended = ended
    }

    public var aggregate: UUID { schoolID }

    public static var example: BusyTimesChanged {
        BusyTimesChanged(
            schoolID: Example.school, version: 2,
            times: [BusyTime(teacherID: Example.teacher, startsAt: Example.moment, endsAt: Example.moment + 2700, isAbsence: false)])
    }
}
