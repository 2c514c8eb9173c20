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
    let name = PartyForm.text("name", .tr("Name of the organisation"), maximumLength: 160)
    let inn = Input.line("inn", .tr("INN"), maximumLength: 40).assisted(inputMode: "numeric")
        .converted(
            .tr("An INN has 10 digits, or 12 for a sole trader."),
            read: { $0.groupedDigits.flatMap { [10, 12].contains($0.count) ? $0 : nil } }, written: { $0 }
        )
        .checked(.tr("The check digit does not fit: one of the digits is mistyped.")) { inn, _ in CheckDigits.isINN(inn) }
    let kpp = Input.line("kpp", .tr("KPP"), maximumLength: 40, hint: .tr("A sole trader has none."))
        .converted(.tr("A KPP has 9 signs, like 770701001."), read: { PartyForm.kpp($0) }, written: { $0 }).or("")
    let account = Input.digits("account", .tr("Bank account"), count: 20)
    let bank = PartyForm.text("bank", .tr("Bank"), maximumLength: 120)
    let city = PartyForm.text("city", .tr("The bank's town"), maximumLength: 60)
    let bic = Input.digits("bic", .tr("BIC"), count: 9)
    let correspondent = Input.digits("correspondent", .tr("Correspondent account"), count: 20).or("")
    let signer = Input.line("signer", .tr("Who signs for the supplier"), maximumLength: 80).or("")
    let contract = PartyForm.text("contract", .tr("Contract"), maximumLength: 70).assisted(placeholder: .verbatim("№ 12 от 28.08.2026"))
        .or("")
    let vatPercent = Input.whole("vat", .tr("VAT, %"), in: 0...50, hint: .tr("Included in the prices. Leave it empty if there is no VAT."))
        .optional

    /// Returns a text input limited to the characters that the bank's file can hold.
    private static func text(_ name: String, _ label: Phrase, maximumLength: Int) -> Input<String> {
        Input.line(name, label, maximumLength: maximumLength).converted(
            .tr("The bank's file takes only Russian and Latin letters, digits and the usual signs."),
            read: { typed in
                let text = typed.precomposedStringWithCanonicalMapping.replacing(/[‐‑‒−]/, with: "-")
                return Windows1251.encode(text) == nil ? nil : text
            }, written: { $0 })
    }

    /// Normalizes a typed KPP; nil if it is invalid. Its fifth and sixth characters may be Latin letters; 0 means none.
    private static func kpp(_ typed: String) -> String? {
        let signs = typed.groupedDigits ?? typed.uppercased().filter { !$0.isWhitespace }
        if signs == "0" { return "" }
        return signs.utf8.count == 9 && signs.wholeMatch(of: /[0-9]{4}[0-9A-Z]{2}[0-9]{3}/) != nil ? signs : nil
    }

    /// Reads the submitted details; throws `FieldErrors` with all validation errors at once.
    func party(in reader: FormReader) throws -> SupplyParty {
        guard let side = reader[side] else { throw Problem.badRequest }
        let (name, inn, kpp, account, bank, city, bic, correspondent, signer, contract, vat) = try reader.read(
            name, inn, kpp, account, bank, city, bic, correspondent, signer, contract, vatPercent, besides: mismatches(in: reader))
        return SupplyParty(
            side: side, name: name, inn: inn, kpp: kpp, account: account, bank: bank, city: city, bic: bic, correspondent: correspondent,
            signer: signer, contract: contract, vatPercent: vat)
    }

    /// Returns the errors between fields that are valid alone: KPP against INN, and accounts against the BIC.
    private func mismatches(in reader: FormReader) -> FieldErrors {
        var errors = FieldErrors()
        let visit = reader.visit
        let digits = reader[inn]?.count
        if digits == 10, reader[kpp] == "" { errors[kpp] = visit.tr("An organisation with an INN of 10 digits has a KPP.") }
        if digits == 12, reader[kpp]?.isEmpty == false { errors[kpp] = visit.tr("A sole trader has none.") }
        guard let bic = reader[bic] else { return errors }
        let unfit = visit.tr("This account does not fit the BIC: a digit of one of them is mistyped.")
        if let typed = reader[account], !CheckDigits.isAccount(typed, at: bic) { errors[account] = unfit }
        guard let typed = reader[correspondent] else { return errors }
        if typed.isEmpty {
            if !CheckDigits.isBankOfRussia(bic) { errors[correspondent] = visit.tr("Write all its digits: there are %@.", 20) }
        } else if !CheckDigits.isCorrespondent(typed, of: bic) {
            errors[correspondent] = unfit
        }
        return errors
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
                accountEnding: String(party.account.suffix(4)), changedBy: visit.viewer.personID, at: visit.now)
            try outbox.publish(change, in: tx)
        }
        return .seeOther(
            Routes.address("/ledger/schools/{school}/supplier/details", school, query: ["side": party.side.rawValue, "saved": 1]))
    }
}
