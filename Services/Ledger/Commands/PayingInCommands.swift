import ArgumentParser
import Foundation
import Kernel
import Postgres
import Service

/// `ledger set-card-terms`: how a school takes bank cards (AC-02, BY-03).
struct SetCardTermsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "set-card-terms", abstract: "Say how a school takes bank cards: whether, at which fee, with receipts or without.",
        discussion: "The defaults are: open, no fee, no receipts. \(OmittedOptions.help)")

    @OptionGroup var school: SchoolOption
    @Flag(help: "Cards are taken.") var open: Bool = false
    @Flag(help: "Cards are not taken.") var closed = false
    @Option(help: "What the payer adds, in percent, as 1,5. A seller may not ask for it.") var fee: String?
    @Flag(inversion: .prefixedNo, exclusivity: .exclusive, help: "Receipts by 54-ФЗ are made by the acquirer.") var receipts: Bool?
    @Option(help: "Tax system of the receipts, 1 to 6 (tag 1055); 0 is none.") var taxSystem: Int?
    @Option(help: "VAT code of the receipts, 1 to 12 (tag 1199); 1, the default, is none.") var vat: Int?
    @Option(
        help: ArgumentHelp(
            "How receipts say that meals are paid beforehand (tag 1214): \(ReceiptMode.allCases.map(\.rawValue).joined(separator: ", ")).",
            discussion: """
                The default is advance. \
                Receipts that ЮKassa makes itself take full_prepayment and full_payment only, other cash registers all of them: see \
                yookassa.ru/developers/payment-acceptance/receipts/54fz/yoomoney/parameters-values#payment-mode and \
                yookassa.ru/developers/payment-acceptance/receipts/54fz/other-services/parameters-values#payment-mode.
                """))
    var paymentMode: String?
    @OptionGroup var options: ServiceOptions

    /// What was typed, as the terms that replace the stored ones; or what is wrong with it.
    func terms(over stored: CardTerms) throws -> CardTerms {
        guard !(open && closed) else { throw ValidationError("--open and --closed exclude each other.") }
        guard let hundredths = CardTerms.fee(percent: fee ?? "0") else {
            throw ValidationError("--fee is a percentage from 0 to 10 with at most two decimals.")
        }
        guard (1...12).contains(vat ?? 1), (0...6).contains(taxSystem ?? 0) else {
            throw ValidationError("--vat is 1 to 12, --tax-system 0 to 6.")
        }
        guard let mode = ReceiptMode(rawValue: paymentMode ?? ReceiptMode.advance.rawValue) else {
            throw ValidationError("--payment-mode is one of \(ReceiptMode.allCases.map(\.rawValue).joined(separator: ", ")).")
        }
        let terms: CardTerms = CardTerms(
            isOpen: !closed, fee: hundredths, receipts: receipts ?? false, taxSystem: taxSystem == 0 ? nil : taxSystem, vat: vat ?? 1,
            receiptMode: mode)
        var omitted: OmittedOptions = OmittedOptions()
        if !open, !closed { omitted.add(stored: stored.isOpen ? "--open" : "--closed", default: "--open") }
        if fee == nil { omitted.add("--fee", stored: stored.feePercent, default: terms.feePercent) }
        if receipts == nil { omitted.add(stored: stored.receipts ? "--receipts" : "--no-receipts", default: "--no-receipts") }
        if taxSystem == nil { omitted.add("--tax-system", stored: "\(stored.taxSystem ?? 0)", default: "0") }
        if vat == nil { omitted.add("--vat", stored: "\(stored.vat)", default: "\(terms.vat)") }
        if paymentMode == nil { omitted.add("--payment-mode", stored: stored.receiptMode.rawValue, default: mode.rawValue) }
        try omitted.refuseChanges()
        guard !terms.receipts || terms.taxSystem != nil else { throw ValidationError("receipts need --tax-system.") }
        return terms
    }

    func run() async throws {
        let terms: CardTerms = try await withParts(of: LedgerService.self, options) { parts in
            let school: UUID = try await school.chosen(in: parts.database)
            return try await parts.database.transaction { tx in
                let terms: CardTerms = try self.terms(over: tx.cardTerms(of: school))
                try tx.set(terms, of: school, at: Date())
                return terms
            }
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
        commandName: "set-bank-details", abstract: "Say where banks send money for a school's accounts: payment codes need it.",
        discussion: "--inn, --kpp, --kbk and --oktmo take the word none, which is their default. \(OmittedOptions.help)")

    @OptionGroup var school: SchoolOption
    @Option(help: "Who is paid, up to 160 characters.") var payee: String
    @Option(help: "The payee's account at the bank, 20 digits.") var account: String
    @Option(help: "Name of the bank, up to 45 characters.") var bank: String
    @Option(help: "BIC of the bank, 9 digits.") var bic: String
    @Option(help: "Correspondent account, 20 digits; 0, the default, where there is none.") var correspondent: String?
    @Option(help: "INN of the payee, 10 or 12 digits.") var inn: String?
    @Option(help: "KPP of the payee, 9 digits.") var kpp: String?
    @Option(help: "KBK of a payee at the Treasury, 20 signs.") var kbk: String?
    @Option(help: "OKTMO of a payee at the Treasury, 8 or 11 digits.") var oktmo: String?
    @Option(
        help: "Letters of the payment codes: utf-8 (the default), or windows-1251, which alone Sberbank's conditions name (annex 1).")
    var encoding: String?
    @OptionGroup var options: ServiceOptions

    /// What was typed, as the details that replace the stored ones; or what is wrong with it.
    func details(over stored: BankDetails?) throws -> BankDetails {
        guard let letters = PaymentCode.Encoding(rawValue: encoding?.lowercased() ?? PaymentCode.Encoding.utf8.rawValue) else {
            throw ValidationError("--encoding is \(PaymentCode.Encoding.allCases.map(\.rawValue).joined(separator: " or ")).")
        }
        if let stored {
            var omitted: OmittedOptions = OmittedOptions()
            if correspondent == nil { omitted.add("--correspondent", stored: stored.correspondent, default: "0") }
            if inn == nil { omitted.add("--inn", stored: stored.inn ?? "none", default: "none") }
            if kpp == nil { omitted.add("--kpp", stored: stored.kpp ?? "none", default: "none") }
            if kbk == nil { omitted.add("--kbk", stored: stored.kbk ?? "none", default: "none") }
            if oktmo == nil { omitted.add("--oktmo", stored: stored.oktmo ?? "none", default: "none") }
            if encoding == nil { omitted.add("--encoding", stored: stored.encoding.rawValue, default: letters.rawValue) }
            try omitted.refuseChanges()
        }
        func code(_ typed: String?) -> String? { typed == "none" ? nil : typed }
        let details: BankDetails = BankDetails(
            payee: payee, account: account, bank: bank, bic: bic, correspondent: correspondent ?? "0", inn: code(inn), kpp: code(kpp),
            encoding: letters, kbk: code(kbk), oktmo: code(oktmo))
        guard (details.kbk == nil) == (details.oktmo == nil) else { throw ValidationError("--kbk and --oktmo go together.") }
        do {
            _ = try details.code(for: "0000000000")
        } catch .field(let name) {
            throw ValidationError("the field \(name) of a payment code cannot hold what was given.")
        }
        guard details.doubts.isEmpty else { throw ValidationError(details.doubts.joined(separator: "\n")) }
        return details
    }

    func run() async throws {
        let details: BankDetails = try await withParts(of: LedgerService.self, options) { parts in
            let school: UUID = try await school.chosen(in: parts.database)
            return try await parts.database.transaction { tx in
                let details: BankDetails = try self.details(over: tx.bankDetails(of: school))
                try tx.set(details, of: school, parts.outbox, at: Date())
                return details
            }
        }
        if details.lacksTreasuryCodes {
            FileHandle.standardError.write(Data("warning: banks pay to an account at the Treasury only with --kbk and --oktmo.\n".utf8))
        }
        print("Payment codes name \(details.payee), \(details.bank).")
    }
}
