import Events
import Foundation
import Kernel
import Postgres

/// The orders, absences, diets and charges of some children on a day, read in five queries for any number of them.
struct MealRecords: Sendable {
    private struct Charged: Sendable {
        let child: UUID
        let school: UUID
        let meal: String?
        let bill: Place.Bill
    }

    let orders: MealOrders
    let absences: [UUID: Absence]
    let diets: [UUID: [Diet]]
    /// The meals that each child was charged for, including refunded ones.
    let servings: [UUID: [Serving]]
    private let charged: [UUID: [Charged]]

    /// - Parameter known: the day's orders, where they are read already.
    init(
        of children: [UUID], at schools: [UUID], on day: Day, orders known: MealOrders? = nil,
        in transaction: borrowing Transaction
    ) throws {
        orders = try known ?? MealOrders(of: children, at: schools, on: day, in: transaction)
        absences = try Absence.of(children, on: day, in: transaction)
        diets = try Diet.of(children, on: day, in: transaction)
        let bills = try transaction.records(
            """
            select s.person_id, s.school_id, s.meal, s.id, s.class_id, s.state, s.reason, s.amount_kopecks,
                s.budget_kopecks + recounted.budget as budget_kopecks, s.subsidy_kopecks + recounted.subsidy as subsidy_kopecks,
                s.undone_because is not null as is_taken_back, \(Serving.isRefunded) as is_refunded,
                (select paid.charged_on from attempt paid where paid.sale_id = s.id and paid.state = 'accepted') as charged_on,
                coalesce(s.dismissed_attempt = (select max(number) from attempt where sale_id = s.id), false) as is_dismissed
            from \(Serving.sales(of: children, on: day))
            cross join lateral (
                select coalesce(sum(k.budget_kopecks), 0)::bigint as budget, coalesce(sum(k.subsidy_kopecks), 0)::bigint as subsidy
                from known_correction k where k.sale_id = s.id
            ) recounted
            where s.school_id = any(\(schools)) and s.class_id is not null
            order by s.state <> 'undone', s.received_at
            """
        ) { row in
            let bill = try Place.Bill(
                sale: row["id"], classID: row["class_id"], state: Sale.State(rawValue: row["state"]) ?? .pending,
                reason: row["reason", as: String?.self].flatMap(DeclineReason.init), amount: row["amount_kopecks"],
                isTakenBack: row["is_taken_back"], isRefunded: row["is_refunded"], chargedOn: row["charged_on"],
                fromBudget: row["budget_kopecks"], fromSubsidies: row["subsidy_kopecks"], isDismissed: row["is_dismissed"])
            return try Charged(child: row["person_id"], school: row["school_id"], meal: row["meal"], bill: bill)
        }
        charged = Dictionary(grouping: bills, by: \.child)
        servings = try Serving.of(children, on: day, withRefunded: true, in: transaction)
    }

    /// The charges of a school's classes for a child's meal, oldest first.
    func bills(of child: UUID, for meal: MealKind, at school: UUID) -> [Place.Bill] {
        charged[child]?.filter { $0.school == school && $0.meal == meal.rawValue }.map(\.bill) ?? []
    }
}
