import Foundation
import Kernel
import Postgres

/// A school's payments that stand in a register or a statement and are on no account yet.
struct PaymentQueue: Sendable {
    /// Why a payment cannot be credited as it is written.
    enum Doubt: Sendable, Equatable {
        case noAccount
        /// Nobody has the account, or a pupil who was never at this school.
        case unknownAccount
        /// The pupil has left, and owes less than the sum.
        case closedAccount
        /// As `closedAccount`, and a debt of his was written off.
        case writtenOff
        /// See `ListedPayment.hasTwin`.
        case maybeCredited
        /// Its number of the former system fits several accounts.
        case sharedFormerNumber
        /// It names a number of the former system and is not dated after the opening day, so the opening balance may contain it.
        case beforeOpening
        /// Its number of the former system is that of a row which was set aside, and so has no account.
        case setAside
        /// See ``HeldPayments``.
        case beyondTotal
    }

    /// The payments that can be credited together.
    private(set) var ready: [ListedPayment] = []
    private(set) var unclear: [(payment: ListedPayment, doubt: Doubt)] = []

    var held: [HeldPayments] { HeldPayments.all(among: unclear.filter { $0.doubt == .beyondTotal }.map(\.payment)) }

    init(at school: UUID, in tx: borrowing Transaction, at now: Date) throws {
        try self.init(of: ListedPayment.waiting(at: school, in: tx), at: school, in: tx, at: now)
    }

    init(of waiting: [ListedPayment], at school: UUID, in tx: borrowing Transaction, at now: Date) throws {
        let payable: Set<String> = try tx.payable(waiting.map(\.account), at: school)
        let leavers: [UUID] = try tx.rows(
            "select person_id from meals_account where number = any(\(Array(payable))) and not is_open", as: UUID.self)
        var debts: [String: Money] = [:]
        for account in try tx.accounts(.children(leavers), at: now) { debts[account.number] = try tx.debt(of: account) }
        for payment in waiting {
            if payment.hasDoubtfulFormerNumber {
                unclear.append((payment, payment.formerAccounts.count > 1 ? .sharedFormerNumber : .beforeOpening))
            } else if !payable.contains(payment.account) {
                let doubt: Doubt = payment.account.isEmpty ? .noAccount : .unknownAccount
                unclear.append((payment, payment.namesSetAsideRow ? .setAside : doubt))
            } else if payment.hasTwin {
                unclear.append((payment, .maybeCredited))
            } else if let debt = debts[payment.account], debt < payment.amount {
                let isWrittenOff: Bool = try !WrittenOffDebt.all(of: payment.account, in: tx).isEmpty
                unclear.append((payment, isWrittenOff ? .writtenOff : .closedAccount))
            } else if payment.excess != nil {
                unclear.append((payment, .beyondTotal))
            } else {
                ready.append(payment)
                if let debt = debts[payment.account] { debts[payment.account] = debt - payment.amount }
            }
        }
    }
}
