import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// The scheduled job that publishes a year's outcome for Identity whenever it changes (MV-11, step 1).
///
/// Counting is expensive, so a run first compares a digest of the count's inputs. The digest omits pupils' transfers
/// but includes the hour. Once the new year has a mark, only the archive's state is still watched.
package struct PublishYearResults: ScheduledJob {
    package static let name = "year results"
    package let context: JobContext
    package var pause: Duration { .seconds(3) }

    package init(context: JobContext) { self.context = context }

    /// - Returns: how many events were published.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let stale = try await database.read { tx in
            try tx.rows(
                """
                select id from year_change y
                where not ended and make_date(year + 2, 7, 1) > \(now)::timestamptz and counted_from is distinct from \(Self.digest(at: now))
                """, as: UUID.self)
        }
        return try await Round.each("change of year", of: stale, in: database) { id in
            try await database.transaction { [outbox] tx -> Int in try Self.tell(id, at: now, in: tx, outbox) ? 1 : 0 }
        }
    }

    /// Returns one page of the last published events, ordered by change of year, for `republish`.
    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [YearResultsChanged] {
        try tx.rows(
            "select told from year_change where told is not null and \(page.rows(by: "id"))",
            as: JSON<YearResultsChanged>.self
        ).map(\.value)
    }

    /// SQL condition on the `year_change` row `y`: a class has a mark after the old year's last term.
    private static let hasNewMarks: SQL = """
        exists (
            select from lesson l
            where l.class_id = any(array(select id from study_group where school_id = y.school_id and kind = 'wholeClass'))
                and l.day > greatest(make_date(y.year + 1, 6, 30), (
                    select max(ends_on) from term where school_id = y.school_id and starts_on < make_date(y.year + 1, 7, 1)))
                and exists (select from mark where lesson_id = l.id and not ended offset 0) offset 0)
        """

    private static let isArchived: SQL = "exists (select from closed_year where school_id = y.school_id and year = y.year and is_archived)"

    private static func digest(at now: Date) -> SQL {
        let ofYear: SQL = "school_id = y.school_id and year = y.year"
        return """
            concat_ws(' ', \(isArchived), case when \(hasNewMarks) then 'marked' else concat_ws(' ',
                \(Int(now.timeIntervalSince1970 / 3600))::bigint,
                array(select id from timetable_stamp where school_id = y.school_id order by id),
                (select (count(*), sum(version)) from result
                    where school_id = y.school_id and year between y.year - 2 and y.year and part in ('year', 'final')),
                (select count(*) from closed_period where \(ofYear)),
                (select count(*) from period_opening where \(ofYear) and takes_back and not ended)) end)
            """
    }

    /// Counts the year's results and publishes them if they differ from the last event; returns whether it did.
    @discardableResult
    static func tell(_ id: UUID, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        guard let change = try FollowedChange.locked(id, in: tx) else { return false }
        // The digest first: what commits while we count changes it again.
        let found = try tx.first(
            """
            update year_change y set counted_from = \(digest(at: now)) where id = \(id)
            returning \(hasNewMarks) as has_new_marks, \(isArchived) as is_archived
            """, as: Bool.self, Bool.self)
        let timetable = try SchoolTimetable.of(school: change.school, in: tx)
        let today = try Directory.zone(of: change.school, in: tx).day(of: now)
        let results = try YearResults(of: change.year, timetable, today: today, in: tx)
        func event(version: Int64) -> YearResultsChanged {
            YearResultsChanged(
                changeID: id, version: version, schoolID: change.school, lastDay: change.lastDay(timetable.calendar),
                nextFirstDay: change.nextFirstDay(timetable.calendar), openGrades: results.openGrades, standings: results.standings,
                hasNewMarks: found?.0 ?? false, isArchived: found?.1 ?? false, ended: change.hasEnded)
        }
        let version = change.told?.version ?? 0
        guard event(version: version) != change.told else { return false }
        let next = event(version: version + 1)
        try tx.execute("update year_change set told = \(JSON(next)) where id = \(id)")
        try outbox.publish(next, in: tx)
        return true
    }
}
