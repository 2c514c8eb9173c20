import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Ledger's lines of what a school still needs: a way for families to pay without coming to its desk, and the opening balances.
enum PayingInNeeds {
    static func page(for visit: Visit, _ database: Database, _ shops: CardShops?) async throws -> SchoolNeeds {
        try await SchoolNeeds(for: visit, database) { school, tx in
            guard school.has(module: "wallet") else { return [] }
            let gap: SchoolNeeds.Gap? = try missing(at: school.id, shops, visit, in: tx).map {
                .init($0, at: "/ledger/desk/paying-in", needing: .topUpAtDesk)
            }
            let payments: [(kind: SchoolNeeds.Kind, gap: SchoolNeeds.Gap?)] = [(.payments, gap)]
            return try payments + (school.has(module: "canteen") ? openingBalances(at: school.id, visit, in: tx) : [])
        }
    }

    /// Not every school has a former system, so the line is left out once money has moved without a list.
    private static func openingBalances(
        at school: UUID, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [(kind: SchoolNeeds.Kind, gap: SchoolNeeds.Gap?)] {
        let decisions: [String] = try tx.rows(
            "select coalesce(is_confirmed::text, 'waits') from opening_list where school_id = \(school)", as: String.self)
        if decisions.contains("true") { return [(.openingBalances, nil)] }
        if decisions.contains("waits") {
            let address: String = Routes.address("/ledger/schools/{school}/opening-balances", school)
            return [
                (.openingBalances, .init(visit.tr("The list of balances waits for confirmation."), at: address, needing: .closeMealMonth))
            ]
        }
        let hasMoved: Bool? = try tx.first(
            """
            select exists (select from meals_account where school_id = \(school) and position > 0)
                or exists (select from cash_movement where school_id = \(school))
            """, as: Bool.self)
        guard hasMoved != true else { return [] }
        let offer: SchoolNeeds.Gap = .init(
            visit.tr("If pupils have money in a former system, load their balances. Otherwise this item goes with the first payment."),
            at: Routes.address("/canteen/schools/{school}/opening-balances", school), needing: .loadOpeningBalances)
        return [(.openingBalances, offer)]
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
