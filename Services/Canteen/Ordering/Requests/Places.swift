import Directory
import Events
import Foundation
import Kernel
import Postgres

/// One child's meal on one day: what is served, whether it is ordered, and how it was charged.
struct Place: Sendable {
    /// A charge for the meal made through the class, successful or not.
    struct Bill: Sendable, Equatable {
        let sale: UUID
        /// The class that charged it.
        let classID: UUID
        let state: Sale.State
        let reason: DeclineReason?
        let amount: Money
        /// Whether the charge was undone, even if the money has not returned yet.
        let isTakenBack: Bool
        /// Whether the charge was refunded in full.
        let isRefunded: Bool
        /// The day on which Ledger posted the charge.
        let chargedOn: Day?
        var fromBudget = Money.zero
        var fromSubsidies: Money = .zero
        /// Whether the accountant has decided not to charge the declined meal.
        var isDismissed: Bool = false

        var isPaid: Bool { state == .completed && !isTakenBack && !isRefunded }
    }

    let child: ChildRecord
    /// The child's class on that day; nil in a list that was not made from classes.
    let schoolClass: ClassRecord?
    let served: MenuOfDay.Served
    let order: MealOrder
    let absence: Absence?
    let diets: [Diet]
    /// The class's charges for this meal, oldest first; all but the last were undone.
    let bills: [Bill]
    /// A till's sale of the same meal to the child, unless it was refunded in full.
    let atTill: Serving?
    /// Whether a till's sale of this meal was refunded in full.
    let isRefundedAtTill: Bool
    /// Whether one of the child's categories pays for this meal, in part or in full.
    let isCovered: Bool
    /// What keeps the child at home on the day; nil if nothing does.
    let home: StayingHome?
    /// The shift of the child's class on the day, which decides the deadline for orders.
    let shift: Int

    var meal: MealKind { served.meal.kind }
    var bill: Bill? { bills.last }
    /// Whether the class's charge was refused and the child has not paid at a till either.
    var isUnpaid: Bool { bill?.state == .refused && atTill == nil }
    /// Whether the class's last charge was taken back or refunded in full; without one, whether a till's sale was refunded.
    var isReturned: Bool {
        guard let bill else { return isRefundedAtTill }
        return bill.isTakenBack || bill.isRefunded
    }
    /// Whether the budget is still to pay. A meal from a till stays as it was paid, also when the category came later.
    var awaitsBudget: Bool { isCovered && atTill == nil && bill?.isPaid != true }
    /// Whether nothing kept the child at home when ordering closed.
    var isCookedFor: Bool { home?.atDeadline.keepsOrder(comes: order.comes) ?? true }
    /// Whether nothing keeps the child at home by the latest calendar.
    var isAtSchool: Bool { home?.cooking.keepsOrder(comes: order.comes) ?? true }
    /// Whether the child may stay at home, so that only an order for this one day holds.
    var mayStayHome: Bool { home?.cooking == .forThoseWhoCome }
    /// Whether no order can hold on the day, because the child has no lessons at the school.
    var isKeptHome: Bool { home?.cooking == .forNobody }
    /// Whether the class's teacher decides: the family has said nothing, or has ordered the meal without saying that the child comes.
    var isForClassToSay: Bool { order.family == nil || mayStayHome && order.family == true && !order.comesBy.contains(.family) }
    /// Whether a portion is cooked for the child: it is ordered, and neither an absence nor a day at home was known in time.
    var isOrdered: Bool { order.isWanted && absence?.isInTime != true && isCookedFor }
    /// The meal is ordered and the child is not known to be away for the day.
    var isExpected: Bool { isOrdered && absence?.isInTime == nil && isAtSchool }
}

/// Who eats what on a day, of the pupils of a class or a whole school.
struct Places: Sendable {
    let day: Day
    let pupils: [ChildRecord]
    let all: [Place]
    /// The children's orders, also for the meals that their rations lack.
    let orders: MealOrders
    /// Children for whom the menu has nothing.
    let unserved: [ChildRecord]
    /// The meals that the school has published for the day, whoever they are for.
    let published: [MenuOfDay.Served]
    /// The classes of which no pupil has a ration in the published menu.
    let classesWithoutRation: Set<UUID>
    /// The school's meal calendar; a child whose class has a day off has only the places that were already charged.
    let calendar: MealCalendar
    /// Whether it is a day off for all of these children.
    let isDayOff: Bool
    /// The pupils of a roll who finish the day with a class on whose list they are no longer.
    private(set) var finishing: Set<UUID> = []

    /// The kinds of meal that somebody could eat, in the order of the day.
    var meals: [MealKind] { MealKind.allCases.filter { kind in all.contains { $0.meal == kind } } }

