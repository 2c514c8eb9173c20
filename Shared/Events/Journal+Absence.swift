public import Foundation
public import Kernel

/// Why a child stays away, as a parent chooses it.
public enum AbsenceNoteReason: String, DescribedEnum {
    case illness
    case doctor
    /// Family circumstances.
    case family
    /// An olympiad, a match, a performance.
    case competition
    case other
}

/// What has become of a parent's note.
public enum AbsenceNoteState: String, DescribedEnum {
    case sent
    /// The class teacher has read it and agrees (JR-18).
    case confirmed
    /// Taken back by a parent, at the latest on its first school day, or by staff.
    case withdrawn
}

/// A parent tells the school that a child will not be there (JR-17). What he wrote in his own words stays in Journal.
public struct AbsenceNoteChanged: VersionedEvent {
    public static let name = "journal.absence-note.changed.v1"

    public let noteID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    public let classID: UUID
    /// The first day of the absence.
    public let from: Day
    /// The last day, included; the same for a single day.
    public let until: Day
    /// For a single day, the number of the first missed lesson; nil when the child is away from the morning.
    public let firstLesson: Int?
    /// For a single day, the number of the last missed lesson; nil when the child does not come back.
    public let lastLesson: Int?
    /// When the first missed lesson begins, by the school's clock; nil where ``firstLesson`` is.
    public let awayFrom: TimeOfDay?
    /// When the last missed lesson ends; nil where ``lastLesson`` is.
    public let awayUntil: TimeOfDay?
    public let reason: AbsenceNoteReason
    public let state: AbsenceNoteState
    /// When a parent last sent or changed the note; a confirmation does not change this moment.
    public let at: Date
    /// Set where the writer may not take the child from school: the note cancels meals until this day, even if it has ``ended``.
    /// The other fields say which days it excuses.
    public let mealsUntil: Day?
    /// Set where staff have let the child go: the time from which he may leave, by the school's clock.
    public let leavesAt: TimeOfDay?
    /// Who has written the note, and so permits the child to leave for a part of a day.
    public let writtenBy: UUID?
    /// Whether that is a member of staff.
    public let isByStaff: Bool?
    /// True when it was taken back; the other fields then say what was last known.
    public let ended: Bool

    public init(
        noteID: UUID, version: Int64, personID: UUID, schoolID: UUID, classID: UUID, from: Day, until: Day, firstLesson: Int? = nil,
        lastLesson: Int? = nil, awayFrom: TimeOfDay? = nil, awayUntil: TimeOfDay? = nil, reason: AbsenceNoteReason, state: AbsenceNoteState,
        at: Date, mealsUntil: Day? = nil, leavesAt: TimeOfDay? = nil, writtenBy: UUID? = nil, isByStaff: Bool? = nil, ended: Bool = false
    ) {
        self.noteID = noteID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.classID = classID
        self.from = from
        self.until = until
        self.firstLesson = firstLesson
        self.lastLesson = lastLesson
        self.awayFrom = awayFrom
        self.awayUntil = awayUntil
        self.reason = reason
        self.state = state
        self.at = at
        self.mealsUntil = mealsUntil
        self.leavesAt = leavesAt
        self.writtenBy = writtenBy
        self.isByStaff = isByStaff
        self.ended = ended
    }

    /// Whether the child is away from the first lesson to the last, on every day of the note.
    public var isWholeDays: Bool { firstLesson == nil && lastLesson == nil }

    public var aggregate: UUID { noteID }

    public static var example: AbsenceNoteChanged {
        AbsenceNoteChanged(
            noteID: Example.absenceNote, version: 2, personID: Example.child, schoolID: Example.school, classID: Example.schoolClass,
            from: Example.day, until: Example.day, firstLesson: 3, lastLesson: 3, awayFrom: Example.lessonStart,
            awayUntil: Example.lessonEnd, reason: .doctor, state: .confirmed, at: Example.moment, mealsUntil: Example.day,
            leavesAt: Example.lessonStart, writtenBy: Example.guardian, isByStaff: false, ended: false)
    }
}

/// How the gate, the attendance register and the parents' notes disagree about a pupil's day (BY-08).
public enum DiscrepancyKind: String, DescribedEnum {
    /// The gate shows the pupil at school, but the register marks him absent.
    case markedAbsent
    /// The pupil went out before his lessons were over, and nobody has said why.
    case leftEarly
    /// The pupil is absent, and nobody has said why.
    case absentWithoutReason
}

/// A discrepancy in a pupil's attendance has lasted an hour without the class teacher's fix: his parents are notified.
public struct DiscrepancyChanged: VersionedEvent {
    public static let name = "journal.discrepancy.changed.v1"

    public let discrepancyID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    public let day: Day
    public let kind: DiscrepancyKind
    /// The numbers of the lessons concerned; empty when the pupil did not come at all.
    public let lessons: [Int]
    /// When the pupil passed the gate, in the school's local time.
    public let passedAt: TimeOfDay?
    public let at: Date
    /// True when the discrepancy has been resolved.
    public let ended: Bool
    /// When passages that arrived late, or were corrected, showed that the parents had been told something false. Only with ``ended``.
    public let refutedAt: Date?

    public init(
        discrepancyID: UUID, version: Int64, personID: UUID, schoolID: UUID, day: Day, kind: DiscrepancyKind, lessons: [Int],
        passedAt: TimeOfDay? = nil, at: Date, ended: Bool = false, refutedAt: Date? = nil
    ) {
        self.discrepancyID = discrepancyID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.day = day
        self.kind = kind
        self.lessons = lessons
        self.passedAt = passedAt
        self.at = at
        self.ended = ended
        self.refutedAt = refutedAt
    }

    public var aggregate: UUID { discrepancyID }

    public static var example: DiscrepancyChanged {
        DiscrepancyChanged(
            discrepancyID: Example.discrepancy, version: 1, personID: Example.child, schoolID: Example.school, day: Example.day,
            kind: .leftEarly, lessons: [4, 5], passedAt: Example.lessonEnd, at: Example.moment, ended: false, refutedAt: Example.later)
    }
}
