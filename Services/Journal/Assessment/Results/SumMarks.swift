import Directory
import Foundation
import Kernel
import Postgres
import Service

/// Keeps the sums of each pupil's marks for each term, so that a report need not read all marks of a school.
///
/// Triggers note in `stale_mark_sum` the days whose sums no longer hold. Until this round has taken a note,
/// ``MarkSums`` counts those days from the marks: a late round makes reports slower, never wrong.
package struct SumMarks: ScheduledJob {
    package static let name = "sums of marks"
    /// How many pupils one transaction takes.
    private static let portion = 30

    package let context: JobContext
    package let pause: Duration = .seconds(10)

    package init(context: JobContext) { self.context = context }

    /// - Returns: the number of pupils whose notes were taken.
    package func round(at _: Date) async throws -> Int {
        let due: SQL = "select distinct person_id from stale_mark_sum"
        return try await Round.together("pupil", due: due, in: database) { pupils in
            var count = 0
            while true {
                try Task.checkCancellation()
                let taken: Int = try await database.transaction { try Self.sumNext(of: pupils, in: $0) }
                guard taken > 0 else { return count }
                count += taken
            }
        }
    }

    /// Returns how many pupils it took; none when nobody is left or another replica is at work.
    private static func sumNext(of chosen: ItemFilter, in tx: borrowing Transaction) throws -> Int {
        // Two at once could keep the older sums, or overlapping ones.
        let isLocked: Bool? = try tx.first("select pg_try_advisory_xact_lock(hashtext('mark_sum'))", as: Bool.self)
        guard isLocked ?? false else { return 0 }
        // The notes go before the marks are read: a change that commits later leaves its own.
        let stale: [(UUID, Day, Day)] = try tx.rows(
            """
            with noted as (
                delete from stale_mark_sum where person_id = any(array(
                    select distinct person_id from stale_mark_sum where \(chosen.allows("person_id"))
                    order by person_id limit \(portion)))
                returning person_id, starts_on, ends_on),
            dropped as (
                delete from mark_sum kept using noted
                where kept.person_id = any(array(select distinct person_id from noted))
                    and kept.person_id = noted.person_id
                    and kept.starts_on <= noted.ends_on and noted.starts_on <= kept.ends_on
                returning kept.person_id, kept.starts_on, kept.ends_on)
            select person_id, min(starts_on), max(ends_on) from (table noted union all table dropped) days
            group by person_id
            """, as: UUID.self, Day.self, Day.self)
        guard !stale.isEmpty else { return 0 }
        // Each term lasts until the next begins: so it has its holidays, and overlaps none of another grade.
        try tx.execute(
            """
            insert into mark_sum (
                person_id, starts_on, ends_on, subjects, weighted, sixths, plain, attempts, marks, firsts)
            select span.*, sums.* from (
                select stale.id, cut.starts, cut.ends
                from unnest(\(stale.map(\.0)), \(stale.map(\.1)), \(stale.map(\.2))) as stale (id, starts, ends)
                cross join lateral (
                    select starts_on as starts,
                        coalesce(lead(starts_on) over (order by starts_on) - 1, max(ends_on)) as ends
                    from term where school_id = (
                        select p.school_id from \(Directory.pupilsWithZones) p where p.person_id = stale.id)
                    group by starts_on) cut
                where cut.starts <= stale.ends and stale.starts <= cut.ends
                    and not exists (select from erased_pupil where person_id = stale.id offset 0)
                    and not exists (
                        select from mark_sum
                        where person_id = stale.id and starts_on <= cut.ends and cut.starts <= ends_on offset 0)
                offset 0) span
            cross join lateral (
                select coalesce(array_agg(subject), '{}'), coalesce(array_agg(weighted), '{}'),
                    coalesce(array_agg(sixths), '{}'), coalesce(array_agg(plain), '{}'),
                    coalesce(array_agg(attempts), '{}'), coalesce(array_agg(marks), '{}'),
                    coalesce(array_agg(firsts), '{}')
                from (\(MarkSums.ofSpan(subjects: nil))) anew) sums
            """)
        return stale.count
    }
}
