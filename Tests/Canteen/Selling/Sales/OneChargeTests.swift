import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

extension CanteenOfTests {
    /// The small ones' meal of today, as a till names it.
    func item(_ meal: MealKind) async throws -> UUID {
        let served = try await database.read { [school, today] in try MenuOfDay.served(school: school, day: today, in: $0) }
        return try #require(served.first { $0.meal.kind == meal && $0.meal.ration == "1-4 классы" }?.id)
    }

    /// Puts a pupil into a class, or moves him there.
    func place(_ child: UUID, in schoolClass: UUID? = nil, number: Int, version: Int64 = 1, at moment: Date? = nil) async throws {
        let pupil = PupilChanged(
            personID: child, version: version, schoolID: school, classID: schoolClass ?? ownClass, accountNumber: "02700001\(number + 10)",
            pupilCode: "I44F2EU\(number + 10)", ended: false)
        let told = Told(pupil, at: moment ?? now)
        try await database.transaction { try Directory.apply([told], in: $0) }
    }

    /// A till sells meals with the network.
    @discardableResult
    func sell(
        _ meals: [MealKind], to child: UUID? = nil, second: Set<MealKind>? = [], id: UUID = .v7()
    ) async throws -> Sale {
        var items: [(UUID, Int)] = []
        for meal in meals { items.append((try await item(meal), 1)) }
        var sale = selling(id, of: items, to: child)
        sale.secondPortions = second
        return try await database.transaction { [sale, now, outbox] in try sale.run(now: now, in: $0, outbox: outbox) }
    }

    /// A till sends, three days later, a meal that it sold today without the network.
    func settle(_ meal: MealKind, to child: UUID? = nil, second: Set<MealKind>? = [], id: UUID = .v7()) async throws {
        let sale = SellGoods(
            saleID: id, school: school, till: nil, buyer: .person(child ?? masha),
            basket: Basket(lines: [.init(item: try await item(meal), quantity: 1)]), kind: .personal, soldAt: now, localSequence: nil,
            soldBy: nil, secondPortions: second)
        try await database.transaction { [school, today, now, outbox] tx in
            let list = PriceList(school: school, day: today, served: try MenuOfDay.served(school: school, day: today, in: tx), products: [])
            try PriceList.keep([list], in: tx, at: now)
            _ = try SettleSale(sale: sale, prices: list.id).run(now: now + 3 * 86_400, in: tx, outbox: outbox)
        }
    }

    @discardableResult
    func confirm(ticks: MealTicks, _ meal: MealKind = .lunch) async throws -> Int {
        let confirm = ConfirmMeal(schoolClass: ownClass, day: today, meal: meal, ticks: ticks, by: tutor)
        return try await database.transaction { [outbox, now] in try confirm.run(in: $0, outbox: outbox, at: now) }
    }

    @discardableResult
    func returnDoubleCharges() async throws -> Int {
        try await ReturnDoubleCharges(context: JobContext(database, outbox)).round()
    }
}

