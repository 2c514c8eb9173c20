import Foundation
import Postgres

/// Remembers which rows of a table a handover has replaced, and puts them back.
enum HandoverRows: String, CaseIterable {
    case lines, appointments, changes

    private var table: SQL {
        switch self {
        case .lines: "timetable_line"
        case .appointments: "study_group_teacher"
        case .changes: "lesson_change"
        }
    }

    /// Returns the condition that row `t` is of a handover's groups. The timetable's appointments follow the lines.
    private func isConcerned(by handover: LoadHandover) -> SQL {
        let rest: SQL = self == .appointments ? "not t.by_timetable" : "t.school_id = \(handover.school)"
        return "t.group_id = any(\(handover.groups)) and \(rest)"
    }

    /// Returns the condition that `r` is a remembered row of this table.
    private func isRemembered(by handover: LoadHandover) -> SQL {
        "r.handover_id = \(handover.id) and r.source = \(rawValue)"
    }

    /// The condition that row `t` is as `r` remembers it, apart from columns that were added since.
    private static let isUnchanged: SQL = "to_jsonb(t) || r.content = to_jsonb(t)"

    /// Returns the subjects whose lines or appointments a handover has changed.
    static func subjects(of handover: LoadHandover, in tx: borrowing Transaction) throws -> Set<String> {
        Set(try tx.rows("select content ->> 'subject' from load_handover_row where handover_id = \(handover.id)", as: String.self))
    }

    /// Remembers all rows of the groups before a handover changes them. Those that it has added itself are forgotten instead, so that an
    /// undo takes back all its steps.
    func noteBefore(_ handover: LoadHandover, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with own as (
                delete from load_handover_row r using \(table) t
                where \(isRemembered(by: handover)) and r.is_added and \(isConcerned(by: handover)) and \(Self.isUnchanged)
                returning to_jsonb(t) as content)
            insert into load_handover_row (handover_id, source, is_added, content)
            select \(handover.id), \(rawValue), false, to_jsonb(t) from \(table) t
            where \(isConcerned(by: handover)) and to_jsonb(t) not in (select content from own)
            """)
    }

    /// Forgets the rows that the handover has left alone, and remembers those that it has added.
    func noteAfter(_ handover: LoadHandover, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with present as (select to_jsonb(t) as content from \(table) t where \(isConcerned(by: handover))),
            same as (
                delete from load_handover_row r
                where \(isRemembered(by: handover)) and not r.is_added and r.content in (select content from present)
                returning r.content)
            insert into load_handover_row (handover_id, source, is_added, content)
            select \(handover.id), \(rawValue), true, content from present where content not in (select content from same)
            """)
    }

    /// Returns the condition that the table has the remembered row `r`.
    private func stands(after handover: LoadHandover) -> SQL {
        "exists (select from \(table) t where \(isConcerned(by: handover)) and \(Self.isUnchanged))"
    }

    /// Whether all rows that a handover has added are as it left them.
    func areUnchanged(since handover: LoadHandover, in tx: borrowing Transaction) throws -> Bool {
        let isLost: SQL = "\(isRemembered(by: handover)) and r.is_added and not \(stands(after: handover))"
        let isAnyLost: Bool? = try tx.first("select exists (select from load_handover_row r where \(isLost))", as: Bool.self)
        return isAnyLost == false
    }

    /// Puts the rows back as they were. Returns false, with its work half done, if somebody has changed one since.
    func restore(_ handover: LoadHandover, in tx: borrowing Transaction) throws -> Bool {
        let isOwn: SQL = isRemembered(by: handover)
        let isThere: SQL = stands(after: handover)
        if self == .changes {
            // A later decision about a single lesson stays, and is no obstacle.
            try tx.execute(
                """
                delete from load_handover_row old
                where old.handover_id = \(handover.id) and old.source = \(rawValue) and old.content -> 'lesson_id' in (
                    select r.content -> 'lesson_id' from load_handover_row r where \(isOwn) and r.is_added and not \(isThere))
                """)
        }
        guard try areUnchanged(since: handover, in: tx) else { return false }
        try tx.execute(
            """
            delete from \(table) t using load_handover_row r
            where \(isConcerned(by: handover)) and \(isOwn) and r.is_added and \(Self.isUnchanged)
            """)
        if self == .appointments { try removeTimetableDoubles(handover, in: tx) }
        let restored: Int = try tx.execute(
            """
            insert into \(table)
            select old.* from load_handover_row r cross join jsonb_populate_record(null::\(table), r.content) old
            where \(isOwn) and not r.is_added on conflict do nothing
            """)
        let expected: Int? = try tx.first(
            "select count(*) from load_handover_row r where \(isOwn) and not r.is_added", as: Int.self)
        return self == .changes || restored == expected
    }

    /// Removes what the timetable has appointed in place of the appointments that are about to hold again.
    private func removeTimetableDoubles(_ handover: LoadHandover, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            delete from study_group_teacher t
            using load_handover_row r cross join jsonb_populate_record(null::study_group_teacher, r.content) old
            where \(isRemembered(by: handover)) and not r.is_added and old.until_on is null and t.by_timetable
                and (t.group_id, t.person_id, t.subject) = (old.group_id, old.person_id, old.subject)
                and (t.until_on is null or t.from_on >= coalesce(old.from_on, t.from_on))
            """)
    }
}
