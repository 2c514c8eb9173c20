import Foundation
import Kernel
import Postgres
import Web

/// A fragment of the director's first page: bank details that were changed lately, and the proposal to require the second step.
struct WarningsPage: Page {
    struct Line: Encodable, Sendable {
        let text: String
        let action: String
        let address: String
        /// Whether the line is advice, which never stands above the page.
        var isProposal: Bool = false
    }

    static let template = "warnings/lines"
    private static let shownFor: TimeInterval = 7 * 86_400
    let title: String
    let section = "school"
    let lines: [Line]

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let (rules, changes) = try await database.read { transaction in
            // The latest of each account, so that no change hides behind another.
            let changes = try transaction.rows(
                """
                select distinct on (d.key) d.key, d.value, a.at from audit a, jsonb_each_text(a.detail) d
                where a.action = 'bank-details-changed' and a.schools @> \([school]) and a.at > \(visit.now - Self.shownFor)
                order by d.key, a.at desc
                """, as: String.self, String.self, Date.self)
            return (try SchoolRules.read(school, in: transaction), changes)
        }
        guard let rules else { throw Problem.notFound }
        title = rules.name
        let changed = changes.map { account, ending, at in
            let day = visit.zone.day(of: at)
            return Line(
                text: visit.tr("Bank details were changed on %@: %@ %@.", visit.format.date(day), visit.tr(account), ending),
                action: visit.tr("Who changed them"), address: BankDetailsChange.logAddress)
        }
        let proposal = Line(
            text: visit.tr("One stolen password can open the whole school."), action: visit.tr("Require the second step"),
            address: Routes.address("/identity/schools/{school}/rules", school), isProposal: true)
        // Until the school has chosen, the list of its needs asks about the second step.
        let hasChosen: [Bool] = try await database.rows(
            "select second_factor or has_chosen_second_step from school where id = \(school)", as: Bool.self)
        lines = rules.secondStep == .whole || hasChosen == [false] ? changed : changed + [proposal]
    }
}
