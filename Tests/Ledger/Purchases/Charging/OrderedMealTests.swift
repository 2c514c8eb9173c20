import Events
import Foundation
import Kernel
import Service
import Support
import Testing

@testable import Ledger

@Suite("The daily limit and ordered meals", .database(LedgerService.migrations)) struct OrderedMealTests {
    private let school: SchoolOfTests = SchoolOfTests()

    /// Gives Masha 1000 ₽ and a limit of 100 ₽.
    private func open() async throws -> RecountSchool {
        let meals: RecountSchool = RecountSchool(books: school)
        try await school.open()
        try await meals.seat()
        try await school.limit(school.masha, 100)
        return meals
    }

    /// Ordered lunches of 110 ₽ each, with goods from the buffet.
    private func lunch(portions: Int = 1, buffet: Int64) -> Charge {
        Charge(
            chargeID: .v7(), saleID: .v7(), attempt: 1, personID: school.masha, amount: .roubles(110) * portions + .roubles(buffet),
            kind: .personal, what: "Обед", soldAt: school.now, mealDay: school.today,
            portions: [SoldPortions(meal: "lunch", ration: "1-4", price: .roubles(110), quantity: portions, isOrdered: true)])
    }

    private func spent() async throws -> Money? {
        try await expectNil(school.firstDifference())
        return try await school.account(school.masha)?.spentToday
    }

    @Test("AC-07: an ordered lunch passes the limit, but a second portion and the bun beside it count", arguments: [false, true])
    func firstPortion(isInOneBatch: Bool) async throws {
        _ = try await open()
        let charges: [Charge] = [school.charge(school.masha, 32), lunch(portions: 2, buffet: 0), lunch(buffet: 69), lunch(buffet: 68)]
        var reasons: [DeclineReason?] = []
        for batch in isInOneBatch ? [charges] : charges.map({ [$0] }) { reasons += try await school.decide(batch).map { $0?.reason } }
        expectEqual(reasons, [nil, .dailyLimit, .dailyLimit, nil])
        try await expectEqual(spent(), .roubles(100))
        try await school.withdraw([charges[3]])
        try await expectEqual(spent(), .roubles(32))
    }

    @Test("D-01: a refund restores only what had counted", arguments: [(0, 32), (1, 0)] as [(Int, Int64)])
    func refund(line: Int, left: Int64) async throws {
        let meals: RecountSchool = try await open()
        let charge: Charge = lunch(buffet: 32)
        try await school.decide([charge])
        try await meals.refund(charge, lines: [line])
        try await expectEqual(spent(), .roubles(left))
        try await school.withdraw([charge])
        try await expectEqual(spent(), .zero)
    }

    @Test("a recount that gives the lunch to the budget leaves the bun counted")
    func recount() async throws {
        let meals: RecountSchool = try await open()
        try await school.decide([lunch(buffet: 32)])
        try await meals.rate(10_000, of: meals.poor)
        try await meals.document(of: school.masha, from: school.today)
        try await expectEqual(meals.recount(), 1)
        try await expectEqual(spent(), .roubles(32))
    }
}
