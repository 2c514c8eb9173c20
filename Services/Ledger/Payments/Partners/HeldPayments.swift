import Foundation
import Kernel
import Postgres
import Tables
import Web

/// The waiting payments of a statement whose incoming documents exceed the bank's own total. Nothing credits them by itself.
///
/// The accountant releases them together, but decides a repeated document singly. A statement with a sufficient total releases its own.
struct HeldPayments: Sendable {
    struct Notice: Encodable, Sendable, Equatable {
        let id: UUID
        let text: String
    }

    /// The field by which the form that credits all payments first releases these.
    static let input: Input<UUID?> = Input.identifier("held").optional
    /// The condition that the payment of a `statement_payment s` is held.
    static let isHeld: SQL = "(s.excess is not null and s.released_at is null)"

    /// Changes with its payments, so that a form releases only those that its page has counted.
    let id: UUID
    private let excess: Money
    private let payments: [ListedPayment]

    /// Groups the payments that only their statement's total keeps from being credited.
    static func all(among unclear: [ListedPayment]) -> [HeldPayments] {
        let groups: [Money: [ListedPayment]] = Dictionary(grouping: unclear.filter { !$0.isRepeat }) { $0.excess ?? .zero }
        return groups.sorted { $0.key < $1.key }.map { excess, payments in
            let keys: [String] = payments.map { "\($0.partnerID.text) \($0.number)" }.sorted()
            return HeldPayments(id: .derived(from: payments[0].school, keys.joined(separator: " ")), excess: excess, payments: payments)
        }
    }

    func notice(_ visit: Visit) -> Notice {
        let text: String = visit.tr(
            "A statement's payments exceed its own total by %@. Load a corrected one, or check these with the bank: %@, for %@.",
            visit.money(excess), payments.count, visit.money(payments.map(\.amount).total))
        return Notice(id: id, text: text)
    }

    /// The caller holds `lockRegisters`.
    func release(by person: UUID, in tx: borrowing Transaction, at now: Date) throws {
        try tx.execute(
            """
            update statement_payment s set released_by = \(person), released_at = \(now)
            from unnest(\(payments.map(\.partnerID)), \(payments.map(\.number))) as k(partner_id, number)
            where s.partner_id = k.partner_id and s.number = k.number
            """)
    }

    /// Returns how many of a partner's payments are held and wait, at all schools.
    static func count(of partner: Partner, in tx: borrowing Transaction) throws -> Int {
        try tx.first(
            """
            select count(*) from statement_payment s
            left join partner_payment p using (partner_id, number) left join register_decision d using (partner_id, number)
            where s.partner_id = \(partner.id) and \(isHeld) and p.number is null and d.number is null
            """, as: Int.self) ?? 0
    }

    /// Holds the uncredited payments of a statement that exceeds its total, or releases those of one that does not.
    ///
    /// - Parameter keys: those of its lines, in their order.
    static func follow(_ statement: BankStatement, keys: [StatementNumbers.Key], in tx: borrowing Transaction, at now: Date) throws {
        guard statement.statedIncome != nil else { return }
        let own: SQL = """
            from unnest(\(keys.map(\.partnerID)), \(keys.map(\.number)), \(statement.lines.map(\.isRepeat)))
                as k(partner_id, number, is_repeat)
            where s.partner_id = k.partner_id and s.number = k.number
                and not exists (select from partner_payment p where p.partner_id = k.partner_id and p.number = k.number)
            """
        if let excess = statement.excess {
            try tx.execute("update statement_payment s set excess = \(excess), is_repeat = k.is_repeat \(own) and s.released_at is null")
        } else {
            try tx.execute("update statement_payment s set released_at = \(now) \(own) and \(isHeld)")
        }
    }
}

extension BankStatement {
    /// What its preview and its report say if it exceeds its total.
    var excessRemarks: [Sentence] {
        guard let excess else { return [] }
        return [
            Sentence(
                "The payments exceed the statement's own total by %@ ₽. None is credited until the accountant decides.",
                CellValue.decimal.shown("\(excess)"))
        ]
    }
}
