import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Publishes particulars for Journal, which files applications with them (ID-39).
///
/// Journal has them only while the guardian is granted the child's certificate. They stay stored here, and come back with the grant.
enum ParticularsFacts {
    /// A condition on the row `t` of `particulars`: its guardian is granted the child's certificate.
    static let isGranted: SQL = """
        exists (select from guardianship g
            where g.guardian_id = t.guardian_id and g.child_id = t.child_id and not g.ended and 'certificate' = any(g.topics))
        """

    /// Stores what a guardian has typed, and publishes it.
    static func save(_ particulars: Particulars, guardian: UUID, child: UUID, now: Date, in tx: borrowing Transaction, _ outbox: Outbox)
        throws
    {
        // A change of his rights locks this row too, so one of the two sees what the other has done.
        try tx.execute("select from person where id = \(guardian) for no key update")
        try particulars.save(guardian: guardian, child: child, now: now, in: tx)
        try tell(where: "t.guardian_id = \(guardian) and t.child_id = \(child)", in: tx, outbox)
    }

    /// Lets the keeper of the register see the child's document, as it is stored now.
    static func showToKeeper(guardian: UUID, child: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update particulars set shown_as_of = changed_at where guardian_id = \(guardian) and child_id = \(child)")
    }

    /// Publishes what Journal lacks of these guardians' particulars, and ends those that it may have no longer.
    @discardableResult
    static func reconcile(guardians: [UUID], in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        try tell(
            where: "t.guardian_id = any(\(guardians)) and t.told_as_of is distinct from case when \(isGranted) then t.changed_at end",
            in: tx, outbox)
    }

    /// Publishes a batch of the particulars that Journal has not received yet, and returns their count.
    static func tellStored(limit: Int, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        let guardians = try tx.rows(
            """
            select id from person where id = any(array(
                select t.guardian_id from particulars t where t.told_as_of is distinct from t.changed_at and \(isGranted) limit \(limit)))
            order by id for no key update
            """, as: UUID.self)
        return guardians.isEmpty ? 0 : try reconcile(guardians: guardians, in: tx, outbox)
    }

    /// Ends and deletes the particulars that somebody has typed, or that were typed about him.
    static func forget(_ person: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let ended = try tx.rows(
            "delete from particulars where guardian_id = \(person) or child_id = \(person) returning id, guardian_id, child_id, version + 1",
            as: UUID.self, UUID.self, UUID.self, Int64.self)
        try outbox.publish(
            ended.map { ParticularsChanged(particularsID: $0, guardianID: $1, childID: $2, version: $3, ended: true) }, in: tx)
    }

    static func page(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [ParticularsChanged] {
        try tx.records(
            """
            select id, guardian_id, child_id, version, address, passport, passport_issued, registered_at, child_document, told_as_of
            from particulars where \(page.condition(on: "id")) and version > 0 order by id limit \(page.limit)
            """, as: Fact.self
        ).map(\.event)
    }

    @discardableResult
    private static func tell(where condition: SQL, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        let facts = try tx.records(
            """
            update particulars t set version = t.version + 1, told_as_of = case when \(isGranted) then t.changed_at end
            where \(condition)
            returning id, guardian_id, child_id, version, address, passport, passport_issued, registered_at, child_document, told_as_of
            """, as: Fact.self)
        try outbox.publish(facts.map(\.event), in: tx)
        return facts.count
    }

    private struct Fact: Record {
        let event: ParticularsChanged

        init(row: DatabaseRow) throws {
            guard try row["told_as_of", as: Date?.self] != nil else {
                event = try ParticularsChanged(
                    particularsID: row["id"], guardianID: row["guardian_id"], childID: row["child_id"], version: row["version"], ended: true
                )
                return
            }
            event = try ParticularsChanged(
                particularsID: row["id"], guardianID: row["guardian_id"], childID: row["child_id"], version: row["version"],
                address: row["address"], passport: row["passport"], passportIssued: row["passport_issued"],
                registeredAt: row["registered_at"], childDocument: row["child_document"])
        }
    }
}
