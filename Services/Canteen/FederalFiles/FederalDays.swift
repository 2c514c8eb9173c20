import Directory
import Foundation
import Kernel
import Postgres

/// Which days the federal monitoring can read, and until when a menu has to be there: at six in the evening of the weekday before.
enum FederalDays {
    struct OneDay: Sendable, Equatable {
        let day: Day
        let deadline: Date
        /// Those for whom there is a file.
        let groups: [FoodGroup]

        var isPublished: Bool { !groups.isEmpty }
    }

    private static let rule = OrderRules(closesAt: TimeOfDay.midnight.adding(minutes: 18 * 60), isDayBefore: true)

    /// The days with meals in a period.
    static func all(from first: Day, through last: Day, for school: SchoolRecord, in tx: borrowing Transaction) throws -> [OneDay] {
        let calendar = try MealCalendar.of(school.id, from: first, through: last, in: tx)
        let menus = try MenuOfDay.served(school: school.id, from: first, until: last, in: tx)
        return (0...max(0, first.days(until: last))).map { first + $0 }.filter(calendar.hasMeals).map { day in
            let served = menus[day] ?? []
            return OneDay(
                day: day, deadline: rule.deadline(for: day, in: school.zone),
                groups: FoodGroup.allCases.filter { !$0.meals(of: served).isEmpty })
        }
    }

    /// The first day to come that has no menu, although it has to be there today or should have been.
    static func missing(for school: SchoolRecord, at now: Date, in tx: borrowing Transaction) throws -> OneDay? {
        let today = school.zone.day(of: now)
        return try all(from: today + 1, through: today + 5, for: school, in: tx).first {
            !$0.isPublished && school.zone.day(of: $0.deadline) <= today
        }
    }
}
