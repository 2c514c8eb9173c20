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
        /// The class that charged it.
        let classID: UUID
        let state: Sale.State
        let reason: DeclineReason?
        let amount: Money
        /// Also while the money is still on its way back.
        let isTakenBack: Bool
        /// In full.
        let isRefunded: Bool
        /// The day on which Ledger posted it.
        let chargedOn: Day?

        var isPaid: Bool { state == .completed && !isTakenBack && !isRefunded }
    }

    let child: ChildRecord
    /// His class on that day; nil in a list that was not made from classes.
    let schoolClass: ClassRecord?
    let served: MenuOfDay.Served
    let order: MealOrder
    let absence: Absence?
    let diets: [Diet]
    /// The class's charges for it, oldest first; all but the last were taken back.
    let bills: [Bill]
    /// The same meal, sold to him at a till.
    let atTill: Serving?
    /// Whether the account, as last heard, can pay for it; nil when nothing is known.
    let canPay: Bool?

    var meal: MealKind { served.meal.kind }
    var bill: Bill? { bills.last }
    /// He could not pay with the class, and has not paid at a till either.
    var isUnpaid: Bool { bill?.state == .refused && atTill == nil }
    /// The kitchen cooks for him; also for one whose absence it heard of too late.
    var isOrdered: Bool { order.isWanted && absence?.isInTime != true }
    /// The meal is ordered and the child is not known to be away for the day.
    var isExpected: Bool { isOrdered && absence?.isInTime == nil }
}

/// Who eats what on a day, of the pupils of a class or a whole school.
struct Places: Sendable {
    let day: Day
    let pupils: [ChildRecord]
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

    /// The places of whoever was in a class on that day.
    init(of schoolClass: ClassRecord, on day: Day, in transaction: borrowing Transaction) throws {
        try self.init(ofClasses: [schoolClass], school: schoolClass.schoolID, on: day, in: transaction)
    }

    /// The same for several classes of a school, by class and surname.
    ///
    /// - Parameter others: pupils who follow them in the list, unless they were in one of the classes.
    init(ofClasses classes: [ClassRecord], and others: [ChildRecord] = [], school: UUID, on day: Day, in tx: borrowing Transaction) throws {
        let records = Dictionary(classes.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        var classOf: [UUID: ClassRecord] = [:]
        for stay in try Directory.stays(inClasses: classes.map(\.id), in: tx) where stay.includes(day) {
            classOf[stay.personID] = records[stay.classID]
        }
        let byClass = Dictionary(grouping: try Directory.childrenBySurname(Array(classOf.keys), in: tx)) { classOf[$0.id]?.id }
        let children = classes.flatMap { byClass[$0.id] ?? [] } + others.filter { classOf[$0.id] == nil }
        try self.init(
            of: children, classes: classOf, school: school, on: day, served: MenuOfDay.served(school: school, day: day, in: tx),
            eaters: Eater.of(children, classes: classOf, on: day, in: tx), in: tx)
    }

    init(of children: [ChildRecord], school: UUID, on day: Day, in transaction: borrowing Transaction) throws {
        try self.init(
            of: children, school: school, on: day, served: MenuOfDay.served(school: school, day: day, in: transaction),
            eaters: Eater.of(children, on: day, in: transaction), in: transaction)
    }

    /// The same for whoever has read the day's menu and how these children eat.
    init(
        of children: [ChildRecord], classes: [UUID: ClassRecord] = [:], school: UUID, on day: Day, served: [MenuOfDay.Served],
        eaters: [UUID: Eater], in transaction: borrowing Transaction
    ) throws {
        self.day = day
        pupils = children
        func classID(_ child: ChildRecord) -> UUID? { classes[child.id]?.id ?? child.classID }
        let calendar = try MealCalendar.of(school, on: day, in: transaction)
        let classesOff = Set(children.map(classID)).filter { calendar.isDayOff(day, for: $0) }
        self.calendar = calendar
        isDayOff = calendar.isDayOff(day) || !children.isEmpty && children.allSatisfy { classesOff.contains(classID($0)) }
        let ids = children.map(\.id)
        let orders = try MealOrders(of: ids, school: school, on: day, in: transaction)
        let absences = try Absence.of(ids, on: day, in: transaction)
        let diets = try Diet.of(ids, on: day, in: transaction)
        let bills = try transaction.records(
            """
            select s.person_id, s.meal, s.id, s.class_id, s.state, s.reason, s.amount_kopecks,
                s.undone_because is not null as is_taken_back, \(Serving.isRefunded) as is_refunded, paid.charged_on
            from sale s left join attempt paid on paid.sale_id = s.id and paid.state = 'accepted'
            where s.school_id = \(school) and s.day = \(day) and s.class_id is not null and s.person_id = any(\(ids))
            order by s.state <> 'undone', s.received_at
            """
        ) { row in
            let bill = try Place.Bill(
                sale: row["id"], classID: row["class_id"], state: Sale.State(rawValue: row["state"]) ?? .pending,
                reason: row["reason", as: String?.self].flatMap(DeclineReason.init), amount: row["amount_kopecks"],
                isTakenBack: row["is_taken_back"], isRefunded: row["is_refunded"], chargedOn: row["charged_on"])
            return try (child: row["person_id", as: UUID.self], meal: row["meal", as: String?.self], bill: bill)
        }
        let money = try transaction.rows(
            "select person_id, balance_kopecks - held_kopecks, is_open from account_hint where person_id = any(\(ids))", as: UUID.self,
            Money.self, Bool.self)
        let servings = try Serving.of(ids, on: day, in: transaction)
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
                let kind = one.meal.kind
                return Place(
                    child: child, schoolClass: classes[child.id], served: one, order: orders[child.id, kind], absence: absences[child.id],
                    diets: diets[child.id] ?? [], bills: billOf[child.id]?.filter { $0.meal == kind.rawValue }.map(\.bill) ?? [],
                    atTill: servings[child.id]?.first { $0.meal == kind && $0.till != nil },
                    canPay: free[child.id].map { $0 >= one.meal.price })
            }
        }
        self.all = all.filter { $0.bill != nil || !classesOff.contains(classID($0.child)) }
        self.unserved = unserved.filter { !classesOff.contains(classID($0)) }
    }
}
