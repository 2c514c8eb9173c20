import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores when people bought or sold something at a till, which shows that they are at school. Neither goods nor sums are stored.
package enum WhenSomebodyBuys {
    package static let hearing: Hearing = Hearing(
        queue: "journal.purchases", prefetch: 400, batch: 100,
        [
            .batch(SaleCompleted.self) { received, tx, _ in
                // A class's meal is confirmed from a list, and shows nobody.
                let sales: [SaleCompleted] = received.map(\.event).filter { $0.tillID != nil || $0.kind == .personal }
                let sold = sales.map { Purchase(id: $0.saleID, school: $0.schoolID, buyer: $0.personID, day: $0.day, at: $0.soldAt) }
                try store(sold + sales.compactMap { Purchase(cashier: $0.by, at: $0.schoolID, on: $0.day, $0.soldAt) }, in: tx)
            }.gathered(for: .seconds(1)),
            .batch(CashSaleChanged.self) { received, tx, _ in try store(cash: received.map(\.event), in: tx) }.needing(revision: 2),
            .batch(SaleUndone.self) { received, tx, _ in
                let sales: [SaleUndone] = received.map(\.event)
                let undone = sales.map { Purchase(id: $0.saleID, school: $0.schoolID, buyer: $0.personID, day: $0.day, at: $0.at) }
                try store(undone, areUndone: true, in: tx)
            },
        ])

    struct Purchase: Sendable {
        let id: UUID
        let school: UUID
        let buyer: UUID
        let day: Day
        let at: Date
    }

    /// Stores the cash sales that name their buyer. A charge of the same bill may be undone while the cash sale stands.
    static func store(cash sales: [CashSaleChanged], now: Date = Date(), in tx: borrowing Transaction) throws {
        for areUndone in [false, true] {
            let purchases: [Purchase] = sales.filter { $0.ended == areUndone }.compactMap { sale in
                let id: UUID = UUID.derived(from: sale.saleID, "cash")
                return sale.personID.map { Purchase(id: id, school: sale.schoolID, buyer: $0, day: sale.day, at: sale.soldAt) }
            }
            let selling: [Purchase] = sales.compactMap { Purchase(cashier: $0.by, at: $0.schoolID, on: $0.day, $0.soldAt) }
            try store(purchases + (areUndone ? [] : selling), areUndone: areUndone, now: now, in: tx)
        }
    }

    /// Stores purchases. One that is undone stays so, whichever event arrives first.
    static func store(_ all: [Purchase], areUndone: Bool = false, now: Date = Date(), in tx: borrowing Transaction) throws {
        // The term is longer than the difference between two schools' clocks.
        let recent: [Purchase] = all.filter { $0.day >= SchoolZone.moscow.day(of: now) - 2 }
        guard !recent.isEmpty else { return }
        // The purchase of a pupil whom the gate has inside tells Access nothing new.
        try tx.execute(
            """
            with stored as (
                insert into till_purchase as known (id, school_id, person_id, day, sold_at, is_undone)
                select distinct on (id) *, \(areUndone) from unnest(
                    \(recent.map(\.id)), \(recent.map(\.school)), \(recent.map(\.buyer)), \(recent.map(\.day)), \(recent.map(\.at))
                ) as sold (id)
                order by id
                on conflict (id) do update set is_undone = true where excluded.is_undone
                returning school_id, person_id, day)
            insert into stale_presence (school_id, place_id)
            select distinct s.school_id, coalesce(\(Directory.classID(of: "s.person_id", at: "s.school_id", on: "s.day")), s.school_id)
            from stored s where (
                select is_entering from gate_passage g
                where g.person_id = s.person_id and g.day = s.day and g.school_id = s.school_id and not g.ended
                order by g.passed_at desc limit 1) is not true
            """)
    }
}

extension WhenSomebodyBuys.Purchase {
    /// Makes the record of a sale's cashier. Her sales of five minutes share one, so that a queue does not have the staff reported at each.
    init?(cashier: UUID?, at school: UUID, on day: Day, _ moment: Date) {
        guard let cashier else { return nil }
        let id: UUID = UUID.derived(from: cashier, "selling at \(school.text) \(Int(moment.timeIntervalSince1970) / 300)")
        self.init(id: id, school: school, buyer: cashier, day: day, at: moment)
    }
}

extension DayPlaces {
    /// Returns the schools whose gates or tills have seen the pupil. It sends a statement only if his places depend on that.
    func schoolsThatSawHim(in tx: borrowing Transaction) throws -> Set<UUID> {
        guard finishing.contains(where: { $0.move == .earlierDeparture }) else { return [] }
        return Set(
            try tx.rows(
                """
                select school_id from gate_passage where person_id = \(pupilID) and day = \(day) and not ended
                union select school_id from till_purchase where person_id = \(pupilID) and day = \(day) and not is_undone
                """, as: UUID.self))
    }
}
