import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// A stored payment order of any kind. Each kind has a table of its own, and all are marked, cancelled and downloaded here.
///
/// Whoever marks or cancels an order holds the lock under which its kind is recorded.
struct RecordedOrder: Sendable {
    enum Kind: String, Sendable {
        case supplier, provider, payout, certificates, holder
        /// Another holder's order to this school.
        case incoming
    }

    let kind: Kind
    let id: UUID
    var isCancelled: Bool = false
    /// A payment to the supplier or from a register of certificates counts once it is recorded, and has no mark.
    var isMarked: Bool = false
    /// Nil while the details of a side are missing.
    var file: PaymentOrder?

    /// Marks the order as paid, and returns whether it had no mark.
    ///
    /// - Parameter payout: what a compensation stores with its mark.
    @discardableResult
    func mark(payout: (paid: Money, paper: String)? = nil, by person: UUID, in tx: borrowing Transaction, at now: Date) throws -> Bool {
        guard !isCancelled else { throw Self.cancelled }
        let mark: SQL = "marked_by = \(person), marked_at = \(now)"
        switch kind {
        case .holder, .provider: return try update("\(mark) where marked_at is null", in: tx)
        case .payout: return try update("paid = \(payout?.paid), paper = \(payout?.paper), \(mark) where paid is null", in: tx)
        case .supplier, .certificates, .incoming: return false
        }
    }

    /// Makes the order's sum owed again. Cancelling twice changes nothing.
    ///
    /// A kind without a mark gets an opposite payment of today, so that statements which were signed before stay true.
    /// A compensation loses its mark, and keeps its order.
    func cancel(reason: String = "", by person: UUID, on today: Day, in tx: borrowing Transaction, at now: Date) throws {
        let reversal: SQL = "\(UUID.derived(from: id, "reversal"))::uuid, id, \(reason)::text, \(person)::uuid, \(now)::timestamptz"
        switch kind {
        case .holder, .provider: _ = try update("cancelled_by = \(person), cancelled_at = \(now) where cancelled_at is null", in: tx)
        case .payout: _ = try update("paid = null, paper = null, marked_by = \(person), marked_at = \(now) where paid is not null", in: tx)
        case .supplier:
            try tx.execute(
                """
                with made as (
                    insert into supplier_payment (id, reverses, reason, made_by, made_at,
                        school_id, source, target, amount, paid_on, number, month, fund, is_return, contract_id)
                    select \(reversal), school_id, target, source, amount, greatest(paid_on, \(today)), number, month, fund, is_return,
                        contract_id
                    from supplier_payment where id = \(id) on conflict do nothing
                    returning school_id, case target when 'supplier' then amount else -amount end as amount)
                update supplier_paid p set balance = balance + made.amount from made where p.school_id = made.school_id
                """)
        case .certificates:
            try tx.execute(
                """
                insert into register_payment
                    (id, reverses, reason, made_by, made_at, register_id, organisation_id, month, amount, is_advance, paid_on, number)
                select \(reversal), register_id, organisation_id, month, -amount, is_advance, \(today)::date, number
                from register_payment where id = \(id) on conflict do nothing
                """)
        case .incoming: break
        }
    }

    func download(madeOn today: Day) throws -> Answer {
        guard !isCancelled else { throw Self.cancelled }
        guard !isMarked else { throw Problem(.conflict, "This is paid already: its order is not given out again.") }
        guard let file else { throw Problem(.conflict, "A payment order needs the details of payee and payer.") }
        // Banks' programs look for this name.
        return .download(file.bytes(madeOn: today), name: "1c_to_kl.txt", type: "text/plain; charset=windows-1251")
    }

    private static var cancelled: Problem { Problem(.conflict, "This payment order is cancelled.") }

    /// Changes the row that has the order's mark, by `columns where condition`, and returns whether it did.
    private func update(_ change: SQL, in tx: borrowing Transaction) throws -> Bool {
        let tables: [SQL] = kind == .payout ? ["compensation", "compensation_rest"] : [kind == .holder ? "holder_order" : "provider_order"]
        for table in tables where try tx.execute("update \(table) set \(change) and id = \(id)") > 0 { return true }
        return false
    }
}
