import Events
import Foundation
import Kernel
import Postgres

/// A mark as stored in the database.
package struct GivenMark: Sendable {
    let id: UUID
    let version: Int64
    let person: UUID
    /// For which of the lesson's works it was given.
    package let place: Int
    /// The number of the attempt; 2 and above are retakes.
    let attempt: Int
    /// The mark as it was typed, with its plus or minus.
    let value: String
    let comment: String?
    let previous: String?
    let by: String
    let at: Date
    let ended: Bool

    package init(
        id: UUID, version: Int64, person: UUID, place: Int, attempt: Int, value: String, comment: String?,
        previous: String?, by: String, at: Date, ended: Bool
    ) {
        self.id = id
        self.version = version
        self.person = person
        self.place = place
        self.attempt = attempt
        self.value = value
        self.comment = comment
        self.previous = previous
        self.by = by
        self.at = at
        self.ended = ended
    }

    /// Runs `change`, a statement without its `returning` clause, and returns the marks that it wrote.
    /// Corrections and the values that they replace go into the history with their authors (BY-14).
    ///
    /// - Parameters:
    ///   - reason: why they were corrected.
    ///   - findsSlips: whether `change` keeps `entered_at` only where it replaces a slip (`MarkSlips`).
    static func rows(
        _ change: SQL, reason: String? = nil, findsSlips: Bool = false, in transaction: borrowing Transaction
    ) throws -> [GivenMark] {
        try transaction.records(
            """
            with written as (
                \(change) returning id, version, person_id, place, attempt, value, shown, comment, previous, previous_shown, given_by,
                    given_by_name, given_at, ended, entered_at
            ), noted as (
                insert into mark_change (mark_id, person_id, value, shown, previous, previous_shown, reason, ended, changed_by,
                    changed_by_name, changed_at, replaces_slip)
                select w.id, w.person_id, w.value, w.shown, case when slip.value <> w.value then slip.value else w.previous end,
                    case when slip.value <> w.value then slip.shown else w.previous_shown end, \(reason), w.ended, w.given_by,
                    w.given_by_name, w.given_at, slip.value is not null
                from written w left join lateral (
                    select old.value, old.shown from mark old
                    where \(findsSlips) and old.id = w.id and not old.ended and old.entered_at = w.entered_at
                        and (old.given_at, old.value, old.ended) <> (w.given_at, w.value, w.ended) offset 0) slip on true
                where w.previous is not null or w.ended or \(reason != nil) or slip.value is not null
                    or w.version > 1 and exists (select from mark_change where mark_id = w.id and changed_at = w.given_at offset 0)
                -- A list gives what it corrects the moment that it had, and so does a mark that gains its sign.
                on conflict (mark_id, changed_at) do update set value = excluded.value, shown = excluded.shown,
                    previous = coalesce(excluded.previous, mark_change.previous),
                    previous_shown = case when excluded.previous is null then mark_change.previous_shown else excluded.previous_shown end,
                    reason = excluded.reason, ended = excluded.ended,
                    replaces_slip = excluded.replaces_slip or mark_change.replaces_slip and excluded.previous is null and not excluded.ended
                where (mark_change.value, mark_change.shown, mark_change.ended)
                    is distinct from (excluded.value, excluded.shown, excluded.ended)
            ), replaced as (
                insert into mark_change
                    (mark_id, person_id, value, shown, previous, previous_shown, reason, ended, changed_by, changed_by_name, changed_at)
                select mark.id, mark.person_id, mark.value, mark.shown, mark.previous, mark.previous_shown, null, mark.ended,
                    mark.given_by, mark.given_by_name, mark.given_at
                from written join mark on mark.id = written.id
                where written.version > 1 and mark.given_at <> written.given_at on conflict do nothing
            )
            select id, version, person_id, place, attempt, value, shown, comment, previous, previous_shown, given_by_name, given_at, ended
            from written
            """
        ) { row in
            try GivenMark(
                id: row["id"], version: row["version"], person: row["person_id"], place: row["place"], attempt: row["attempt"],
                value: CellMarks.shown(row["value"], row["shown"]), comment: row["comment"],
                previous: CellMarks.shown(previous: row["previous"], row["previous_shown"]), by: row["given_by_name"], at: row["given_at"],
                ended: row["ended"])
        }
    }
}

/// A pupil's attendance in a lesson, as stored in the database.
package struct NotedAttendance: Sendable {
    let id: UUID
    let version: Int64
    let person: UUID
    let state: AttendanceState
    let lateMinutes: Int?
    let reason: AbsenceReason?
    let at: Date

    package init(
        id: UUID, version: Int64, person: UUID, state: AttendanceState, lateMinutes: Int?, reason: AbsenceReason?,
        at: Date
    ) {
        self.id = id
        self.version = version
        self.person = person
        self.state = state
        self.lateMinutes = lateMinutes
        self.reason = reason
        self.at = at
    }

    /// Runs `change`, a statement without its `returning` clause, and returns the rows that it wrote.
    static func rows(_ change: SQL, in transaction: borrowing Transaction) throws -> [NotedAttendance] {
        try transaction.records(
            "\(change) returning id, version, person_id, state, late_minutes, reason, noted_at"
        ) { row in
            try NotedAttendance(
                id: row["id"], version: row["version"], person: row["person_id"],
                state: AttendanceState(rawValue: row["state"]) ?? .present, lateMinutes: row["late_minutes"],
                reason: row["reason", as: String?.self].flatMap(AbsenceReason.init), at: row["noted_at"])
        }
    }
}

/// The facts of a lesson that its events carry. The events of marks and absences are made only here.
package struct LessonFacts: Sendable {
    let key: LessonKey
    let id: UUID
    let subject: String
    let topic: String?
    /// The lesson's graded works, by position; attendance events do not need them.
    var works: [Int: LessonWork] = [:]

    package init(key: LessonKey, id: UUID, subject: String, topic: String?, works: [Int: LessonWork] = [:]) {
        self.key = key
        self.id = id
        self.subject = subject
        self.topic = topic
        self.works = works
    }

    package func changed(_ mark: GivenMark) -> MarkChanged {
        let given = works[mark.place] ?? LessonWork()
        let work = mark.attempt == 1 ? given.title : [given.title, "пересдача"].compactMap(\.self).joined(separator: ", ")
        return MarkChanged(
            markID: mark.id, version: mark.version, personID: mark.person, classID: key.classID, lessonID: id, day: key.day,
            lessonNumber: key.number, subject: subject, value: MarkValue.plain(mark.value), shown: CellMarks.signed(mark.value),
            weight: given.weight, work: work, comment: mark.comment, previous: mark.previous.map(MarkValue.plain),
            previousShown: mark.previous.flatMap(CellMarks.signed), by: mark.by, at: mark.at, ended: mark.ended)
    }

    package func changed(_ attendance: NotedAttendance) -> AttendanceChanged {
        AttendanceChanged(
            attendanceID: attendance.id, version: attendance.version, personID: attendance.person, classID: key.classID, lessonID: id,
            day: key.day, lessonNumber: key.number, subject: subject, state: attendance.state, lateMinutes: attendance.lateMinutes,
            reason: attendance.reason, topic: topic, at: attendance.at, ended: false)
    }
}
