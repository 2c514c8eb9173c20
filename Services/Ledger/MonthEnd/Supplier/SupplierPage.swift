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

    /// A link to the form of a payment, which names the sum that the form proposes.
    struct Offer: Encodable, Sendable, Equatable {
        let title: String
        let amount: Money
        let address: String
    }

    /// What one source owes altogether, or has paid ahead.
    struct Source: Encodable, Sendable, Equatable {
        let title: String
        /// Below zero after an advance.
        let debt: Money
        let debtText: String
        /// The form for its oldest unpaid act; nil when it owes nothing.
        let address: String?
        /// Its oldest unpaid months. Each is paid by an order of its own.
        let offers: [Offer]
    }

    /// The query: the act and the source that the form proposes to pay.
    static let query: any Inputs = PaymentForm.fields.month.and(PaymentForm.fields.fund).and(MealContract.input)
    private static let mostOffers: Int = 3
    static let template = "supplier/show"
    let title: String
    let section = "settlement"
    let back: String
    let tabs: LinkRow
    let supplier: String?
    let contract: UUID
    /// The contract's number and days.
    let term: String
    /// The warning that the contract has run out and has no successor.
    let expired: String?
    /// Those of the contract that keep its acts from being paid.
    let disagreements: [DisagreementNotice]
    /// The school's other contracts, each with its debt.
    let otherContracts: [Row]
    let newContract: String
    /// Who has the parents' money, unless it is the school.
    let holder: String?
    /// The fields for money that the supplier has sent back; empty while he was paid nothing.
    let returnFields: [Field]
    let isReturnOpen: Bool
    /// What the supplier is owed; negative after an advance.
    let debt: Money
    let debtTitle: String
    let debtText: String
    let sources: [Source]
    /// How the payments of no source were divided; nil when they have paid nothing.
    let split: String?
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
    /// Where the bank has paid another sum than an order says.
    let bankDifferences: [String]
    let details: String
    let statement: String
    let nothing: StateBlock
}

extension SupplierPage {
    private struct Reading: Sendable {
        let all: SupplierAccounts
        let number: Int
        let differing: [BankOrder]
        let undecided: [ActDisagreement]

