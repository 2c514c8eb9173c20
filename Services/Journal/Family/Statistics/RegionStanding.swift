import Directory
import Foundation
import Kernel
import Logging
import Postgres
import Service

/// Where a pupil stands among those of his year in all schools that keep their journals here (JR-19).
struct RegionStanding: Sendable, Equatable {
    let place: Int
    let among: Int
    /// By how many places he has risen since the week before; nil where nothing is known of that.
    let risen: Int?
    let countedAt: Date

    /// Nil as long as only one school has marks.
    static func of(_ child: UUID, in transaction: borrowing Transaction) throws -> RegionStanding? {
        let weeks = try transaction.records(
            """
            select own.counted_at, count(*) filter (where other.marks * own.weights > own.marks * other.weights) as better,
                count(*) as among, count(distinct other.school_id) as schools
            from term_standing own join term_standing other on other.grade = own.grade and other.week = own.week
            where own.person_id = \(child) group by own.week, own.counted_at order by own.week desc
            """
        ) { row in
            try (
                countedAt: row["counted_at", as: Date.self], better: row["better", as: Int.self], among: row["among", as: Int.self],
                schools: row["schools", as: Int.self]
            )
        }.filter { $0.schools > 1 }
        guard let last = weeks.first else { return nil }
        return RegionStanding(
            place: last.better + 1, among: last.among, risen: weeks.count > 1 ? weeks[1].better - last.better : nil,
            countedAt: last.countedAt)
    }
}

/// Stores the weighted sums of marks of a school's pupils, from which places in the region are counted.
struct CountStandings {
    let school: SchoolRecord

    /// - Returns: of how many pupils.
    func run(at now: Date, in transaction: borrowing Transaction) throws -> Int {
        let today = school.zone.day(of: now)
        let calendar = try SchoolCalendar.of(school: school.id, in: transaction)
        var found: [(person: UUID, grade: Int, sum: Standing.Sum)] = []
        for (grade, classes) in Dictionary(grouping: try Directory.classes(ofSchool: school.id, in: transaction), by: \.name.grade) {
            let from = calendar.terms(of: grade).last { $0.starts <= today }?.starts ?? today.monday
            let standings = try Standing.of(classes.map(\.id), from: from, to: today, givenBefore: now, in: transaction)
            for (person, standing) in standings where standing.all.weights > 0 { found.append((person, grade, standing.all)) }
        }
        // In one order, so that two who count at once never wait for each other in a ring.
        found.sort { $0.person.uuidString < $1.person.uuidString }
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
}

/// A few times a day: nobody waits for it, and all marks of a term are much to read.
struct StandingRound: RepeatedWork {
    static let name = "places among schools"
    let database: Database
    let logger: Logger
    var pause = Duration.seconds(4 * 3600)

    func round() async throws -> Int { try await round(at: Date()) }

    /// - Returns: of how many pupils the marks were counted.
    @discardableResult
    func round(at now: Date) async throws -> Int {
        var count = 0
        for school in try await database.read({ try Directory.schools(in: $0) }) {
            count += try await database.transaction { try CountStandings(school: school).run(at: now, in: $0) }
        }
        return count
    }
}
