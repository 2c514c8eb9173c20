import Foundation
import Kernel
import Postgres

/// Records a payment for a monthly register, or the return of an overpayment, once however often it is asked.
struct PayRegister: Sendable {
    let id: UUID
    let parties: RegisterParties
    let month: Month
    /// Below zero for what the organisation has returned.
    let amount: Money
    let paidOn: Day
    let number: Int
    let by: UUID

    /// - Throws: ``RegisterRefused``.
    func run(in transaction: borrowing Transaction, on today: Day, at now: Date) throws {
        try parties.lock(in: transaction)
        let account: RegisterAccount = try .of(parties, in: transaction)
        if let known = account.payments.first(where: { $0.id == id }) {
            guard known.month == month, known.amount == amount, known.paidOn == paidOn, known.number == number else {
                throw RegisterRefused.differs
            }
            return
        }
        // A return has the organisation's own number.
        if amount > .zero, try transaction.isOrderNumberTaken(number, on: paidOn, at: parties.payer, besides: id) {
            throw RegisterRefused.numberTaken
        }
        let register: MonthlyRegister = try .init(of: account, month: month, in: transaction)
        let payable: Money = account.payable(of: register, on: today)
        let most: Money = max(amount < .zero ? -payable : payable, .zero)
        guard amount != .zero, amount.absolute <= most else { throw RegisterRefused.beyond(most) }
        try transaction.execute(
            """
            insert into register_payment
                (id, register_id, organisation_id, month, amount, is_advance, paid_on, number, reason, made_by, made_at)
            values (\(id), \(parties.payer), \(parties.organisation), \(month.first), \(amount),
                \(!account.isClosed(month)), \(paidOn), \(number), '', \(by), \(now))
            """)
    }
}
