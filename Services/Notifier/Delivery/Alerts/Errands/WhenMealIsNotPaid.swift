import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps one errand per child and day for the class teacher while a meal with the class is unpaid.
enum WhenMealIsNotPaid {
    static func remember(_ refused: [Received<SaleRefused>], in tx: borrowing Transaction) throws {
        let all = refused.filter { !$0.isHistory }.map(\.event)
            .filter { $0.kind == .collective && Notice.unpaidReasons.contains($0.reason) }
        guard !all.isEmpty else { return }
        // After a pause a refusal may be heard later than the payment that came after it.
        let paid = try paid(all.map(\.saleID), in: tx)
        try forget(refusalsOf: all.map(\.saleID).filter(paid.contains), in: tx)
        let unpaid = all.filter { !paid.contains($0.saleID) }
        guard !unpaid.isEmpty else { return }
        let children = Dictionary(
            try Directory.children(Array(Set(unpaid.map(\.personID))), in: tx).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        // In an order that is the same in every copy, so that copies never wait in a ring.
        for sale in unpaid.sorted(by: { ($0.personID, $0.saleID) < ($1.personID, $1.saleID) }) {
            guard let schoolClass = children[sale.personID]?.classID else { continue }
            try tx.execute(
                """
                insert into staff_errand as known (id, kind, school_id, class_id, child_id, day, sales, version)
                values (\(UUID.derived(from: sale.personID, "unpaid meal \(sale.day)")), \(StaffErrand.Kind.unpaidMeal.rawValue),
                    \(sale.schoolID), \(schoolClass), \(sale.personID), \(sale.day), \([sale.saleID]), 1)
                on conflict (id) do update set sales = array_remove(known.sales, \(sale.saleID)) || excluded.sales, ended = false
                """)
        }
    }

    /// Ends the errand and the notice of refusal once a refused meal has been paid.
    static func settle(_ completed: [Received<SaleCompleted>], in tx: borrowing Transaction) throws {
        let paid = completed.map(\.event).filter { $0.kind == .collective }
        guard !paid.isEmpty else { return }
        let sales = paid.map(\.saleID)
        let settled = try tx.rows(
            """
            with left_over as (
                select id, array(select sale from unnest(sales) as sale where sale <> all(\(sales))) as sales from staff_errand
                where child_id = any(\(paid.map(\.personID))) and not ended and sales && \(sales) order by id for update
            )
            update staff_errand set sales = left_over.sales, ended = cardinality(left_over.sales) = 0
            from left_over where staff_errand.id = left_over.id returning staff_errand.id
            """, as: UUID.self)
        if !settled.isEmpty { try forget(refusalsOf: sales, in: tx) }
    }

    private static func forget(refusalsOf sales: [UUID], in tx: borrowing Transaction) throws {
        guard !sales.isEmpty else { return }
        try tx.execute(
            """
            update notice set ended = true where id = any(\(sales.map { WhenSomethingHappens.refusal(of: $0) })) and not ended
            """)
    }

    /// Which of these sales have been paid, as their own notices say.
    private static func paid(_ sales: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        let notices = Dictionary(sales.map { (WhenSomethingHappens.purchase(of: $0), $0) }, uniquingKeysWith: { $1 })
        let known = try tx.rows("select id from notice where id = any(\(Array(notices.keys))) and not ended", as: UUID.self)
        return Set(known.compactMap { notices[$0] })
    }
}
