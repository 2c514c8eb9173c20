import Foundation
import Kernel
import Postgres
import Web

/// One debt between holders: what it is made of, and the orders that pay it.
struct HolderDebtPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let title: String
        let date: String
        let amountText: String
    }

    static let template = "holder/debt"
    let title: String
    let section = "settlement"
    let back: String
    let facts: [SupplierPaymentPage.Fact]
    let saved: String?
    let alarm: String?
    /// Where the bank has paid another sum than an order says.
    let bankDifferences: [String]
    /// Who makes the order, or that a waiting order has become too large.
    let note: String?
    /// The URL of the form for the payer's details while they are missing.
    let details: String?
    let id: UUID
    /// The URL of the form for a new order; nil unless this school's holder has something left to pay.
    let ordering: String?
    let fields: [Field]
    let isOrderOpen: Bool
    let orders: [ProviderPage.Order]
    /// Newest first.
    let lines: [Line]
}

extension HolderDebtPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let (debt, number, paidInto, differing, aside) = try await database.read { tx in
            let debt: HolderDebt = try HolderDebt.named(by: visit, in: tx)
            return try (
                debt, tx.nextOrderNumber(of: school, on: visit.today), SupplyTerms(of: debt.creditor.school, in: tx).paidInto,
                debt.orders.isEmpty ? [] : BankOrder.paidOtherwise(of: school, in: tx),
                debt.claims.contains(where: \.ground.isOfSetAsideMoney) ? SetAsideMoney(of: school, in: tx).rows.map(\.amount) : []
            )
        }
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs: HolderOrderForm.Ordering = HolderOrderForm.ordering
        let mayOrder: Bool = debt.debtor.school == school && debt.left > .zero
        title = visit.tr("Debt for the parents' money")
        back = Routes.address("/ledger/schools/{school}/holders", school)
        bankDifferences = differing.filter { order in debt.orders.contains { $0.id == order.id } }.compactMap { $0.warning(visit) }
        let sums: [SupplierPaymentPage.Fact] = [
            .init(name: visit.tr("Payer"), value: visit.name(of: debt.debtor)),
            .init(name: visit.tr("Payee"), value: visit.name(of: debt.creditor)),
            .init(name: visit.tr("In orders that wait for the bank"), value: visit.money(debt.ordered)),
            .init(name: visit.tr("Not in any order yet"), value: visit.money(debt.left)),
        ]
        facts = sums + Self.facts(ofSetAside: aside, visit)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        alarm = form.errors[inputs.id] ?? (mayOrder ? nil : form.errors[inputs.amount])
        if debt.hasExcessOrders {
            note = visit.tr("The debt has become less than its order. Cancel the order unless the bank has paid it.")
        } else {
            note = debt.debtor.school != school && debt.left > .zero ? visit.tr("The other school's accountant makes the order.") : nil
        }
        let side: String = debt.debtor.kind == .school ? "payer" : "supplier"
        let payer: String = Routes.address("/ledger/schools/{school}/supplier/details", school, query: ["side": side])
        details = mayOrder && debt.debtor.details == nil ? payer : nil
        id = form.token
        ordering = mayOrder ? Routes.address("/ledger/schools/{school}/holders/debts/{debt}/orders", school, debt.id) : nil
        fields =
            [form.field(inputs.amount, debt.left), form.field(inputs.number, number), form.field(inputs.day, visit.today)]
            + inputs.payee.fields(form, Self.payee(debt.creditor, paidInto: paidInto), isPayee: true)
        isOrderOpen = errors != nil
        orders = debt.orders.map { Self.row($0, of: debt, at: school, visit) }
        lines = debt.claims.reversed().map { claim in
            let amount: Money = debt.signed(claim.amount, from: claim.debtor)
            return Line(title: Self.words(claim, visit), date: claim.day.dotted, amountText: visit.signed(amount))
        }
    }

    private static func facts(ofSetAside rows: [Money], _ visit: Visit) -> [SupplierPaymentPage.Fact] {
        let sums: [(name: String, amount: Money)] = [
            (visit.tr("Included in the debt: set-aside money of families without an account"), rows.filter { $0 > .zero }.total),
            (visit.tr("Subtracted from the debt: set-aside debts of families without an account"), -rows.filter { $0 < .zero }.total),
        ]
        return sums.filter { $0.amount != .zero }.map { .init(name: $0.name, value: visit.money($0.amount)) }
    }

    /// Proposes the account into which the creditor's families pay, which has the Treasury's codes.
    private static func payee(_ creditor: MoneyHolder, paidInto: BankParty?) -> BankParty? {
        guard var payee = paidInto, let known = creditor.details, payee.inn == known.inn else { return creditor.details }
        if payee.bic == known.bic { payee.city = known.city }
        return payee
    }

    private static func row(_ order: HolderOrder, of debt: HolderDebt, at school: UUID, _ visit: Visit) -> ProviderPage.Order {
        let isOwn: Bool = order.debtor.school == school
        let file: String = Routes.address(
            "/ledger/schools/{school}/holders/debts/{debt}/orders/{disbursement}/order.txt", school, debt.id, order.id)
        let marking: String = Routes.address(
            "/ledger/schools/{school}/holders/debts/{debt}/orders/{disbursement}/payment", school, debt.id, order.id)
        let cancelling: String = Routes.address(
            "/ledger/schools/{school}/holders/debts/{debt}/orders/{disbursement}/cancellation", school, debt.id, order.id)
        let standing: String = order.isPaid ? visit.tr("the bank has paid") : visit.tr("not paid yet")
        return ProviderPage.Order(
            title: visit.tr("No. %@ of %@", "\(order.number)", order.day.dotted), amountText: visit.money(order.amount),
            state: order.isCancelled ? visit.tr("the order is cancelled") : standing,
            payee: "\(visit.name(of: order.debtor)) → \(order.payee.name), \(order.payee.account)",
            file: isOwn && order.isWaiting && order.debtor.details?.account.isEmpty == false ? file : nil,
            marking: isOwn && order.isWaiting ? marking : nil,
            cancelling: isOwn && !order.isCancelled ? cancelling : nil, isReturn: false)
    }

    private static func words(_ claim: HolderClaim, _ visit: Visit) -> String {
        switch claim.ground {
        case .handover: visit.tr("All balances at the change of holder")
        case .opening(let act): visit.tr("Opening balances by the act of %@", act.dotted)
        case .setAside(let act) where claim.amount > .zero: visit.tr("Set-aside rows by the act of %@", act.dotted)
        case .setAside(let act): visit.tr("Set-aside rows that are debts, posted or corrected, by the act of %@", act.dotted)
        case .setAsidePaid: visit.tr("A set-aside row that the former operator has paid to the family")
        case .setAsideHandover: visit.tr("Set-aside money at the change of holder")
        case .strayTransfers: visit.tr("Parents' transfers that reached the account of %@", visit.name(of: claim.debtor))
        case .paidInstead(let order): visit.tr("Paid to the supplier for another holder, by order no. %@", order)
        case .deskCash: visit.tr("Cash at the school's desk: %@", visit.monthWithYear(Month(of: claim.day)))
        case .depositedCash: visit.tr("Cash from the desk, taken to the account of %@", visit.name(of: claim.debtor))
        case .services: visit.tr("Paid services: %@", visit.monthWithYear(Month(of: claim.day)))
        case .crossing("move", let account): visit.tr("Account %@: the balance at a change of school", account.spacedNumber)
        case .crossing("statement", let account), .crossing("topUp", let account):
            visit.tr("Account %@: a payment to the other school's bank", account.spacedNumber)
        case .crossing("familyTransfer", let account): visit.tr("Account %@: a transfer within the family", account.spacedNumber)
        case .crossing("charge", let account), .crossing("service", let account):
            visit.tr("Account %@: a purchase at the other school", account.spacedNumber)
        case .crossing(_, let account): visit.tr("Account %@: a refund or correction by the other school", account.spacedNumber)
        }
    }
}
