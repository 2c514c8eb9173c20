import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Making the order for a debt between holders. Only the debtor's school makes, marks and cancels it.
struct HolderOrderForm {
    struct Ordering: Inputs {
        let id: Input<UUID> = Input.identifier("id")
        let amount: Input<Money> = Input.sum("amount", .tr("Sum"), upTo: .mostWritten)
        let payee = BankPartyInputs(needsCity: false)
        let number: Input<Int> = .orderNumber
        let day: Input<Day> = Input.day("day", .tr("Day of the payment")).within(days: -1830...30)
    }

    private struct Contents: Equatable {
        let amount: Money
        let payee: BankParty
        let number: Int
        let day: Day
    }

    static let ordering = Ordering()
    let database: Database

    /// Stores an order for no more than is left to pay. The same form twice stores one.
    ///
    /// A statement that was loaded before settles the order as a later one would.
    func order(_ visit: Visit) async throws -> Answer {
        let inputs: Ordering = Self.ordering
        let school: UUID = try visit.uuid("school")
        let (token, amount, payee, number, day) = try await visit.formReader()
            .read(inputs.id, inputs.amount, inputs.payee, inputs.number, inputs.day)
        let id: UUID = try .derived(from: visit.uuid("debt"), "order \(school.text) \(token.text)")
        // The claims are several sums of one moment, which sales at the till would pull apart under the lock.
        let claims: [HolderClaim] = try await database.read { try HolderDebt.named(by: visit, in: $0).claims }
        try await database.transaction { tx in
            try tx.lockRegisters()
            try tx.lockPayouts(of: school)
            let debt: HolderDebt = try HolderDebt.named(by: visit, among: HolderDebt.all(claims, HolderOrder.all(of: school, in: tx)))
            let known: Contents? = debt.orders.first { $0.id == id }
                .map { Contents(amount: $0.amount, payee: $0.payee, number: $0.number, day: $0.day) }
            let sent: Contents = Contents(amount: amount, payee: payee, number: number, day: day)
            if try visit.isRepeat(of: known, by: sent, beside: inputs.id.name) { return }
            let left: Money = debt.debtor.school == school ? debt.left : .zero
            guard amount <= left else {
                throw FieldErrors(inputs.amount, visit.tr("Only %@ is owed and not yet in an order.", visit.money(left)))
            }
            if let inn = debt.creditor.inn, inn != payee.inn {
                throw FieldErrors(inputs.payee.inn, visit.tr("The money is owed to the organisation with INN %@.", inn))
            }
            guard try !tx.isOrderNumberTaken(number, on: day, at: school, besides: id) else {
                throw FieldErrors(inputs.number, visit.tr("An order of this number and day is recorded already."))
            }
            try tx.execute(
                """
                insert into holder_order (id, school_id, other_school_id, debtor, creditor, number, day, amount, payee, made_by, made_at)
                values (\(id), \(school), \(debt.creditor.school), \(JSON(debt.debtor)), \(JSON(debt.creditor)), \(number), \(day),
                    \(amount), \(JSON(payee)), \(visit.viewer.personID), \(visit.now))
                """)
            try OwnTransfers.claimStored(forOrderOf: day, to: debt.creditor.school, by: visit.viewer.personID, in: tx, at: visit.now)
            try MarkPaidOrders.run(forNew: id, visit, in: tx)
        }
        return try Self.back(visit)
    }

    /// Returns the order that a route names.
    static func recorded(_ visit: Visit, in tx: borrowing Transaction) throws -> RecordedOrder {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("disbursement")
        guard let order = try HolderOrder.all(of: school, in: tx).first(where: { $0.id == id }), order.debtor.school == school,
            try HolderDebt.id(order.debtor, order.creditor) == visit.uuid("debt")
        else { throw Problem.notFound }
        let file: PaymentOrder? = order.debtor.details.map {
            PaymentOrder(
                number: order.number, day: order.day, amount: order.amount, payer: $0, payee: order.payee, subject: OwnTransfers.subject)
        }
        return RecordedOrder(kind: .holder, id: id, isCancelled: order.isCancelled, isMarked: order.isPaid, file: file)
    }

    static func back(_ visit: Visit) throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let debt: UUID = try visit.uuid("debt")
        return .seeOther(Routes.address("/ledger/schools/{school}/holders/debts/{debt}", school, debt, query: ["saved": 1]))
    }
}
