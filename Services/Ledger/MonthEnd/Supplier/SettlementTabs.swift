import Foundation
import Web

/// The pages of the menu's entry «Взаиморасчёты».
enum SettlementTab: Sendable {
    case month, supplier, families, providers, holders

    /// Returns the row of tabs in which this one is current.
    func row(at school: UUID, _ visit: Visit) -> LinkRow {
        let month: String = Routes.address("/ledger/settlement", query: ["school": school])
        let supplier: String = Routes.address("/ledger/schools/{school}/supplier", school)
        let families: String = Routes.address("/ledger/schools/{school}/payouts", school)
        let providers: String = Routes.address("/ledger/schools/{school}/providers", school)
        return LinkRow(
            visit.tr("Settlement"),
            [
                .init(visit.tr("Totals"), month, isCurrent: self == .month),
                .init(visit.tr("Supplier"), supplier, isCurrent: self == .supplier),
                .init(visit.tr("To families"), families, isCurrent: self == .families),
                .init(visit.tr("Organisations"), providers, isCurrent: self == .providers),
                .init(visit.tr("Parents' money"), Routes.address("/ledger/schools/{school}/holders", school), isCurrent: self == .holders),
            ])
    }
}

extension Visit {
    /// Returns the links to a page under each of several contracts, the newest first; nil for one contract.
    func choice(among contracts: [MealContract], current: MealContract, address: (UUID) -> String) -> LinkRow? {
        guard contracts.count > 1 else { return nil }
        return LinkRow(tr("Contract"), contracts.reversed().map { .init(title(of: $0), address($0.id), isCurrent: $0.id == current.id) })
    }
}
