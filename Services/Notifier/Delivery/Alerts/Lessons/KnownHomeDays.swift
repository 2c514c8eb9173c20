import Events
import Foundation
import Kernel
import Postgres

/// The days of one period at home that a pupil's family is taken to know, as `home_days_told` stores them.
struct KnownHomeDays: Sendable {
    struct Key: Sendable, Hashable {
        let child: UUID
        let period: UUID
    }

    let key: Key
    let days: HomeDays
    /// The notice that told them; nil where they were no news.
    let noticeID: UUID?
    /// When a notice first told them; nil if the family may have known them without one.
    let announcedAt: Date?

    /// Returns what the families of a school's pupils know.
    ///
    /// - Parameter pupils: nil for all.
    static func all(at school: UUID, of pupils: [UUID]?, in tx: borrowing Transaction) throws -> [Key: KnownHomeDays] {
        let isWanted: SQL = pupils.map { "child_id = any(\($0))" } ?? "true"
        let rows: [KnownHomeDays?] = try tx.records(
            """
            select child_id, period_id, kind, first_on, last_on, notice_id, announced_at from home_days_told
            where school_id = \(school) and \(isWanted)
            """
        ) { row -> KnownHomeDays? in
            guard let kind = HomePeriodKind(rawValue: try row["kind"]) else { return nil }
            return try KnownHomeDays(
                key: Key(child: row["child_id"], period: row["period_id"]),
                days: HomeDays(kind: kind, first: row["first_on"], last: row["last_on"]), noticeID: row["notice_id"],
                announcedAt: row["announced_at"])
        }
        return Dictionary(rows.compactMap(\.self).map { ($0.key, $0) }) { $1 }
    }

    /// Replaces the rows of some keys with those that hold now.
    static func replace(_ keys: [Key], with rows: [KnownHomeDays], at school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            delete from home_days_told
            where (child_id, period_id) in (select * from unnest(\(keys.map(\.child))::uuid[], \(keys.map(\.period))::uuid[]))
            """)
        guard !rows.isEmpty else { return }
        try tx.execute(
            """
            insert into home_days_told (school_id, child_id, period_id, kind, first_on, last_on, notice_id, announced_at)
            select \(school)::uuid, * from unnest(\(rows.map(\.key.child)), \(rows.map(\.key.period)), \(rows.map(\.days.kind.rawValue)),
                \(rows.map(\.days.first)), \(rows.map(\.days.last)), \(rows.map(\.noticeID)), \(rows.map(\.announcedAt)))
            """)
    }
}
