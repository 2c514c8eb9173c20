import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Publishes the averages of pupils whose marks, periods or rules have changed, as their report cards show them.
///
/// Triggers note such pupils in `stale_average`, in the transaction of the change and whoever makes it.
package struct PublishAverages: ScheduledJob {
    package static let name = "averages"
    /// How far back the steps of an average are published, in days: a weekly letter needs the average of a week ago.
    static let days = 14
    /// How many pupils one transaction takes from each of the two queues: stale averages and due recounts.
    private static let portion = 30

    package let context: JobContext
    package var pause: Duration { .seconds(10) }

    package init(context: JobContext) { self.context = context }

    /// - Returns: the number of pupils whose averages were published.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let due: SQL = "select person_id from stale_average union select person_id from pupil_average where recount_at <= \(now)"
        return try await Round.together("pupil", due: due, in: database) { pupils in
            var count = 0
            while true {
                try Task.checkCancellation()
                let published: Int? = try await database.transaction { tx in try publishNext(of: pupils, at: now, in: tx) }
                guard let published else { return count }
                count += published
            }
        }
    }

    /// Marks as stale the averages of pupils who changed class or school, and so perhaps periods and rules.
    package static func recount(_ pupils: [UUID], in tx: borrowing Transaction) throws {
        let present = try Directory.children(pupils, in: tx).filter { !$0.hasLeft }.map(\.id)
        guard !present.isEmpty else { return }
        // A note that stands is enough: its lock makes the round wait for this commit. One that the round is taking counts as gone.
        try tx.execute(
            """
            insert into stale_average (person_id) select pupil from unnest(\(present)) as pupil
            where not exists (select from stale_average where person_id = pupil for key share skip locked)
            """)
    }

    /// Returns one page of the stored averages as events, ordered by pupil, for `republish`.
    package static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [AveragesChanged] {
        try tx.rows(
            """
            select person_id, version, averages from pupil_average
            where \(page.rows(by: "person_id"))
            """, as: UUID.self, Int64.self, JSON<[SubjectAverage]>.self
        ).map { person, version, averages in AveragesChanged(personID: person, version: version, averages: averages.value) }
    }

    /// Recounts the next batch of pupils and returns how many were published.
    ///
    /// Returns nil when no pupil is left or another replica is at work.
    private func publishNext(of chosen: ItemFilter, at now: Date, in tx: borrowing Transaction) throws -> Int? {
        // Two at once could publish the older average under the higher version.
        let isLocked = try tx.first("select pg_try_advisory_xact_lock(hashtext('pupil_average'))", as: Bool.self) ?? false
        guard isLocked else { return nil }
        // The notes go before the marks are read: a change that commits later leaves its own.
        let stale = try tx.rows(
            """
            with next as (
                select distinct person_id from stale_average where \(chosen.allows("person_id")) order by person_id limit \(Self.portion)),
            noted as (delete from stale_average where person_id = any(array(select person_id from next)) returning person_id),
            owing as (
                update pupil_average set recount_at = null where person_id = any(array(
                    select person_id from pupil_average where recount_at <= \(now) and \(chosen.allows("person_id"))
                    order by recount_at limit \(Self.portion)))
                returning person_id)
            select person_id from noted union select person_id from owing
            """, as: UUID.self)
        guard !stale.isEmpty else { return nil }
        var changed: [AveragesChanged] = []
        for (school, pupils) in Dictionary(grouping: try Directory.children(stale, in: tx).filter { !$0.hasLeft }, by: \.schoolID) {
            changed += try save(pupils, of: school, at: now, in: tx)
            try WarnOfTermRisks.check(Set(pupils.compactMap(\.classID)), in: tx)
        }
        try outbox.publish(changed, in: tx)
        return changed.count
    }

    /// - Returns: the averages that differ from those last published.
    private func save(_ pupils: [ChildRecord], of school: UUID, at now: Date, in tx: borrowing Transaction) throws -> [AveragesChanged] {
        let zone = try Directory.zone(of: school, in: tx)
        let today = zone.day(of: now)
        let calendar = try SchoolCalendar.of(school: school, in: tx)
        let rules = try AssessmentRules.of(school: school, in: tx)
        let periods = pupils.map { pupil in
            let all = StudyPeriods(calendar, grade: pupil.className?.grade, today: today)
            // A year that the school has left behind was spent in another grade, perhaps with other periods.
            return Set([all.period(on: today - Self.days), all.period(on: today)]).filter { calendar.turns[$0.year] == nil }
                .sorted { $0.starts < $1.starts }
        }
        guard let from = periods.joined().map(\.starts).min(), let to = periods.joined().map(\.ends).max() else { return [] }
        let ids = pupils.map(\.id)
        let marks = Dictionary(grouping: try WorkMark.of(ids, from: from, to: to, today: today, in: tx), by: \.personID)
        let known = Dictionary(
            try tx.rows(
                "select person_id, version, averages from pupil_average where person_id = any(\(ids))",
                as: UUID.self, Int64.self, JSON<[SubjectAverage]>.self
            ).map { person, version, averages in (person, (version: version, averages: averages.value)) }
        ) { $1 }
        let states = zip(ids, periods).map { pupil, periods in
            let averages = periods.flatMap { Self.averages(of: marks[pupil] ?? [], in: $0, by: rules, today: today) }
            let old = known[pupil] ?? (version: 0, averages: [])
            return AveragesChanged(personID: pupil, version: old.version + (old.averages == averages ? 0 : 1), averages: averages)
        }
        let recounts = ids.map { pupil in
            (marks[pupil] ?? []).compactMap(\.owed?.due).filter { $0 >= today }.min().map { zone.start(of: $0 + 1) }
        }
        try tx.execute(
            """
            insert into pupil_average (person_id, school_id, version, averages, recount_at)
            select person, \(school), version, averages, recount_at
            from unnest(\(ids), \(states.map(\.version)), \(states.map { JSON($0.averages) }), \(recounts))
                as counted (person, version, averages, recount_at)
            on conflict (person_id) do update set school_id = excluded.school_id, version = excluded.version,
                averages = excluded.averages, recount_at = excluded.recount_at
            """)
        return states.filter { $0.version != known[$0.personID]?.version ?? 0 }
    }

    /// Returns each subject's running average after each day with marks, sorted by subject.
    static func averages(of marks: [WorkMark], in period: StudyPeriods.Period, by rules: AssessmentRules, today: Day) -> [SubjectAverage] {
        let counted = marks.filter { !$0.isHomework && period.starts <= $0.day && $0.day <= period.ends }
        return Dictionary(grouping: counted, by: \.subject).sorted { $0.key < $1.key }.compactMap { subject, own in
            var average = Average([], by: rules)
            let steps = Dictionary(grouping: own, by: \.day).sorted { $0.key < $1.key }.compactMap { day, ofDay in
                for mark in ofDay { average.add(mark) }
                return average.hundredths.map { AverageStep(day: day, hundredths: $0) }
            }
            guard !steps.isEmpty else { return nil }
            let first = steps.lastIndex { $0.day < today - days } ?? 0
            return SubjectAverage(
                subject: subject, period: period.name, from: period.starts, until: period.ends, steps: Array(steps[first...]))
        }
    }
}
