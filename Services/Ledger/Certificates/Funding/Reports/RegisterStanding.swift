import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// How one payer's monthly register stands: open or closed, paid or not, and what the payer can do next.
struct RegisterStanding: Encodable, Sendable, Equatable {
    struct Payment: Encodable, Sendable, Equatable {
        let id: UUID
        let amount: Money
        let text: String
        let reversed: String?
        /// The URL of its order for the bank.
        let order: String?
        /// That order's purpose, which ends with its VAT.
        let purpose: String?
        let reversal: Step?
    }

    /// A form of the payer.
    struct Step: Encodable, Sendable, Equatable {
        let action: String
        /// The form's token, or the digest of what it confirms.
        var key = ""
        var fields: [Field] = []
        var isOpen = false
        /// Whether a payment is the organisation's return of an overpayment.
        var isReturn = false
    }

    struct Carried: Encodable, Sendable, Equatable {
        let contract: UUID
        let title: String
        let amount: Money
        let amountText: String
        let reason: String
        let author: String
    }

    /// All that the page reads of one payer.
    struct Reading: Sendable {
        let account: RegisterAccount
        let register: MonthlyRegister
        let differences: [ChangeAfterClosing]
        let roles: [UUID: Role]
        /// Nil for a reader who only looks.
        let details: RegisterDetails?
        let obstacle: RegisterRefused?
        let nextOrder: Int?

        var closed: RegisterAccount.Closed? { account.closed.first { $0.month == register.month } }

        init(_ parties: RegisterParties, month: Month, mayPay: Bool, today: Day, in tx: borrowing Transaction) throws {
            account = try .of(parties, in: tx)
            register = try MonthlyRegister(of: account, month: month, in: tx)
            differences = try ChangeAfterClosing.all(of: parties.payer, with: parties.organisation, in: tx)
            roles = try Directory.roles(of: Set(register.corrections.map(\.by)), in: tx).compactMapValues { held in
                held.first { $0.schoolID == parties.payer }?.role
            }
            details = try mayPay ? RegisterDetails(of: parties, in: tx) : nil
            nextOrder = try mayPay ? tx.nextOrderNumber(of: parties.payer, on: today) : nil
            obstacle =
                try mayPay && !account.isClosed(month)
                ? CloseRegister.obstacle(
                    to: register, of: account, hasDifferences: !differences.isEmpty, on: today, in: tx)
                : nil
        }
    }

    let isClosed: Bool
    let tag: Tag
    /// What is recorded as paid for this month.
    let paid: Money
    /// What waits to be paid now; below zero while the organisation owes it back.
    let payable: Money
    let notes: [String]
    let payments: [Payment]
    let corrections: [Carried]
    let preview: CorrectionPreview?
    let closing: Step?
    let paying: Step?
    /// The URL of the bank details, for the payer.
    let details: String?
    /// To whom the order goes, or why there is none.
    let payee: String?

    init(_ read: Reading, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let parties: RegisterParties = read.account.parties
        let month: Month = read.register.month
        let mayPay: Bool = read.details != nil
        isClosed = read.account.isClosed(month)
        paid = read.account.paid(for: month)
        payable = read.account.payable(of: read.register, on: visit.today)
        tag =
            switch (isClosed, payable == .zero) {
            case (false, _): .plain(visit.tr("the register is open"))
            case (true, true): .plain(visit.tr("closed and paid"))
            case (true, false): .wait(payable > .zero ? visit.tr("closed, not paid") : visit.tr("closed, overpaid"))
            }
        notes = Self.notes(read, payable: payable, visit)
        payments = read.account.payments.filter { $0.month == month }.map { Self.payment($0, read, form) }
        corrections = read.register.corrections.map { Self.carried($0, read, visit) }
        preview = Self.preview(read, form)
        let closingAddress: String = Routes.address(
            "/ledger/schools/{school}/certificate-registers/{organisation}/closing", parties.payer,
            parties.organisation, query: ["month": month.iso])
        closing =
            mayPay && !isClosed && read.obstacle == nil
            ? Step(action: closingAddress, key: CloseRegister.digest(of: read.register)) : nil
        paying = mayPay && payable != .zero ? Self.paying(payable, read, form) : nil
        let missing: RegisterDetails.Side = read.details?.organisation == nil ? .organisation : .payer
        details = mayPay ? RegisterDetailsPage.address(of: parties, missing, month: month) : nil
        payee = read.details.map { details in
            guard let payee = details.organisation, details.payer != nil else {
                return visit.tr("A payment order needs the details of organisation and payer.")
            }
            return visit.tr("Orders go to %@, account %@.", payee.name, payee.account)
        }
    }

