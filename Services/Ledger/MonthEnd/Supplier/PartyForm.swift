import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The details of the supplier or of the payer, checked as a bank will check them.
struct PartyForm: Inputs {
    static let inputs = PartyForm()

    let side = Input.choice("side", of: SupplyParty.Side.allCases)
    let details = BankPartyInputs()
    let signer = Input.line("signer", .tr("Who signs for the supplier"), maximumLength: 80).or("")
    let contract = BankPartyInputs.text("contract", .tr("Contract"), maximumLength: 70)
        .assisted(placeholder: .verbatim("№ 12 от 28.08.2026")).or("")
    let vatPercent = Input.whole("vat", .tr("VAT, %"), in: 0...50, hint: .tr("Included in the prices. Leave it empty if there is no VAT."))
        .optional
    /// The payer's КБК, each named `kbk-` and its key in `SupplyParty.expenseCodes`.
    let codes: [Input<String>] = [
        BankPartyInputs.kbk(
            "kbk-federal", .tr("KBK of the federal budget"),
            hint: .tr("Only where the payer has one. It stands in the act and in the order's purpose.")),
        BankPartyInputs.kbk("kbk-regional", .tr("KBK of the regional budget")),
        BankPartyInputs.kbk("kbk-municipal", .tr("KBK of the municipal budget")),
        BankPartyInputs.kbk("kbk-compensation", .tr("KBK of compensation at home")),
    ]

    static func key(of code: Input<String>) -> String { String(code.name.dropFirst("kbk-".count)) }

    /// Reads the submitted details; throws `FieldErrors` with all validation errors at once.
    func party(in reader: FormReader) throws -> SupplyParty {
        guard let side = reader[side] else { throw Problem.badRequest }
        var errors = FieldErrors()
        var expenseCodes: [String: String] = [:]
        for code in codes where side == .payer {
            if let typed = reader.read(code, noting: &errors), !typed.isEmpty { expenseCodes[Self.key(of: code)] = typed }
        }
        let (read, signer, contract, vat) = try reader.read(details, signer, contract, vatPercent, besides: errors)
        return SupplyParty(
            side: side, details: read, signer: signer, contract: contract, vatPercent: vat, expenseCodes: expenseCodes)
    }

    static func save(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let school = try visit.uuid("school")
        let party = try inputs.party(in: await visit.formReader())
        try await database.transaction { tx in
            let before = try tx.supplyParties(of: school)[party.side]
            try tx.save(party, of: school, by: visit.viewer.personID, at: visit.now)
            guard before?.destination != party.destination else { return }
            let change = SupplyAccountChanged(
                changeID: .v7(at: visit.now), schoolID: school, isSupplier: party.side == .supplier,
                accountEnding: String(party.details.account.suffix(4)), changedBy: visit.viewer.personID, at: visit.now)
            try outbox.publish(change, in: tx)
        }
        return .seeOther(
            Routes.address("/ledger/schools/{school}/supplier/details", school, query: ["side": party.side.rawValue, "saved": 1]))
    }
}
