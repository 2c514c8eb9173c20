import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// How much of a place is paid, as Ledger has said (PO-2).
struct TripPayment: Sendable, Equatable {
    let paid: Money
    /// What waits for money on the account.
    let unpaid: Money

    /// Returns the payments of a trip by child.
    static func all(of trip: UUID, in tx: borrowing Transaction) throws -> [UUID: TripPayment] {
        let rows: [(UUID, Money, Money)] = try tx.rows(
            """
            select p.child_id, m.paid_kopecks, m.unpaid_kopecks
            from trip_place p join trip_payment m on m.place_id = p.id where p.trip_id = \(trip)
            """, as: UUID.self, Money.self, Money.self)
        return Dictionary(rows.map { child, paid, unpaid in (child, TripPayment(paid: paid, unpaid: unpaid)) }) { $1 }
    }

    static func remember(_ heard: Received<TripPaymentChanged>, in tx: borrowing Transaction) throws {
        let payment: TripPaymentChanged = heard.event
        try tx.execute(
            """
            insert into trip_payment as known (place_id, child_id, paid_kopecks, unpaid_kopecks, version)
            values (\(payment.placeID), \(payment.personID), \(payment.paid), \(payment.unpaid), \(heard.version))
            on conflict (place_id) do update set paid_kopecks = excluded.paid_kopecks,
                unpaid_kopecks = excluded.unpaid_kopecks, version = excluded.version,
                returned_kopecks = case when excluded.paid_kopecks = known.paid_kopecks then known.returned_kopecks
                    else greatest(0, known.paid_kopecks - excluded.paid_kopecks) end
            where excluded.version > known.version
            """)
    }
}
