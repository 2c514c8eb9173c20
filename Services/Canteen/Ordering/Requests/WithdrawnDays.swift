import Foundation
import Kernel
import Postgres
import Web

/// The days with meals that lost a caterer's menu with his admission, and have no other yet. Their orders wait for one (CT-7).
struct WithdrawnDays: Sendable {
    struct Link: Encodable, Sendable, Equatable {
        let title: String
        let address: String
    }

    struct Notice: Encodable, Sendable, Equatable {
        /// The nearest days, each with the page on which the kitchen writes its menu.
        let dates: [Link]
        /// How far the other days reach, in words; nil if all are named.
        let further: String?
    }

    private static let mostNamed: Int = 10

    let days: [Day]
    /// The nearest days with a menu around the day that the page shows. The same statement reads them.
    let neighbours: (before: Day?, after: Day?)

    init(at school: UUID, from today: Day, around shown: Day, in tx: borrowing Transaction) throws {
        let found: (Day?, Day?, [Day])? = try tx.first(
            """
            select \(MenuOfDay.neighbourColumns(of: shown)),
                array(
                    select day from withdrawn_menu
                    where school_id = school.id and day >= \(today) and caterer_id is not null order by day)
            from (select \(school)::uuid as id) school
            """, as: Day?.self, Day?.self, [Day].self)
        let withdrawn: [Day] = found?.2 ?? []
        let calendar: MealCalendar? = try withdrawn.last.map { try MealCalendar.of(school, from: today, through: $0, in: tx) }
        days = withdrawn.filter { calendar?.isDayOff($0) == false }
        neighbours = (found?.0, found?.1)
    }

    func notice(_ visit: Visit) -> Notice? {
        guard let last: Day = days.last else { return nil }
        return Notice(
            dates: days.prefix(Self.mostNamed).map {
                Link(title: visit.format.date($0), address: Routes.address("/canteen/kitchen/day", query: ["day": $0]))
            }, further: days.count > Self.mostNamed ? visit.tr("and later days through %@", visit.format.date(last)) : nil)
    }
}
