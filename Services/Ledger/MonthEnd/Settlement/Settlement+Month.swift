import Foundation
import Kernel
import Postgres

extension Transaction {
    /// The settlement of a calendar month, in which meals stand by their accounting month, as they do in the supplier's act (SM-11).
    ///
    /// A meal of 31 October that is booked on 2 November is October's while October is open, although it left the child's account in November.
    func settlement(of school: UUID, in month: Month, _ zone: SchoolZone) throws -> Settlement {
        let timed = try settlement(of: school, from: zone.start(of: month.first), until: zone.start(of: month.next.first))
        let meals = try records(
            """
            select part.side, null::text as name, sums.kind, sums.purchase, part.count, part.amount
            from (
                select l.kind, l.purchase, count(*) filter (where l.amount <> 0) as count, sum(l.amount)::bigint as amount,
                    count(*) filter (where l.budget <> 0) as budget_count, sum(l.budget)::bigint as budget
                from \(Self.monthOfMeals(month, of: school))
                group by l.kind, l.purchase
            ) sums
            cross join lateral (
                values ('supplier', sums.count, -sums.amount), ('municipality', sums.budget_count, sums.budget)
            ) part (side, count, amount)
            where part.count > 0 order by part.side, sums.kind, sums.purchase
            """, as: Settlement.Line.self)
        return Settlement(
            lines: timed.lines.filter { !$0.isMeal } + meals, opening: timed.opening, closing: timed.closing,
            ofOtherMonths: timed.lines.filter(\.isMeal).map(\.amount).total - meals.map(\.amount).total)
    }
}

extension Settlement.Line {
    /// Whether the line is a meal or its reversal, refund or correction: the supplier's whole price, or the budget's part of it.
    fileprivate var isMeal: Bool {
        side == OrganisationAccount.supplier.rawValue
            || (side == OrganisationAccount.municipality.rawValue && (purchase != nil || kind == Posting.Kind.correction.rawValue))
    }
}

extension Settlement.Line: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            side: row["side"], provider: row["name"], kind: row["kind"], purchase: row["purchase"], count: row["count"],
            amount: row["amount"])
    }
}
