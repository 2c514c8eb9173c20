import Foundation
import Kernel
import Postgres

/// What a school's canteen sold to staff and for cash, less what was undone.
struct StaffAndCash: Sendable, Equatable {
    /// A part of what the supplier is due.
    let staff: Money
    /// Sold beyond what he is due: he has this money already.
    let cash: Money

    /// The condition that the row `l` of `meal_line` is on a staff account.
    static let isOfStaff: SQL = "(select m.is_staff from meals_account m where m.id = l.account_id)"

    /// Returns the sums of an accounting month.
    static func of(_ school: UUID, in month: Month, _ tx: borrowing Transaction) throws -> StaffAndCash {
        let sums: (Money, Money)? = try tx.first(
            """
            select \(staffSum(among: Transaction.monthOfMeals(month, of: school))),
                \(cashSum(where: "school_id = \(school) and month = \(month.first)"))
            """, as: Money.self, Money.self)
        return StaffAndCash(staff: sums?.0 ?? .zero, cash: sums?.1 ?? .zero)
    }

    /// Returns two SQL columns: what was charged to staff on a day, and what was sold on it for cash.
    static func columns(of school: UUID, on day: Day, in zone: SchoolZone) -> SQL {
        let lines: SQL = """
            meal_line l where l.supplier_id = \(OrganisationAccount.supplier.id(of: school))
                and l.made_at >= \(zone.start(of: day)) and l.made_at < \(zone.start(of: day + 1))
            """
        let sold: SQL = "school_id = \(school) and month = \(Month(of: day).first) and day = \(day)"
        return "\(staffSum(among: lines)), \(cashSum(where: sold))"
    }

    private static func staffSum(among lines: SQL) -> SQL {
        "(select coalesce(sum(l.amount) filter (where \(isOfStaff)), 0)::bigint from \(lines))"
    }

    /// Returns SQL for what was sold for cash among these rows of `cash_movement`, less what was undone.
    static func cashSum(where condition: SQL) -> SQL {
        "(select coalesce(sum(\(CashSales.signedAmount)), 0)::bigint from cash_movement where \(condition))"
    }
}
