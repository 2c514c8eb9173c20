import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// One table of an accountant's schools: the open month, what blocks its closing, the debts and the bank.
///
/// Every figure is read as the school's own page reads it, to which its cell links.
struct AccountantsSchoolsPage: Page {
    struct Row: Encodable, Sendable {
        let name: String
        let desk: String
        /// The first month that is not closed.
        let month: String
        let monthText: String
        let monthAddress: String
        let obstacles: [String]
        /// What the accounts in debt owe.
        let familiesDebt: Money
        let familiesText: String
        let debtsAddress: String
        /// What the school owes its suppliers. An advance under another contract does not lower it.
        let supplierDebt: Money
        let supplierText: String
        /// The advances in words; nil for none.
        let aheadText: String?
        let supplierAddress: String
        /// Whether the bank agrees, and each statement that is missing or faulty.
        let bank: [String]
        let bankAddress: String
    }

    static let template = "desk/schools"
    static let address: String = "/ledger/desk/schools"
    let title: String
    let section: String = "desk"
    let rows: [Row]
    let familiesText: String
    let supplierText: String

    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("All my schools")
        rows = try await database.read { tx in
            let schools: [SchoolRecord] = try Directory.schools(tx.deskSchools(of: visit.viewer.at(nil)), in: tx)
                .filter { $0.has(module: "wallet") }.sorted { $0.name.compare($1.name, options: .numeric) == .orderedAscending }
            let debts: [UUID: Money] = try DebtsPage.totals(at: schools.map(\.id), now: visit.now, in: tx)
            return try schools.map { try Row($0, familiesDebt: debts[$0.id] ?? .zero, visit, in: tx) }
        }
        familiesText = visit.money(rows.map(\.familiesDebt).total)
        supplierText = visit.money(rows.map(\.supplierDebt).total)
    }
}

extension AccountantsSchoolsPage.Row {
    fileprivate init(_ school: SchoolRecord, familiesDebt: Money, _ visit: Visit, in tx: borrowing Transaction) throws {
        let today: Day = school.zone.day(of: visit.now)
        let links: SchoolLinks = SchoolLinks(school.id)
        name = school.name
        desk = links.address("/ledger/desk")

        let open: Month = try MonthsToClose(of: school.id, before: Month(of: today), in: tx).months.first ?? Month(of: today)
        let accounts: SupplierAccounts = try SupplierAccounts(of: school.id, in: tx)
        month = open.iso
        monthText = visit.monthWithYear(open)
        monthAddress = links.address(Routes.address("/ledger/schools/{school}/month", school.id, query: ["month": open.iso]))
        obstacles = try ClosingObstacle.all(
            closing: open, today: today, signers: tx.signers(of: school.id),
            disagreements: ActDisagreement.all(under: accounts.terms, in: tx)
        ).map { $0.words(visit) }

        self.familiesDebt = familiesDebt
        familiesText = visit.money(familiesDebt)
        debtsAddress = links.address("/ledger/desk/debts")

        let owed: [Money] = accounts.terms.contracts.map { accounts.account(of: $0.id).debt() }
        let ahead: Money = -owed.filter { $0 < .zero }.total
        supplierDebt = owed.filter { $0 > .zero }.total
        supplierText = visit.money(supplierDebt)
        aheadText = ahead == .zero ? nil : visit.tr("paid ahead: %@", visit.money(ahead))
        supplierAddress = links.address(Routes.address("/ledger/schools/{school}/supplier", school.id))

        if let agreement: BankAgreement = try BankAgreement(of: school.id, on: today, in: tx) {
            bank = [agreement.verdict(visit)] + agreement.open.filter { $0.kind != .order }.map { visit.tr($0.sentence) }
            bankAddress = links.address(BankAgreement.address)
        } else {
            bank = [visit.tr("No statement has been loaded.")]
            bankAddress = links.address("/ledger/desk/registers")
        }
    }
}