    /// The classes that have pupils on this day; a change of year opens classes and leaves some empty.
    var attendedClasses: Set<UUID> { Set(all.compactMap { $0.schoolClass?.id }).union(unserved.compactMap(\.classID)) }

    /// The classes whose pupils are all away, at least one of them on a trip: no request is awaited from them.
    var classesOnTrip: Set<UUID> {
        let going: [UUID] = all.filter { $0.absence?.cancelsForTrip == true }.compactMap { $0.schoolClass?.id }
        return Set(going).subtracting(all.filter { $0.absence?.isInTime != true }.compactMap { $0.schoolClass?.id })
    }

    func of(_ meal: MealKind) -> [Place] { all.filter { $0.meal == meal } }

    /// Reads the places of the pupils who eat with a class on a day.
    init(of schoolClass: ClassRecord, on day: Day, in tx: borrowing Transaction) throws {
        try self.init(of: MealRoll(of: [schoolClass], at: schoolClass.schoolID, on: day, in: tx), in: tx)
    }

    /// Reads the places of the pupils on a roll, in its order.
    init(of roll: MealRoll, in tx: borrowing Transaction) throws {
        try self.init(of: roll.pupils, classes: roll.classOf, school: roll.school, on: roll.day, in: tx)
        finishing = roll.finishing
    }

    /// Reads one child's places at the school where he eats on a day.
    init(of child: ChildRecord, on day: Day, in tx: borrowing Transaction) throws {
        let placed: ChildRecord = try DiningPlace.placing(child, on: day, in: tx)
        try self.init(of: [placed], school: placed.schoolID, on: day, in: tx)
    }

    /// - Parameter classes: each child's class on that day; a child missing from it counts in today's class.
    init(of children: [ChildRecord], classes: [UUID: ClassRecord] = [:], school: UUID, on day: Day, in tx: borrowing Transaction) throws {
        try self.init(
            of: children, classes: classes, school: school, on: day, served: MenuOfDay.served(school: school, day: day, in: tx),
            eaters: Eater.of(children, classes: classes, on: day, in: tx), calendar: MealCalendar.of(school, on: day, in: tx),
            records: MealRecords(of: children.map(\.id), at: [school], on: day, in: tx))
    }

    /// Builds the places from data already read, without queries.
    init(
        of children: [ChildRecord], classes: [UUID: ClassRecord] = [:], school: UUID, on day: Day, served: [MenuOfDay.Served],
        eaters: [UUID: Eater], calendar: MealCalendar, records: MealRecords
    ) {
        self.day = day
        pupils = children
        orders = records.orders
        func classID(_ child: ChildRecord) -> UUID? { classes[child.id]?.id ?? child.classID }
        let classesOff = Set(children.map(classID)).filter { calendar.isDayOff(day, for: $0) }
        self.calendar = calendar
        isDayOff = calendar.isDayOff(day) || !children.isEmpty && children.allSatisfy { classesOff.contains(classID($0)) }
        // A school has many children and few ways to eat.
        var mealsOf: [Eater: [MenuOfDay.Served]] = [:]
        for eater in Set(eaters.values) { mealsOf[eater] = eater.meals(of: served) }
        var all: [Place] = []
        var unserved: [ChildRecord] = []
        for child in children where eaters[child.id]?.isAway != true {
            let own = eaters[child.id].flatMap { mealsOf[$0] } ?? []
            if own.isEmpty { unserved.append(child) }
            let home: StayingHome? = calendar.home(on: day, of: classID(child), pupil: child.id)
            let shift: Int = classID(child).map { calendar.schoolDays.shift(of: $0, on: day) } ?? 1
            all += own.map { one in
                let kind = one.meal.kind
                let sold: [Serving] = records.servings[child.id]?.filter { $0.meal == kind && $0.till != nil } ?? []
                return Place(
                    child: child, schoolClass: classes[child.id], served: one, order: records.orders[child.id, kind, at: school],
                    absence: records.absences[child.id], diets: records.diets[child.id] ?? [],
                    bills: records.bills(of: child.id, for: kind, at: school),
                    atTill: sold.first { !$0.wasRefunded }, isRefundedAtTill: sold.contains { $0.wasRefunded },
                    isCovered: eaters[child.id]?.covered.contains(kind) ?? false, home: home, shift: shift)
            }
        }
        self.all = all.filter { $0.bill != nil || !classesOff.contains(classID($0.child)) }
        self.unserved = unserved.filter { !classesOff.contains(classID($0)) }
        published = served
        let lacking: [UUID] = served.isEmpty ? [] : unserved.compactMap(classID).filter { !classesOff.contains($0) }
        classesWithoutRation = Set(lacking).subtracting(all.compactMap { classID($0.child) })
    }
}
