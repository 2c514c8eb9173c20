import Directory
import Foundation
import Kernel
import Postgres

/// The child whom a meeting is about, and the teacher whom it is with.
struct MeetingPair: Sendable, Hashable {
    let child: UUID
    let teacher: UUID

    /// The pair as a form sends it.
    var key: String { "\(child.text)_\(teacher.text)" }
}

extension MeetingPair {
    init?(key: String) {
        let parts: [UUID?] = key.split(separator: "_").map { UUID(uuidString: String($0)) }
        guard parts.count == 2, let child = parts[0], let teacher = parts[1] else { return nil }
        self.init(child: child, teacher: teacher)
    }
}

/// A slot that a family has booked, or that is held for it.
struct EveningMeeting: Sendable {
    /// For how long a proposed round is held (PO-5).
    static let hold: TimeInterval = 120

    let id: UUID
    let eveningID: UUID
    let pair: MeetingPair
    let slot: Range<Date>
    /// Nil once it is confirmed.
    var heldUntil: Date?
    /// The walking time of its evening, as it was read.
    var walkMinutes = 0
    /// The parent on whose rights it rests, and who is expected to come.
    var bookedBy: UUID?
    /// Why it does not hold, as it was read. A suspended meeting still takes up its slot and counts for its family's limit.
    var suspension: MeetingSuspension?
    /// When `SuspendMeetings` found it suspended.
    var suspendedAt: Date?
    var isSuspensionTold = false

    /// Returns an evening's confirmed meetings that hold, in the order of time.
    static func all(of evening: Evening, in tx: borrowing Transaction) throws -> [EveningMeeting] {
        try booked(at: evening, in: tx).filter { $0.suspension == nil }
    }

    /// Returns an evening's confirmed meetings in the order of time, suspended ones too.
    static func booked(at evening: Evening, in tx: borrowing Transaction) throws -> [EveningMeeting] {
        try found("m.evening_id = \(evening.id) and m.held_until is null", in: tx)
    }

    /// Whether a meeting about one of these children was booked at an evening, even if its slot has been released since.
    static func wasBooked(at evening: Evening, about children: [UUID], in tx: borrowing Transaction) throws -> Bool {
        guard !children.isEmpty else { return false }
        return try tx.first(
            """
            select id from evening_meeting where evening_id = \(evening.id) and child_id = any(\(children)) and held_until is null
            union all select id from evening_released_meeting where evening_id = \(evening.id) and child_id = any(\(children)) limit 1
            """, as: UUID.self) != nil
    }

    /// Returns the children whose meetings and places on waiting lists at an evening are all suspended.
    static func strandedChildren(at evening: Evening, in tx: borrowing Transaction) throws -> Set<UUID> {
        let meetings: [EveningMeeting] = try booked(at: evening, in: tx)
        let asked: [EveningWait] = try EveningWait.all(at: [evening.id], withSuspended: true, in: tx)
        let waiting: [EveningWait] = try EveningWait.all(at: [evening.id], in: tx)
        let all: [MeetingPair] = meetings.map(\.pair) + asked.map(\.pair)
        let holding: [MeetingPair] = meetings.filter { $0.suspension == nil }.map(\.pair) + waiting.map(\.pair)
        return Set(all.map(\.child)).subtracting(holding.map(\.child))
    }

    /// Returns a day's booked, suspended and held meetings with these teachers, about these children or in these parents' names.
    static func standing(
        with teachers: [UUID], orAbout children: [UUID], orBookedBy parents: [UUID] = [], onDayOf evening: Evening, at now: Date,
        in tx: borrowing Transaction
    ) throws -> [EveningMeeting] {
        let day: Range<Date> = evening.zone.bounds(of: evening.day)
        return try found(
            """
            (m.teacher_person_id = any(\(teachers)) or m.child_id = any(\(children)) or m.booked_by = any(\(parents)))
                and m.starts_at >= \(day.lowerBound) and m.starts_at < \(day.upperBound)
                and (m.held_until is null or m.held_until > \(now))
            """, in: tx)
    }

