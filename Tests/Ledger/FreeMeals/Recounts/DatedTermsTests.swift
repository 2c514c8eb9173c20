import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("A category's terms by date in the books", .database(LedgerService.migrations)) struct DatedTermsTests {
    let school: RecountSchool = RecountSchool(books: SchoolOfTests())
    private var books: SchoolOfTests { school.books }
    private var today: Day { school.today }
    private static let shared: BudgetPercentages = BudgetPercentages(federal: 3_333, regional: 3_333, municipal: 3_334)

    private func rate(from day: Day, _ budget: MealBudget, meal: String = "lunch", _ percentages: BudgetPercentages? = nil) -> MealRate {
        MealRate(from: day, amount: .roubles(80), terms: MealTerms(grades: 1...4, meals: [meal], budget: budget, percentages: percentages))
    }

    private func hear(_ rates: [MealRate], version: Int64) async throws {
        let last: MealTerms = try #require(rates.last?.terms)
        let changed: MealCategoryChanged = MealCategoryChanged(
            categoryID: school.primary, version: version, schoolID: books.school, title: "Начальная школа", kind: .grade, gradeFrom: 1,
            gradeTo: 4, meals: last.meals, budget: last.budget, rates: rates)
        try await books.database.transaction { try WhenRightsChange.react(to: Received(changed), in: $0, at: books.now) }
    }

    private func open(with first: MealRate) async throws {
        try await books.open()
        try await school.seat()
        try await hear([first], version: 1)
    }

    /// Returns a month's kopecks of the federal, regional and municipal budgets.
    private func reported(_ month: Month) async throws -> [Int64] {
        let report: BudgetReport = try await books.database.read { try BudgetReport(of: books.school, month: month, in: $0) }
        return MealBudget.allCases.map { report.shares[$0].kopecks }
    }

    /// Returns what the same budgets owe the caterer; below zero an overpayment.
    private func debts() async throws -> [Int64] {
        let (open, ahead) = try await books.database.read { try $0.supplierAccount(of: books.school) }.dues
        return [Fund.federal, .regional, .municipal].map { fund in
            (open.filter { $0.fund == fund }.map(\.left).total - (ahead[fund] ?? .zero)).kopecks
        }
    }

    @Test("SM-2: new terms from today leave earlier meals with their budget, and out of the recount") func fromToday() async throws {
        let first: MealRate = rate(from: today - 80, .municipal)
        try await open(with: first)
        try await school.eat(books.masha, on: today - 1)
        try await hear([first, rate(from: today, .regional, meal: "breakfast")], version: 2)
        try await school.eat(books.masha, ["breakfast"], on: today)
        try await expectEqual(school.preview().contradictions.count, 0)
        try await expectEqual(reported(Month(of: today)), [0, 7_500, 8_000])
        try await expectEqual(debts(), [0, 7_500, 8_000])
    }

    @Test("SM-2: a budget that is dated back moves by the recount alone, and the old one has overpaid", arguments: [false, true])
    func datedBack(isClosed: Bool) async throws {
        try await open(with: rate(from: today - 80, .municipal))
        let day: Day = isClosed ? books.october.first + 5 : today - 1
        let charge: Charge = try await school.eat(books.masha, on: day)
        if isClosed { try await books.closeOctober() }
        let payment: PaySupplier = PaySupplier(
            id: .v7(), school: books.school, amount: .roubles(80), paidOn: today, number: 1, month: Month(of: day), by: books.accountant,
            fund: .municipal)
        try await books.database.transaction { try payment.run(in: $0, at: books.now) }
        try await hear([rate(from: today - 80, .regional)], version: 2)
        try await expectEqual(reported(Month(of: day)), [0, 0, 8_000])
        try await expectEqual(debts(), [0, 0, 0])
        try await expectEqual(school.recount(), 1)
        try await expectEqual(school.recount(), 0)
        try await expectEqual(debts(), [0, 8_000, -8_000])
        try await expectEqual(reported(Month(of: today)), [0, 8_000, isClosed ? -8_000 : 0])
        try await expectEqual(school.paid(by: books.masha), 3_000)
        try await school.refund(charge, lines: [0])
        try await expectEqual(debts(), [0, 0, -8_000])
        try await expect(books.firstDifference() == nil)
    }

    @Test("SM-7: percentages divide the report and not the debt, and a closed month and its refunds keep theirs")
    func percentages() async throws {
        try await open(with: rate(from: today - 80, .federal, Self.shared))
        let charge: Charge = try await school.eat(books.masha, on: books.october.first + 5)
        try await books.closeOctober()
        try await hear([rate(from: today - 80, .federal)], version: 2)
        try await expectEqual(reported(books.october), [2_667, 2_666, 2_667])
        try await expectEqual(debts(), [8_000, 0, 0])
        try await school.refund(charge, lines: [0])
        try await expectEqual(reported(Month(of: today)), [-2_667, -2_666, -2_667])
    }

    @Test("SM-7: percentages that are dated back divide a meal only after the recount, which moves no money", arguments: [false, true])
    func percentagesDatedBack(isClosed: Bool) async throws {
        try await open(with: rate(from: today - 80, .federal))
        let day: Day = isClosed ? books.october.first + 5 : today - 1
        let charge: Charge = try await school.eat(books.masha, on: day)
        if isClosed { try await books.closeOctober() }
        try await hear([rate(from: today - 80, .federal, Self.shared)], version: 2)
        try await expectEqual(reported(Month(of: day)), [8_000, 0, 0])
        try await expectEqual(school.recount(), 1)
        try await expectEqual(school.recount(), 0)
        try await expectEqual(reported(Month(of: today)), [isClosed ? -5_333 : 2_667, 2_666, 2_667])
        let month: Month = Month(of: today)
        let report: BudgetReport = try await books.database.read { try BudgetReport(of: books.school, month: month, in: $0) }
        expectEqual(BudgetReport.Figures(report.entries).childDays, isClosed ? 0 : 1)
        let lines: [MealLine] = try await books.database.read { try $0.mealLines(of: books.school, in: month) }
        expectEqual(lines.flatMap(\.claims).count, isClosed ? 0 : 1)
        try await expectEqual(debts(), [8_000, 0, 0])
        try await expectEqual(school.paid(by: books.masha), 3_000)
        try await school.refund(charge, lines: [0])
        try await expectEqual(reported(month), [isClosed ? -8_000 : 0, 0, 0])
        try await expect(books.firstDifference() == nil)
    }

    @Test("SM-7: shares add up to the kopeck, and none is a kopeck from its exact figure") func division() {
        var random: SeededGenerator = SeededGenerator(seed: 141)
        for _ in 1...500 {
            let federal: Int = .random(in: 0...10_000, using: &random)
            let regional: Int = .random(in: 0...(10_000 - federal), using: &random)
            let stated: BudgetPercentages = BudgetPercentages(federal: federal, regional: regional, municipal: 10_000 - federal - regional)
            let sum: Money = Money(kopecks: .random(in: -100_000...100_000_000, using: &random))
            let shares: BudgetShares = BudgetShares(dividing: sum, by: stated)
            expectEqual(MealBudget.allCases.map { shares[$0] }.total, sum)
            for (budget, percentage) in zip(MealBudget.allCases, stated.all) {
                let error: Int64 = shares[budget].kopecks * 10_000 - sum.kopecks * Int64(percentage)
                expect(abs(error) < 10_000)
            }
        }
    }
}
