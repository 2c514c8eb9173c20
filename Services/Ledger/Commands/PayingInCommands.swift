import ArgumentParser
import Foundation
import Kernel
import Postgres
import Service

/// `ledger set-card-terms`: how a school takes bank cards (AC-02, BY-03).
struct SetCardTermsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set-card-terms", abstract: "Say how a school takes bank cards: whether, at which fee, with receipts or without.",
        discussion: "What is not given goes back to its default: open, no fee, no receipts.")

    @OptionGroup var school: SchoolOption
    @Flag(help: "Cards are not taken.") var closed = false
    @Option(help: "What the payer adds, in percent, as 1,5. A seller may not ask for it.") var fee = "0"
    @Flag(help: "Receipts by 54-ФЗ are made by the acquirer.") var receipts = false
    @Option(help: "Tax system of the receipts, 1 to 6 (tag 1055).") var taxSystem: Int?
    @Option(help: "VAT code of the receipts, 1 to 12 (tag 1199); 1 is none.") var vat = 1
    @Option(
        help: ArgumentHelp(
            "How receipts say that meals are paid beforehand (tag 1214): \(ReceiptMode.allCases.map(\.rawValue).joined(separator: ", ")).",
            discussion: """
                Receipts that ЮKassa makes itself take full_prepayment and full_payment only, other cash registers all of them: see \
                yookassa.ru/developers/payment-acceptance/receipts/54fz/yoomoney/parameters-values#payment-mode and \
                yookassa.ru/developers/payment-acceptance/receipts/54fz/other-services/parameters-values#payment-mode.
                """))
    var paymentMode = ReceiptMode.advance.rawValue
    @OptionGroup var options: ServiceOptions

    /// What was typed, as terms; or what is wrong with it.
    func terms() throws -> CardTerms {
        guard let hundredths = CardTerms.fee(percent: fee) else {
            throw ValidationError("--fee is a percentage from 0 to 10 with at most two decimals.")
        }
        guard !receipts || taxSystem != nil else { throw ValidationError("receipts need --tax-system.") }
        guard (1...12).contains(vat), (1...6).contains(taxSystem ?? 1) else {
            throw ValidationError("--vat is 1 to 12, --tax-system 1 to 6.")
        }
        guard let mode = ReceiptMode(rawValue: paymentMode) else {
            throw ValidationError("--payment-mode is one of \(ReceiptMode.allCases.map(\.rawValue).joined(separator: ", ")).")
        }
        return CardTerms(
            isOpen: !closed, fee: hundredths, receipts: receipts, taxSystem: taxSystem, vat: vat, receiptMode: mode)
    }

    func run() async throws {
        let terms = try terms()
        try await withParts(of: LedgerService.self, options) { parts in
            let school = try await school.chosen(in: parts.database)
            try await parts.database.transaction { try $0.set(terms, of: school, at: Date()) }
        }
        if terms.fee > 0 {
            let warning: String = """
                warning: a seller may not pass the acquirer's fee on to the payer (law on consumers' rights, \
                art. 16.1, p. 4); see payments.md of the manual

                """
            FileHandle.standardError.write(Data(warning.utf8))
        }
        print(terms.isOpen ? "Cards are taken; the payer adds \(terms.feePercent) %; receipts: \(terms.receipts ? "yes" : "no")." : "Cards are not taken.")
    }
}

/// `ledger set-bank-details`: where banks send money for a school's accounts, for its payment codes (AC-03).
struct SetBankDetailsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set-bank-details", abstract: "Say where banks send money for a school's accounts: payment codes need it.")

    @OptionGroup var school: SchoolOption
    @Option(help: "Who is paid, up to 160 characters.") var payee: String
    @Option(help: "The payee's account at the bank, 20 digits.") var account: String
    @Option(help: "Name of the bank, up to 45 characters.") var bank: String
    @Option(help: "BIC of the bank, 9 digits.") var bic: String
    @Option(help: "Correspondent account, 20 digits; 0 where there is none.") var correspondent = "0"
    @Option(help: "INN of the payee, 10 or 12 digits.") var inn: String?
    @Option(help: "KPP of the payee, 9 digits.") var kpp: String?
    @Option(help: "KBK of a payee at the Treasury, 20 signs.") var kbk: String?
    @Option(help: "OKTMO of a payee at the Treasury, 8 or 11 digits.") var oktmo: String?
    @Option(
        help: "Letters of the payment codes: utf-8, or windows-1251, which alone Sberbank's conditions for transfers name (annex 1).")
    var encoding = PaymentCode.Encoding.utf8.rawValue
    @OptionGroup var options: ServiceOptions

    /// What was typed, as details; or what is wrong with it.
    func details() throws -> BankDetails {
        guard let encoding = PaymentCode.Encoding(rawValue: encoding.lowercased()) else {
            throw ValidationError("--encoding is \(PaymentCode.Encoding.allCases.map(\.rawValue).joined(separator: " or ")).")
        }
        let details = BankDetails(
            payee: payee, account: account, bank: bank, bic: bic, correspondent: correspondent, inn: inn, kpp: kpp, encoding: encoding,
            kbk: kbk, oktmo: oktmo)
        guard (kbk == nil) == (oktmo == nil) else { throw ValidationError("--kbk and --oktmo go together.") }
        do {
            _ = try details.code(for: "0000000000")
        } catch .field(let name) {
            throw ValidationError("the field \(name) of a payment code cannot hold what was given.")
        }
        return details
    }

    func run() async throws {
        let details = try details()
        try await withParts(of: LedgerService.self, options) { parts in
            let school = try await school.chosen(in: parts.database)
            try await parts.database.transaction { try $0.set(details, of: school, parts.outbox, at: Date()) }
        }
        // Scripts of released versions may name such an account, so it is stored all the same.
        for doubt in details.doubts { FileHandle.standardError.write(Data("warning: \(doubt)\n".utf8)) }
        if details.lacksTreasuryCodes {
            FileHandle.standardError.write(Data("warning: banks pay to an account at the Treasury only with --kbk and --oktmo.\n".utf8))
        }
        print("Payment codes name \(details.payee), \(details.bank).")
    }
}