    private static func found(_ condition: SQL, in tx: borrowing Transaction) throws -> [EveningMeeting] {
        try tx.records(
            """
            select m.id, m.evening_id, m.child_id, m.teacher_person_id, m.starts_at, m.ends_at, m.held_until,
                e.walk_minutes, m.booked_by, \(Invitation.suspension) as suspension, m.suspended_at, m.is_suspension_told
            from evening_meeting m join evening e on e.id = m.evening_id join announcement a on a.id = e.id
            where \(condition) order by m.starts_at, m.id
            """
        ) { row in
            try EveningMeeting(
                id: row["id"], eveningID: row["evening_id"],
                pair: MeetingPair(child: row["child_id"], teacher: row["teacher_person_id"]),
                slot: row["starts_at", as: Date.self]..<row["ends_at", as: Date.self], heldUntil: row["held_until"],
                walkMinutes: row["walk_minutes"], bookedBy: row["booked_by"],
                suspension: row["suspension", as: String?.self].flatMap(MeetingSuspension.init(rawValue:)),
                suspendedAt: row["suspended_at"], isSuspensionTold: row["is_suspension_told"])
        }
    }

    /// Stores it; false if the database refuses, because the teacher has another family then (PO-6).
    func take(in tx: borrowing Transaction) throws -> Bool {
        try tx.execute(
            """
            insert into evening_meeting (id, evening_id, teacher_person_id, child_id, starts_at, ends_at, held_until, booked_by)
            values (\(id), \(eveningID), \(pair.teacher), \(pair.child), \(slot.lowerBound), \(slot.upperBound),
                \(heldUntil), \(bookedBy))
            on conflict do nothing
            """) == 1
    }

    /// Frees slots for good: the evening waits again for a child who is left with nothing.
    static func cancel(_ meetings: [EveningMeeting], in tx: borrowing Transaction) throws {
        try free(meetings, in: tx)
        for meeting in meetings where meeting.heldUntil == nil {
            try reopen(meeting.eveningID, for: meeting.pair.child, in: tx)
        }
    }

    /// Lets an evening wait for a child's family again, unless it has a meeting or a place on a waiting list.
    static func reopen(_ evening: UUID, for child: UUID, in tx: borrowing Transaction) throws {
        let kept: Int? = try tx.first(
            """
            select 1::bigint from evening_meeting
            where evening_id = \(evening) and child_id = \(child) and held_until is null
            union all select 1 from evening_wait where evening_id = \(evening) and child_id = \(child) limit 1
            """, as: Int.self)
        if kept == nil { try Question.noteSilent(evening, for: [child], in: tx) }
    }

    static func free(_ meetings: [EveningMeeting], in tx: borrowing Transaction) throws {
        guard !meetings.isEmpty else { return }
        try tx.execute("delete from evening_meeting where id = any(\(meetings.map(\.id)))")
    }
}

/// A family's place on a teacher's waiting list.
struct EveningWait: Sendable {
    let eveningID: UUID
    let pair: MeetingPair
    /// The parent on whose rights it rests.
    var askedBy: UUID?

    /// Returns the waiting lists of some evenings; whoever asked first stands first.
    ///
    /// - Parameter withSuspended: whether places count whose pupil or teacher is away on the evening, or whose parent has no rights then.
    static func all(at evenings: [UUID], withSuspended: Bool = false, in tx: borrowing Transaction) throws -> [EveningWait] {
        try tx.rows(
            """
            select w.evening_id, w.child_id, w.teacher_person_id, w.asked_by
            from evening_wait w join evening e on e.id = w.evening_id join announcement a on a.id = e.id
            where w.evening_id = any(\(evenings)) and (\(withSuspended) or \(Invitation.includes("w.child_id", on: "e.day"))
                and \(Directory.giverHasRights("w.asked_by", about: "w.child_id", on: "e.day"))
                and not \(TeacherObstacle.keepsAway("w.teacher_person_id")))
            order by w.asked_at, w.child_id, w.teacher_person_id
            """, as: UUID.self, UUID.self, UUID.self, UUID?.self
        ).map { evening, child, teacher, parent in
            EveningWait(eveningID: evening, pair: MeetingPair(child: child, teacher: teacher), askedBy: parent)
        }
    }

    func begin(at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into evening_wait (evening_id, teacher_person_id, child_id, asked_at, asked_by)
            values (\(eveningID), \(pair.teacher), \(pair.child), \(now), \(askedBy))
            on conflict (evening_id, teacher_person_id, child_id) do update set asked_by = excluded.asked_by
            """)
    }

    /// - Returns: whether the family had this place.
    @discardableResult
    func end(in tx: borrowing Transaction) throws -> Bool {
        try tx.execute(
            """
            delete from evening_wait
            where evening_id = \(eveningID) and teacher_person_id = \(pair.teacher) and child_id = \(pair.child)
            """) > 0
    }
}
