import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The accounts of an accountant's schools that are below zero or have unpaid dues, the largest debt first. It has no names (D-05).
struct DebtsPage: Page {
    struct Debtor: Encodable, Sendable {
        let accountNumber: String
        /// The class and pupil code, or that it is an employee's or closed.
        let whose: String
        let path: String
        let debtText: String
        let parts: [String]
    }

    static let template = "balances/debts"
    let title: String
    let section = "debts"
    /// Nil where nobody owes anything.
    let summary: String?
    let search: Field
    let debtors: [Debtor]
    let pages: Pager?
}

extension DebtsPage {
    private struct Debt: Sendable {
        let account: Account
        let className: String?
        let dues: [UnpaidDue]

        var total: Money { max(.zero, -account.balance) + dues.map(\.amount).total }
    }

    init(for visit: Visit, _ database: Database) async throws {
        let asked = AccountSearch(for: visit)
        let rows = LatestRows(for: visit)
        let all: [Debt] = try await database.read { try Self.debts(at: $0.deskSchools(of: visit.viewer), now: visit.now, in: $0) }
        let found: [Debt] = all.filter { asked.keeps(number: $0.account.number, pupilCode: $0.account.pupilCode) }
        title = visit.tr("Accounts in debt")
        summary = all.isEmpty ? nil : visit.tr("Accounts: %@. Owed in all: %@.", all.count, visit.money(all.map(\.total).total))
        search = asked.field(hasFound: !found.isEmpty, visit)
        debtors = found.dropFirst(rows.offset).prefix(rows.count).map { Self.debtor($0, visit) }
        pages = rows.pager(hasMore: found.count > rows.offset + rows.count, visit) {
            Routes.address("/ledger/desk/debts", query: ["code": asked.code, "page": $0])
        }
    }

    /// Returns what the accounts of each school owe in all. A school without debts has no entry.
    static func totals(at schools: [UUID], now: Date, in tx: borrowing Transaction) throws -> [UUID: Money] {
        Dictionary(try debts(at: schools, now: now, in: tx).map { ($0.account.schoolID, $0.total) }, uniquingKeysWith: +)
    }

    private static func debts(at schools: [UUID], now: Date, in tx: borrowing Transaction) throws -> [Debt] {
        let rows: [(UUID, JSON<[UnpaidDue]>)] = try tx.rows(
            """
            select m.person_id, owed.dues from meals_account m
            cross join lateral (select \(UnpaidDues.list(of: "m.id")) as dues offset 0) owed
            where m.school_id = any(\(schools)) and (m.balance < 0 or owed.dues <> '[]')
            """, as: UUID.self, JSON<[UnpaidDue]>.self)
        let dues: [UUID: [UnpaidDue]] = Dictionary(rows.map { ($0.0, $0.1.value) }) { $1 }
        let pupils: [UUID: ChildRecord] = Dictionary(try Directory.children(rows.map(\.0), in: tx).map { ($0.id, $0) }) { $1 }
        let debts: [Debt] = try tx.accounts(.children(rows.map(\.0)), at: now).map { account in
            Debt(
                account: account, className: pupils[account.personID]?.className?.text,
                dues: dues[account.personID, default: []].filter { $0.isOwed(on: account.today) })
        }
        return debts.filter { $0.total > .zero }.sorted { ($1.total, $0.account.number) < ($0.total, $1.account.number) }
    }

    private static func debtor(_ debt: Debt, _ visit: Visit) -> Debtor {
        let account: Account = debt.account
        let whose: [String?] = [
            account.isOpen ? debt.className : visit.tr("closed"),
            account.isStaff ? visit.tr("staff of the school") : "\(visit.tr("pupil code")) \(account.pupilCode)",
        ]
        return Debtor(
            accountNumber: account.number.spacedNumber, whose: whose.compactMap(\.self).joined(separator: ", "),
            path: account.isOpen ? account.statementAddress : Routes.address("/ledger/leavers", query: ["code": account.number]),
            debtText: visit.money(debt.total),
            parts: [visit.tr("The account has %@", visit.money(account.balance))]
                + debt.dues.map { "\(visit.format.dueTitle($0.what)) — \(visit.money($0.amount))" })
    }
}
