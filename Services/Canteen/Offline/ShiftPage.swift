import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page that ends a cashier's shift: it sums up today's sales, and the browser clears its offline data.
struct ShiftPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let till: String
        /// A text that counts the sales, the offline ones and the undone ones.
        let sales: String
        let amount: String
    }

    static let template = "till/shift"
    let title: String
    let section = "till"
    let day: String
    let rows: [Row]
    let hasRows: Bool
    let total: String
    let nothing: StateBlock
}

extension ShiftPage {
    init(for visit: Visit, _ database: Database) async throws {
        let (day, sums) = try await database.read { tx in
            guard let school = try Directory.schools(of: visit.viewer, .sellAtTill, in: tx).first else { throw Problem.notFound }
            let day = school.zone.day(of: visit.now)
            let sums = try tx.records(
                """
                select till_name, count(*) filter (where state = 'completed') as completed,
                    coalesce(sum(amount_kopecks) filter (where state = 'completed'), 0)::bigint as amount,
                    count(*) filter (where state in ('completed', 'pending') and is_offline) as offline,
                    count(*) filter (where state = 'undone') as undone
                from sale
                where school_id = \(school.id) and sold_by = \(visit.viewer.personID) and class_id is null and day = \(day)
                group by till_name order by till_name
                """, as: TillTotals.self)
            return (day, sums)
        }
        title = visit.tr("End of the shift")
        self.day = visit.format.longDate(day)
        rows = sums.map { sum in
            let parts = [
                visit.trn(sum.completed, "%d sale", "%d sales"), sum.offline == 0 ? nil : visit.tr("without the network: %@", sum.offline),
                sum.undone == 0 ? nil : visit.tr("taken back: %@", sum.undone),
            ]
            return Row(
                till: sum.till.isEmpty ? visit.tr("Till") : sum.till, sales: parts.compactMap(\.self).joined(separator: " · "),
                amount: visit.format.money(sum.amount))
        }
        hasRows = !rows.isEmpty
        total = visit.format.money(sums.map(\.amount).total)
        nothing = .empty(visit.tr("Nothing was sold today"), visit.tr("What you sell appears here, till by till."))
    }
}

/// What a cashier sold at one till on a day: the numbers of sales, and the sum of the completed ones.
private struct TillTotals: Record {
    let till: String
    let completed: Int
    let amount: Money
    let offline: Int
    let undone: Int

    init(row: DatabaseRow) throws {
        till = try row["till_name"]
        completed = try row["completed"]
        amount = try row["amount"]
        offline = try row["offline"]
        undone = try row["undone"]
    }
}
