import Foundation
import Kernel
import Postgres
import Web

/// The providers for whom a school has collected money, with what it has not paid them yet.
struct ProvidersPage: Page {
    typealias Row = SupplierPage.Row

    static let template: String = "provider/list"
    let title: String
    let section: String = "settlement"
    let back: String
    let rows: [Row]
}

extension ProvidersPage {
    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let debts: [ProviderDebt] = try await database.read { try $0.providerDebts(of: school) }
        title = visit.tr("Payments to organisations")
        back = Routes.address("/ledger/settlement", query: ["school": school])
        rows = debts.map { debt in
            let unpaid: Money = debt.earned - debt.paid
            return Row(
                title: debt.name,
                address: Routes.address("/ledger/schools/{school}/providers/{payee}", school, debt.id),
                words: debt.ordered > .zero ? visit.tr("%@ in orders that wait", visit.money(debt.ordered)) : "",
                amount: unpaid, amountText: visit.money(unpaid))
        }
    }
}
