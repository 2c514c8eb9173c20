import Directory
import Foundation
import Kernel
import Postgres

/// Finds the days that have files for the federal monitoring, and each menu's deadline: 18:00 on the weekday before.
enum FederalDays {
    struct OneDay: Sendable, Equatable {
        let day: Day
        let deadline: Date
        /// The groups of pupils that have a menu file on this day.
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

    /// Returns the first coming day that has no menu although its deadline is today or has passed.
    static func missing(for school: SchoolRecord, at now: Date, in tx: borrowing Transaction) throws -> OneDay? {
        let today = school.zone.day(of: now)
        return try all(from: today + 1, through: today + 5, for: school, in: tx).first {
            !$0.isPublished && school.zone.day(of: $0.deadline) <= today
        }
    }
}
