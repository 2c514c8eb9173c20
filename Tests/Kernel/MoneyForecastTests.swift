import Kernel
import Support
import Testing

@Suite("How long the money lasts")
struct MoneyForecastTests {
    private let today: Day

    init() throws { today = try #require(Day("2026-11-20")) }

    private func bought(_ roubles: Int64, daysAgo: Int, withClass: Bool = true) -> MoneyForecast.Purchase {
        MoneyForecast.Purchase(day: today - daysAgo, share: Money(roubles: roubles), isClassMeal: withClass)
    }

    private func forecast(_ roubles: Int64, _ purchases: [MoneyForecast.Purchase]) -> MoneyForecast? {
        MoneyForecast(free: Money(roubles: roubles), purchases: purchases, today: today)
    }

    @Test("a subsidised breakfast and a lunch are one day, and this morning's breakfast is none yet")
    func wholeDays() {
        let week: [MoneyForecast.Purchase] = (1...4).flatMap { [bought(7, daysAgo: $0), bought(83, daysAgo: $0)] }
        for purchases in [week, week + [bought(7, daysAgo: 0)]] {
            expectEqual(forecast(1_844, purchases)?.dailyCost, Money(roubles: 90))
            expectEqual(forecast(1_844, purchases)?.schoolDays, 20)
        }
        expectEqual(forecast(60, week)?.shortfall, Money(roubles: 30))
        expectEqual(forecast(-10, week)?.schoolDays, 0)
    }

    @Test("the buffet shortens the money, but nobody is asked to pay in for it")
    func buffet() {
        let purchases: [MoneyForecast.Purchase] = [
            bought(0, daysAgo: 1), bought(0, daysAgo: 2), bought(100, daysAgo: 2, withClass: false),
        ]
        expectEqual(forecast(200, purchases)?.schoolDays, 4)
        expectEqual(forecast(10, purchases)?.schoolDays, 0)
        expectNil(forecast(10, purchases)?.shortfall)
    }

    @Test("free meals and old purchases foretell nothing; a price that has risen counts at once")
    func changes() {
        expectNil(forecast(500, [bought(0, daysAgo: 1), bought(90, daysAgo: 30)]))
        expectNil(forecast(500, (1...5).map { bought(0, daysAgo: $0) } + [bought(90, daysAgo: 6)]))
        expectEqual(forecast(500, (2...5).map { bought(0, daysAgo: $0) } + [bought(100, daysAgo: 1)])?.schoolDays, 5)
    }
}
