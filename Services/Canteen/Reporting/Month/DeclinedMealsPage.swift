import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A month's declined meals, with the accountant's form.
struct DeclinedMealsView: Encodable, Sendable {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let who: String
        let details: String
        let amount: String
    }

    /// The meals that wait for a decision, or the dismissed ones.
    struct List: Encodable, Sendable {
        let isDismissed: Bool
        let count: Int
        let sum: String
        let rows: [Row]
        /// Says how many rows follow; nil if all are shown.
        let more: String?
    }

    private static let mostRows: Int = 1_000

    let lists: [List]
    /// Where the form goes; nil for a reader who may not decide.
    let action: String?

    init(_ meals: [DeclinedMeal], _ naming: MonthNaming, mayDecide: Bool) {
        let visit: Visit = naming.visit
        let address: String = Routes.address(
            "/canteen/schools/{school}/month/declined", naming.booked.school, query: ["month": naming.booked.month.iso])
        action = mayDecide ? address : nil
        lists = [false, true].compactMap { isDismissed in
            let own: [DeclinedMeal] = meals.filter { $0.isDismissed == isDismissed }
            guard !own.isEmpty else { return nil }
            let children: [UUID: [DeclinedMeal]] = Dictionary(grouping: own, by: \.child)
            let sorted: [DeclinedMeal] = children.keys.sorted { naming.order(of: $0) < naming.order(of: $1) }.flatMap { children[$0] ?? [] }
            return List(
                isDismissed: isDismissed, count: own.count, sum: visit.format.money(own.map(\.amount).total),
                rows: sorted.prefix(Self.mostRows).map { Self.row($0, naming) },
                more: own.count > Self.mostRows ? visit.tr("Not shown until these are decided: %@.", own.count - Self.mostRows) : nil)
        }
    }

    private static func row(_ meal: DeclinedMeal, _ naming: MonthNaming) -> Row {
        let visit: Visit = naming.visit
        let why: String? =
            switch meal.reason {
            case .accountClosed: visit.tr("the account is closed")
            case .noAccount: visit.tr("there is no account")
            case .notEnoughMoney: visit.tr("not enough money")
            default: nil
            }
        let details: [String?] = [
            naming.schoolClass(of: meal.child, on: meal.day), visit.format.date(meal.day), visit.tr(meal.meal.title), why,
            meal.isEaten ? nil : visit.tr("ordered, but not eaten"),
            meal.fromBudget > .zero ? visit.tr("the family would now pay %@", visit.format.money(meal.amount - meal.fromBudget)) : nil,
        ]
        return Row(
            id: meal.chargeID, who: naming.pupil(meal.child), details: details.compactMap(\.self).joined(separator: " · "),
            amount: visit.format.money(meal.amount))
    }
}

/// A month's declined meals as a fragment of Ledger's recount.
struct DeclinedMealsPage: Page {
    static let template: String = "month/declined"
    let title: String
    let section: String = "month"
    let declined: DeclinedMealsView

    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Declined meals")
        declined = try await database.read { tx in
            let booked: BookedMonth = try BookedMonth.of(visit.uuid("school"), Month(askedIn: visit), in: tx)
            let meals: [DeclinedMeal] = try DeclinedMeal.priced(of: booked, in: tx)
            return try DeclinedMealsView(meals, MonthNaming(booked, people: Set(meals.map(\.child)), for: visit, in: tx), mayDecide: true)
        }
    }
}
