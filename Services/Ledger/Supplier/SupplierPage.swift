import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What the supplier is owed, act by act, and the payments to him.
struct SupplierPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        let words: String
        let amount: Money
        let amountText: String
    }

    /// The query parameter for the month whose act the form proposes to pay.
    static let month = Input.month("month")
    static let template = "supplier/show"
    let title: String
    let section = "month"
    let back: String
    let supplier: String?
    /// What the supplier is owed; negative after an advance.
    let debt: Money
    let debtTitle: String
    let debtText: String
    /// The warning shown when the debt includes a month that is not closed.
    let unfinished: String?
    /// The acts, newest first, like `payments`.
    let acts: [Row]
    let payments: [Row]
    let action: String
    let token: String
    let fields: [Field]
    let isFormOpen: Bool
    let alarm: String?
    let details: String
    let statement: String
    let nothing: StateBlock
}

extension SupplierPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (account, parties) = try await database.read { try ($0.supplierAccount(of: school), $0.supplyParties(of: school)) }
        let unpaid = account.unpaid
        title = visit.tr("Payments to the supplier")
        back = Routes.address("/ledger/schools/{school}/month", school)
        supplier = parties[.supplier]?.details.name
        debt = account.debt()
        debtTitle = debt < .zero ? visit.tr("Paid in advance") : visit.tr("Owed to the supplier")
        debtText = visit.money(debt.absolute)
        unfinished =
            account.acts.contains { !$0.isClosed } ? visit.tr("With months that are not closed: their acts may still change.") : nil
        acts = unpaid.reversed().map { act, left in
            let paid = left == .zero ? visit.tr("nothing left to pay") : visit.tr("left to pay: %@", visit.money(left))
            return Row(
                title: visit.title(ofAct: act.month), address: ActPage.address(school, act.month),
                words: act.isClosed ? paid : "\(visit.tr("not closed")) · \(paid)", amount: act.total, amountText: visit.money(act.total))
        }
        payments = account.payments.reversed().map { payment in
            let object = visit.object(of: payment)
            return Row(
                title: visit.title(of: payment),
                address: Routes.address("/ledger/schools/{school}/supplier/payments/{order}", school, payment.reverses ?? payment.id),
                words: account.reversal(of: payment.id) == nil ? object : "\(object) · \(visit.tr("reversed by a later entry"))",
                amount: payment.amount, amountText: visit.money(payment.amount))
        }
        action = Routes.address("/ledger/schools/{school}/supplier/payments", school)
        token = UUID.v7(at: visit.now).text
        let inputs = PaymentForm.fields
        let asked = visit.query(Self.month)
        let sent: Month? = form.reader?[inputs.month]
        let open = unpaid.filter { $0.left > .zero || $0.act.month == sent }
        let proposed = open.first { $0.act.month == asked } ?? open.first
        let choices: [(value: Month?, title: String)] = open.map { act, left in
            (act.month, "\(visit.monthWithYear(act.month)): \(visit.money(left))")
        }
        let last = account.payments.filter { $0.paidOn.year == visit.today.year }.map(\.number).max() ?? 0
        fields = [
            form.field(inputs.month, proposed?.act.month, among: choices + [(nil, visit.tr("Advance, without an act"))]),
            form.field(inputs.amount, proposed?.left), form.field(inputs.day, visit.today), form.field(inputs.number, last % 999_999 + 1),
        ]
        isFormOpen = form.typed != nil || (asked != nil && proposed?.act.month == asked)
        alarm = form.errors["form"]
        details = Routes.address("/ledger/schools/{school}/supplier/details", school)
        statement = Routes.address("/ledger/schools/{school}/supplier/statement", school)
        nothing = .empty(visit.tr("No meals were served yet"), visit.tr("Each month's act stands here, with what is left to pay."))
    }
}