        init(of school: UUID, on today: Day, in tx: borrowing Transaction) throws {
            all = try SupplierAccounts(of: school, in: tx)
            number = try tx.nextOrderNumber(of: school, on: today)
            differing = try BankOrder.paidOtherwise(of: school, in: tx)
            undecided = try ActDisagreement.all(under: all.terms, in: tx).filter { !$0.isDecided }
        }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let sentForm = try await FormRenderer(for: visit, errors: errors)
        let blank = FormRenderer(for: visit, typed: nil)
        let inputs = PaymentForm.fields
        isReturnOpen = sentForm.reader?.has(inputs.returned) ?? false
        let form: FormRenderer = isReturnOpen ? blank : sentForm
        let read: Reading = try await database.read { try Reading(of: school, on: visit.today, in: $0) }
        let all: SupplierAccounts = read.all
        let request: FormReader = sentForm.reader ?? visit.queryReader
        let chosen: MealContract =
            try all.terms.contract(request[inputs.contract]) ?? all.contract(for: request[inputs.month], on: visit.today)
        let link: UUID? = all.terms.link(to: chosen)
        let account: SupplierAccount = all.account(of: chosen.id)
        contract = chosen.id
        term = [chosen.supplier?.contractTitle ?? "", Self.days(of: chosen, visit)].filter { !$0.isEmpty }.joined(separator: " · ")
        let hasExpired: Bool = chosen.replacedOn == nil && (chosen.endsOn ?? visit.today) < visit.today
        expired = hasExpired ? visit.tr("The contract has run out. Meals stay in its acts until you enter a new one.") : nil
        disagreements = read.undecided.filter { $0.contract == chosen.id }
            .map { DisagreementNotice($0, at: school, mayDecide: true, visit) }
        otherContracts = Self.contracts(of: all, besides: chosen, visit)
        newContract = Routes.address("/ledger/schools/{school}/supplier/contracts", school)
        let present: MoneyHolder = all.terms.holder(on: visit.today)
        holder = present.kind == .school ? nil : all.terms.warningAboutAdmission(visit) ?? visit.sentence(about: present)
        returnFields = Self.returnFields(of: account, isReturnOpen ? sentForm : blank)
        let dues: [SupplierAccount.Due] = account.dues.open
        let unpaid = account.unpaid
        title = visit.tr("Payments to the supplier")
        back = Routes.address("/ledger/schools/{school}/month", school)
        tabs = SettlementTab.supplier.row(at: school, visit)
        sources = Self.sources(of: account, at: school, contract: link, visit)
        split = Self.split(of: account, visit)
        supplier = chosen.supplier?.details.name
        debt = account.debt()
        debtTitle = debt < .zero ? visit.tr("Paid in advance") : visit.tr("Owed to the supplier")
        debtText = visit.money(debt.absolute)
        unfinished =
            account.acts.contains { !$0.isClosed } ? visit.tr("With months that are not closed: their acts may still change.") : nil
        acts = Self.acts(of: account, visit) { ActPage.address(school, $0, contract: link) }
        payments = Self.payments(of: account, read.differing, at: school, visit)
        bankDifferences = read.differing.filter { order in account.payments.contains { $0.id == order.id } }
            .compactMap { $0.warning(visit) }
        action = Routes.address("/ledger/schools/{school}/supplier/payments", school)
        token = UUID.v7(at: visit.now).text
        let asked: Month? = visit.queryReader[inputs.month]
        let askedFund: Fund? = visit.queryReader[inputs.fund]
        let sent: Month? = form.reader?[inputs.month]
        let ofAct: [SupplierAccount.Due] = dues.filter { $0.month == asked }
        let proposed: SupplierAccount.Due? = ofAct.first { $0.fund == askedFund } ?? ofAct.first ?? dues.first
        let choices: [(value: Month?, title: String)] = unpaid.filter { $0.left > .zero || $0.act.month == sent }
            .map { act, left in
                let title: String = act.isClosed ? visit.title(ofAct: act.month) : visit.title(ofAdvance: act.month)
                return (act.month, "\(title): \(visit.money(left))")
            }
        let hasAgent: Bool = all.terms.separateHolders.contains { $0.kind == .agent }
        let funds: [(value: Fund?, title: String)] = Fund.allCases.filter { hasAgent || $0 != .agent }.map { ($0, visit.words($0)) }
        fields = [
            form.field(inputs.month, proposed?.month, among: choices + [(nil, visit.tr("Advance, without an act"))]),
            form.field(inputs.fund, proposed?.fund ?? (present.kind == .supplier ? Fund.municipal : Fund.accounts), among: funds),
            form.field(inputs.amount, proposed?.left), form.field(inputs.day, visit.today),
            form.field(inputs.number, read.number),
        ]
        isFormOpen = form.typed != nil || !ofAct.isEmpty
        alarm = sentForm.errors["form"]
        details = Routes.address("/ledger/schools/{school}/supplier/details", school, query: ["contract-id": link])
        statement = Routes.address("/ledger/schools/{school}/supplier/statement", school, query: ["contract-id": link])
        nothing = .empty(visit.tr("No meals were served yet"), visit.tr("Each month's act appears here, with what is left to pay."))
    }

    static func acts(of account: SupplierAccount, namingRemainder: Bool = false, _ visit: Visit, address: (Month) -> String) -> [Row] {
        let dues: [SupplierAccount.Due] = account.dues.open
        return account.unpaid.reversed().map { act, left in
            let parts: [String] = dues.reversed().filter { $0.month == act.month }.map {
                "\(visit.words($0.fund).lowercased()) \(visit.money($0.left))"
            }
            let byFund: String = parts.joined(separator: "; ")
            let remainder: String = visit.money(left) + (parts.isEmpty ? "" : " (\(byFund))")
            let owed: String = visit.tr("left to pay: %@", namingRemainder || parts.isEmpty ? remainder : byFund)
            var paid: String = left == .zero ? visit.tr("nothing left to pay") : owed
            for words in setOffs(in: act.shares, visit) { paid += " · " + words }
            return Row(
                title: visit.title(ofAct: act.month), address: address(act.month),
                words: act.isClosed ? paid : "\(visit.tr("not closed")) · \(paid)", amount: act.total, amountText: visit.money(act.total))
        }
    }

    /// Returns why the sum to pay differs from the act's: the supplier has taken some of it already, or has given more back.
    static func setOffs(in shares: Shares, _ visit: Visit) -> [String] {
        let cash: String = visit.money(shares.cash.absolute)
        let paidIn: String = visit.money(shares.withSupplier.absolute)
        var words: [String] = []
        if shares.cash > .zero { words.append(visit.tr("without %@ taken in cash", cash)) }
        if shares.cash < .zero { words.append(visit.tr("including %@ that the supplier gave back in cash", cash)) }
        if shares.withSupplier > .zero { words.append(visit.tr("without %@ paid in to the supplier", paidIn)) }
        if shares.withSupplier < .zero { words.append(visit.tr("including %@ that went back to the accounts he holds", paidIn)) }
        return words
    }

