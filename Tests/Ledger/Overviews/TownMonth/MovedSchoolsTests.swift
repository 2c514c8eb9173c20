import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("The months of two municipalities whose schools move and close", .database(LedgerService.migrations)) struct MovedSchoolsTests {
    private struct Meal: Sendable {
        let school: UUID
        /// The municipality that had the school on the meal's day.
        let town: UUID
        let child: UUID
        let day: Day
        let bookedIn: Month
        let amount: Money
    }

    private let books: SchoolOfTests = SchoolOfTests()
    private let towns: [UUID] = [.v7(), .v7()]
    private let children: [UUID] = [.v7(), .v7(), .v7()]

    /// Enters a school that passes from one town to the other in October or November and may close, and books some of its meals.
    private func addSchool(_ dice: inout SeededGenerator) async throws -> [Meal] {
        let id: UUID = .v7()
        let start: Day = books.october.first
        let move: Day = start + Int.random(in: 0..<61, using: &dice)
        let order: [UUID] = towns.shuffled(using: &dice)
        let school: SchoolChanged = SchoolChanged(
            schoolID: id, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [], municipalityID: order[1],
            closedOn: dice.chance(40) ? books.october.next.first : nil,
            placements: [SchoolPlacement(municipalityID: order[0], last: move - 1), SchoolPlacement(municipalityID: order[1], first: move)])
        let meals: [Meal] = [move - 1, move, start, start + 9, start + 30, start + 31, start + 45].map { day in
            Meal(
                school: id, town: order[day < move ? 0 : 1], child: children[Int.random(in: children.indices, using: &dice)], day: day,
                bookedIn: dice.chance(30) ? Month(of: day).next : Month(of: day), amount: .roubles(Int64.random(in: 50...99, using: &dice)))
        }
        try await books.database.transaction { tx in
            try Directory.apply([Told(school)], in: tx)
            try Directory.apply([Told(ClassChanged(classID: .v7(), schoolID: id, version: 1, grade: 5, letter: "А"))], in: tx)
            for meal in meals {
                try tx.execute(
                    """
                    insert into budget_part (
                        movement_id, charge_id, school_id, account_id, category_id, day, meal, grade, amount, month, paying_budget)
                    values (\(UUID.v7()), \(UUID.v7()), \(id), \(meal.child), \(id), \(meal.day), 'lunch', 5, \(meal.amount),
                        \(meal.bookedIn.first), 'municipal')
                    """)
            }
        }
        return meals
    }

    @Test("CT-3: a meal counts in the town of its own day, and a child once", arguments: Seeds.of(0..<6))
    func sums(seed: Int) async throws {
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        var meals: [Meal] = []
        for _ in 0..<3 { meals += try await addSchool(&dice) }
        let october: Month = books.october
        for town in towns {
            for months in [october...october, october.next...october.next, october...october.next.next] {
                let counted: [Meal] = meals.filter { $0.town == town && months.contains($0.bookedIn) }
                let own: [Meal] = counted.filter { $0.bookedIn.contains($0.day) }
                let report: TownMonth = try await books.database.read {
                    try TownMonth(of: town, months: months, today: books.today, in: $0)
                }
                expectEqual(report.shares[.municipal], counted.map(\.amount).total)
                expectEqual(report.lines.amount, counted.map(\.amount).total)
                expectEqual(report.own?.children ?? 0, Set(own.map(\.child)).count)
                expectEqual(report.schools.map(\.own.amount).total, own.map(\.amount).total)

                let opened: TownDays = try await books.database.read { try TownDays(report.whole, in: $0) }
                expectEqual(opened.days.mapValues(\.amount), Dictionary(counted.map { ($0.day, $0.amount) }, uniquingKeysWith: +))
                expectEqual(Set(opened.schools.map(\.record.id)), Set(counted.map(\.school)))
            }
        }
    }
}
