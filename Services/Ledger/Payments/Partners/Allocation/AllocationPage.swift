import Foundation
import Kernel
import Postgres
import Web

/// The form that says which accounts a payment is for, and the preview of what that changes.
struct AllocationPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let place: Int
        let account: Field
        let amount: Field
    }

    struct Change: Encodable, Sendable, Equatable {
        let owner: AccountLabel
        let amount: Money
        let amountText: String
        /// Nil for an account that another school keeps now.
        let balance: String?
        let warnings: [String]
    }

    struct Hidden: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    struct Preview: Encodable, Sendable, Equatable {
        let changes: [Change]
        /// What was typed, to be sent again.
        let fields: [Hidden]
        let seen: String
        /// Nil for a payment that was never credited.
        let reason: Field?
    }

    static let template = "desk/allocation"
    let title: String
    let section = "statements"
    let payment: PaymentRow
    /// Empty for a cash or card payment.
    let partner: String
    let action: String
    let rows: [Row]
    /// The rows of a large family, folded while they are empty.
    let moreRows: [Row]
    let canBeTakenOff: Bool
    let preview: Preview?
    let wrong: String?

    init(
        for visit: Visit, _ database: Database, _ kind: AllocatedPayment.Kind = .bank, typed: Form? = nil, errors: FieldErrors? = nil
    ) async throws {
        let inputs: AllocationForm.Fields = AllocationForm.inputs
        let form = FormRenderer(for: visit, typed: typed, errors: errors)
        let sent: String? = kind == .bank ? form.reader?[inputs.partner] ?? visit.query(inputs.partner) : nil
        let (found, parts, named, preview): (AllocatedPayment, [AccountPart], [String], Preview?) = try await database.read { tx in
            let payment = try AllocatedPayment(kind, partner: sent, visit, in: tx)
            let parts: [AccountPart] = try payment.standing(in: tx)?.parts ?? []
            var named: [String] = []
            if let listed = payment.listed, listed.waits, form.typed == nil { named = try LikelyAccounts(payment: listed).named(in: tx) }
            return try (payment, parts, named, Preview(form, kind, in: tx))
        }
        switch found {
        case .listed(let listed):
            payment = PaymentRow(listed, visit)
            action = Routes.address("/ledger/schools/{school}/registers/{number}/allocation", listed.school, listed.number)
        case .direct(let direct):
            payment = PaymentRow(direct, visit)
            action = direct.allocationAddress
        }
        title = visit.tr("Whom the payment of %@ is for", payment.amountText)
        partner = payment.partnerName
        var all: [Row] = []
        var shown: Int = 2
        for place in AllocationForm.rows {
            let part: AccountPart? = parts.count > 1 ? parts.dropFirst(place - 1).first : nil
            let number: String? = part?.number ?? named.dropFirst(place - 1).first
            let account: Input<String?> = inputs.account.row(place)
            let amount: Input<Money?> = inputs.amount.row(place)
            all.append(Row(place: place, account: form.field(account, number), amount: form.field(amount, part?.amount)))
            if number != nil || !form.text(account).isEmpty || !form.text(amount).isEmpty { shown = max(shown, place) }
        }
        rows = Array(all.prefix(shown))
        moreRows = Array(all.dropFirst(shown))
        canBeTakenOff = kind == .bank && !parts.isEmpty
        self.preview = preview
        wrong = form.errors[inputs.partner] ?? form.errors[inputs.seen]
    }
}

extension AllocationPage.Preview {
    /// Returns nil unless a form was sent that would change something.
    fileprivate init?(_ form: FormRenderer, _ kind: AllocatedPayment.Kind, in tx: borrowing Transaction) throws {
        guard let reader = form.reader else { return nil }
        let plan: AllocatePayment
        do {
            plan = try AllocationForm.plan(reader, kind, in: tx)
        } catch is FieldErrors {
            return nil
        }
        guard !plan.differences.isEmpty else { return nil }
        let inputs: AllocationForm.Fields = AllocationForm.inputs
        let rows: [String] = AllocationForm.rows.flatMap { [inputs.account.row($0).name, inputs.amount.row($0).name] }
        let names: [String] = kind == .bank ? [inputs.off.name] + rows : rows
        try self.init(
            changes: plan.differences.map { try AllocationPage.Change($0, of: plan.payment, form.visit, in: tx) },
            fields: names.compactMap { name in reader.form[name].map { AllocationPage.Hidden(name: name, value: $0) } },
            seen: plan.digest, reason: plan.standing == nil ? nil : form.field(CorrectionPreview.inputs.reason))
    }
}

extension AllocationPage.Change {
    fileprivate init(
        _ difference: AllocatePayment.Difference, of payment: AllocatedPayment, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        let account: Account = difference.account
        let isHere: Bool = account.schoolID == payment.school
        let after: Money = account.free + difference.amount
        if isHere { visit.looks(at: account.personID) }
        var warnings: [String] = []
        if difference.amount > .zero {
            if try payment.listed?.hasTwin(on: account.number, in: tx) == true {
                warnings.append(visit.tr("This account has got the same sum from another source in these days. It may be the same money."))
            }
            if !account.isOpen {
                warnings.append(visit.tr("The account is closed. The money pays its debts first, also written-off ones."))
            }
        } else if after < .zero {
            warnings.append(
                isHere
                    ? visit.tr("The money is spent already: the account will owe %@.", visit.money(-after))
                    : visit.tr("The money is spent already: the account will be in debt."))
            if isHere, account.holds.leaving > .zero {
                warnings.append(visit.tr("That counts %@ which wait to be paid out of it.", visit.money(account.holds.leaving)))
            }
        }
        try self.init(
            owner: AccountLabel(account.number, at: payment.school, visit, in: tx), amount: difference.amount,
            amountText: visit.format.signed(difference.amount),
            balance: isHere ? visit.tr("Balance now %@, afterwards %@", visit.money(account.free), visit.money(after)) : nil,
            warnings: warnings)
    }
}
