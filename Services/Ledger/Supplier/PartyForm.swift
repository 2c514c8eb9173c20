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
    let details: BankPartyInputs = BankPartyInputs()
    let signer = Input.line("signer", .tr("Who signs for the supplier"), maximumLength: 80).or("")
    let contract = BankPartyInputs.text("contract", .tr("Contract"), maximumLength: 70)
        .assisted(placeholder: .verbatim("№ 12 от 28.08.2026")).or("")
    let vatPercent = Input.whole("vat", .tr("VAT, %"), in: 0...50, hint: .tr("Included in the prices. Leave it empty if there is no VAT."))
        .optional

    /// Reads the submitted details; throws `FieldErrors` with all validation errors at once.
    func party(in reader: FormReader) throws -> SupplyParty {
        guard let side = reader[side] else { throw Problem.badRequest }
        let (read, signer, contract, vat) = try reader.read(details, signer, contract, vatPercent)
        return SupplyParty(side: side, details: read, signer: signer, contract: contract, vatPercent: vat)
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
