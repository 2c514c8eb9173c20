import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Canteen's lines of what a school still needs: a menu and a till.
enum CanteenNeeds {
    /// How many days before the next meals a missing menu is named.
    private static let daysAhead = 7

    static func page(for visit: Visit, _ database: Database) async throws -> SchoolNeeds {
        try await SchoolNeeds(for: visit, database) { school, tx in
            guard school.has(module: "canteen") else { return [] }
            let till: SchoolNeeds.Gap = .init(
                visit.tr("Add the till at which the cashier sells."),
                at: Routes.address("/canteen/schools/{school}/tills", school.id), needing: .manageDevices)
            let hasTill: Bool = try !Till.all(of: school.id, in: tx).isEmpty
            return [(.menu, try menu(school.id, visit, in: tx)), (.till, hasTill ? nil : till)]
        }
    }

    private static func menu(_ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> SchoolNeeds.Gap? {
        let today: Day = visit.today
        let last: Day? = try tx.first(
            "select day from menu where school_id = \(school) order by day desc limit 1", as: Day.self)
        guard let last else {
            let missing: SchoolNeeds.Gap = gap(visit.tr("No menu has been published yet."))
            let hasBoth: Bool? = try tx.first(
                """
                select exists (select from cycle_day where school_id = \(school))
                    and exists (select from product where school_id = \(school))
                """, as: Bool.self)
            return hasBoth == true ? missing : missing.orCopied(at: Routes.address("/canteen/schools/{school}/menu-copy", school))
        }
        guard last < today else { return nil }
        let calendar: MealCalendar = try MealCalendar.of(school, from: today, through: today + daysAhead, in: tx)
        return (today...(today + daysAhead)).first(where: calendar.hasMeals).map {
            gap(visit.tr("There is no menu from %@ on.", visit.format.date($0)))
        }
    }

    private static func gap(_ missing: String) -> SchoolNeeds.Gap {
        .init(missing, at: "/canteen/kitchen", needing: .editMenu)
    }
}
