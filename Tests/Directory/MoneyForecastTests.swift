import Directory
import Events
import Foundation
import Kernel
import Support
import Testing

/// Today is a Friday.
@Suite("How long the money lasts")
struct MoneyForecastTests {
    private let today: Day

    init() throws { today = try #require(Day("2026-11-20")) }

    private func bought(_ roubles: Int64, daysAgo: Int, withClass: Bool = true, refunded: Int64 = 0) -> MoneyForecast.Purchase {
        MoneyForecast.Purchase(
            day: today - daysAgo, share: Money(roubles: roubles), buffet: Money(roubles: withClass ? 0 : roubles),
            refunded: Money(roubles: refunded), isClassMeal: withClass)
    }

    private func ordered(_ roubles: Int64, from days: Int, isAway: Bool = false) -> OrderedMeals {
        OrderedMeals(from: today + days, meals: isAway ? [] : ["lunch"], share: Money(roubles: roubles), isAway: isAway)
    }

    private func forecast(
        _ roubles: Int64, _ purchases: [MoneyForecast.Purchase], orders: [OrderedMeals] = [], due: Int64? = nil
    ) -> MoneyForecast? {
        let dues: [UnpaidDue] = [due].compactMap(\.self).map {
            UnpaidDue(dueID: .v7(), serviceID: .v7(), what: "Планетарий", amount: Money(roubles: $0), day: today)
        }
        let diner: MoneyForecast.Diner = MoneyForecast.Diner(purchases: purchases, orders: orders)
        return MoneyForecast(free: Money(roubles: roubles), dues: dues, of: diner, today: today)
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

    @Test("the buffet shortens the money, less its refunds, but nobody is asked to pay in for it")
    func buffet() {
        let lunches: [MoneyForecast.Purchase] = [bought(0, daysAgo: 1), bought(0, daysAgo: 2)]
        let purchases: [MoneyForecast.Purchase] = lunches + [bought(100, daysAgo: 2, withClass: false)]
        expectEqual(forecast(200, purchases)?.schoolDays, 4)
        expectEqual(forecast(10, purchases)?.schoolDays, 0)
        expectNil(forecast(10, purchases)?.shortfall)
        expectEqual(forecast(200, lunches + [bought(100, daysAgo: 2, withClass: false, refunded: 60)])?.schoolDays, 10)
    }

    @Test("free meals and old purchases foretell nothing; a price that has risen counts at once")
    func changes() {
        expectNil(forecast(500, [bought(0, daysAgo: 1), bought(90, daysAgo: 30)]))
        expectNil(forecast(500, (1...5).map { bought(0, daysAgo: $0) } + [bought(90, daysAgo: 6)]))
        expectEqual(forecast(500, (2...5).map { bought(0, daysAgo: $0) } + [bought(100, daysAgo: 1)])?.schoolDays, 5)
    }

    @Test("a day costs the larger of its orders and the usual meals, plus the buffet, and today's orders are paid first")
    func orders() {
        let bun: MoneyForecast.Purchase = bought(32, daysAgo: 0, withClass: false)
        let standing: [OrderedMeals] = [ordered(160, from: 0)]
        expectEqual(forecast(968, [bun], orders: standing)?.dailyCost, Money(roubles: 192))
        expectEqual(forecast(968, [bun], orders: standing)?.lastDay, today + 6)
        expectEqual(forecast(968, [bun, bought(160, daysAgo: 0)], orders: standing)?.lastDay, today + 7)
        expectEqual(forecast(968, [bought(200, daysAgo: 1)], orders: standing)?.dailyCost, Money(roubles: 200))
        expectEqual(forecast(200, [], orders: standing)?.shortfall, Money(roubles: 120))
    }

    @Test("the last day passes over weekends, absences and public holidays, and money that outlasts the orders has none")
    func lastDay() {
        let away: [OrderedMeals] = [ordered(100, from: 1), ordered(0, from: 4, isAway: true), ordered(100, from: 6)]
        expectEqual(forecast(300, [], orders: away)?.paidDays.map(\.day), [today + 3, today + 6, today + 7])
        expectEqual(forecast(3_000, [], orders: [ordered(100, from: 1)])?.lastDay, Day("2027-01-11"))
        let once: MoneyForecast? = forecast(100, [], orders: [ordered(100, from: 3), ordered(0, from: 4)])
        expectEqual(once?.lastsLong, true)
        expectNil(once?.lastDay)
    }

    @Test("a due shortens the money, and takes it from the meals only where it can be charged")
    func dues() {
        let standing: [OrderedMeals] = [ordered(100, from: 1)]
        expectEqual(forecast(500, [], orders: standing, due: 300)?.schoolDays, 2)
        expectEqual(forecast(500, [], orders: standing, due: 450)?.shortfall, Money(roubles: 50))
        expectEqual(forecast(500, [], orders: standing, due: 900)?.schoolDays, 0)
        expectNil(forecast(500, [], orders: standing, due: 900)?.shortfall)
    }
}
