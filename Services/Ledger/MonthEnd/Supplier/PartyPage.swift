import Foundation
import Kernel
import Postgres
import Web

/// The details of the supplier, or of the payer.
struct PartyPage: Page {
    static let template = "supplier/details"
    let title: String
    let section = "settlement"
    let back: String
    let action: String
    let side: String
    let sides: LinkRow
    let fields: [Field]
    let saved: String?
    /// The notice shown while the fields hold proposed, unsaved details.
    let proposed: String?
}

extension PartyPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let inputs = PartyForm.inputs
        let form = try await FormRenderer(for: visit, errors: errors)
        let chosen = (form.reader ?? visit.queryReader)[inputs.side] ?? .supplier
        let (stored, paidInto) = try await database.read { try ($0.supplyParties(of: school)[chosen], $0.bankDetails(of: school)) }
        // Payments usually leave the account into which the parents pay.
        let proposal = stored == nil && chosen == .payer ? paidInto?.asPayer : nil
        let party = stored ?? proposal
        func address(_ side: SupplyParty.Side) -> String {
            Routes.address("/ledger/schools/{school}/supplier/details", school, query: ["side": side.rawValue])
        }
        title = visit.tr("Bank details")
        back = Routes.address("/ledger/schools/{school}/supplier", school)
        action = Routes.address("/ledger/schools/{school}/supplier/details", school)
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
            form.field(inputs.signer, party?.signer),
        ]
        let ofPayer: [Field] = inputs.codes.map { form.field($0, party?.expenseCodes[PartyForm.key(of: $0)]) }
        fields = common + (chosen == .supplier ? ofSupplier : ofPayer)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        proposed = proposal == nil ? nil : visit.tr("Not saved yet: these are the details of the account into which parents pay.")
    }
}

extension BankDetails {
    fileprivate var asPayer: SupplyParty {
        let details = BankParty(
            name: payee, inn: inn ?? "", kpp: kpp ?? "", account: account, bank: bank, city: "", bic: bic,
            correspondent: correspondent == "0" ? "" : correspondent)
        return SupplyParty(side: .payer, details: details)
    }
}
