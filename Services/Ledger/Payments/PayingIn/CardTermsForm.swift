import Foundation
import Kernel
import Postgres
import Web

/// A school's ``CardTerms`` as its accountant enters them.
struct CardTermsForm: Inputs {
    static let inputs = CardTermsForm()

    let isOpen: Input<Bool> = Input.choice(
        "open", .tr("Cards and SBP"), among: [("yes", true, .tr("Are taken")), ("no", false, .tr("Are not taken"))])
    let receipts: Input<Bool> = Input.choice(
        "receipts", .tr("Receipts under law 54-FZ"),
        among: [("no", false, .tr("Are not made")), ("yes", true, .tr("Are made"))],
        hint: .tr("Switch them on in the shop too. The next three fields matter only for receipts."))
    /// Tag 1055, or 0 for none.
    let taxSystem: Input<Int> = CardTermsForm.code(
        "tax-system", .tr("Tax system"), from: 0,
        [
            .tr("Not named"), .tr("General system"), .tr("Simplified, on income"),
            .tr("Simplified, on income less expenses"), .tr("Tax on imputed income"), .tr("Agricultural tax"),
            .tr("Patent system"),
        ])
    /// The acquirer's codes of tag 1199.
    let vat: Input<Int> = CardTermsForm.code(
        "vat", .tr("VAT in a receipt"), from: 1,
        [.tr("No VAT")]
            + ["0 %", "10 %", "20 %", "10/110", "20/120", "5 %", "7 %", "5/105", "7/107", "22 %", "22/122"]
            .map { Phrase.verbatim($0) })
    let mode: Input<ReceiptMode> = Input.choice("mode", .tr("Kind of settlement"), of: ReceiptMode.allCases) { mode in
        switch mode {
        case .advance: .tr("An advance")
        case .fullPrepayment: .tr("Full prepayment")
        case .partialPrepayment: .tr("Partial prepayment")
        case .fullPayment: .tr("Full settlement")
        }
    }
    /// In hundredths of a percent.
    let fee: Input<Int> = Input.line("fee", .tr("The payer's fee, %"), maximumLength: 10)
        .assisted(inputMode: "decimal")
        .converted(
            .tr("Write a percentage from 0 to 10, like 1,5."), read: { CardTerms.fee(percent: $0) },
            written: { CardTerms(fee: $0).feePercent }
        ).or(0)

    private static func code(_ name: String, _ label: Phrase, from first: Int, _ titles: [Phrase]) -> Input<Int> {
        Input.choice(name, label, among: titles.enumerated().map { ("\($0 + first)", $0 + first, $1) })
    }

    static func save(_ visit: Visit, _ database: Database, _ shops: CardShops?) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let (isOpen, receipts, fee) = try reader.read(inputs.isOpen, inputs.receipts, inputs.fee)
        let (taxSystem, vat, mode) = try reader.read(inputs.taxSystem, inputs.vat, inputs.mode)
        let standing: ShopStanding? = isOpen ? try await presentStanding(at: school, visit, database, shops) : nil
        var errors = FieldErrors()
        if receipts, taxSystem == 0 { errors[inputs.taxSystem] = visit.tr("A receipt names the tax system.") }
        if receipts, standing?.takes(mode) == false {
            errors[inputs.mode] = visit.tr("YooKassa's own receipts take only full prepayment or full settlement.")
        }
        try errors.throwIfAny()
        try await database.transaction { tx in
            var terms: CardTerms = try tx.cardTerms(of: school)
            terms.isOpen = isOpen
            terms.fee = fee
            terms.receipts = receipts
            terms.taxSystem = taxSystem == 0 ? nil : taxSystem
            terms.vat = vat
            terms.receiptMode = mode
            try tx.set(terms, of: school, at: visit.now)
        }
        return .seeOther(PayingInPage.savedAddress)
    }

    /// Asks the acquirer, since receipts are switched on in the shop and here within the same minutes. If it is
    /// silent, its last answer holds.
    private static func presentStanding(
        at school: UUID, _ visit: Visit, _ database: Database, _ shops: CardShops?
    ) async throws -> ShopStanding? {
        let shop: CardShop? = try await database.read { try shops?.shop(ofSchool: school, in: $0) }
        guard let shop else { return nil }
        let told: ShopStanding? = try? await ShopStanding(asking: shop.acquirer)
        return try await database.transaction { tx in
            if let told { try tx.note(told, ofShop: shop.number, askedAt: visit.now) }
            return try tx.standing(ofShop: shop.number)
        }
    }
}
