import ArgumentParser
import Kernel
import Support
import Testing

@testable import Ledger

@Suite("Options that are left out of set-card-terms and set-bank-details") struct OmittedOptionsTests {
    private let terms: CardTerms = CardTerms(isOpen: false, fee: 150, receipts: true, taxSystem: 2, vat: 4, receiptMode: .fullPayment)
    private let details: BankDetails = BankDetails(
        payee: "ООО", account: "40702810200000000001", bank: "Банк", bic: "044525225", correspondent: "30101810400000000225",
        inn: "7707083893", kpp: "770701001")
    private let required: [String] = ["--payee", "ООО", "--account", "40702810200000000001", "--bank", "Банк", "--bic", "044525225"]

    private func words(_ options: [String]) -> [String] { options.flatMap { $0.split(separator: " ").map(String.init) } }

    @Test("the refusal names exactly the omitted options, in a form that keeps the stored terms") func everySubset() throws {
        let all: [String] = [
            "--closed", "--fee 1,5", "--receipts", "--tax-system 2", "--vat 4", "--payment-mode \(ReceiptMode.fullPayment.rawValue)",
        ]
        try expectEqual(SetCardTermsCommand.parse(words(all)).terms(over: terms), terms)
        for subset in 0..<(1 << all.count) - 1 {
            let given: [String] = all.indices.filter { subset & (1 << $0) != 0 }.map { all[$0] }
            let command: SetCardTermsCommand = try SetCardTermsCommand.parse(words(given))
            let refusal: ValidationError? = #expect(throws: ValidationError.self) { try command.terms(over: terms) }
            expectEqual(all.filter { refusal?.message.contains("\($0) keeps") == true }, all.filter { !given.contains($0) })
        }
    }

    @Test("every default of the terms can be asked for") func defaults() throws {
        let typed: [String] = words(["--open --fee 0 --no-receipts --tax-system 0 --vat 1 --payment-mode advance"])
        try expectEqual(SetCardTermsCommand.parse(typed).terms(over: terms), CardTerms())
        try expectEqual(SetCardTermsCommand.parse([]).terms(over: CardTerms()), CardTerms())
    }

    @Test("a stored code of the bank details is removed only by the word none") func bankDetails() throws {
        let typed: [String] = required + words(["--correspondent 30101810400000000225 --inn 7707083893"])
        let refusal: ValidationError? = #expect(throws: ValidationError.self) {
            try SetBankDetailsCommand.parse(typed).details(over: details)
        }
        expect(refusal?.message.hasSuffix(":\n  --kpp 770701001 keeps the stored value, --kpp none changes it") == true)
        try expectEqual(SetBankDetailsCommand.parse(typed + ["--kpp", "770701001"]).details(over: details), details)
        try expectNil(SetBankDetailsCommand.parse(typed + ["--kpp", "none"]).details(over: details).kpp)
    }
}
