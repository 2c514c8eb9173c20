import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

/// Today is a Friday. It and the Saturday have a menu, with Masha's breakfast for 50 ₽ and her lunch for 80 ₽.
@Suite("What is ordered, for the forecast and for the daily limit", .database(CanteenService.migrations)) struct ComingMealsTests {
    private let canteen: CanteenOfTests = CanteenOfTests()

    /// Runs the job, and returns how many events it has published.
    private func publish(daysLater: Double = 0) async throws -> Int {
        try await canteen.database.transaction { try StaleOrders.note(school: canteen.school, in: $0) }
        let job: PublishComingMeals = PublishComingMeals(context: JobContext(canteen.database, canteen.outbox))
        return try await job.round(at: canteen.now + daysLater * 86_400)
    }

    private func told() async throws -> [ComingMealsChanged] {
        try await canteen.database.read { try PublishComingMeals.told(KeysetPage(limit: 9), in: $0) }
    }

    private func order(_ meal: MealKind, _ isWanted: Bool = true, by giver: UUID) async throws {
        let order: OrderMeals = OrderMeals(
            school: canteen.school, day: canteen.today, isStanding: true, side: .family,
            choices: [.init(child: canteen.masha, meal: meal, isWanted: isWanted)], by: giver)
        try await canteen.database.transaction { try order.run(in: $0, at: canteen.morning) }
    }

    /// Sells Masha a meal with a bun, and returns whether the limit leaves the meal out.
    private func isLeftOut(_ meal: MealKind) async throws -> Bool {
        let place: Place = try #require(try await canteen.places(canteen.today).first { $0.meal == meal })
        let sale: Sale = try await canteen.sell(.v7(), of: [(place.served.id, 1), (canteen.bun, 1)])
        let sold: SoldMeals = try await canteen.database.read { try SoldMeals.of(sale.id, in: $0) }
        return sold.portions?.first?.isOrdered == true
    }

    @Test("standing orders go on at the last price, and a day that passes publishes nothing")
    func standing() async throws {
        try await canteen.open()
        try await canteen.serve()
        try await expectEqual(publish(), 0)
        for meal in [MealKind.breakfast, .lunch] { try await order(meal, by: canteen.mother) }
        try await canteen.order(canteen.today + 4, .breakfast, false, by: .family, at: canteen.morning)
        try await expectEqual(publish(), 1)
        let both: [String] = ["breakfast", "lunch"]
        let periods: [OrderedMeals] = [
            OrderedMeals(from: canteen.today, meals: both, share: Money(roubles: 130)),
            OrderedMeals(from: canteen.today + 4, meals: ["lunch"], share: Money(roubles: 80)),
            OrderedMeals(from: canteen.today + 5, meals: both, share: Money(roubles: 130)),
        ]
        try await expectEqual(told(), [ComingMealsChanged(personID: canteen.masha, version: 1, periods: periods)])
        for days in [0, 1, 6, 45.0] { try await expectEqual(publish(daysLater: days), 0) }
        try await order(.lunch, false, by: canteen.mother)
        try await expectEqual(publish(), 1)
        try await expectEqual(told().first?.periods.last?.share, Money(roubles: 50))
    }

    @Test("the job's next round publishes an order and its cancellation, and goes through a school that has chosen a ration")
    func atOnce() async throws {
        let canteen: CanteenOfTests = canteen
        try await canteen.open()
        try await canteen.serve()
        try await expectEqual(publish(), 0)
        let job: PublishComingMeals = PublishComingMeals(context: JobContext(canteen.database, canteen.outbox))
        for isWanted in [true, false] {
            try await order(.lunch, isWanted, by: canteen.mother)
            try await expectEqual(job.round(at: canteen.now), 1)
        }
        let due: SQL = "select count(*) from stale_order where school_id = \(canteen.school) and due_at <= now()"
        try await expectEqual(canteen.database.rows(due, as: Int.self), [0])
        let choice: ChooseRations = ChooseRations(
            schoolClass: .v7(), school: canteen.school, ofClass: nil, ofChildren: [:], by: canteen.mother)
        try await canteen.database.transaction { try choice.run(in: $0, at: canteen.now) }
        try await expectEqual(canteen.database.rows(due, as: Int.self), [1])
    }

    @Test("AC-07: the limit leaves out the first portion that an adult ordered, and no meal that the pupil ordered herself")
    func limit() async throws {
        try await canteen.open()
        try await canteen.serve()
        try await order(.breakfast, by: canteen.masha)
        try await order(.lunch, by: canteen.mother)
        try await expectEqual([isLeftOut(.breakfast), isLeftOut(.lunch), isLeftOut(.lunch)], [false, true, false])
    }

    @Test("AC-07: the limit leaves out the class's order, unless the family has cancelled it")
    func classOrder() async throws {
        try await canteen.open()
        try await canteen.serve()
        for meal in [MealKind.breakfast, .lunch] { try await canteen.order(canteen.today, meal, at: canteen.morning) }
        try await order(.breakfast, false, by: canteen.mother)
        try await expectEqual([isLeftOut(.breakfast), isLeftOut(.lunch)], [false, true])
    }
}
