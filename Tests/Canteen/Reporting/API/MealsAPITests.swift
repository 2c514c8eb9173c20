import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("Meals in the API", .database(CanteenService.migrations)) struct MealsAPITests {
    private struct Row: Decodable, Equatable {
        let id: UUID
        let kinds: [String]
        let payment: [String: Int]?
    }

    private struct Eater: Decodable, Equatable {
        enum CodingKeys: String, CodingKey {
            case personID = "personId"
        }

        let personID: UUID?
    }

    private let canteen: CanteenOfTests = CanteenOfTests()
    private var address: String { "/canteen/api/v1/schools/\(canteen.school.text)/meals" }

    /// Stores a sale to Masha of meals for a rouble each, with a rouble's worth of the buffet. Its charge has the same identifier.
    @discardableResult
    private func sell(_ meals: [MealKind], daysAgo: Int = 0, state: String = "completed", at school: UUID? = nil) async throws -> UUID {
        let id: UUID = .v7()
        let portions: [SoldPortions] = meals.map { SoldPortions(meal: $0.rawValue, ration: "ОВЗ", price: Money(kopecks: 100), quantity: 1) }
        let items: [String] = (meals.map { _ in #"["Суп"]"# } + ["[]"]).map { #"{"price": 100, "quantity": 1, "parts": \#($0)}"# }
        try await canteen.database.transaction { tx in
            try tx.execute(
                """
                insert into sale (id, school_id, till_name, person_id, kind, meal, amount_kopecks, items, basket, sold_at, day, state,
                    portions, budget_kopecks)
                values (\(id), \(school ?? canteen.school), '', \(canteen.masha), 'personal', \(meals.first?.rawValue ?? "buffet"),
                    \(items.count * 100), \("[" + items.joined(separator: ",") + "]")::jsonb, '[]', \(canteen.now),
                    \(canteen.today - daysAgo), \(state), \(JSON(portions)), 30)
                """)
            let attempt: String = ["completed": "accepted", "pending": "asked"][state] ?? "declined"
            try tx.execute("insert into attempt (charge_id, sale_id, number, state) values (\(id), \(id), 1, \(attempt))")
        }
        return id
    }

    private func refund(line: Int, of charge: UUID) async throws {
        let rouble: Money = Money(kopecks: 100)
        try await canteen.database.execute(
            """
            insert into known_refund (id, charge_id, person_id, amount_kopecks, posted_at, lines)
            values (\(UUID.v7()), \(charge), \(canteen.masha), \(rouble), \(canteen.now),
                \(JSON([RefundedLine(line: line, amount: rouble)])))
            """)
    }

    @Test("a period has the meals that the school served, and who paid only with the scope money") func period() async throws {
        try await Counter.story(canteen) { [self] counter in
            let earlier: UUID = try await sell([.lunch], daysAgo: 2, state: "pending")
            let both: UUID = try await sell([.breakfast, .lunch], daysAgo: 1)
            for daysAgo in [0, 4] { try await sell([.lunch], daysAgo: daysAgo) }
            for state in ["refused", "undone"] { try await sell([.lunch], daysAgo: 1, state: state) }
            try await sell([], daysAgo: 1)
            try await sell([.snack], daysAgo: 1, at: .v7())
            let cash: UUID = .v7()
            try await canteen.database.execute(
                """
                insert into cash_sale (id, school_id, till_name, meal, amount_kopecks, items, portions, basket, sold_by, sold_at, day,
                    is_offline, received_at)
                values (\(cash), \(canteen.school), '', 'snack', 70, '[]', '[]', '[]', \(canteen.cashier), \(canteen.now),
                    \(canteen.today - 3), false, \(canteen.now))
                """)
            let days: ClosedRange<Day> = (canteen.today - 3)...(canteen.today - 1)
            let plain: APIProgram = try await APIProgram(counter.client, canteen.database, scopes: ["meals"], at: [canteen.school])
            let served: [Row] = try await plain.rows(address, during: days)
            expectEqual(served.map(\.id), [cash, earlier, both])
            expectEqual(served.map(\.kinds), [["snack"], ["lunch"], ["breakfast", "lunch"]])
            expectEqual(served.compactMap(\.payment), [])

            let full: APIProgram = try await APIProgram(counter.client, canteen.database, scopes: ["meals", "money"], at: [canteen.school])
            let paid: [Row] = try await full.rows(address, during: days)
            expectEqual(
                paid.map(\.payment), [["family": 70, "budget": 0, "subsidy": 0], nil, ["family": 170, "budget": 30, "subsidy": 0]])

            try await refund(line: 0, of: both)
            try await canteen.database.execute(
                """
                insert into known_correction (correction_id, charge_id, sale_id, month, posted_at, budget_kopecks, subsidy_kopecks)
                values (\(UUID.v7()), \(both), \(both), \(Month(of: canteen.today).first), \(canteen.now + 1), 40, 10)
                """)
            try await canteen.database.execute("update cash_sale set undone_at = now(), undone_because = 'Ошибка'")
            try await canteen.database.execute("update sale set undone_because = 'Ошибка' where id = \(earlier)")
            let rest: Row = Row(id: both, kinds: ["lunch"], payment: ["family": 20, "budget": 70, "subsidy": 10])
            try await expectEqual(full.rows(address, during: days), [rest])
            try await refund(line: 1, of: both)
            try await expectEqual(full.rows(address, during: days), [Row]())
            try await expectEqual(full.freeTextFields(of: "canteen"), [])
        }
    }

    @Test("a meal names a member of staff only with the scope money") func staff() async throws {
        try await Counter.story(canteen) { [self] counter in
            let name: PersonName = PersonName(surname: "Орлова", given: "Анна", patronymic: nil)
            let nurse: PersonChanged = PersonChanged(
                personID: canteen.nurse, version: 2, name: name, gender: .female, accent: .sea, isPupil: false)
            try await canteen.database.transaction { try Directory.apply([Told(nurse)], in: $0) }
            try await sell([.lunch], daysAgo: 1)
            let hers: UUID = try await sell([.lunch])
            try await canteen.database.execute("update sale set person_id = \(canteen.nurse) where id = \(hers)")
            for (scopes, shown) in [(["meals"], nil), (["meals", "money"], canteen.nurse)] as [([String], UUID?)] {
                let program: APIProgram = try await APIProgram(counter.client, canteen.database, scopes: scopes, at: [canteen.school])
                let eaters: [Eater] = try await program.rows(address, during: (canteen.today - 1)...canteen.today)
                expectEqual(eaters.map(\.personID), [canteen.masha, shown])
            }
        }
    }
}
