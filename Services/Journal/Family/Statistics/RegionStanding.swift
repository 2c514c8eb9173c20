import Directory
import Foundation
import Kernel
import Postgres
import Service

/// A pupil's rank among the pupils of his grade in all schools of this installation (JR-19).
struct RegionStanding: Sendable, Equatable {
    let place: Int
    let among: Int
    /// By how many places he has risen since the week before; nil where nothing is known of that.
    let risen: Int?
    let countedAt: Date

    /// Returns a child's latest rank; nil as long as only one school has marks.
    static func of(_ child: UUID, in transaction: borrowing Transaction) throws -> RegionStanding? {
        let weeks = try transaction.records(
            """
            select counted_at, better, among from term_standing where person_id = \(child) and has_other_schools order by week desc
            """
        ) { row in
            try (countedAt: row["counted_at", as: Date.self], better: row["better", as: Int.self], among: row["among", as: Int.self])
        }
        guard let last = weeks.first else { return nil }
        return RegionStanding(
            place: last.better + 1, among: last.among, risen: weeks.count > 1 ? weeks[1].better - last.better : nil,
            countedAt: last.countedAt)
    }

    /// Ranks a grade's pupils across all schools by their stored sums of marks, and stores the ranks.
    ///
    /// - Returns: how many ranks have changed, at most `limit`.
    @discardableResult
    static func rank(grade: Int, limit: Int = Batches.defaultSize, in transaction: borrowing Transaction) throws -> Int {
        try lock(in: transaction)
        // Division of doubles rounds correctly, so equal fractions share a place, and those of a term's size never collide.
        return try transaction.execute(
            """
            with changed as materialized (
                select * from (
                    select person_id, week, better, among, has_other_schools,
                        rank() over (peers order by marks::float8 / weights desc) - 1 as new_better, count(*) over peers as new_among,
                        min(school_id::text) over peers <> max(school_id::text) over peers as new_has_other_schools
                    from term_standing where grade = \(grade) window peers as (partition by week)) ranked
                where (better, among, has_other_schools) is distinct from (new_better, new_among, new_has_other_schools)
                limit \(limit))
            update term_standing own set better = new_better, among = new_among, has_other_schools = new_has_other_schools
            from changed where (own.person_id, own.week) = (changed.person_id, changed.week)
            """)
    }

    /// Locks `term_standing`, so that instances of the service write it one at a time.
    fileprivate static func lock(in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended('term_standing', 0))")
    }
}

/// Stores the weighted sums of marks of a school's pupils, from which places in the region are counted.
struct CountStandings {
    let school: SchoolRecord

    /// - Returns: the number of pupils whose sums were stored.
    func run(at now: Date, in transaction: borrowing Transaction) throws -> Int {
        let today = school.zone.day(of: now)
        let calendar = try SchoolCalendar.read(school: school.id, in: transaction)
        var found: [(person: UUID, grade: Int, sum: Standing.Sum)] = []
        for (grade, classes) in Dictionary(grouping: try Directory.classes(ofSchool: school.id, in: transaction), by: \.name.grade) {
            let from = calendar.terms(of: grade).last { $0.starts <= today }?.starts ?? today.monday
            guard try hasLessons(classes.map(\.id), from: from, to: today, in: transaction) else { continue }
            let standings = try Standing.of(classes.map(\.id), from: from, to: today, givenBefore: now, in: transaction)
            for (person, standing) in standings where standing.all.weights > 0 { found.append((person, grade, standing.all)) }
        }
        try RegionStanding.lock(in: transaction)
        try transaction.execute("delete from term_standing where school_id = \(school.id) and week < \(today.monday - 7)")
        try transaction.execute(
            """
            insert into term_standing (person_id, week, school_id, grade, marks, weights, counted_at)
            select person, \(today.monday), \(school.id), grade, marks, weights, \(now)
            from unnest(\(found.map(\.person)), \(found.map(\.grade)), \(found.map(\.sum.marks)), \(found.map(\.sum.weights)))
                as counted (person, grade, marks, weights)
            on conflict (person_id, week) do update set school_id = excluded.school_id, grade = excluded.grade, marks = excluded.marks,
                weights = excluded.weights, counted_at = excluded.counted_at
            """)
        return found.count
    }

    /// Whether these classes or any group of the school have recorded a lesson within some days. Counting marks loads the timetable.
    private func hasLessons(_ classes: [UUID], from: Day, to: Day, in transaction: borrowing Transaction) throws -> Bool {
        let found: Bool? = try transaction.first(
            """
            select exists (
                select from unnest(\(classes)::uuid[] || array(select id from study_group where school_id = \(school.id))) as asked (id)
                cross join lateral (select from lesson where class_id = asked.id and day between \(from) and \(to) limit 1) recorded)
            """, as: Bool.self)
        return found ?? false
    }
}

/// The scheduled job that ranks pupils across schools.
/// It runs only a few times a day: nobody waits for it, and it reads all marks of a term.
package struct StandingRound: ScheduledJob {
    package static let name = "places among schools"
    package let context: JobContext
    package var pause: Duration { .seconds(4 * 3600) }

    package init(context: JobContext) { self.context = context }

    /// - Returns: the number of pupils whose marks were counted.
    @discardableResult
    package func round(at now: Date) async throws -> Int {
        let schools = try await database.read { try Directory.schools(in: $0) }
        return try await Round.run(in: database) { round in
            try await round.shareSchools(schools, id: \.id) { school in
                try await database.transaction { try CountStandings(school: school).run(at: now, in: $0) }
            }
            for grade in try await database.rows("select distinct grade from term_standing", as: Int.self) {
                try await round.cleanUp("grade \(grade)") {
                    // The batches are large, because each ranks the whole grade.
                    try await Batches(size: 5000).run { limit in
                        try await database.transaction { try RegionStanding.rank(grade: grade, limit: limit, in: $0) }
                    }
                }
            }
        }
    }
}
