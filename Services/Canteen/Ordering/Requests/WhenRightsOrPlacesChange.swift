import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Lets meal orders follow guardians' rights and pupils' stays, in the transaction in which Directory hears of them.
enum WhenRightsOrPlacesChange {
    private struct Tie: Hashable {
        let giver: UUID
        let child: UUID
    }

    /// Records from which day these people's orders and cancellations lapse, or hold again.
    ///
    /// Neither happens on a day whose ordering has closed, however far the order is dated back.
    static func follow(rightsOf people: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let ended: [Tie: Day] = try lastDays(
            "select guardian_id, child_id, until_on from \(Directory.endsOfGuardianships) e where guardian_id = any(\(people))", in: tx)
        let known: [Tie: Day] = try lastDays(
            "select giver_id, person_id, rights_until from lapsed_giver where giver_id = any(\(people)) and until_on is null", in: tx)
        let differing: [Tie] = Set(ended.keys).union(known.keys).filter { ended[$0] != known[$0] }
        guard !differing.isEmpty else { return }
        // An erased person has no ending any more, but he has not got his rights back.
        let held: [Tie] = try Directory.grants(of: people, on: SchoolZone.moscow.day(of: now), in: tx)
            .map { Tie(giver: $0.guardianID, child: $0.childID) }
        let changed: [Tie] = differing.filter { ended[$0] != nil || held.contains($0) }.sorted {
            ($0.child, $0.giver) < ($1.child, $1.giver)
        }
        for tie in changed {
            let child: ChildRecord? = try Directory.child(tie.child, in: tx)
            let open: Day = try child.map { try OrderRules.firstOpenDay(for: $0, at: now, in: tx) } ?? SchoolZone.moscow.day(of: now)
            try record(tie, rightsUntil: ended[tie], from: open, in: tx)
        }
        try follow(pupils: changed.map(\.child), at: now, in: tx, outbox)
    }

    /// Refreshes the kitchens' open pages, and publishes anew these pupils' coming meals and what absence notes do to them.
    static func follow(pupils: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !pupils.isEmpty else { return }
        try NotedMeals.retell(about: pupils, at: now, in: tx, outbox)
        try StaleOrders.note(pupils: pupils, in: tx)
        CanteenNews.ordersChanged.note(
            try tx.rows("select distinct school_id from \(Directory.allStays) s where person_id = any(\(pupils))", as: UUID.self))
    }

    private static func lastDays(_ query: SQL, in tx: borrowing Transaction) throws -> [Tie: Day] {
        let rows: [(UUID, UUID, Day)] = try tx.rows(query, as: UUID.self, UUID.self, Day.self)
        return Dictionary(rows.map { (Tie(giver: $0.0, child: $0.1), $0.2) }) { max($0, $1) }
    }

    /// Ends the running lapse before the first open day, and begins the next one if the rights have a last day.
    private static func record(_ tie: Tie, rightsUntil last: Day?, from open: Day, in tx: borrowing Transaction) throws {
        let own: SQL = "person_id = \(tie.child) and giver_id = \(tie.giver)"
        try tx.pipeline([
            "delete from lapsed_giver where \(own) and from_on >= \(open)",
            "update lapsed_giver set until_on = \(open - 1) where \(own) and until_on is null",
        ])
        guard let last else { return }
        try tx.execute(
            """
            insert into lapsed_giver (person_id, giver_id, from_on, rights_until)
            values (\(tie.child), \(tie.giver), greatest(\(open)::date, \(last)::date + 1), \(last))
            """)
    }
}
