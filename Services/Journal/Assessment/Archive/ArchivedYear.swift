import Foundation
import Postgres

/// The archiving state of one school year, with counts of its classes.
struct ArchivedYear: Sendable, Record {
    /// The record of a head's decision to destroy a year's books or summaries after their retention period.
    struct Removal: Sendable, Record {
        let kind: StoredVolume.Kind
        let keptThrough: Int
        let files: Int
        let basis: String
        let by: String
        let at: Date

        init(row: DatabaseRow) throws {
            kind = StoredVolume.Kind(rawValue: try row["kind"]) ?? .book
            keptThrough = try row["kept_through"]
            files = try row["files"]
            basis = try row["basis"]
            by = try row["removed_by_name"]
            at = try row["removed_at"]
        }

        static func all(of school: UUID, year: Int, in tx: borrowing Transaction) throws -> [Removal] {
            try tx.records(
                """
                select kind, kept_through, files, basis, removed_by_name, removed_at from archive_removal
                where school_id = \(school) and year = \(year) order by kind
                """, as: Removal.self)
        }
    }

    let year: Int
    /// Whether the year is closed; after an undone change of year its volumes stay but get no new editions.
    let isClosed: Bool
    let isSurveyed: Bool
    /// Whether the year has corrections that the archiving job has not surveyed yet.
    let isTouched: Bool
    let askedAt: Date?
    let askedBy: String?
    let classes: Int
    /// How many classes wait for the archiving job.
    ///
    /// The next three count the classes that have no count of gaps, were never stored, or failed.
    let due: Int
    let uncounted: Int
    let unstored: Int
    let failed: Int
    let gaps: Int

    init(row: DatabaseRow) throws {
        year = try row["year"]
        isClosed = try row["is_closed"]
        isSurveyed = try row["is_surveyed"]
        isTouched = try row["is_touched"]
        askedAt = try row["asked_at"]
        askedBy = try row["asked_by_name"]
        classes = try row["classes"]
        due = try row["due"]
        uncounted = try row["uncounted"]
        unstored = try row["unstored"]
        failed = try row["failed"]
        gaps = try row["gaps"]
    }

    var isStored: Bool { askedAt != nil && unstored == 0 }
    var isWorkedOn: Bool { isClosed && (!isSurveyed || isTouched || due > 0) }
    /// Whether a head may archive the year now: it is closed, not yet requested, and all its gaps are counted.
    var mayBeStored: Bool { isClosed && isSurveyed && askedAt == nil && classes > 0 && uncounted == 0 }

    /// The years that are closed or were stored, the latest first.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [ArchivedYear] {
        try tx.records(
            """
            select k.year, c.year is not null as is_closed, y.surveyed_at is not null as is_surveyed, y.asked_at, y.asked_by_name,
                exists (select from archive_touch t where t.school_id = \(school) and t.year = k.year) as is_touched,
                n.classes, n.due, n.uncounted, n.unstored, n.failed, n.gaps
            from (
                select year from closed_year where school_id = \(school)
                union select year from archive_year where school_id = \(school) and asked_at is not null
            ) k
                left join closed_year c on c.school_id = \(school) and c.year = k.year
                left join archive_year y on y.school_id = \(school) and y.year = k.year
                cross join lateral (
                    select count(*) as classes, count(*) filter (where done < wanted) as due,
                        count(*) filter (where gaps is null) as uncounted, count(*) filter (where summary_source is null) as unstored,
                        count(*) filter (where has_failed) as failed, coalesce(sum(gaps), 0) as gaps
                    from archive_class a where a.school_id = \(school) and a.year = k.year
                ) n
            order by k.year desc
            """, as: ArchivedYear.self)
    }

    /// Returns the archiving state of `year`, or of the latest year for nil; nil unless it is closed or archived.
    static func find(_ year: Int?, of school: UUID, in tx: borrowing Transaction) throws -> ArchivedYear? {
        try all(of: school, in: tx).first { $0.year == year ?? $0.year }
    }

    /// Locks the year until the transaction ends, so that it is not stored and destroyed at once.
    static func lock(_ year: Int, of school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select from archive_year where school_id = \(school) and year = \(year) for update")
    }
}
