import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Ledger's line of what a school still needs: a way for families to pay without coming to its desk.
enum PayingInNeeds {
    static func page(for visit: Visit, _ database: Database, _ shops: CardShops?) async throws -> SchoolNeeds {
        try await SchoolNeeds(for: visit, database) { school, tx in
            guard school.has(module: "wallet") else { return [] }
            let gap: SchoolNeeds.Gap? = try missing(at: school.id, shops, visit, in: tx).map {
                .init($0, at: "/ledger/desk/paying-in", needing: .topUpAtDesk)
            }
            return [(.payments, gap)]
        }
    }

    private static func missing(
        at school: UUID, _ shops: CardShops?, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> String? {
        let terms: CardTerms = try tx.cardTerms(of: school)
        if terms.isOpen, let shop: SchoolShop = try tx.schoolShop(of: school, among: shops) {
            if let trouble = shop.trouble { return visit.words(trouble) }
            return terms.receipts && shop.standing?.takes(terms.receiptMode) == false ? visit.refusedReceiptMode : nil
        }
        guard try tx.bankDetails(of: school) == nil else { return nil }
        return visit.tr("Families cannot pay yet: connect a shop, or enter the details for a transfer.")
    }
}