@Suite("One meal, one charge", .database(CanteenService.migrations)) struct OneChargeTests {
    let canteen = CanteenOfTests()
    private static let start = Money(roubles: 1_000)
    private static let prices = [MealKind.lunch: Money(roubles: 80), .breakfast: Money(roubles: 50)]

    private func open() async throws -> LedgerOfTests {
        try await canteen.open()
        try await canteen.serve()
        return LedgerOfTests(canteen, [canteen.masha: Self.start])
    }

    /// What Masha has paid once everything on its way has arrived.
    private func paid(_ ledger: LedgerOfTests) async throws -> Money {
        try await ledger.answerAll()
        try await canteen.returnDoubleCharges()
        try await ledger.answerAll()
        return Self.start - (ledger.balances[canteen.masha] ?? .zero)
    }

    @Test("Whoever bought at the till is charged with the class only for a second portion, also where uneaten meals are paid")
    func tillFirst() async throws {
        let ledger = try await open()
        try await canteen.order(canteen.today, at: canteen.morning)
        try await canteen.database.transaction { [canteen] tx in
            try OrderRules(closesAt: OrderRules.usual.closesAt, isDayBefore: false, isUneatenPaid: true)
                .save(for: canteen.school, by: canteen.cook, in: tx, at: canteen.now)
        }
        // Lunch is the basket's second meal.
        try await canteen.sell([.breakfast, .lunch])
        try await expectEqual(canteen.confirm(), 0)
        try await expectEqual(canteen.confirm([]), 0)
        try await expectEqual(paid(ledger), Money(roubles: 130))
        try await expectEqual(canteen.confirm(ticks: MealTicks(second: [canteen.masha])), 1)
        try await expectEqual(canteen.confirm(ticks: MealTicks(second: [canteen.masha])), 0)
        try await expectEqual(paid(ledger), Money(roubles: 210))
    }

    @Test("A till that can ask sells a meal again only as a second portion; a repeat of the same sale is none")
    func classFirst() async throws {
        let ledger = try await open()
        try await canteen.confirm()
        await #expect(throws: SellGoods.Refused.self) { try await canteen.sell([.breakfast, .lunch], second: [.breakfast]) }
        let breakfast = try await canteen.sell([.breakfast])
        try await expectEqual(canteen.sell([.breakfast], id: breakfast.id).id, breakfast.id)
        await #expect(throws: SellGoods.Refused.self) { try await canteen.sell([.breakfast]) }
        try await expectEqual(paid(ledger), Money(roubles: 130))
        try await canteen.sell([.lunch], second: [.lunch])
        try await canteen.settle(.lunch, second: [.lunch])
        try await expectEqual(paid(ledger), Money(roubles: 290))
    }

    @Test("A sale in one step, or one that arrives late, stands, and the class's charge is returned", arguments: [false, true])
    func cannotAsk(isOffline: Bool) async throws {
        let ledger = try await open()
        let sale = UUID.v7()
        try await canteen.confirm()
        for _ in 1...2 {
            if isOffline { try await canteen.settle(.lunch, id: sale) } else { try await canteen.sell([.lunch], second: nil, id: sale) }
        }
        try await expectEqual(canteen.returnDoubleCharges(), 0, "either may still be refused")
        try await expectEqual(paid(ledger), Money(roubles: 80))
        try await expectEqual(canteen.sale(sale)?.state, .completed)
        let withClass = try await canteen.sale(ConfirmMeal.saleID(of: canteen.masha, .lunch, on: canteen.today))
        expect(withClass?.state == .undone && withClass?.undoneBecause == "уже оплачено на кассе")
        try await expectEqual(canteen.confirm(again: [canteen.masha]), 0)
    }

    @Test("A confirmed second portion is no meal sold twice, in whichever order the sales come", arguments: [false, true])
    func repeated(isSecondFirst: Bool) async throws {
        let ledger = try await open()
        func waiting() async throws -> [MealKind] {
            try await ledger.answerAll()
            return try await canteen.database.read { [canteen] in try RepeatedMeal.waiting(at: canteen.school, in: $0).map(\.meal) }
        }
        for isSecond in [isSecondFirst, !isSecondFirst] { try await canteen.settle(.lunch, second: isSecond ? [.lunch] : []) }
        try await canteen.settle(.breakfast)
        try await expectEqual(waiting(), [])
        try await canteen.settle(.lunch)
        try await expectEqual(waiting(), [.lunch])
    }

    @Test("A refused sale is no meal: the other side's charge stays, and a refusal with the class is not repeated after a till was paid")
    func refused() async throws {
        let ledger = try await open()
        ledger.balances[canteen.masha] = Money(roubles: 100)
        try await canteen.confirm()
        try await canteen.sell([.lunch], second: nil)
        try await canteen.confirm(nil, .breakfast)
        try await ledger.answerAll()
        try await expectEqual(canteen.returnDoubleCharges(), 0)
        expectEqual(ledger.balances[canteen.masha], Money(roubles: 20))
        ledger.balances[canteen.masha] = Self.start
        try await canteen.sell([.breakfast])
        try await expectEqual(canteen.confirm(again: [canteen.masha], .breakfast), 0)
        try await expectEqual(paid(ledger), Money(roubles: 50))
    }

    @Test("A charge is taken back on its day; an old list charges nobody again, and an old undo leaves a new charge alone")
    func undoing() async throws {
        let ledger = try await open()
        let undo = UndoMeal(
            schoolClass: canteen.ownClass, day: canteen.today, meal: .lunch,
            sales: [ConfirmMeal.saleID(of: canteen.masha, .lunch, on: canteen.today)])
        func run(_ undo: UndoMeal, at now: Date) async throws -> Int {
            try await canteen.database.transaction { [outbox = canteen.outbox] in try undo.run(in: $0, outbox: outbox, at: now) }
        }
        try await canteen.confirm()
        try await expectEqual(paid(ledger), Money(roubles: 80))
        try await expectEqual(run(undo, at: canteen.now + 86_400), 0)
        let ofOthers = UndoMeal(schoolClass: canteen.otherClass, day: canteen.today, meal: .lunch, sales: undo.sales)
        try await expectEqual(run(ofOthers, at: canteen.now), 0)
        for _ in 1...2 { try await expectEqual(run(undo, at: canteen.now), 1) }
        try await expectEqual(paid(ledger), .zero)
        try await expectEqual(canteen.confirm(), 0)
        try await expectEqual(canteen.confirm([], again: [canteen.masha]), 1)
        try await expectEqual(canteen.confirm([], again: [canteen.masha]), 0)
        try await expectEqual(paid(ledger), Money(roubles: 80))
        try await expectEqual(run(undo, at: canteen.now), 0)
        try await expectEqual(paid(ledger), Money(roubles: 80))
    }

    private enum Seller: CaseIterable {
        case cashier, program, offline
    }

    @Test(
        "BY-01: tutors and tills of every kind act at the same moment, and each child pays for each meal once",
        arguments: Seeds.of(UInt64(1)...4))
    func sameSecond(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        let ledger = try await open()
        let children = (1...6).map { _ in dice.uuid() }
        for (number, child) in children.enumerated() {
            try await canteen.place(child, number: number)
            ledger.balances[child] = Self.start
        }
        for meal in [MealKind.breakfast, .lunch] {
            var acts: [@Sendable () async throws -> Void] = []
            for _ in 1...2 { acts.append { [canteen] in try await canteen.confirm(Set(children), meal) } }
            for child in children {
                let seller = Seller.allCases[dice.below(3)]
                // Two cashiers have a sale each; a till that cannot ask sends one sale twice.
                let first = dice.uuid()
                for sale in [first, seller == .cashier ? dice.uuid() : first] {
                    acts.append { [canteen] in
                        do {
                            switch seller {
                            case .cashier: try await canteen.sell([meal], to: child, id: sale)
                            case .program: try await canteen.sell([meal], to: child, second: nil, id: sale)
                            case .offline: try await canteen.settle(meal, to: child, id: sale)
                            }
                        } catch SellGoods.Refused.alreadyServed(let servings) {
                            expect(seller == .cashier && servings.map(\.meal) == [meal], "seed \(seed)")
                        }
                    }
                }
            }
            let shuffled = acts.shuffled(using: &dice)
            try await withThrowingTaskGroup(of: Void.self) { group in
                for act in shuffled { group.addTask { try await act() } }
                try await group.waitForAll()
            }
        }
        try await ledger.answerAll()
        async let byAnotherCopy = canteen.returnDoubleCharges()
        let returned = try await canteen.returnDoubleCharges() + byAnotherCopy
        expectEqual(ledger.posted.count - returned, 2 * children.count, "seed \(seed)")
        try await ledger.answerAll()
        for child in children {
            expectEqual(ledger.balances[child], Self.start - Array(Self.prices.values).total, "seed \(seed)")
        }
    }

    @Test("A pupil who has moved stays on the earlier days of his old class, at its price")
    func classOfThatDay() async throws {
        _ = try await open()
        let today = canteen.today
        let tomorrow = canteen.now + 86_400
        try await canteen.place(canteen.masha, in: canteen.otherClass, number: 1, version: 2, at: tomorrow)
        func lunches(of schoolClass: UUID, on day: Day) async throws -> [Money] {
            try await canteen.database.read { [masha = canteen.masha] tx in
                guard let record = try Directory.schoolClass(schoolClass, in: tx) else { return [] }
                return try Places(of: record, on: day, in: tx).of(.lunch).filter { $0.child.id == masha }.map(\.price)
            }
        }
        try await expectEqual(lunches(of: canteen.ownClass, on: today), [Money(roubles: 80)])
        try await expect(lunches(of: canteen.otherClass, on: today).isEmpty)
        try await expect(lunches(of: canteen.ownClass, on: today + 1).isEmpty)
        try await expectEqual(lunches(of: canteen.otherClass, on: today + 1), [Money(roubles: 95)])
        try await expectEqual(canteen.confirm(of: canteen.otherClass), 0)
        try await expectEqual(canteen.confirm(), 1)
    }
}
