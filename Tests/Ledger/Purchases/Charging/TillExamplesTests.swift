import Events
import Foundation
import Kernel
import Service
import Support
import Testing

@testable import Ledger

/// The examples of `deploy/manual/tills.md`; `Tests/Scripts/till/budget_test.js` holds the till's page to them too.
@Suite("The examples for tills", .database(LedgerService.migrations)) struct TillExamplesTests {
    let school = SchoolOfTests()

    @Test("SM-1, SM-3: a charge and a recount pay what the manual of tills says") func examples() async throws {
        let manual = try String(contentsOf: Repository.root.appending(path: "deploy/manual/tills.md"), encoding: .utf8)
        let table: String = try #require(manual.components(separatedBy: "| The budget pays |\n|---|---|---|\n").last)
        let rows: [[[[String]]]] = table.split(separator: "\n").prefix { $0.hasPrefix("|") }.map { row in
            row.split(separator: "|").map { $0.split(separator: ";").map { $0.split(separator: " ").map(String.init) } }
        }
        #expect(rows.count >= 9)
        try await school.open()
        try await school.topUp(school.masha, 5_000)
        for (place, row) in rows.enumerated() {
            let categories: [BudgetDay.Category] = try row[0].map { words in
                BudgetDay.Category(
                    id: .v7(), meals: words.filter(BudgetDay.meals.contains),
                    rate: Money(kopecks: try #require(Int64(words[0]))), isByGrade: words.contains("first"))
            }
            let portions: [SoldPortions] = try row[1].map {
                SoldPortions(meal: $0[0], ration: "", price: Money(kopecks: try #require(Int64($0[1]))), quantity: 1)
            }
            let expected = Money(kopecks: try #require(Int64(row[2][0][0])))
            let charge: Charge = school.meals(
                school.masha,
                portions.map { portion in
                    let covers: [MealCover] = categories.filter { $0.meals.contains(portion.meal) }
                        .map { MealCover(categoryID: $0.id, rate: $0.rate, isByGrade: $0.isByGrade) }
                    return (portion.meal, portion.price.kopecks, covers)
                }, on: school.today - place)
            try await expectEqual(school.decide([charge]).first??.booking.budget?.amount, expected, "\(row)")
            let sale = BudgetDay.Sale(
                id: .v7(), soldAt: school.now, portions: portions, left: charge.amount, refunded: [])
            expectEqual(BudgetDay(sales: [sale], categories: categories).totals.values.total, expected, "\(row)")
        }
    }
}
