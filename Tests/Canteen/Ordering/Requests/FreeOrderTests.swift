import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("An order for a free meal", .database(CanteenService.migrations)) struct FreeOrderTests {
    private let canteen = CanteenOfTests()

    @Test(
        "SM-3: whenever a document ends, what was ordered while it held is not ordered at the family's expense",
        arguments: Seeds.of(UInt64(1)...6, atLeast: 3))
    func neverBecomesPaid(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        try await canteen.open()
        let canteen: CanteenOfTests = canteen
        let start: Day = canteen.today + 1
        let free: ClosedRange<Day> = (start + dice.below(4))...(start + 4 + dice.below(4))
        let side: OrderSide = seed % 2 == 0 ? .family : .schoolClass
        let ordered: Day = start + dice.below(5)
        let anew: Day = free.upperBound + 2 + dice.below(3)
        let category = MealCategory(
            id: .v7(), schoolID: canteen.school, title: "Малоимущие", kind: .document, grades: 1...11, meals: [.lunch],
            budget: .regional, rates: [MealRate(from: start - 100, amount: Money(roubles: 120))])
        let document = MealEntitlement(
            id: .v7(), categoryID: category.id, schoolID: canteen.school, personID: canteen.timur,
            documentKind: "Справка", documentNumber: "1", validFrom: free.lowerBound, validUntil: free.upperBound)
        @Sendable func order(_ meal: MealKind, from day: Day, in tx: borrowing Transaction) throws {
            try OrderMeals(
                school: canteen.school, day: day, isStanding: true, side: side,
                choices: [.init(child: canteen.timur, meal: meal, isWanted: true)], by: canteen.tutor
            ).run(in: tx, at: canteen.now)
        }
        // The document comes before the order, or after it.
        let isLate: Bool = dice.chance(50)
        try await canteen.database.transaction { tx in
            try SaveCategory(category: category).run(in: tx, outbox: canteen.outbox)
            if isLate { try order(.lunch, from: ordered, in: tx) }
            try document.save(by: canteen.tutor, in: tx, outbox: canteen.outbox)
            if !isLate { try order(.lunch, from: ordered, in: tx) }
            try order(.breakfast, from: start, in: tx)
            try order(.lunch, from: anew, in: tx)
        }
        let days: [Day] = (0..<15).map { start + $0 }
        let (single, week) = try await canteen.database.read { tx in
            try (
                days.map { try MealOrders(of: [canteen.timur], at: [canteen.school], on: $0, in: tx) },
                MealOrders.ofDays(days, of: [canteen.timur], at: [canteen.school], in: tx).orders
            )
        }
        for (day, orders) in zip(days, single) {
            let lunch: MealOrder = orders[canteen.timur, .lunch, at: canteen.school]
            let hasLapsed: Bool = day > free.upperBound && day < anew
            expectEqual(lunch.isWanted, day >= ordered && !hasLapsed, "seed \(seed), \(day)")
            expectEqual(lunch.awaitsNewOrder, hasLapsed, "seed \(seed), \(day)")
            #expect(orders[canteen.timur, .breakfast, at: canteen.school].isWanted, "seed \(seed), \(day)")
            expectEqual(week[day], orders, "seed \(seed), \(day)")
        }
    }

    @Test("MV-12: the day on which a change of year is undone ends no paid order, and charges for no free one", arguments: [3, 7])
    func afterUndoing(freeGrade: Int) async throws {
        try await canteen.open()
        let canteen: CanteenOfTests = canteen
        let category = MealCategory(
            id: .v7(), schoolID: canteen.school, title: "Бесплатный обед", kind: .grade, grades: freeGrade...freeGrade, meals: [.lunch],
            budget: .regional, rates: [MealRate(from: canteen.today - 200, amount: Money(roubles: 80))])
        try await canteen.database.transaction { try SaveCategory(category: category).run(in: $0, outbox: canteen.outbox) }
        try await canteen.order(canteen.today - 10, isStanding: true, by: .family, at: canteen.now - 11 * 86_400)
        // Masha began today in the seventh grade, and is back in the third.
        try await canteen.database.execute(
            "insert into directory_begun_day values (\(canteen.masha), \(canteen.today), \(canteen.school), \(canteen.otherClass))")
        let days: [Day] = [canteen.today, canteen.today + 1]
        let (single, week) = try await canteen.database.read { tx in
            try (
                days.map { try MealOrders(of: [canteen.masha], at: [canteen.school], on: $0, in: tx) },
                MealOrders.ofDays(days, of: [canteen.masha], at: [canteen.school], in: tx).orders
            )
        }
        let wanted: [Bool] = single.map { $0[canteen.masha, .lunch, at: canteen.school].isWanted }
        expectEqual(wanted, [freeGrade == 7, true])
        for (day, orders) in zip(days, single) { expectEqual(week[day], orders) }
    }
}
