import Foundation
import Kernel
import Web

/// A school's account numbers with their balances, for the accountant of the caterer who holds their money (CT-10).
struct HeldAccountsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let number: String
        let balance: Money
        let balanceText: String
    }

    private static let number: Input<String?> = Input.line("q", .tr("Account number"), maximumLength: 40).assisted(type: "search").optional
    static let query: any Inputs = MealContract.input.and(number).and(LatestRows.page)
    /// A usual school fits on one page.
    private static let accountsOfPage: Int = 1000
    static let template: String = "caterer/balances"
    let title: String
    let section: String = CatererDebtsPage.section
    let schoolName: String
    let contract: UUID
    let back: String
    let action: String
    let xlsx: String
    let count: Int
    let total: Money
    let totalText: String
    /// The sum of the balances below zero, which `total` includes.
    let overdrawnText: String
    let search: Field
    let rows: [Row]
    let pages: Pager?

    static func address(of caterer: UUID, _ contract: UUID, number: String? = nil, page: Int? = nil) -> String {
        Routes.address("/ledger/caterers/{caterer}/balances", caterer, query: ["contract-id": contract, "q": number, "page": page])
    }

    init(_ held: HeldAccounts, _ visit: Visit) throws {
        let caterer: UUID = try visit.uuid("caterer")
        let typed: String? = visit.query(Self.number) ?? nil
        let digits: String = typed?.filter { !$0.isWhitespace } ?? ""
        let found: [HeldAccounts.Entry] = held.accounts.filter { digits.isEmpty || $0.number.contains(digits) }
        let paging: LatestRows = LatestRows(for: visit, count: Self.accountsOfPage)
        title = visit.tr("Balances of accounts")
        schoolName = held.schoolName
        contract = held.contract
        back = Routes.address("/ledger/caterers/{caterer}/contract", caterer, query: ["contract-id": held.contract])
        action = Routes.address("/ledger/caterers/{caterer}/balances", caterer)
        xlsx = Routes.address("/ledger/caterers/{caterer}/balances.xlsx", caterer, query: ["contract-id": held.contract])
        count = held.accounts.count
        total = held.total
        totalText = visit.money(held.total)
        overdrawnText = visit.money(held.accounts.map { min($0.balance, .zero) }.total)
        search = FormRenderer(for: visit, typed: nil).field(Self.number, typed)
        rows = found.dropFirst(paging.offset).prefix(paging.count).map {
            Row(number: $0.number.spacedNumber, balance: $0.balance, balanceText: visit.money($0.balance))
        }
        pages = paging.pager(hasMore: found.count > paging.offset + paging.count, visit) {
            Self.address(of: caterer, held.contract, number: typed, page: $0)
        }
    }
}
