import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A child's place at one meal of a day: what he would eat, whether it is ordered, and what became of it.
struct Place: Sendable {
    /// What was charged for it, or tried to be.
    struct Bill: Sendable, Equatable {
        let sale: UUID
        let state: Sale.State
        let reason: DeclineReason?
    }

    let child: ChildRecord
    let served: MenuOfDay.Served
    let order: MealOrder
    let absence: Absence?
    let diets: [Diet]
    let bill: Bill?
    /// Whether the account, as last heard, can pay for it; nil when nothing is known.
    let canPay: Bool?

    var meal: MealKind { served.meal.kind }
    /// The kitchen cooks for him; also for one whose absence it heard of too late.
    var isOrdered: Bool { order.isWanted && absence?.isInTime != true }
    /// The meal is ordered and the child is not known to be away for the day.
    var isExpected: Bool { isOrdered && absence?.isInTime == nil }
}

/// Who eats what on a day, of the pupils of a class or a whole school.
struct Places: Sendable {
    let day: Day
    let all: [Place]
    /// Children for whom the menu has nothing.
    let unserved: [ChildRecord]
    /// A child whose class has a day off has no places, except those that were charged before the calendar changed.
    let calendar: MealCalendar
    /// Whether it is a day off for all of these children.
    let isDayOff: Bool

    /// The kinds of meal that somebody could eat, in the order of the day.
    var meals: [MealKind] { MealKind.allCases.filter { kind in all.contains { $0.meal == kind } } }

    func of(_ meal: MealKind) -> [Place] { all.filter { $0.meal == meal } }

    init(of children: [ChildRecord], school: UUID, on day: Day, in transaction: borrowing Transaction) throws {
        try self.init(
            of: children, school: school, on: day, served: MenuOfDay.served(school: school, day: day, in: transaction),
            eaters: Eater.of(children, on: day, in: transaction), in: transaction)
    }

    /// The same for whoever has read the day's menu and how these children eat.
    init(
        of children: [ChildRecord], school: UUID, on day: Day, served: [MenuOfDay.Served], eaters: [UUID: Eater],
        in transaction: borrowing Transaction
    ) throws {
        self.day = day
        let calendar = try MealCalendar.of(school, on: day, in: transaction)
        let classesOff = Set(children.map(\.classID)).filter { calendar.isDayOff(day, for: $0) }
        self.calendar = calendar
        isDayOff = calendar.isDayOff(day) || !children.isEmpty && children.allSatisfy { classesOff.contains($0.classID) }
        let ids = children.map(\.id)
        let orders = try MealOrders(of: ids, school: school, on: day, in: transaction)
        let absences = try Absence.of(ids, on: day, in: transaction)
        let diets = try Diet.of(ids, on: day, in: transaction)
        let bills = try transaction.records(
            """
            select person_id, meal, id, state, reason from sale
            where school_id = \(school) and day = \(day) and class_id is not null and person_id = any(\(ids))
            """
        ) { row in
            let bill = try Place.Bill(
                sale: row["id"], state: Sale.State(rawValue: row["state"]) ?? .pending,
                reason: row["reason", as: String?.self].flatMap(DeclineReason.init))
            return try (child: row["person_id", as: UUID.self], meal: row["meal", as: String?.self], bill: bill)
        }
        let money = try transaction.rows(
            "select person_id, balance_kopecks - held_kopecks, is_open from account_hint where person_id = any(\(ids))", as: UUID.self,
            Money.self, Bool.self)
        let billOf = Dictionary(grouping: bills, by: \.child)
        let free = Dictionary(money.map { child, free, isOpen in (child, isOpen ? free : .zero) }, uniquingKeysWith: { $1 })
        // A school has many children and few ways to eat.
        var mealsOf: [Eater: [MenuOfDay.Served]] = [:]
        for eater in Set(eaters.values) { mealsOf[eater] = eater.meals(of: served) }
        var all: [Place] = []
        var unserved: [ChildRecord] = []
        for child in children {
            let own = eaters[child.id].flatMap { mealsOf[$0] } ?? []
            if own.isEmpty { unserved.append(child) }
            all += own.map { one in
                let bill = billOf[child.id]?.first { $0.meal == one.meal.kind.rawValue }?.bill
                return Place(
                    child: child, served: one, order: orders[child.id, one.meal.kind], absence: absences[child.id],
                    diets: diets[child.id] ?? [],
                    bill: bill, canPay: free[child.id].map { $0 >= one.meal.price })
            }
        }
        self.all = all.filter { $0.bill != nil || !classesOff.contains($0.child.classID) }
        self.unserved = unserved.filter { !classesOff.contains($0.classID) }
    }
}
