import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// The numbers and balances of a school's personal accounts, which a caterer's accountant reads while he holds their money (CT-10).
///
/// It has nothing else of an account: no holder, class or pupil code, no movement and no subsidy.
struct HeldAccounts: Sendable {
    struct Entry: Sendable {
        let number: String
        let balance: Money
    }

    let contract: UUID
    let schoolName: String
    let today: Day
    /// In the order of their numbers. A closed account is listed only while it has a balance.
    let accounts: [Entry]

    /// Whether a caterer holds a school's money under this contract on a day.
    static func areShown(to caterer: UUID, under contract: UUID, _ terms: SupplyTerms, on day: Day) -> Bool {
        terms.holdingCaterer(on: day) == caterer && terms.contract(on: day).id == contract
    }

    /// - Throws: `Problem.notFound` unless the caterer of the path holds the money today under the contract that the request names.
    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let linked: LinkedContract = try LinkedContract(for: visit, in: tx)
        let terms: SupplyTerms = try SupplyTerms(of: linked.school, in: tx)
        let today: Day = try Directory.zone(of: linked.school, in: tx).day(of: visit.now)
        guard try Self.areShown(to: visit.uuid("caterer"), under: linked.id, terms, on: today) else { throw Problem.notFound }
        contract = linked.id
        schoolName = terms.schoolName
        self.today = today
        accounts = try tx.records(
            "select number, balance from meals_account where school_id = \(linked.school) and (is_open or balance <> 0) order by number"
        ) { try Entry(number: $0["number"], balance: $0["balance"]) }
    }

    var total: Money { accounts.map(\.balance).total }

    func xlsx(_ visit: Visit) throws -> Answer {
        let title: String = visit.tr("Balances of accounts")
        var rows: [[Spreadsheet.Value]] = accounts.map { [.text($0.number), .money($0.balance)] }
        rows.append([.text(visit.tr("Altogether")), .money(total)])
        rows.append([.text(schoolName), .day(today)])
        let sheet: Spreadsheet = Spreadsheet(name: title, titles: [visit.tr("Account number"), visit.tr("Balance, ₽")], rows: rows)
        return .download(try sheet.xlsx(), name: "\(title) \(today.iso).xlsx", type: Spreadsheet.type)
    }
}

extension Visit {
    func isAccountant(ofCaterer caterer: UUID, in tx: borrowing Transaction) throws -> Bool {
        try Directory.decide(viewer, .keepCatererBank, about: .school(caterer), on: today, in: tx) == .allowed
    }
}
