public import Foundation
public import Kernel

/// The teacher of an extended-day group has handed a child to an adult, or has let him leave alone (AF-7).
public struct PickupChanged: VersionedEvent {
    public static let name: String = "journal.pickup.changed.v1"

    public let pickupID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The child.
    public let personID: UUID
    public let schoolID: UUID
    /// The group's meeting.
    public let lessonID: UUID
    public let day: Day
    public let leftAt: Date
    /// Who took the child, as the parents are to read it; nil if he left alone, and empty once that person is erased.
    public let collector: String?
    /// The collector, if he is a legal guardian.
    public let guardianID: UUID?
    /// The teacher's reason, where the guardians had not allowed this.
    public let reason: String?
    /// Whether the child has come back to the same meeting since.
    public let hasReturned: Bool
    public let changedAt: Date
    /// True when the teacher has undone the record.
    public let ended: Bool

    public init(
        pickupID: UUID, version: Int64, personID: UUID, schoolID: UUID, lessonID: UUID, day: Day, leftAt: Date, collector: String? = nil,
        guardianID: UUID? = nil, reason: String? = nil, hasReturned: Bool = false, changedAt: Date, ended: Bool = false
    ) {
        self.pickupID = pickupID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.lessonID = lessonID
        self.day = day
        self.leftAt = leftAt
        self.collector = collector
        self.guardianID = guardianID
        self.reason = reason
        self.hasReturned = hasReturned
        self.changedAt = changedAt
        self.ended = ended
    }

    public var aggregate: UUID { pickupID }

    public static var example: PickupChanged {
        PickupChanged(
            pickupID: .derived(from: Example.child, "pickup"), version: 1, personID: Example.child, schoolID: Example.school,
            lessonID: Example.lesson, day: Example.day, leftAt: Example.moment, collector: "Ветрова Ольга", guardianID: Example.guardian,
            reason: "По звонку директора", changedAt: Example.later)
    }
}

/// A legal guardian lets somebody collect a child, or lets the child leave his afternoon groups alone (AF-6).
///
/// It holds at one school, while its giver has rights to the child. Telephone numbers stay in Journal.
public struct PickupPermissionChanged: VersionedEvent {
    public static let name: String = "journal.pickup-permission.changed.v1"

    public let permissionID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The child.
    public let personID: UUID
    public let schoolID: UUID
    public let givenBy: UUID
    /// The collector's name and relation; nil in a permission to leave alone.
    public let collector: String?
    /// From when the child may leave alone; nil in a permission to collect him.
    public let aloneFrom: TimeOfDay?
    /// The guardian who gave or withdrew it; nil when a newer permission has replaced it.
    public let changedBy: UUID?
    public let changedAt: Date
    /// True when it is withdrawn or replaced.
    public let ended: Bool

    public init(
        permissionID: UUID, version: Int64, personID: UUID, schoolID: UUID, givenBy: UUID, collector: String? = nil,
        aloneFrom: TimeOfDay? = nil, changedBy: UUID? = nil, changedAt: Date, ended: Bool = false
    ) {
        self.permissionID = permissionID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.givenBy = givenBy
        self.collector = collector
        self.aloneFrom = aloneFrom
        self.changedBy = changedBy
        self.changedAt = changedAt
        self.ended = ended
    }

    public var aggregate: UUID { permissionID }

    public static var example: PickupPermissionChanged {
        PickupPermissionChanged(
            permissionID: .derived(from: Example.child, "pickup permission"), version: 1, personID: Example.child,
            schoolID: Example.school, givenBy: Example.guardian, collector: "Ветрова Нина Петровна (бабушка)",
            aloneFrom: Example.lessonEnd, changedBy: Example.guardian, changedAt: Example.moment)
    }
}

/// A child has gone out through a gate during his extended-day group, neither released nor allowed to leave alone (AF-8).
public struct ExitAlarmChanged: VersionedEvent {
    public static let name: String = "journal.exit-alarm.changed.v1"

    public let alarmID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// The child.
    public let personID: UUID
    public let schoolID: UUID
    public let groupID: UUID
    public let day: Day
    public let passedAt: Date
    /// Who is to be alerted. The list never changes.
    public let teacherIDs: [UUID]
    /// True when the child is back, the teacher has recorded where he is, or the passage was withdrawn.
    public let ended: Bool

    public init(
        alarmID: UUID, version: Int64, personID: UUID, schoolID: UUID, groupID: UUID, day: Day, passedAt: Date, teacherIDs: [UUID],
        ended: Bool = false
    ) {
        self.alarmID = alarmID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.groupID = groupID
        self.day = day
        self.passedAt = passedAt
        self.teacherIDs = teacherIDs
        self.ended = ended
    }

    public var aggregate: UUID { alarmID }

    public static var example: ExitAlarmChanged {
        ExitAlarmChanged(
            alarmID: .derived(from: Example.passage, "exit alarm"), version: 1, personID: Example.child, schoolID: Example.school,
            groupID: Example.group, day: Example.day, passedAt: Example.moment, teacherIDs: [Example.teacher])
    }
}
