import Directory
import Foundation
import Kernel
import Postgres
import Service

extension DueLetters {
    /// Claims due digests until there are `limit` or no more, skipping recipients that another instance has locked.
    static func take(for readers: ItemFilter = .all, at now: Date, limit: Int, in tx: borrowing Transaction) throws -> [DueGuardian] {
        var due: [DueGuardian] = []
        // The second kind are those whom `send-digests --now` has left at a later day.
        let kinds: [(condition: SQL, order: SQL)] = [
            ("d.quiet_until <= \(now)", "d.quiet_until"), ("d.quiet_from > \(now)", "d.quiet_from"),
        ]
        for (condition, order) in kinds {
            while due.count < limit {
                let people = try lock("\(condition) and \(readers.allows("d.person_id"))", orderBy: order, limit: limit - due.count, in: tx)
                guard !people.isEmpty else { break }
                // A reader whose row came in meanwhile is found again, and his letters are not written yet.
                let found = Set(due.map(\.personID))
                due += try look(at: people, at: now, in: tx).filter { !found.contains($0.personID) }
            }
        }
        return due
    }

    private static func look(at people: [UUID], at now: Date, in tx: borrowing Transaction) throws -> [DueGuardian] {
        // The rows go before anything is read: a change that commits later leaves its own.
        try tx.execute("delete from digest_due where person_id = any(\(people))")
        let earliest = try Directory.zones(in: tx).map { $0.day(of: now) }.min() ?? SchoolZone.moscow.day(of: now)
        // Somebody without an open address is looked at again when he gets one.
        let readers = try DigestReader.of(people, at: now, grantsOn: earliest, in: tx).filter { $0.email != nil }
        let quiet = readers.map { reader -> (from: Date, until: Date) in
            let zone = reader.zone ?? .moscow
            return (min(now, zone.start(of: zone.day(of: now))), reader.choice.nextHour(after: now, zone: zone))
        }
        try tx.execute(
            """
            insert into digest_due (person_id, quiet_from, quiet_until)
            select * from unnest(\(readers.map(\.personID)), \(quiet.map(\.from)), \(quiet.map(\.until)))
            """)
        return readers.flatMap { $0.due(at: now) }
    }

    /// The maximum number of locked rows that a search skips; the instances that hold them continue from there.
    private static let heldByOthers = 2000

    /// Locks the contacts of the next due recipients and returns their IDs.
    ///
    /// The due row of a person without a contact is deleted; getting a contact creates a new one.
    private static func lock(_ condition: SQL, orderBy order: SQL, limit: Int, in tx: borrowing Transaction) throws -> [UUID] {
        while true {
            let rows = try tx.rows(
                """
                select d.id, locked.person_id
                from (select * from digest_due d where \(condition) order by \(order) limit \(limit + heldByOthers)) d
                left join lateral (select c.person_id from contact c where c.person_id = d.person_id for update skip locked) locked on true
                where locked.person_id is not null or not exists (select from contact c where c.person_id = d.person_id offset 0)
                limit \(limit)
                """, as: UUID.self, UUID?.self)
            let idle = rows.compactMap { id, person in person == nil ? id : nil }
            if !idle.isEmpty { try tx.execute("delete from digest_due where id = any(\(idle))") }
            if idle.count < rows.count || rows.isEmpty { return Array(Set(rows.compactMap { _, person in person })) }
        }
    }
}
