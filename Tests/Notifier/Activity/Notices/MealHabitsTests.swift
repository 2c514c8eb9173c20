import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("The purchases behind a forecast", .database(NotifierService.migrations)) struct MealHabitsTests {
    private let school: SchoolOfTests = SchoolOfTests()

    /// Returns the forecast of an empty account after yesterday's lunches for 80 roubles, of which the family paid `shares` kopecks.
    private func forecast(shares: [Int], at seller: UUID, isFree: Bool) async throws -> MoneyForecast? {
        let today: Day = school.day
        let sales: [String] = shares.map { share in
            """
            {"id": "\(UUID.v7().text)", "day": "\((today - 1).iso)", "school": "\(seller.text)", "share": \(share),
             "budget": \(8_000 - share), "isClassMeal": true, "meal": "lunch", "price": 8000, "goods": 0}
            """
        }
        let right: String = """
            {"categoryID": "\(UUID.v7().text)", "grade": 4, "meals": ["lunch"], "rates": [{"from": "2020-01-01", "amount": 9000}],
             "isByGrade": false, "isWithdrawn": false}
            """
        let json: String = """
            {"sales": [\(sales.joined(separator: ","))], "rights": [\(isFree ? right : "")], "refunds": [],
             "place": {"pupil": "\(school.masha.text)", "school": "\(school.school.text)", "isClosing": false}}
            """
        let habits: MealHabits = try JSONDecoder().decode(MealHabits.self, from: Data(json.utf8))
        return try await school.database.read { try MoneyForecast(free: .zero, of: habits.diner(on: today, in: $0), today: today) }
    }

    @Test("a free lunch that was refunded and charged again asks for no money") func chargedAgain() async throws {
        try await school.open()
        try await expect(forecast(shares: [400, 0], at: school.school, isFree: true) == nil)
    }

    @Test("the lunches of a former school ask for no money") func moved() async throws {
        try await school.open()
        try await expectEqual(forecast(shares: [8_000], at: school.school, isFree: false)?.shortfall, Money(roubles: 80))
        try await expect(forecast(shares: [8_000], at: .v7(), isFree: false) == nil)
    }
}
