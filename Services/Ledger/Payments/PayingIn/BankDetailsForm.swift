import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A school's ``BankDetails``, checked as a bank will check them and cut to what a payment code holds.
struct BankDetailsForm: Inputs {
    static let inputs = BankDetailsForm()
    private static let party = BankPartyInputs()

    let payee: Input<String> = BankDetailsForm.party.name
    let inn: Input<String> = BankDetailsForm.party.inn
    let kpp: Input<String> = BankDetailsForm.party.kpp
    let account: Input<String> = BankDetailsForm.party.account
    let bic: Input<String> = BankDetailsForm.party.bic
    let bank: Input<String> = BankPartyInputs.text("bank", .tr("Bank"), maximumLength: 45)
    let correspondent: Input<String> = BankDetailsForm.party.correspondent
    let kbk: Input<String> = BankDetailsForm.party.kbk
    let oktmo: Input<String> = BankDetailsForm.party.oktmo
    let encoding: Input<PaymentCode.Encoding> = Input.choice(
        "encoding", .tr("Encoding of the QR code"), of: PaymentCode.Encoding.allCases,
        hint: .tr("Sberbank's conditions for transfers name only windows-1251.")
    ).or(.utf8)

    /// Reads the submitted details; throws `FieldErrors` with all validation errors at once.
    func details(in reader: FormReader) throws -> BankDetails {
        var errors = FieldErrors()
        Self.party.noteMismatches(in: reader, &errors)
        for input in [payee, inn, kpp, account, bic, bank, correspondent, kbk, oktmo] { _ = reader.read(input, noting: &errors) }
        let letters: PaymentCode.Encoding = try reader.read(encoding, besides: errors)
        func text(_ input: Input<String>) -> String? { reader[input].flatMap { $0.isEmpty ? nil : $0 } }
        let details = BankDetails(
            payee: text(payee) ?? "", account: text(account) ?? "", bank: text(bank) ?? "", bic: text(bic) ?? "",
            correspondent: text(correspondent) ?? "0", inn: text(inn), kpp: text(kpp), encoding: letters, kbk: text(kbk),
            oktmo: text(oktmo))
        do {
            _ = try details.code(for: "0000000000")
        } catch .field(let name) {
            let input: Input<String> = name == "KPP" ? kpp : name == "BankName" ? bank : payee
            throw FieldErrors([input.name: reader.visit.tr("A QR code cannot hold one of these signs.")])
        }
        return details
    }

    static func save(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let details: BankDetails = try inputs.details(in: await visit.formReader())
        try await database.transaction { tx in
            guard try tx.bankDetails(of: school) != details else { return }
            try tx.set(details, of: school, by: visit.viewer.personID, outbox, at: visit.now)
        }
        return .seeOther(PayingInPage.savedAddress)
    }
}
