import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Recording a payment to the supplier, reversing it, and its order for the bank.
struct PaymentForm {
    struct Fields: Inputs {
        let token = FormKey.token
        /// The month whose act is paid; empty for an advance.
        let month = Input.month("month", .tr("What is paid")).optional
        let fund: Input<Fund?> = Input.choice("source", .tr("Whose money"), of: Fund.allCases).optional
        let amount = Input.sum("amount", .tr("Sum"), upTo: .mostWritten)
        let day = Input.day("day", .tr("Day of the payment")).within(days: -1830...0)
        let number: Input<Int> = .orderNumber
        let contract: Input<UUID?> = MealContract.input
        /// Sent to record that the supplier has sent an overpayment back.
        let returned: Input<Int?> = Input.whole("returned", in: 1...1).optional
    }

    static let fields = Fields()
    static let reason = Input.line("reason", .tr("Why"), maximumLength: 200)
    let database: Database

    func record(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let inputs = Self.fields
        let (month, fund, amount, day, number) = try reader.read(
            inputs.month, inputs.fund, inputs.amount, inputs.day, inputs.number)
        let (contract, returned) = try reader.read(inputs.contract, inputs.returned)
        let id = reader.form.newID("supplier payment", of: school, token: inputs.token.name, at: visit.now)
        let payment = PaySupplier(
            id: id, school: school, amount: amount, paidOn: day, number: number, month: returned == nil ? month : nil,
            by: visit.viewer.personID, fund: fund, contract: contract, isReturn: returned != nil)
        do {
            try await database.transaction { try payment.run(in: $0, at: visit.now) }
        } catch let refused as PaySupplier.Refused {
            switch refused {
            case .differs:
                throw FieldErrors([
                    "form": visit.tr("This form has recorded another payment: see the list. Send it again for a second one.")
                ])
            case .numberTaken: throw FieldErrors(inputs.number, visit.tr("An order of this number and day is recorded already."))
            case .undecided(let disagreement):
                throw FieldErrors(["form": "\(visit.tr("The payment is not recorded.")) \(disagreement.request(visit))"])
            case .noAgent: throw FieldErrors(inputs.fund, visit.tr("The school had no payment agent then."))
            case .beyondPaid(let paid):
                throw FieldErrors(inputs.amount, visit.tr("Under this contract this source has paid only %@.", visit.money(paid)))
            case .beyondAct(let left):
                let sum: String = visit.money(left)
                let message: String =
                    fund == nil
                    ? visit.tr("Of this act %@ is left to pay. Record more as an advance.", sum)
                    : visit.tr("Of this act this source has %@ left to pay. Record more as an advance.", sum)
                throw FieldErrors(inputs.amount, message)
            }
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/supplier/payments/{order}", school, id, query: ["saved": 1]))
    }

    func reverse(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let id = try visit.uuid("order")
        let reason = try await visit.formReader().read(Self.reason)
        let order: RecordedOrder = try await RecordedPayment(for: visit, database).recorded
        try await database.transaction { tx in
            try tx.lockSupplierPayments(of: school)
            try order.cancel(reason: reason, by: visit.viewer.personID, on: visit.today, in: tx, at: visit.now)
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/supplier/payments/{order}", school, id))
    }

    func order(_ visit: Visit) async throws -> Answer {
        let read = try await RecordedPayment(for: visit, database)
        guard !read.payment.isReturn else { throw Problem.notFound }
        return try read.recorded.download(madeOn: visit.today)
    }
}

/// The supplier payment that a URL names, with its reversal, if any, and both sides' bank details.
struct RecordedPayment: Sendable {
    let payment: SupplierPayment
    let reversal: SupplierPayment?

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let id = try visit.uuid("order")
        let payments = try await database.read { try $0.supplierPayments(of: school) }
        guard let payment = payments.first(where: { $0.id == id && $0.reverses == nil }) else { throw Problem.notFound }
        self.payment = payment
        reversal = payments.first { $0.reverses == id }
    }

    var recorded: RecordedOrder { RecordedOrder(kind: .supplier, id: payment.id, isCancelled: reversal != nil, file: order) }

    /// The payment order for the bank; nil while a side's details are missing.
    var order: PaymentOrder? {
        guard !payment.isReturn, let payer = payment.payer, let supplier = payment.payee else { return nil }
        let ofMonth: String? = payment.month.map { month in
            let last: String = (month.next.first - 1).dotted
            return payment.isAdvance
                ? "Аванс за питание обучающихся с \(month.first.dotted) по \(last)"
                : "Оплата за питание обучающихся по акту № \(month.iso) от \(last)"
        }
        let what: String = ofMonth ?? "Аванс за питание обучающихся"
        let contract: String = supplier.contract.isEmpty ? "" : ", договор \(supplier.contract)"
        return PaymentOrder(
            number: payment.number, day: payment.paidOn, amount: payment.amount, payer: payer.details,
            payee: supplier.details, subject: what + contract, vatPercent: supplier.vatPercent,
            expenseCode: payment.fund.flatMap { payer.expenseCodes[$0.rawValue] } ?? "")
    }
}
