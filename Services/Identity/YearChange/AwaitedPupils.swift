import Foundation
import Kernel
import Messaging
import Postgres

/// The newcomers of a scheduled change of year, who are pupils of the school without a class until their day.
///
/// So their parents can register and pay, and the other services know their names. A former pupil who returns is not
/// among them: his cards and subsidies would come back too early.
enum AwaitedPupils {
    /// Makes exactly these children awaited at a school, as far as they have never been in one of its classes.
    ///
    /// - Returns: the children who are awaited now.
    @discardableResult
    static func keep(
        only children: [UUID], at school: UUID, now: Date, in tx: borrowing Transaction, _ outbox: Outbox
    ) throws -> Set<UUID> {
        let classless = try tx.rows(
            """
            select u.person_id, u.ended from pupil u join person p on p.id = u.person_id
            where u.school_id = \(school) and u.class_id is null and p.surname <> \(ErasedName.surname)
                and (not u.ended or u.person_id = any(\(children)::uuid[]))
            order by u.person_id for update of u
            """, as: UUID.self, Bool.self)
        let wanted: Set<UUID> = Set(children)
        let unknown: [UUID] = classless.filter(\.1).map(\.0)
        try end(classless.map(\.0).filter { !wanted.contains($0) }, now: now, in: tx, outbox)
        if !unknown.isEmpty {
            try tx.pipeline([
                "update pupil set ended = false, version = version + 1 where person_id = any(\(unknown))",
                """
                update person set ended = false, ended_at = null, ended_by = null, version = version + 1,
                    rights_number = rights_number + 1
                where id = any(\(unknown))
                """,
            ])
            let ids: Set<UUID> = Set(unknown)
            try TouchedPeople(people: ids, pupils: ids, rights: ids).publish(to: outbox, in: tx)
        }
        return wanted.intersection(classless.map(\.0))
    }

    /// Stops awaiting some newcomers of a change, and revokes the codes that were printed for their families.
    static func strike(_ newcomers: [UUID], now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let children: [UUID] = try tx.rows(
            """
            select u.person_id from year_change_newcomer n join pupil u on u.person_id = n.person_id
            where n.id = any(\(newcomers)::uuid[]) and u.class_id is null order by u.person_id for update of u
            """, as: UUID.self)
        try end(children, now: now, in: tx, outbox)
        try tx.execute(
            """
            update invitation set revoked_at = \(now)
            where child_id = any(\(children)::uuid[]) and used_at is null and revoked_at is null
            """)
    }

    /// Ledger closes their accounts, and lists what is on them with the money of leavers.
    private static func end(_ children: [UUID], now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !children.isEmpty else { return }
        var touched = TouchedPeople()
        let ended: [UUID] = try PupilsLeave(pupils: children, source: .page, now: now).run(&touched, outbox, in: tx)
        try tx.execute("update person set rights_number = rights_number + 1 where id = any(\(ended)::uuid[])")
        try touched.publish(to: outbox, in: tx)
    }
}
