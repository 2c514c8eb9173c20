import Directory
import Foundation
import Kernel
import Postgres

/// A caterer's day as it stands when he changes a dish of it.
struct CatererDay: Sendable {
    let day: Day
    var plan: CatererPlan
    /// The schools that admit him on the day, and at which it is not over.
    let schools: [SchoolRecord]
    /// Whether any of these schools has his menu.
    let isPublished: Bool
    /// His changed meals, else those that most of his schools have, else the cycle's. So a change of one dish publishes no other change.
    let meals: [DraftMeal]

    init(of caterer: UUID, on day: Day, cycleWeek: Int?, now: Date, in tx: borrowing Transaction) throws {
        let plan: CatererPlan = try CatererPlan(of: caterer, around: day, cycleWeek: cycleWeek, in: tx)
        let schools: [SchoolRecord] = try Directory.schools(ofCaterer: caterer, in: tx)
            .filter { $0.takesMenu(of: caterer, on: day) && day >= $0.zone.day(of: now) }
        let written: CateredDays = try CateredDays(of: caterer, at: schools.map(\.id), from: day, through: day, in: tx)
        let supplied: [UUID] = schools.filter { written.author(at: $0, on: day) == .caterer }.map(\.id)
        let served: [UUID: [Day: [MenuOfDay.Served]]] = try MenuOfDay.served(schools: supplied, from: day, until: day, in: tx)
        let rations: [String] = plan.cycle.rations
        let menus: [[PublishedMeal]] = supplied.compactMap { served[$0]?[day]?.map(\.meal).spelled(like: rations) }
        let counts: [Int] = menus.map { menu in menus.count { $0 == menu } }
        let usual: [PublishedMeal]? = zip(menus, counts).max { $0.1 < $1.1 }?.0
        self.day = day
        self.plan = plan
        self.schools = schools
        isPublished = usual != nil
        meals = plan.isChanged(day) ? plan.meals(on: day) : usual?.map(DraftMeal.init) ?? plan.meals(on: day)
    }

    var isChangeable: Bool { !schools.isEmpty && !meals.isEmpty }

    /// Changes whenever anything in the meals does.
    var digest: String { String(UUID.derived(from: plan.caterer, "\(meals)").text.prefix(8)) }
}
