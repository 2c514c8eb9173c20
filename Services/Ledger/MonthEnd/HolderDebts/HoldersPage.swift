import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who receives a school's parents' money, and what its holders owe or are owed.
struct HoldersPage: Page {
    struct Entry: Encodable, Sendable, Equatable {
        let id: UUID
        let title: String
        let term: String
    }

    static let template = "holder/list"
    let title: String
    let section = "settlement"
    let schoolName: String
    let tabs: LinkRow
    let saved: String?
    let holder: String
    /// The warning that the families' QR code names somebody else.
    let warning: String?
    /// The warning that the holder has no admission, and so credits no payments.
    let unadmitted: String?
    /// Where the bank has paid another sum than an order says.
    let bankDifferences: [String]
    let debts: [SupplierPage.Row]
    /// Newest first; empty until the accountant has answered.
    let entries: [Entry]
    let action: String
    let cancelling: String
    let deskOwnerPath: String
    let openingPath: String
    let fields: [Field]
    let agentFields: [Field]
    let isFormOpen: Bool
    let isAgentOpen: Bool
}

extension HoldersPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let (terms, owed, others, differing) = try await database.read { tx in
            let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
            let debts: [HolderDebt] = try HolderDebt.all(under: terms, on: visit.today, in: tx)
            let others: Set<UUID> = Set(debts.flatMap { [$0.debtor.school, $0.creditor.school] }).subtracting([school])
            return (terms, debts, try Directory.schools(Array(others), in: tx), try BankOrder.paidOtherwise(of: school, in: tx))
        }
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs: HolderForm = HolderForm.inputs
        let present: MoneyHolder = terms.holder(on: visit.today)
        title = visit.tr("Parents' money")
        schoolName = terms.schoolName
        tabs = SettlementTab.holders.row(at: school, visit)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        holder = visit.sentence(about: present)
        warning = terms.warningAboutCode(visit)
        unadmitted = terms.warningAboutAdmission(visit)
        bankDifferences = differing.filter { $0.kind == .holder || $0.kind == .incoming }.compactMap { $0.warning(visit) }
        debts = owed.map { debt in
            let outside: [UUID] = [debt.debtor, debt.creditor].filter { $0.kind != .school }.map(\.school)
            var words: [String] = others.filter { outside.contains($0.id) }.map(\.name)
            words.append(debt.unpaid == .zero ? visit.tr("nothing left to pay") : visit.tr("not paid yet"))
            if debt.ordered > .zero { words.append(visit.tr("%@ in orders that wait", visit.money(debt.ordered))) }
            if debt.hasExcessOrders { words.append(visit.tr("an order exceeds the debt: check it")) }
            return SupplierPage.Row(
                title: visit.title(of: debt), address: Routes.address("/ledger/schools/{school}/holders/debts/{debt}", school, debt.id),
                words: words.joined(separator: " · "), amount: debt.unpaid, amountText: visit.money(debt.unpaid))
        }
        entries = terms.holders.reversed().map { setting in
            Entry(
                id: setting.id, title: setting.agent?.name ?? Self.words(setting.kind, visit),
                term: visit.term(from: setting.startsOn, through: nil) ?? visit.tr("from the beginning"))
        }
        action = Routes.address("/ledger/schools/{school}/holders", school)
        cancelling = Routes.address("/ledger/schools/{school}/holders/cancellation", school)
        deskOwnerPath = Routes.address("/ledger/schools/{school}/holders/desk", school)
        openingPath = Routes.address("/ledger/schools/{school}/opening-balances", school)
        let isFirst: Bool = terms.holders.isEmpty
        let isPaidToSupplier: Bool = terms.paidInto.map { $0.inn == terms.contract(on: visit.today).supplier?.details.inn } ?? false
        let proposed: MoneyHolder.Kind = isFirst && isPaidToSupplier ? .supplier : present.kind
        let kinds: [(value: MoneyHolder.Kind, title: String)] = MoneyHolder.Kind.allCases.map { ($0, Self.words($0, visit)) }
        let firstDay: Day? = isFirst ? nil : visit.today
        fields = [form.field(inputs.kind, proposed, among: kinds), form.field(inputs.startsOn, firstDay)]
        agentFields = inputs.agent.fields(form, present.kind == .agent ? present.details : nil, isPayee: true)
        isFormOpen = isFirst || form.typed != nil
        isAgentOpen = form.reader?[inputs.kind] == .agent
    }

    private static func words(_ kind: MoneyHolder.Kind, _ visit: Visit) -> String {
        switch kind {
        case .school: visit.tr("School")
        case .supplier: visit.tr("Supplier")
        case .agent: visit.tr("Payment agent")
        }
    }
}
