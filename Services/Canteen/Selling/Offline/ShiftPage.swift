import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page that ends a cashier's shift: it sums up today's sales, she counts the drawer, and the browser clears its
/// offline data.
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
    /// What of the total was paid in cash, and what staff paid from their accounts; nil for nothing.
    let cash: String?
    let staff: String?
    /// How the count of the drawer came out; nil if she has neither taken cash nor counted.
    let drawer: String?
    let isDrawerRight: Bool
    let float: Field
    let counted: Field
    let nothing: StateBlock
}

extension ShiftPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let (day, sums, own) = try await database.read { tx in
            guard let school = try Directory.schools(of: visit.viewer, .sellAtTill, in: tx).first else { throw Problem.notFound }
            let day = school.zone.day(of: visit.now)
            let sums = try tx.records(
                """
                select till_name, count(*) filter (where state = 'completed') as completed,
                    coalesce(sum(amount_kopecks) filter (where state = 'completed'), 0)::bigint as amount,
                    count(*) filter (where state in ('completed', 'pending') and is_offline) as offline,
                    count(*) filter (where state = 'undone') as undone,
                    coalesce(sum(amount_kopecks) filter (where state = 'completed' and is_staff), 0)::bigint as staff
                from (
                    select s.till_name, s.state, s.amount_kopecks, s.is_offline, \(Sale.isOfStaff) as is_staff from sale s
                    where s.school_id = \(school.id) and s.sold_by = \(visit.viewer.personID) and s.class_id is null
                        and s.day = \(day)
                    union all
                    select till_name, case when undone_at is null then 'completed' else 'undone' end, amount_kopecks,
                        is_offline, false
                    from cash_sale where school_id = \(school.id) and sold_by = \(visit.viewer.personID) and day = \(day)
                ) sold
                group by till_name order by till_name
                """, as: TillTotals.self)
            return (day, sums, try Drawer.all(at: school.id, on: day, in: tx).first { $0.cashier == visit.viewer.personID })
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
        func unlessZero(_ sum: Money) -> String? { sum == .zero ? nil : visit.format.money(sum) }
        cash = unlessZero(own?.taken ?? .zero)
        staff = unlessZero(sums.map(\.staff).total)
        drawer = own?.words(visit)
        isDrawerRight = own?.isRight ?? true
        let form = try await FormRenderer(for: visit, errors: errors)
        float = form.field(DrawerForm.inputs.float, own?.count?.float)
        counted = form.field(DrawerForm.inputs.counted)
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
    let staff: Money

    init(row: DatabaseRow) throws {
        till = try row["till_name"]
        completed = try row["completed"]
        amount = try row["amount"]
        offline = try row["offline"]
        undone = try row["undone"]
        staff = try row["staff"]
    }
}
