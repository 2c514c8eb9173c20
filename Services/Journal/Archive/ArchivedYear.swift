import Foundation
import Postgres

/// How far the archive is with a school year.
struct ArchivedYear: Sendable, Record {
    /// A head's decision to destroy what had been kept long enough.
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
    /// False after an undo of the change of year: what is stored stays, and gets no editions.
    let isClosed: Bool
    let isSurveyed: Bool
    /// Something was corrected that the round has not looked at.
    let isTouched: Bool
    let askedAt: Date?
    let askedBy: String?
    let classes: Int
    /// How many of them wait for the round, have no count of gaps, were never stored, or could not be drawn.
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
    /// Its gaps are known, so that a head can decide.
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

    /// - Parameter year: nil for the latest.
    static func find(_ year: Int?, of school: UUID, in tx: borrowing Transaction) throws -> ArchivedYear? {
        try all(of: school, in: tx).first { $0.year == year ?? $0.year }
    }

    /// Holds the year until the transaction ends, so that it is not stored and destroyed at once.
    static func lock(_ year: Int, of school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select from archive_year where school_id = \(school) and year = \(year) for update")
    }
}
