import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Today's menu at a terminal (AC-15, CA-01): what the pupil eats, or all of the school's where nothing is known to be his.
struct KioskMenuPage: Page {
    struct Meal: Encodable, Sendable, Equatable {
        let title: String
        let ration: String
        let saysRation: Bool
        let price: String
        let dishes: [String]
    }

    static let template = "kiosk/menu"
    let title: String
    let section = "kiosk-menu"
    let day: String
    let meals: [Meal]
    let noMenu: StateBlock?

    init(for visit: Visit, _ guest: KioskGuest, _ database: Database) async throws {
        let today = visit.today
        let (served, isOwn) = try await database.read { tx -> ([MenuOfDay.Served], Bool) in
            guard let child = try Directory.child(guest.pupil, in: tx) else { throw Problem.notFound }
            guard try !MealCalendar.of(child.schoolID, on: today, in: tx).isDayOff(today) else { return ([], false) }
            let served = try MenuOfDay.served(school: child.schoolID, day: today, in: tx)
            let own = try Eater.of(child, on: today, in: tx).meals(of: served)
            return own.isEmpty ? (served, false) : (own, true)
        }
        title = visit.tr("Menu")
        day = visit.format.longDate(today)
        meals = served.map { one in
            let ration = ServedRation(ration: one.meal.ration, shift: one.meal.shift).title
            return Meal(
                title: visit.tr(one.meal.kind.title), ration: ration, saysRation: !isOwn && !ration.isEmpty,
                price: visit.format.money(one.meal.price), dishes: one.meal.dishes.map(\.name))
        }
        noMenu =
            meals.isEmpty
            ? .empty(visit.tr("No menu for this day"), visit.tr("The kitchen has not published one, or the school is closed.")) : nil
    }
}
