import Foundation
import Postgres

/// Whether a school takes work through the diary, and how much room the files may take.
struct SubmissionSettings: Sendable, Equatable {
    static let gigabyte: Int = 1 << 30
    /// From which share of the quota the heads are warned.
    static let warningPercent: Int = 90

    var isEnabled: Bool = false
    /// In bytes. The default holds a quarter's work of 750 pupils.
    var quota: Int = 20 * gigabyte

    static func of(school: UUID, in tx: borrowing Transaction) throws -> SubmissionSettings {
        try tx.records("select is_enabled, quota_bytes from submission_setting where school_id = \(school)") {
            try SubmissionSettings(isEnabled: $0["is_enabled"], quota: $0["quota_bytes"])
        }.first ?? SubmissionSettings()
    }

    /// Returns an SQL condition that holds if the school takes work. A column must be named with its table.
    static func isEnabled(at school: SQL) -> SQL {
        "exists (select from submission_setting setting where setting.school_id = \(school) and setting.is_enabled)"
    }

    /// Returns an SQL expression for the noted share of the quota; null if the school takes no work.
    static func usedPercent(at school: UUID) -> SQL {
        "(select used_bytes * 100 / quota_bytes from submission_setting where school_id = \(school) and is_enabled)"
    }

    /// Notes what the files take, so that the heads' first page need not add them up.
    static func note(usedBytes: Int, at school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update submission_setting set used_bytes = \(usedBytes) where school_id = \(school) and used_bytes <> \(usedBytes)")
    }

    func save(for school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into submission_setting (school_id, is_enabled, quota_bytes) values (\(school), \(isEnabled), \(quota))
            on conflict (school_id) do update set is_enabled = excluded.is_enabled, quota_bytes = excluded.quota_bytes
            """)
    }
}
