import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

/// Masha's class has standing orders for her breakfast, lunch and snack. She moves to Timur's class, which has none.
@Suite("Meal orders of a pupil who moves to another shift", .database(CanteenService.migrations)) struct OtherShiftTests {
    private let canteen: CanteenOfTests = CanteenOfTests()
    private let all: [MealKind] = [.breakfast, .lunch, .snack]
    private let late: [MealKind] = [.lunch, .snack]

    private var today: Day { canteen.today }
    private var tomorrow: Day { canteen.today + 1 }

    private func prepare() async throws {
        try await canteen.open()
        try await orderAll()
    }

    private func orderAll() async throws {
        for meal in all { try await canteen.order(today - 10, meal, isStanding: true, at: canteen.now - 11 * 86_400) }
        try await publish(1, secondShift: [canteen.otherClass])
    }

    private func publish(_ version: Int64, secondShift: [UUID], weekdays: [Int]? = nil) async throws {
        let event: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: canteen.school, version: version, terms: [TermDays(first: today - 30, last: today + 30)], workingDays: [tomorrow],
            shifts: [ShiftOfClasses(classIDs: secondShift, shift: 2, weekdays: weekdays, first: today - 30, last: today + 30)])
        try await canteen.database.transaction { tx in _ = try Directory.apply([Told(event)], in: tx) }
    }

    private func hear(_ version: Int64, since: Day? = nil, comes: Day? = nil, beganIn: UUID? = nil) async throws {
        let school: UUID = canteen.school
        let past: [PastClass] = since.map { [PastClass(schoolID: school, classID: canteen.ownClass, from: nil, until: $0 - 1)] } ?? []
        let coming: [ComingMove] = comes.map { [ComingMove(day: $0, schoolID: school, classID: canteen.otherClass)] } ?? []
        let begun: [BegunDay] = beganIn.map { [BegunDay(day: today, schoolID: school, classID: $0)] } ?? []
        let state: PupilChanged = PupilChanged(
            personID: canteen.masha, version: version, schoolID: school, classID: since == nil ? canteen.ownClass : canteen.otherClass,
            accountNumber: "0270000001", pupilCode: "I44F2EUE1", since: since, pastClasses: past, comingMoves: coming, begunDays: begun)
        try await canteen.database.transaction { tx in _ = try Directory.apply([Told(state, at: canteen.now)], in: tx) }
    }

    /// Returns Masha's ordered meals of today and of tomorrow, and checks that a week's reading agrees with a day's.
    private func ordered() async throws -> [[MealKind]] {
        try await canteen.database.read { tx in
            let days: [Day] = [today, tomorrow]
            let week: [Day: MealOrders] = try MealOrders.ofDays(days, of: [canteen.masha], at: [canteen.school], in: tx).orders
            return try days.map { day in
                let orders: MealOrders = try MealOrders(of: [canteen.masha], at: [canteen.school], on: day, in: tx)
                expectEqual(week[day], orders)
                return all.filter { orders[canteen.masha, $0, at: canteen.school].isWanted }
            }
        }
    }

    @Test("The old class's breakfast ends when she first eats with the second shift, and a cancellation restores it")
    func datesOfMove() async throws {
        try await prepare()
        try await canteen.order(tomorrow, .breakfast, isStanding: true, at: canteen.now - 5 * 86_400)
        try await hear(2, comes: tomorrow)
        try await expectEqual(ordered(), [all, late])
        try await hear(3)
        try await expectEqual(ordered(), [all, all])
        try await hear(4, since: today)
        try await expectEqual(ordered(), [late, late])
        try await hear(5, beganIn: canteen.otherClass)
        try await expectEqual(ordered(), [late, all])
    }

    @Test("A pupil who is moved at noon keeps that day's breakfast, also if the order is dated back")
    func begunDay() async throws {
        try await prepare()
        try await hear(2, since: today, beganIn: canteen.ownClass)
        try await expectEqual(ordered(), [all, late])
        try await hear(3, since: today - 3, beganIn: canteen.ownClass)
        try await expectEqual(ordered(), [all, late])
        try await canteen.order(tomorrow, .breakfast, isStanding: true, at: canteen.now)
        try await expectEqual(ordered(), [all, all])
    }

    @Test("Only a meal that the new shift misses on that weekday ends")
    func shifts() async throws {
        try await prepare()
        try await hear(2, since: today - 9)
        try await publish(2, secondShift: [canteen.otherClass], weekdays: [today.weekday])
        try await expectEqual(ordered(), [late, all])
        try await publish(3, secondShift: [canteen.ownClass, canteen.otherClass])
        try await expectEqual(ordered(), [all, all])
        try await publish(4, secondShift: [canteen.ownClass])
        try await expectEqual(ordered(), [[.breakfast, .lunch], [.breakfast, .lunch]])
    }

    @Test("The family and the new class read of the ended order, though the new ration has no breakfast, until the move is cancelled")
    func pages() async throws {
        try await Counter.story(canteen) { counter in
            try await canteen.serve()
            try await orderAll()
            let mother: Browser = try await counter.mother()
            let tutor: Browser = try await counter.reader(canteen.tutor)
            for (version, comes) in [(2, tomorrow), (3, nil)] as [(Int64, Day?)] {
                try await hear(version, comes: comes)
                let family: String = try await mother.get("/canteen/children/\(canteen.masha.text)/menu?day=\(tomorrow)").body
                let request: String = try await tutor.get("/canteen/classes/\(canteen.otherClass.text)/meals?day=\(tomorrow)").body
                expectEqual(family.contains("Завтрак: заказ прежнего класса"), comes != nil)
                expectEqual(request.contains("Завтрак: заказ снят"), comes != nil)
            }
        }
    }

    @Test("An ended order is news for four weeks, or until somebody decides about the meal", arguments: OrderSide.allCases)
    func news(_ side: OrderSide) async throws {
        try await prepare()
        try await hear(2, since: today)
        try await canteen.order(today + 3, .breakfast, false, by: side, at: canteen.now)
        let days: [Day] = [-1, 0, 3, 27, 28].map { today + $0 }
        let ended: [[MealKind]] = try await canteen.database.read { tx in
            try days.map { day in
                try MealOrders(of: [canteen.masha], at: [canteen.school], on: day, in: tx)
                    .mealsEndedByMove(of: canteen.masha, at: canteen.school)
            }
        }
        expectEqual(ended, [[], [.breakfast], [], [.breakfast], []])
    }

    @Test("A free breakfast that ends with the move is news too, unless it had lapsed before", arguments: [true, false])
    func freeBreakfast(wasFreeUntilMove: Bool) async throws {
        try await prepare()
        let category = MealCategory(
            id: .v7(), schoolID: canteen.school, title: "Бесплатный завтрак", kind: .grade, grades: wasFreeUntilMove ? 3...3 : 1...1,
            meals: [.breakfast], budget: .regional, rates: [MealRate(from: today - 200, amount: Money(roubles: 80))])
        try await canteen.database.transaction { try SaveCategory(category: category).run(in: $0, outbox: canteen.outbox) }
        try await canteen.database.execute("update meal_wish set was_free = true where meal = 'breakfast'")
        try await hear(2, since: today, beganIn: canteen.ownClass)
        let orders: MealOrders = try await canteen.database.read {
            try MealOrders(of: [canteen.masha], at: [canteen.school], on: tomorrow, in: $0)
        }
        expectEqual(orders.mealsEndedByMove(of: canteen.masha, at: canteen.school), wasFreeUntilMove ? [.breakfast] : [])
    }

    enum Ground: CaseIterable, Sendable {
        case family, newTeacher, classmates, changeOfYear
    }

    @Test("The breakfast holds by the family's or the new class's choice, and at the change of year", arguments: Ground.allCases)
    func holds(_ ground: Ground) async throws {
        try await prepare()
        try await hear(2, comes: tomorrow)
        switch ground {
        case .family: try await canteen.order(today, .breakfast, isStanding: true, by: .family, at: canteen.morning)
        case .classmates: try await canteen.order(today, .breakfast, of: canteen.timur, isStanding: true, at: canteen.morning)
        case .newTeacher:
            let order: OrderMeals = OrderMeals(
                school: canteen.school, day: tomorrow, isStanding: true, side: .schoolClass,
                choices: [.init(child: canteen.masha, meal: .breakfast, isWanted: true)], by: canteen.tutor,
                prepared: (change: nil, schoolClass: canteen.otherClass))
            try await canteen.database.transaction { try order.run(in: $0, at: canteen.now) }
        case .changeOfYear:
            try await canteen.database.execute(
                "insert into year_change (id, school_id, day) values (\(UUID.v7()), \(canteen.school), \(tomorrow))")
        }
        try await expectEqual(ordered(), [all, all])
    }
}
