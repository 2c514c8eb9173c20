import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A pupil's place on a trip, with what the family owes for it. The row of his account is its lock.
struct TripPlace: Sendable {
    let id: UUID
    let child: UUID
    let schoolID: UUID
    let title: String
    let from: Day
    let until: Day
    var owed: Money
    let leaderID: UUID

    static func serviceID(of place: UUID) -> UUID { .derived(from: place, "ledger.service") }

    static func of(_ id: UUID, in tx: borrowing Transaction) throws -> TripPlace? {
        try tx.record(
            """
            select id, person_id, school_id, title, from_on, until_on, owed, leader_id from trip_place where id = \(id)
            """, as: TripPlace.self)
    }

    /// Publishes what is paid and unpaid of a place, if that has changed. The account must be locked.
    static func publishPayment(of id: UUID, in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let changed: [TripPaymentChanged] = try tx.records(
            """
            update trip_place p
            set paid = sums.paid, unpaid = sums.unpaid, payment_version = p.payment_version + 1, told_at = \(now)
            from (
                select coalesce(sum(d.amount - c.refunded) filter (where d.state = 'paid'), 0)::bigint as paid,
                    coalesce(sum(d.amount) filter (where d.state = 'due'), 0)::bigint as unpaid
                from service_due d left join charge c on c.id = d.charge_id
                where d.service_id = \(serviceID(of: id)) and d.state <> 'lapsed'
            ) sums
            where p.id = \(id) and (p.paid, p.unpaid) <> (sums.paid, sums.unpaid)
            returning p.id, p.payment_version, p.person_id, p.paid, p.unpaid, p.told_at
            """
        ) { try payment(in: $0) }
        try outbox.publish(changed, in: tx)
    }

    /// Returns the published payments in the order of their places' ids, for republishing.
    static func payments(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [TripPaymentChanged] {
        try tx.records(
            """
            select id, payment_version, person_id, paid, unpaid, told_at from trip_place
            where payment_version > 0 and \(page.rows(by: "id"))
            """
        ) { try payment(in: $0) }
    }

    private static func payment(in row: DatabaseRow) throws -> TripPaymentChanged {
        try TripPaymentChanged(
            placeID: row["id"], version: row["payment_version"], personID: row["person_id"], paid: row["paid"],
            unpaid: row["unpaid"], at: row["told_at"])
    }
}

extension TripPlace: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], child: row["person_id"], schoolID: row["school_id"], title: row["title"],
            from: row["from_on"], until: row["until_on"], owed: row["owed"], leaderID: row["leader_id"])
    }
}
