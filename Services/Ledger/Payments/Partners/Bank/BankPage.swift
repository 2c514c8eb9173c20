import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// One school's comparison with the bank, as pages show it.
struct BankView: Encodable, Sendable, Equatable {
    struct Difference: Encodable, Sendable, Equatable {
        /// Unique on the page.
        let id: String
        let subject: String
        let text: String
        let orderPath: String?
        let explanation: String?
    }

    struct Balance: Encodable, Sendable, Equatable {
        let account: String
        let text: String
    }

    /// The school's name, for an accountant of several.
    let school: String?
    let agrees: Bool
    let verdict: String
    let waitingLines: Int
    let waitingText: String?
    let open: [Difference]
    let explained: [Difference]
    let balances: [Balance]
    let explainPath: String

    private init(_ bank: BankAgreement, of id: UUID, named school: String?, _ visit: Visit) {
        let all: [Difference] = bank.differences.enumerated().map { index, difference in
            Difference(
                id: "\(id.text)-\(index)", subject: difference.subject, text: visit.tr(difference.sentence),
                orderPath: difference.address, explanation: difference.explanation)
        }
        self.school = school
        agrees = bank.agrees
        verdict = bank.verdict(visit)
        waitingLines = bank.waitingLines
        waitingText = bank.waitingLines > 0 ? visit.tr("Incoming payments that wait: %@", bank.waitingLines) : nil
        open = all.filter { $0.explanation == nil }
        explained = all.filter { $0.explanation != nil }
        balances = bank.chains.map { chain in
            let text: String? = chain.balance.map { visit.tr("%@ at the end of %@", visit.money($0.amount), visit.date($0.day)) }
            return Balance(account: chain.owner.account, text: text ?? visit.tr("its statements have no balances"))
        }
        explainPath = Routes.address("/ledger/schools/{school}/bank-explanations", id)
    }

    /// Returns a view for each of the schools that loads statements.
    static func all(of schools: [UUID], _ visit: Visit, in tx: borrowing Transaction) throws -> [BankView] {
        var views: [BankView] = []
        for school in schools {
            guard let bank = try BankAgreement(of: school, on: visit.today, in: tx) else { continue }
            let name: String? = try schools.count > 1 ? Directory.school(school, in: tx)?.name : nil
            views.append(BankView(bank, of: school, named: name, visit))
        }
        return views
    }
}

/// Says whether the bank agrees with the books, and lets the accountant explain what does not.
struct BankPage: Page {
    static let template: String = "desk/bank"
    let title: String
    let section: String = "statements"
    let wrong: String?
    let banks: [BankView]

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        title = visit.tr("Comparison with the bank")
        wrong = errors.messages.values.min()
        banks = try await database.read { try BankView.all(of: $0.deskSchools(of: visit.viewer), visit, in: $0) }
    }
}
