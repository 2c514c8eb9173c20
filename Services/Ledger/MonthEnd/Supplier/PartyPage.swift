import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The details of the supplier with his contract, or of the payer; also the form for a new contract.
struct PartyPage: Page {
    static let template = "supplier/details"
    let title: String
    let section = "settlement"
    let back: String
    /// The URL of the payouts to families, whose orders name the payer too; nil for the supplier.
    let payouts: String?
    let action: String
    let side: String
    let sides: LinkRow
    let fields: [Field]
    let saved: String?
    /// The warning that the families' QR code names somebody else than the holder of their money.
    let warning: String?
    /// The notice shown while the fields hold proposed, unsaved details.
    let proposed: String?
    /// The warning that a new contract passes the parents' money to its supplier.
    let passing: String?
    let isNew: Bool
    /// The contract that the form changes; nil for the payer and for a new one.
    let contract: UUID?
    /// The URL of the form for a new contract; nil until the first has its supplier.
    let newContract: String?
    /// Why another organisation was not written over the supplier.
    let replacing: String?
    /// Which paid acts the contract would take meals from.
    let paidActs: String?
    /// The URL that cancels the contract; nil for the first one, and once it has a closed month.
    let cancelling: String?
}

extension PartyPage {
    init(for visit: Visit, _ database: Database, isNew: Bool = false, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let inputs = PartyForm.inputs
        let form = try await FormRenderer(for: visit, errors: errors)
        let request: FormReader = form.reader ?? visit.queryReader
        let chosen: SupplyParty.Side = isNew ? .supplier : request[inputs.side] ?? .supplier
        let isOffered: Bool = isNew && request.has(inputs.caterer)
        let (terms, lastClosed, caterers): (SupplyTerms, Month?, [SchoolRecord]) = try await database.read { tx in
            let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
            let caterers: [SchoolRecord] = try isOffered ? Directory.schools(terms.admissions.map(\.catererID), in: tx) : []
            return (terms, try MonthBooks.of(school, in: tx)?.lastClosed(in: tx), caterers)
        }
        let offered: SchoolRecord? = caterers.first { $0.id == request[inputs.caterer] }
        let first: Day = (isNew ? request[inputs.startsOn] : nil) ?? visit.today
        let named: MealContract = try terms.contract(request[inputs.contractID]) ?? terms.contract(on: visit.today)
        let edited: MealContract? = isNew || chosen == .payer ? nil : named
        let stored: SupplyParty? = chosen == .payer ? terms.payer : edited?.supplier
        // Payments usually leave the account into which the parents pay.
        let proposal = stored == nil && chosen == .payer ? terms.itself.details.map { SupplyParty(side: .payer, details: $0) } : nil
        let party = stored ?? proposal ?? offered.map { terms.proposedSupplier(for: $0) }
        func address(_ side: SupplyParty.Side) -> String {
            Routes.address("/ledger/schools/{school}/supplier/details", school, query: ["side": side.rawValue])
        }
        let contracts: String = Routes.address("/ledger/schools/{school}/supplier/contracts", school)
        let isOpen: Bool = edited?.startsOn.map { $0 >= (lastClosed?.next.first ?? $0) } ?? false
        self.isNew = isNew
        title = isNew ? visit.tr("New contract") : chosen == .payer ? visit.tr("The payer's bank details") : visit.tr("Bank details")
        back = Routes.address("/ledger/schools/{school}/supplier", school, query: ["contract-id": terms.link(to: named)])
        payouts = chosen == .payer ? Routes.address("/ledger/schools/{school}/payouts", school) : nil
        action = isNew ? contracts : Routes.address("/ledger/schools/{school}/supplier/details", school)
        contract = edited?.id
        newContract = edited?.supplier == nil ? nil : contracts
        replacing = form.errors[inputs.isMistake]
        paidActs = form.errors[inputs.movesPaid]
        cancelling = isOpen ? Routes.address("/ledger/schools/{school}/supplier/contracts/cancellation", school) : nil
        side = chosen.rawValue
        sides = LinkRow(
            visit.tr("Whose details"),
            [
                .init(visit.tr("Supplier"), address(.supplier), isCurrent: chosen == .supplier),
                .init(visit.tr("Payer"), address(.payer), isCurrent: chosen == .payer),
            ])
        let common: [Field] = inputs.details.fields(form, party?.details, isPayee: chosen == .supplier)
        let ofSupplier = [
            form.field(inputs.contract, party?.contract), form.field(inputs.vatPercent, party?.vatPercent),
            form.field(inputs.signer, party?.signer), form.field(inputs.endsOn, edited?.endsOn),
        ]
        let codes: [Field] = inputs.codes.map { form.field($0, party?.expenseCodes[PartyForm.key(of: $0)]) }
        let ofPayer: [Field] = codes + [form.field(inputs.incomeCode, party?.incomeCode?.rawValue ?? 0)]
        let asksStart: Bool = isNew || isOpen || form.errors[inputs.startsOn] != nil
        let start: [Field] = asksStart ? [form.field(inputs.startsOn, edited?.startsOn ?? first)] : []
        let entries: [(value: UUID?, title: String)] = caterers.map { ($0.id, $0.name) }
        let link: [Field] = isOffered ? [form.field(inputs.caterer, offered?.id, among: entries, blank: visit.tr("Not linked"))] : []
        fields = start + link + common + (chosen == .supplier ? ofSupplier : ofPayer)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        passing =
            isNew && terms.holders.kind(on: first) == .supplier
            ? visit.tr("The supplier holds the parents' money. From the first day, the former one owes all balances to a new one.") : nil
        warning = terms.warningAboutCode(visit)
        proposed = proposal == nil ? nil : visit.tr("Not saved yet: these are the details of the account into which parents pay.")
    }
}

extension SupplyTerms {
    /// Returns a caterer's details from his last contract with the school, without its number; or else only his name.
    fileprivate func proposedSupplier(for caterer: SchoolRecord) -> SupplyParty {
        let named: BankParty = BankParty(name: caterer.name, inn: "", kpp: "", account: "", bank: "", city: "", bic: "", correspondent: "")
        let earlier: SupplyParty? = contracts.last { $0.enteredCaterer == caterer.id }?.supplier
        var party: SupplyParty = earlier ?? SupplyParty(side: .supplier, details: named)
        party.contract = ""
        return party
    }
}
