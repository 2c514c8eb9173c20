public import Foundation
public import Kernel

/// The kind of a teaching group.
public enum GroupKind: String, DescribedEnum {
    /// A class as a whole. The group has the class's identifier, and its members are the class's pupils, whom Identity names.
    case wholeClass
    /// A part of a class, or of several, for one subject: a pupil is in at most one of those for a subject.
    case subgroup
    /// Several classes taught as one: all their pupils.
    case merged
    case club
    case course
    /// A group of supplementary education.
    case supplementary

    /// Whether its members are all pupils of its classes; otherwise they are named one by one.
    public var takesWholeClasses: Bool { self == .wholeClass || self == .merged }
}

/// Somebody who learns in a group, and when.
public struct GroupMember: Codable, Sendable, Hashable {
    public let personID: UUID
    /// The first day in the group; nil for a member from the start.
    public let from: Day?
    /// The last day in the group; nil while the membership lasts.
    public let until: Day?

    public init(personID: UUID, from: Day? = nil, until: Day? = nil) {
        self.personID = personID
        self.from = from
        self.until = until
    }
}

/// Somebody who teaches a group a subject, and when.
public struct GroupTeacher: Codable, Sendable, Hashable {
    public let personID: UUID
    /// The only subject whose gradebook this teacher may write in the group.
    public let subject: String
    /// The first day of teaching; nil for a teacher from the start.
    public let from: Day?
    /// The last day of teaching; nil while it goes on.
    public let until: Day?

    public init(personID: UUID, subject: String, from: Day? = nil, until: Day? = nil) {
        self.personID = personID
        self.subject = subject
        self.from = from
        self.until = until
    }
}

/// The full state of a teaching group, with all its past and present members and teachers.
public struct GroupChanged: VersionedEvent {
    public static let name = "journal.group.changed.v1"

    /// The class's identifier where the group is a whole class.
    public let groupID: UUID
    public let schoolID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let kind: GroupKind
    /// As the school calls it: “7Б”, “1 группа”, “Шахматы”.
    public let title: String
    /// The subject taught; nil for a whole class, which has many.
    public let subject: String?
    /// The classes it takes its pupils from; none where anybody of the school may come.
    public let classIDs: [UUID]
    /// Empty where the group takes whole classes.
    public let members: [GroupMember]
    public let teachers: [GroupTeacher]
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        groupID: UUID, schoolID: UUID, version: Int64, kind: GroupKind, title: String, subject: String? = nil,
        classIDs: [UUID], members: [GroupMember] = [], teachers: [GroupTeacher] = [],
        ended: Bool = false
    ) {
        self.groupID = groupID
        self.schoolID = schoolID
        self.version = version
        self.kind = kind
        self.title = title
        self.subject = subject
        self.classIDs = classIDs
        self.members = members
        self.teachers = teachers
        self.ended = ended
    }

    public var aggregate: UUID { groupID }

    public static var example: GroupChanged {
        GroupChanged(
            groupID: Example.group, schoolID: Example.school, version: 4, kind: .subgroup, title: "1 группа",
            subject: "Английский язык", classIDs: [Example.schoolClass],
            members: [GroupMember(personID: Example.child, from: Example.day, until: Example.lastDay)],
            teachers: [
                GroupTeacher(
                    personID: Example.teacher, subject: "Английский язык", from: Example.day, until: Example.lastDay)
            ],
            ended: false)
    }
}