    private static func payments(of account: SupplierAccount, _ differing: [BankOrder], at school: UUID, _ visit: Visit) -> [Row] {
        account.payments.reversed().map { payment in
            let paid: Money? = differing.first { $0.id == payment.id }?.paid
            let object: String = visit.object(of: payment) + (paid.map { " · " + visit.tr("the bank has paid %@", visit.money($0)) } ?? "")
            return Row(
                title: visit.title(of: payment),
                address: Routes.address("/ledger/schools/{school}/supplier/payments/{order}", school, payment.reverses ?? payment.id),
                words: account.reversal(of: payment.id) == nil ? object : "\(object) · \(visit.tr("reversed by a later entry"))",
                amount: payment.amount, amountText: visit.money(payment.amount))
        }
    }

    static func days(of contract: MealContract, _ visit: Visit) -> String {
        visit.term(from: contract.startsOn, through: contract.replacedOn.map { $0 - 1 } ?? contract.endsOn) ?? ""
    }

    private static func contracts(of all: SupplierAccounts, besides shown: MealContract, _ visit: Visit) -> [Row] {
        all.terms.contracts.reversed().filter { $0.id != shown.id }.map { contract in
            let debt: Money = all.account(of: contract.id).debt()
            let state: String = debt < .zero ? visit.tr("Paid in advance") : visit.tr("Owed to the supplier")
            return Row(
                title: visit.title(of: contract),
                address: Routes.address("/ledger/schools/{school}/supplier", all.terms.school, query: ["contract-id": contract.id]),
                words: "\(days(of: contract, visit)) · \(state.lowercased())", amount: debt, amountText: visit.money(debt.absolute))
        }
    }

    private static func returnFields(of account: SupplierAccount, _ form: FormRenderer) -> [Field] {
        let visit: Visit = form.visit
        let inputs: PaymentForm.Fields = PaymentForm.fields
        let all: [Fund?] = Fund.allCases.map { Optional($0) } + [nil]
        let paying: [Fund?] = all.filter { account.paid(from: $0) > .zero }
        guard !paying.isEmpty || form.typed != nil else { return [] }
        let ahead: [Fund?: Money] = account.dues.ahead
        let proposed: Fund?? = (paying.filter { ahead[$0] != nil } + paying).first
        let funds: [(value: Fund?, title: String)] = paying.map { fund in
            (fund, fund.map { visit.words($0) } ?? visit.tr("Without a source"))
        }
        return [
            form.field(inputs.fund, proposed, among: funds, id: "returned-source"),
            form.field(inputs.amount, proposed.flatMap { ahead[$0] }, id: "returned-amount"),
            form.field(inputs.day, visit.today, id: "returned-day"), form.field(inputs.number, id: "returned-number"),
        ]
    }

    private static func split(of account: SupplierAccount, _ visit: Visit) -> String? {
        let parts: [String] = account.paidWithoutSource.map {
            "\(visit.words($0.fund).lowercased()) \(visit.money($0.amount))"
        }
        guard !parts.isEmpty else { return nil }
        return visit.tr("Payments without a source have covered: %@.", parts.joined(separator: "; "))
    }

    private static func sources(of account: SupplierAccount, at school: UUID, contract: UUID?, _ visit: Visit) -> [Source] {
        let (open, ahead) = account.dues
        let used: [Fund] = Fund.allCases.filter { fund in
            ahead[fund] != nil || account.acts.contains { $0.shares.part(of: fund) != .zero }
        }
        func source(_ title: String, _ debt: Money, _ offers: [Offer]) -> Source {
            let text: String = debt < .zero ? visit.tr("paid ahead: %@", visit.money(-debt)) : visit.money(debt)
            return Source(title: title, debt: debt, debtText: text, address: offers.first?.address, offers: offers)
        }
        let named: [Source] = used.map { fund in
            let own: [SupplierAccount.Due] = open.filter { $0.fund == fund }
            let offers: [Offer] = own.prefix(mostOffers).map { due in
                let sum: String = visit.money(due.left)
                let month: String = visit.monthWithYear(due.month)
                return Offer(
                    title: account.isOpen(due.month)
                        ? visit.tr("Pay an advance of %@ for %@", sum, month) : visit.tr("Pay %@ for %@", sum, month),
                    amount: due.left,
                    address: Routes.address(
                        "/ledger/schools/{school}/supplier", school,
                        query: ["month": due.month.iso, "source": fund.rawValue, "contract-id": contract], fragment: "pay"))
            }
            return source(visit.words(fund), own.map(\.left).total - (ahead[fund] ?? .zero), offers)
        }
        return named + (ahead[Fund?.none].map { [source(visit.tr("Without a source"), -$0, [])] } ?? [])
    }
}
