import Foundation
import Kernel
import Postgres

/// How a school takes cards.
///
/// The fee is between payer and acquirer: the books know only what came onto the account.
struct CardTerms: Equatable, Sendable {
    var isOpen = true
    /// In hundredths of a percent, added to what is put on the account.
    var fee = 0
    /// Whether receipts by 54-ФЗ are made.
    var receipts = false
    var taxSystem: Int?
    var vat = 1
    var receiptMode = ReceiptMode.advance

    /// Reads a fee that is typed as a percentage, from 0 to 10.
    static func fee(percent: String) -> Int? {
        Money(percent).flatMap { (0...1000).contains($0.kopecks) ? Int($0.kopecks) : nil }
    }

    /// As people write it: `1,5`.
    var feePercent: String {
        let (whole, rest) = fee.quotientAndRemainder(dividingBy: 100)
        return rest == 0 ? "\(whole)" : rest % 10 == 0 ? "\(whole),\(rest / 10)" : "\(whole),\(rest < 10 ? "0" : "")\(rest)"
    }
}

extension CardTerms: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            isOpen: row["is_open"], fee: row["fee"], receipts: row["receipts"], taxSystem: row["tax_system"], vat: row["vat"],
            receiptMode: ReceiptMode(rawValue: row["receipt_mode"]) ?? .advance)
    }
}

extension Transaction {
    /// A school's terms; the standard ones when it has said nothing.
    func cardTerms(of schoolID: UUID) throws -> CardTerms {
        try record(
            "select is_open, fee, receipts, tax_system, vat, receipt_mode from card_terms where school_id = \(schoolID)",
            as: CardTerms.self) ?? CardTerms()
    }

    func set(_ terms: CardTerms, of schoolID: UUID, at now: Date) throws {
        try execute(
            """
            insert into card_terms (school_id, is_open, fee, receipts, tax_system, vat, receipt_mode, changed_at)
            values (\(schoolID), \(terms.isOpen), \(terms.fee), \(terms.receipts), \(terms.taxSystem), \(terms.vat),
                \(terms.receiptMode.rawValue), \(now))
            on conflict (school_id) do update
            set is_open = excluded.is_open, fee = excluded.fee, receipts = excluded.receipts,
                tax_system = excluded.tax_system, vat = excluded.vat, receipt_mode = excluded.receipt_mode,
                changed_at = excluded.changed_at
            """)
    }
}
