import Directory
import Foundation
import Kernel
import Postgres
import Service
import Web

/// The scheduled job that lists the classes of closed years and does their pending `ClassWork` one at a time.
///
/// A year is surveyed when it closes, after any write to it, and daily once it is archived. The daily survey finds what
/// no trigger notes, such as a corrected day of a pupil's arrival.
package struct ArchiveRound: ScheduledJob {
    package static let name = "archive"
    package let context: JobContext
    let pages: Pages
    package var pause: Duration = .seconds(5)
    package var itemRetryDelay: Duration { .seconds(90) }
    /// Corrections that follow each other within so many seconds make one edition.
    var quietSeconds = 30

    package init(
        context: JobContext, pages: Pages, pause: Duration = .seconds(5), quietSeconds: Int = 30
    ) {
        self.context = context
        self.pages = pages
        self.pause = pause
        self.quietSeconds = quietSeconds
    }

    package func round(at _: Date) async throws -> Int { try await round { Date() } }

    /// - Returns: how many editions were stored.
    @discardableResult
    func round(clock: @Sendable () -> Date) async throws -> Int {
        try await Round.run(in: database) { round in
            for (school, year, surveyed) in try await dueYears() {
                let now = clock()
                try await round.step("school \(school.text)") { try Self.survey(year, of: school, unlessSince: surveyed, at: now, in: $0) }
            }
            try await round.together("school", due: "select school_id from archive_class where done < wanted") { schools in
                while let work = try await database.transaction(.readCommitted, { try ClassWork.claim(of: schools, in: $0) }) {
                    try await round.attempt("class \(work.classID.text)") {
                        do { return try await work.run(at: clock(), database, pages) } catch  where !Task.isCancelled {
                            try await work.noteFailure(database)
                            throw error
                        }
                    }
                }
                return 0
            }
        }
    }

    private func dueYears() async throws -> [(UUID, Int, String)] {
        try await database.read { [quietSeconds] tx in
            try tx.rows(
                """
                select c.school_id, c.year, coalesce(y.surveyed_at::text, '') as surveyed
                from closed_year c left join archive_year y on (y.school_id, y.year) = (c.school_id, c.year)
                where y.closed_at is distinct from c.closed_at or y.asked_at is not null and y.surveyed_at < now() - interval '1 day'
                    or (select max(touched_at) from archive_touch t where (t.school_id, t.year) = (c.school_id, c.year))
                        <= now() - \(quietSeconds)::integer * interval '1 second'
                """, as: UUID.self, Int.self, String.self)
        }
    }

    /// Lists a year's classes and marks each as due for work.
    ///
    /// - Parameter surveyed: the time of the last known survey; after a later one, by another replica, nothing is done.
    private static func survey(_ year: Int, of school: UUID, unlessSince surveyed: String, at now: Date, in tx: borrowing Transaction)
        throws
    {
        try tx.execute("insert into archive_year (school_id, year) values (\(school), \(year)) on conflict do nothing")
        let isFirst = try tx.execute(
            """
            update archive_year y set surveyed_at = now(), closed_at = c.closed_at from closed_year c
            where y.school_id = \(school) and y.year = \(year) and (c.school_id, c.year) = (y.school_id, y.year)
                and coalesce(y.surveyed_at::text, '') = \(surveyed)
            """)
        guard isFirst > 0 else { return }
        try tx.execute("delete from archive_touch where school_id = \(school) and year = \(year)")
        try tx.execute("update archive_class set wanted = wanted + 1 where school_id = \(school) and year = \(year)")
        let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
        let classes = try ClassOfYear.all(of: school, year: year, today: today, in: tx)
        let journals: [UUID] = try classes.map(\.record.id) + SideJournal.kept(at: school, year: year, today: today, in: tx).map(\.id)
        try tx.execute(
            """
            insert into archive_class (school_id, year, class_id) select \(school), \(year), unnest(\(journals)::uuid[])
            on conflict do nothing
            """)
        try noteState(of: year, school: school, in: tx)
    }

    /// Records on the closed year whether it is fully archived, for step 9 of the change of year.
    static func noteState(of year: Int, school: UUID, in tx: borrowing Transaction) throws {
        try ClosedYears.note(archived: ArchivedYear.find(year, of: school, in: tx)?.isStored == true, year: year, school: school, in: tx)
    }
}
