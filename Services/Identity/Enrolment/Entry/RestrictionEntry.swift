import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The office's entry that a parent, who keeps his other rights, may not take a child from school.
struct RestrictionEntry: Sendable {
    let childID: UUID
    let parentID: UUID
    let from: Day
    let until: Day?
    let paperKind: RightsEnding.PaperKind
    let paper: SignedPaper

    /// Returns the entry about a parent and a child that holds on a day or later.
    static func standing(of parent: UUID, about child: UUID, since day: Day, in tx: borrowing Transaction) throws -> RestrictionEntry? {
        try tx.records(
            """
            select from_on, until_on, paper_kind, paper_number, paper_on from pickup_restriction
            where id in (\(standingIDs(of: parent, about: child, since: day))) order by from_on limit 1
            """
        ) { row in
            try RestrictionEntry(
                childID: child, parentID: parent, from: row["from_on"], until: row["until_on"],
                paperKind: RightsEnding.PaperKind(rawValue: row["paper_kind"]) ?? .other,
                paper: SignedPaper(number: row["paper_number"], day: row["paper_on"]))
        }.first
    }

    /// Stores the entry. Returns false if a different one stands, or covers some of its days.
    func save(by: UUID, at now: Date, today: Day, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        guard let school = try RightsEnding.lock(child: childID, in: tx) else { return false }
        if let known = try Self.standing(of: parentID, about: childID, since: min(from, today), in: tx) {
            return known.from == from && known.until == until && known.paperKind == paperKind
                && known.paper.number == paper.number && known.paper.day == paper.day
        }
        try tx.execute(
            """
            insert into pickup_restriction
                (id, guardian_id, child_id, from_on, until_on, paper_kind, paper_number, paper_on, entered_at, entered_by)
            values (\(UUID.v7(at: now)), \(parentID), \(childID), \(from), \(until), \(paperKind.rawValue), \(paper.number), \(paper.day),
                \(now), \(by))
            """)
        try Audit.note(.pickupRestricted, by: by, about: parentID, onlyAt: [school], at: now, in: tx)
        try Self.publish(about: childID, in: tx, outbox)
        return true
    }

    /// Ends the standing entry with yesterday. One that was made today, or has not held before today, is cancelled whole.
    static func lift(
        from parent: UUID, about child: UUID, by: UUID, at now: Date, in zone: SchoolZone, _ tx: borrowing Transaction, _ outbox: Outbox
    ) throws {
        guard let school = try RightsEnding.lock(child: child, in: tx) else { return }
        let today: Day = zone.day(of: now)
        let isMistake: SQL = "(from_on >= \(today) or entered_at >= \(zone.start(of: today)))"
        let lifted: Int = try tx.execute(
            """
            update pickup_restriction set lifted_by = \(by), cancelled_at = case when \(isMistake) then \(now)::timestamptz end,
                until_on = case when \(isMistake) then until_on else \(today - 1) end
            where id in (\(standingIDs(of: parent, about: child, since: today)))
            """)
        guard lifted > 0 else { return }
        try Audit.note(.pickupRestrictionLifted, by: by, about: parent, onlyAt: [school], at: now, in: tx)
        try publish(about: child, in: tx, outbox)
    }

    private static func standingIDs(of parent: UUID, about child: UUID, since day: Day) -> SQL {
        """
        select r.id from pickup_restriction r join person p on p.id = \(parent)
        where r.child_id = \(child) and coalesce(r.until_on, 'infinity') >= \(day) and \(RestrictedParents.includes("p"))
        """
    }

    private static func publish(about child: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let guardians: [UUID] = try tx.rows("select guardian_id from guardianship where child_id = \(child)", as: UUID.self)
        try RightsOf.changed(Set(guardians), in: tx, outbox)
    }
}
