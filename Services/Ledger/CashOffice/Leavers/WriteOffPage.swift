import Foundation
import Kernel
import Postgres
import Web

/// What writing a leaver's debt off would change, and the form that does it.
struct WriteOffPage: Page {
    static let template = "leavers/write-off"
    let title: String
    let section = "cash-outs"
    let accountNumber: String
    let back: String
    /// Nil when nothing can be written off.
    let preview: CorrectionPreview?
    let wrong: String?
    /// Payments that wait and may be this family's.
    let waiting: [PaymentRow]

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let debt: WriteOff = try await database.read { try WriteOff(of: WriteOffForm.leaver(visit, in: $0), in: $0) }
        let account: Account = debt.account
        waiting = try await database.read { try LikelyAccounts.waiting(for: account, in: $0, at: visit.now) }
            .map { PaymentRow($0, visit) }
        visit.looks(at: account.personID)
        title = visit.tr("Write the debt off")
        accountNumber = account.number.spacedNumber
        back = Routes.address("/ledger/leavers", query: ["code": account.number])
        wrong = form.errors[CorrectionPreview.inputs.seen]
        var rows: [CorrectionPreview.Row] = debt.months.map {
            .init($0.what, details: [visit.tr("The school gives up this month's fee.")], amount: visit.plain($0.amount))
        }
        if debt.overdraft > .zero {
            let change: String = visit.tr(
                "The balance becomes zero at the school's expense. The supplier keeps his due.")
            rows.insert(
                .init(visit.tr("Debt of the account"), details: [change], amount: visit.plain(debt.overdraft)), at: 0)
        }
        let action: String = Routes.address(
            "/ledger/schools/{school}/leavers/{number}/write-off", account.schoolID, account.number)
        preview =
            rows.isEmpty
            ? nil
            : CorrectionPreview(
                rows: rows, amountTitle: visit.tr("Sum, ₽"),
                notes: [visit.tr("It cannot be undone. The family may read the reason in its statement.")],
                action: action, seen: debt.digest, reason: form.field(CorrectionPreview.inputs.reason),
                button: visit.tr("Write %@ off", visit.money(debt.total)))
    }
}
