import Directory
import Foundation
import Kernel
import Postgres
import Web

/// All own children side by side: how much each has, what is left of the day's limit (AC-07, AC-17).
struct PursePage: Page {
    static let template = "purse/index"
    let title: String
    let section = "money"
    let purses: [Purse]
    let isEmpty: Bool
}

/// One child's balance: a piece of other services' pages, and a number for programs (AC-17).
struct BalancePage: Page {
    static let template = "purse/balance"
    let title: String
    let section = "money"
    let purse: Purse
}

extension PursePage {
    init(for visit: Visit, _ database: Database) async throws {
        let purses = try await database.read(keepingPlans: true) { tx in
            let allowed = try Directory.children(
                of: visit.viewer, [.seeMoney, .setLimit, .seeBenefitGrounds, .representChild], at: visit.now, in: tx)
            let (children, limited) = (allowed[0], Set(allowed[1].map(\.id)))
            let accounts = Dictionary(
                try tx.accounts(.children(children.map(\.id)), at: visit.now).map { ($0.personID, $0) },
                uniquingKeysWith: { $1 })
            // In the order in which the family's other pages show them: that of the token.
            let order = visit.viewer.children.map(\.id)
            let outlooks = try tx.outlooks(of: accounts.values.map(\.id), on: visit.today)
            let categories = try ChildCategory.of(
                Array(accounts.values), titled: allowed[2].map(\.id), represented: allowed[3].map(\.id), visit, in: tx)
            return children.compactMap { accounts[$0.id] }
                .sorted { order.place(of: $0.personID) < order.place(of: $1.personID) }
                .map { account -> Purse in
                    var purse = Purse(account, outlook: outlooks[account.id] ?? AccountOutlook(), for: visit)
                    purse.offersLimit = limited.contains(account.personID)
                    purse.categories = categories[account.personID] ?? []
                    return purse
                }
        }
        self.init(title: visit.tr("Finances"), purses: purses, isEmpty: purses.isEmpty)
    }
}

extension BalancePage {
    init(for visit: Visit, _ database: Database) async throws {
        let child = try visit.uuid("child")
        let purse = try await database.read(keepingPlans: true) { tx -> Purse? in
            try tx.account(of: child, at: visit.now).map {
                Purse($0, outlook: try tx.outlook(of: $0.id, on: visit.today), for: visit)
            }
        }
        guard let purse else { throw Problem.notFound }
        self.init(title: visit.tr("Finances"), purse: purse)
    }
}

extension [UUID] {
    fileprivate func place(of id: UUID) -> Int { firstIndex(of: id) ?? count }
}
