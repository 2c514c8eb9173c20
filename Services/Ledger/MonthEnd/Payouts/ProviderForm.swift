import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Making a payment order to a provider, and recording what he has sent back.
struct ProviderForm {
    struct Ordering: Inputs {
        let id: Input<UUID> = Input.identifier("id")
        let amount: Input<Money> = Input.sum("amount", .tr("Sum"), upTo: Money(kopecks: 10_000_000_000))
        let payee = BankPartyInputs()
        let vatPercent: Input<Int?> = IncludedVAT.input
        let number: Input<Int> = .orderNumber
        let day: Input<Day> = Input.day("day", .tr("Day of the payment")).within(days: -1830...30)
        /// Sent instead of `payee` to record that the provider has sent an overpayment back.
        let returned: Input<Int?> = Input.whole("returned", in: 1...1).optional
    }

    static let ordering = Ordering()
    let database: Database

    /// Stores an order for no more than is left to pay. The same form twice stores one.
    func order(_ visit: Visit) async throws -> Answer {
        let inputs: Ordering = Self.ordering
        let school: UUID = try visit.uuid("school")
        let provider: UUID = try visit.uuid("payee")
        let form: FormReader = try await visit.formReader()
        let returned: Int? = try form.read(inputs.returned)
        if returned == 1, !form.has(inputs.payee.account) {
            return try await recordReturn(form, from: provider, at: school, visit)
        }
        let (token, amount, payee, vatPercent, number, day) = try form.read(
            inputs.id, inputs.amount, inputs.payee, inputs.vatPercent, inputs.number, inputs.day)
        let id: UUID = .derived(from: provider, "order \(token.text)")
        try await database.once { tx in
            try tx.lockPayouts(of: school)
            let debt: ProviderDebt = try tx.providerDebt(provider, of: school)
            if let known = try tx.providerOrders(to: provider, of: school).first(where: { $0.id == id }) {
                if known.amount == amount, known.payee == payee, known.vatPercent == vatPercent, known.number == number, known.day == day {
                    return
                }
                throw FieldErrors([
                    "id": visit.tr("This form was already sent with other details. No second request was made.")
                ])
            }
            guard amount > .zero else { throw FieldErrors(inputs.amount, visit.tr("Write a sum above zero.")) }
            guard amount <= debt.left else {
                let left: String = visit.money(max(debt.left, .zero))
                throw FieldErrors(inputs.amount, visit.tr("Only %@ is owed and not yet in an order.", left))
            }
            guard try !tx.isOrderNumberTaken(number, on: day, at: school, besides: id) else {
                throw FieldErrors(inputs.number, visit.tr("An order of this number and day is recorded already."))
            }
            let payer: SupplyParty? = try SupplyTerms(of: school, in: tx).payer
            try tx.execute(
                """
                insert into provider_order (id, school_id, provider_id, number, day, amount, name, inn, kpp, account,
                    bank, city, bic, correspondent, kbk, oktmo, made_by, made_at, payer, vat_percent)
                values (\(id), \(school), \(provider), \(number), \(day), \(amount), \(payee.name), \(payee.inn),
                    \(payee.kpp), \(payee.account), \(payee.bank), \(payee.city), \(payee.bic), \(payee.correspondent),
                    \(payee.kbk), \(payee.oktmo), \(visit.viewer.personID), \(visit.now), \(payer.map { JSON($0) }), \(vatPercent))
                """)
            try MarkPaidOrders.run(forNew: id, visit, in: tx)
        }
        return try Self.back(visit)
    }

    /// Stores a return of no more than was overpaid. The same form twice stores one.
    private func recordReturn(
        _ form: FormReader, from provider: UUID, at school: UUID, _ visit: Visit
    ) async throws -> Answer {
        let inputs: Ordering = Self.ordering
        let (token, amount, number, day) = try form.read(inputs.id, inputs.amount, inputs.number, inputs.day)
        guard amount > .zero else { throw FieldErrors(inputs.amount, visit.tr("Write a sum above zero.")) }
        let id: UUID = .derived(from: provider, "return \(token.text)")
        try await database.once { tx in
            try tx.lockPayouts(of: school)
            let debt: ProviderDebt = try tx.providerDebt(provider, of: school)
            if let known = try tx.providerOrders(to: provider, of: school).first(where: { $0.id == id }) {
                if known.amount == amount, known.number == number, known.day == day { return }
                throw FieldErrors([
                    "id": visit.tr("This form was already sent with other details. No second request was made.")
                ])
            }
            guard amount <= -debt.unpaid else {
                let overpaid: String = visit.money(max(-debt.unpaid, .zero))
                throw FieldErrors(inputs.amount, visit.tr("The organisation is overpaid by only %@.", overpaid))
            }
            try tx.execute(
                """
                insert into provider_order (id, school_id, provider_id, number, day, amount, name, inn, kpp, account,
                    bank, city, bic, correspondent, kbk, oktmo, made_by, made_at, marked_by, marked_at, is_return)
                values (\(id), \(school), \(provider), \(number), \(day), \(amount), \(debt.name), '', '', '', '', '',
                    '', '', '', '', \(visit.viewer.personID), \(visit.now), \(visit.viewer.personID), \(visit.now), true)
                """)
        }
        return try Self.back(visit)
    }

    /// Returns the order that a route names.
    static func recorded(_ visit: Visit, in tx: borrowing Transaction) throws -> RecordedOrder {
        let id: UUID = try visit.uuid("disbursement")
        let school: UUID = try visit.uuid("school")
        guard let order = try tx.providerOrders(to: visit.uuid("payee"), of: school).first(where: { $0.id == id }) else {
            throw Problem.notFound
        }
        let file: PaymentOrder? = try (order.payer ?? SupplyTerms(of: school, in: tx).payer(at: order.madeAt)).map { payer in
            PaymentOrder(
                number: order.number, day: order.day, amount: order.amount, payer: payer.details, payee: order.payee,
                subject: ProviderOrder.subject, vatPercent: order.vatPercent)
        }
        return RecordedOrder(kind: .provider, id: id, isCancelled: order.isCancelled, isMarked: order.isPaid, file: file)
    }

    static func back(_ visit: Visit) throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let provider: UUID = try visit.uuid("payee")
        return .seeOther(
            Routes.address("/ledger/schools/{school}/providers/{payee}", school, provider, query: ["saved": 1]))
    }
}