    private static func notes(_ read: Reading, payable: Money, _ visit: Visit) -> [String] {
        var notes: [String] = []
        guard let closed = read.closed, let balance = read.account.balance(of: closed.month) else {
            if payable > .zero { notes.append(visit.tr("Of the advance %@ is not paid yet.", visit.money(payable))) }
            if let obstacle = read.obstacle, obstacle != .empty { notes.append(obstacle.words(visit)) }
            return notes
        }
        notes.append(visit.tr("Closed on %@; it changes no more.", visit.date(visit.zone.day(of: closed.at))))
        if balance.withheld > .zero {
            notes.append(visit.tr("An earlier overpayment of %@ is withheld.", visit.money(balance.withheld)))
        }
        if balance.passedOn > .zero {
            notes.append(visit.tr("An overpayment of %@ has gone to the next register.", visit.money(balance.passedOn)))
        }
        if payable > .zero { notes.append(visit.tr("Not paid yet: %@.", visit.money(payable))) }
        if payable < .zero {
            let sum: String = visit.money(-payable)
            notes.append(visit.tr("The organisation returns %@, or that is withheld from the next register.", sum))
        }
        return notes
    }

    private static func payment(_ payment: RegisterAccount.Payment, _ read: Reading, _ form: FormRenderer) -> Payment {
        let visit: Visit = form.visit
        let parties: RegisterParties = read.account.parties
        let what: String =
            if payment.amount < .zero {
                visit.tr("Returned by the organisation")
            } else {
                payment.isAdvance ? visit.tr("Advance") : visit.tr("Payment for the register")
            }
        let isRefused: Bool = visit.path.contains(payment.id.text) && !form.errors.messages.isEmpty
        let reversal = Step(
            action: Routes.address(
                "/ledger/schools/{school}/certificate-registers/{organisation}/payments/{remittance}/reversal",
                parties.payer, parties.organisation, payment.id, query: ["month": payment.month.iso]),
            fields: [form.ifSent(isRefused).field(RegisterForms.whyReversed, id: "why-\(payment.id.text)")],
            isOpen: isRefused)
        let order: String = Routes.address(
            "/ledger/schools/{school}/certificate-registers/{organisation}/payments/{remittance}/order.txt",
            parties.payer, parties.organisation, payment.id)
        let purpose: String? = read.details?.order(of: payment)?.purpose
        return Payment(
            id: payment.id, amount: payment.amount,
            text: visit.tr(
                "%@: %@, order no. %@ of %@", what, visit.money(payment.amount.absolute), "\(payment.number)",
                visit.date(payment.paidOn)),
            reversed: payment.reversal.map { visit.tr("Reversed: %@", $0) },
            order: purpose == nil ? nil : order, purpose: purpose,
            reversal: read.details != nil && payment.reversal == nil ? reversal : nil)
    }

    private static func paying(_ payable: Money, _ read: Reading, _ page: FormRenderer) -> Step {
        let parties: RegisterParties = read.account.parties
        let isSent: Bool = page.visit.path.hasSuffix("/payments")
        let form: FormRenderer = page.ifSent(isSent)
        let inputs: RegisterForms.Payment = RegisterForms.payment
        return Step(
            action: Routes.address(
                "/ledger/schools/{school}/certificate-registers/{organisation}/payments", parties.payer,
                parties.organisation, query: ["month": read.register.month.iso]),
            key: UUID.v7(at: form.visit.now).text,
            fields: [
                form.field(inputs.amount, payable.absolute), form.field(inputs.day, form.visit.today),
                form.field(inputs.number, payable > .zero ? read.nextOrder : nil),
            ], isOpen: isSent, isReturn: payable < .zero)
    }

    private static func carried(_ one: MonthlyRegister.Carried, _ read: Reading, _ visit: Visit) -> Carried {
        let role: String = read.roles[one.by] == .accountant ? visit.tr("accountant") : visit.tr("the payer's staff")
        let author: String = one.by == visit.viewer.personID ? visit.tr("you") : role
        return Carried(
            contract: one.contractID,
            title: "\(one.programme), №\u{a0}\(one.certificate), \(visit.monthName(one.month))", amount: one.amount,
            amountText: visit.money(one.amount), reason: one.reason,
            author: "\(author), \(visit.date(visit.zone.day(of: one.at)))")
    }

    private static func preview(_ read: Reading, _ form: FormRenderer) -> CorrectionPreview? {
        guard !read.differences.isEmpty, let open = read.account.firstOpenMonth else { return nil }
        let visit: Visit = form.visit
        let parties: RegisterParties = read.account.parties
        let rows: [CorrectionPreview.Row] = read.differences.map { one in
            let change: String = visit.tr(
                "Billed %@, owed %@; delivered %@", visit.money(one.billed), visit.money(one.owed),
                "\(one.delivered)\u{a0}%")
            return CorrectionPreview.Row(
                "\(one.programme), №\u{a0}\(one.certificate)", details: [visit.monthTitle(one.month), change],
                amount: visit.signed(one.amount))
        }
        let action: String = Routes.address(
            "/ledger/schools/{school}/certificate-registers/{organisation}/corrections", parties.payer,
            parties.organisation, query: ["month": read.register.month.iso])
        let note: String = visit.tr(
            "Closed registers stay as they are. The payer carries %@ into the first open one: %@.",
            visit.money(read.differences.map(\.amount).total), visit.monthName(open))
        return CorrectionPreview(
            rows: rows, amountTitle: visit.tr("To the organisation, ₽"), notes: [note],
            action: read.details == nil ? nil : action, seen: ChangeAfterClosing.digest(of: read.differences),
            reason: form.ifSent(visit.path.hasSuffix("/corrections")).field(CorrectionPreview.inputs.reason),
            button: visit.tr("Carry forward"))
    }
}
