import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// A cashier's sales of a day by product, with the sums that lead from her takings to the day's in ``DayReport``.
struct ShiftGoods: Sendable {
    /// One product or meal at one price; a meal's name includes its ration.
    struct Line: Sendable, Equatable {
        let name: String
        let price: Money
        let quantity: Int

        var amount: Money { price * quantity }
    }

    struct Query: Inputs {
        let day = CanteenInputs.day
        /// Whether to report the sales of all cashiers and of tills at which nobody signs in.
        let all = Input.tick("all", value: "1")
    }

    /// The totals of one source of sales: those in the report, those of other cashiers, or those of the classes.
    private struct Source: Sendable {
        let name: String
        let sold: Money
        let refunded: Money
        /// The part that the budget paid, less what was refunded to the budget.
        let budget: Money
        let waiting: Int
        /// The parts that were paid in cash, and from the accounts of staff; the second less refunds.
        let cash: Money
        let staff: Money
    }

    static let query = Query()
    let school: SchoolRecord
    let day: Day
    let today: Day
    let isOfAllTills: Bool
    let lines: [Line]
    private let cashier: String
    private let sources: [Source]

    init(for visit: Visit, _ database: Database) async throws {
        self = try await database.read { try ShiftGoods(for: visit, in: $0) }
    }

    private init(for visit: Visit, in tx: borrowing Transaction) throws {
        let school: SchoolRecord = try TillForm.school(of: visit, in: tx)
        let today = school.zone.day(of: visit.now)
        let isOfAllTills = visit.isAsked(Self.query.all)
        let day = min(visit.query(Self.query.day) ?? today, today)
        let sales: SQL = """
            select id, state, items, portions, amount_kopecks, \(Sale.corrected("budget_kopecks")) as budget_kopecks, case
                when class_id is not null then 'classes' when \(isOfAllTills) or sold_by = \(visit.viewer.personID) then 'own' else 'others'
            end as source, cash_kopecks, \(Sale.isOfStaff) as is_staff
            from sale s where school_id = \(school.id) and day = \(day) and state in ('pending', 'completed')
            union all
            select id, 'completed', items, portions, amount_kopecks, 0,
                case when \(isOfAllTills) or sold_by = \(visit.viewer.personID) then 'own' else 'others' end, amount_kopecks, false
            from cash_sale where school_id = \(school.id) and day = \(day) and undone_at is null
            """
        lines = try tx.records(
            """
            select concat_ws(', ', item.name, nullif(served.ration, '')) as name, item.price, sum(item.quantity)::bigint as quantity
            from (\(sales)) s
            cross join lateral jsonb_to_recordset(s.items) as item (name text, price bigint, quantity integer, parts jsonb)
            left join lateral (
                select p.ration from jsonb_to_recordset(s.portions) as p (ration text, price bigint)
                where p.price = item.price and item.parts -> 0 is not null limit 1
            ) served on true
            where s.source = 'own' and s.state = 'completed'
            group by 1, item.price
            """
        ) { row in try Line(name: row["name"], price: row["price"], quantity: row["quantity"]) }
        .sorted { ($0.name.foldedLine, $0.price) < ($1.name.foldedLine, $1.price) }
        sources = try tx.records(
            """
            select s.source, coalesce(sum(s.amount_kopecks) filter (where s.state = 'completed'), 0)::bigint as sold,
                coalesce(sum(back.amount), 0)::bigint as refunded, count(*) filter (where s.state = 'pending') as waiting,
                coalesce(sum(s.budget_kopecks - coalesce(back.budget, 0)) filter (where s.state = 'completed'), 0)::bigint as budget,
                coalesce(sum(s.cash_kopecks) filter (where s.state = 'completed'), 0)::bigint as cash,
                coalesce(sum(s.amount_kopecks - coalesce(back.amount, 0))
                    filter (where s.state = 'completed' and s.is_staff), 0)::bigint as staff
            from (\(sales)) s
            cross join lateral (
                select sum(r.amount_kopecks) as amount, sum(r.budget_kopecks) as budget
                from attempt a join known_refund r on r.charge_id = a.charge_id where a.sale_id = s.id
            ) back
            group by s.source
            """
        ) { row in
            try Source(
                name: row["source"], sold: row["sold"], refunded: row["refunded"], budget: row["budget"],
                waiting: row["waiting"], cash: row["cash"], staff: row["staff"])
        }
        cashier = try Directory.person(visit.viewer.personID, in: tx)?.name.initials ?? ""
        (self.school, self.day, self.today, self.isOfAllTills) = (school, day, today, isOfAllTills)
    }

    var sold: Money { lines.map(\.amount).total }
    var quantity: Int { lines.reduce(0) { $0 + $1.quantity } }
    /// The whole school's sales of the day, less refunds.
    var takings: Money { sources.map { $0.sold - $0.refunded }.total }

    /// Returns the labelled sums that lead from the report's sales to the day's takings; zero adjustments are left out.
    func sums(_ visit: Visit) -> [(title: String, amount: Money)] {
        func net(_ name: String) -> Money { sources.filter { $0.name == name }.map { $0.sold - $0.refunded }.total }
        func unlessZero(_ title: String, _ amount: Money) -> [(title: String, amount: Money)] { amount == .zero ? [] : [(title, amount)] }
        func parts(of some: [Source]) -> [(title: String, amount: Money)] {
            unlessZero(visit.tr("of which from the budget"), some.map(\.budget).total)
                + unlessZero(visit.tr("of which in cash"), some.map(\.cash).total)
                + unlessZero(visit.tr("of which from staff's accounts"), some.map(\.staff).total)
        }
        var sums = unlessZero(visit.tr("Refunded"), -sources.filter { $0.name == "own" }.map(\.refunded).total)
        sums.append((isOfAllTills ? visit.tr("Takings of the tills") : visit.tr("Takings of the shift"), net("own")))
        sums += parts(of: sources.filter { $0.name == "own" })
        sums += unlessZero(visit.tr("Other cashiers and tills"), net("others")) + unlessZero(visit.tr("With the classes"), net("classes"))
        sums.append((visit.tr("The day's takings"), takings))
        return sums + parts(of: sources)
    }

    /// Returns a notice counting the report's sales that Ledger has not answered; nil if there are none.
    func waiting(_ visit: Visit) -> String? {
        sources.first { $0.name == "own" && $0.waiting > 0 }.map {
            visit.tr("Sales that are not charged yet, and not counted: %@.", $0.waiting)
        }
    }

    func paper(_ visit: Visit) -> Paper {
        let table = DataTable(
            name: visit.tr("Report by goods"),
            columns: [
                .init(visit.tr("Product")), .init(visit.tr("Price, ₽"), .figure), .init(visit.tr("Quantity"), .figure),
                .init(visit.tr("Sum, ₽"), .figure),
            ],
            rows: lines.map { TableRow([.text($0.name), .money($0.price), .number($0.quantity), .money($0.amount)]) }
                + [TableRow([.text(visit.tr("Altogether")), .empty, .number(quantity), .money(sold)], .total)])
        let notices: [Paper.Block] = waiting(visit).map { [.notice($0)] } ?? []
        let facts: [Paper.Block] = sums(visit).map { .fact($0.title, .money($0.amount)) }
        let part = Paper.Part(
            isOfAllTills ? visit.tr("All tills") : cashier, blocks: notices + [.table(table)] + facts,
            signatures: [.init(visit.tr("Cashier"), name: cashier), .init(visit.tr("Accountant"))])
        return Paper(
            title: visit.tr("Report by goods"), school: school.name, period: visit.format.date(day, thisYear: 0), asOf: today, parts: [part]
        )
    }
}
