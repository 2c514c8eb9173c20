public import Foundation
public import Kernel

/// What a record says about somebody's being at school.
public enum PresenceKind: String, DescribedEnum {
    /// He has come in through a gate. Journal reports no passages, which are Access's own.
    case entry
    /// He has gone out through a gate.
    case exit
    /// A teacher has recorded him as present in a lesson or a group's meeting. The record has the time of its start,
    /// or the time at which she said that he is there. For a teacher, she has written in the lesson while it ran.
    case lesson
    /// His class teacher has said that he is at school.
    case classTeacher
    /// He has bought something at a till.
    case purchase
    /// The door list of an extended-day group has him in the group. For a teacher, children are still on her list.
    case doorList
    /// A door list that is in use still awaits a word about him.
    case awaitedAtDoor
    /// The extended-day group has sent him to his lessons.
    case sentToLessons
    /// The extended-day group has handed him over or let him go. For a teacher, her last child has gone.
    case pickup
    /// He is marked absent from a lesson, and nobody has said why.
    case absence
    /// As `absence`, but he also has a mark in that lesson, so he may be at school.
    case absenceWithMark
    /// He is marked absent from a lesson for a known reason, or his trip has set out.
    case release
}

/// One record about somebody's being at school.
public struct PresenceRecord: Codable, Sendable, Equatable {
    public let kind: PresenceKind
    /// Seconds since midnight by the school's clock.
    public let second: Int
    /// True if only his empty cell in a lesson's register says so. Such a record never overrules an exit.
    public let isFromEmptyCell: Bool?
    /// True if it only makes a roll call expect him, and does not show that he was at school.
    public let isDoubtful: Bool?

    public init(kind: PresenceKind, second: Int, isFromEmptyCell: Bool = false, isDoubtful: Bool = false) {
        self.kind = kind
        self.second = second
        self.isFromEmptyCell = isFromEmptyCell ? true : nil
        self.isDoubtful = isDoubtful ? true : nil
    }
}

/// One person's records of a day.
public struct PersonPresence: Codable, Sendable, Equatable {
    public let personID: UUID
    /// Of two records of one second, the later in this list happened later.
    public let records: [PresenceRecord]
    /// When his own lessons and groups at the school end; nil if he has none.
    public let dayEndsAt: TimeOfDay?

    public init(personID: UUID, records: [PresenceRecord], dayEndsAt: TimeOfDay? = nil) {
        self.personID = personID
        self.records = records
        self.dayEndsAt = dayEndsAt
    }
}

/// Whom teachers, door lists and tills have seen at a school on a day, for the roll call, the guard and the family.
///
/// A report replaces the earlier one of its class and day. It carries no marks, reasons or goods.
public struct PresenceReported: Event {
    public static let name: String = "journal.presence.reported.v1"

    public let schoolID: UUID
    /// The class whose pupils are listed. Nil lists the staff, and the pupils of other schools who come to groups.
    public let classID: UUID?
    public let day: Day
    /// Grows with every report of the class; a consumer keeps the latest.
    public let reportedAt: Date
    /// The people who have been seen, or whom a door list awaits.
    public let people: [PersonPresence]

    public init(schoolID: UUID, classID: UUID?, day: Day, reportedAt: Date, people: [PersonPresence]) {
        self.schoolID = schoolID
        self.classID = classID
        self.day = day
        self.reportedAt = reportedAt
        self.people = people
    }

    public var aggregate: UUID { classID ?? schoolID }

    public static var example: PresenceReported {
        let record = PresenceRecord(kind: .lesson, second: Example.lessonStart.minutes * 60, isFromEmptyCell: true, isDoubtful: true)
        return PresenceReported(
            schoolID: Example.school, classID: Example.schoolClass, day: Example.day, reportedAt: Example.moment,
            people: [PersonPresence(personID: Example.child, records: [record], dayEndsAt: Example.lessonEnd)])
    }
}
