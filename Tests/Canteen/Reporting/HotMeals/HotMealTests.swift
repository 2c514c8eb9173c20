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

@Suite("The coverage by hot meals", .database(CanteenService.migrations)) struct HotMealTests {
    let canteen = CanteenOfTests()
    private let town: UUID = .v7()
    private let officer: UUID = .v7()

    private var october: Month { Month(of: canteen.today).previous }
    private var address: String { "/canteen/municipalities/\(town.text)/coverage" }

    /// Puts a school with one class into the town, and appoints the town's officer.
    private func join(_ id: UUID, _ name: String) async throws {
        let places: [SchoolChanged] = [
            SchoolChanged(
                schoolID: town, version: 1, name: "Озёрск", timeZone: "Europe/Moscow", modules: [], contacts: [], isMunicipality: true),
            SchoolChanged(schoolID: id, version: 9, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [], municipalityID: town),
        ]
        let rights = RightsChanged(personID: officer, version: 1, roles: [RoleHeld(schoolID: town, role: .educationOfficer)], children: [])
        try await canteen.database.transaction { tx in
            try Directory.apply(places.map { Told($0) }, in: tx)
            try Directory.apply([Told(ClassChanged(classID: .v7(), schoolID: id, version: 1, grade: 10, letter: "Я"))], in: tx)
            try Directory.apply([Told(rights)], in: tx)
        }
    }

    private func portions(_ meals: [MealKind]) -> JSON<[SoldPortions]> {
        JSON(meals.map { SoldPortions(meal: $0.rawValue, ration: "", price: Money(kopecks: 100), quantity: 1) })
    }

    /// Stores a sale of meals for a rouble each, with a rouble's worth of the buffet, and returns its charge.
    @discardableResult
    private func sell(_ meals: [MealKind], to pupil: UUID, on day: Day? = nil, state: String = "completed") async throws -> UUID {
        let id: UUID = .v7()
        try await canteen.database.transaction { tx in
            try tx.execute(
                """
                insert into sale
                    (id, school_id, till_name, person_id, kind, meal, amount_kopecks, items, basket, sold_at, day, state, portions)
                values (\(id), \(canteen.school), '', \(pupil), 'personal', \(meals.first?.rawValue ?? "buffet"),
                    \(Money(kopecks: Int64(meals.count + 1) * 100)), '[]', '[]', \(canteen.now), \(day ?? october.first), \(state),
                    \(portions(meals)))
                """)
            try tx.execute("insert into attempt (charge_id, sale_id, number, state) values (\(id), \(id), 1, 'accepted')")
        }
        return id
    }

    private func refund(_ kopecks: Int64, of charge: UUID, line: Int?) async throws {
        let amount = Money(kopecks: kopecks)
        let lines: JSON<[RefundedLine]>? = line.map { JSON([RefundedLine(line: $0, amount: amount)]) }
        try await canteen.database.execute(
            """
            insert into known_refund (id, charge_id, person_id, amount_kopecks, posted_at, lines)
            values (\(UUID.v7()), \(charge), \(canteen.masha), \(amount), \(canteen.now), \(lines))
            """)
    }

    /// Returns the form's columns 3 to 7 for the school's October.
    private func columns(_ grades: HotMeals.Grades) async throws -> [Int] {
        let meals: HotMeals? = try await canteen.database.read { tx in
            try Directory.school(canteen.school, in: tx).map { try HotMeals(of: $0, month: october, today: october.last, in: tx) }
        }
        return try #require(meals).counts(of: grades).columns
    }

    @Test("CT-4: a pupil counts once, by the hot meals that he had in the month and was not refunded") func meals() async throws {
        try await canteen.open()
        try await sell([], to: canteen.masha)
        try await sell([.snack], to: canteen.masha)
        try await sell([.lunch], to: canteen.masha, state: "undone")
        try await sell([.lunch], to: canteen.masha, on: october.next.first)
        try await refund(200, of: sell([.lunch], to: canteen.masha), line: nil)
        try await expectEqual(columns(.primary), [0, 0, 0, 0, 0])

        let charge: UUID = try await sell([.breakfast, .lunch], to: canteen.masha, on: october.last)
        try await refund(40, of: charge, line: 1)
        try await expectEqual(columns(.primary), [1, 0, 0, 0, 1])
        try await refund(60, of: charge, line: 1)
        try await sell([.secondBreakfast], to: canteen.masha)
        try await expectEqual(columns(.primary), [1, 0, 1, 0, 0])

        try await canteen.database.execute(
            """
            insert into cash_sale (id, school_id, till_name, person_id, meal, amount_kopecks, items, portions, basket, sold_by, sold_at,
                day, is_offline, received_at)
            values (\(UUID.v7()), \(canteen.school), '', \(canteen.timur), 'lunch', 100, '[]', \(portions([.lunch])), '[]',
                \(canteen.cashier), \(canteen.now), \(october.first), false, \(canteen.now))
            """)
        try await expectEqual(columns(.middle), [1, 0, 0, 1, 0])
    }

    @Test("CT-4: column 4 counts the fed pupils who have a category, and nobody counts who left before the last day")
    func benefitAndEnrolment() async throws {
        try await canteen.open()
        let category: UUID = .v7()
        try await canteen.database.execute(
            """
            insert into meal_category (id, school_id, title, kind, grade_from, grade_to, meals, budget)
            values (\(category), \(canteen.school), 'Все', 'grade', 1, 11, '{lunch}', 'federal')
            """)
        try await canteen.database.execute(
            "insert into meal_rate (category_id, from_on, amount_kopecks) values (\(category), \(october.previous.first), 100)")
        try await sell([.lunch], to: canteen.masha)
        try await expectEqual(columns(.primary), [1, 1, 0, 1, 0])
        try await expectEqual(columns(.middle), [0, 0, 0, 0, 0])
        try await canteen.database.execute("update meal_category set valid_until = \(october.first - 1) where id = \(category)")
        for (lastDay, fed) in [(october.last, 1), (october.last - 1, 0)] {
            try await canteen.database.execute("update directory_stay set until_on = \(lastDay) where person_id = \(canteen.masha)")
            try await expectEqual(columns(.primary), [fed, 0, 0, fed, 0])
        }
    }

    @Test("CT-4: a month belongs to the municipality that had the school on its last day") func moved() async throws {
        try await canteen.open()
        try await join(canteen.school, "Гимназия")
        let gone: SchoolChanged = SchoolChanged(
            schoolID: canteen.school, version: 10, name: "Гимназия", timeZone: "Europe/Moscow", modules: [], contacts: [],
            placements: [SchoolPlacement(municipalityID: town, last: october.last)])
        try await canteen.database.transaction { try Directory.apply([Told(gone)], in: $0) }
        for (month, schools) in [(october, 1), (october.next, 0)] {
            let meals: HotMeals? = try await canteen.database.read { tx in
                try Directory.school(town, in: tx).map { try HotMeals(of: $0, month: month, today: canteen.today, in: tx) }
            }
            expectEqual(meals?.schools.count, schools)
        }
    }

    @Test("CT-4: the municipality's form names a school without sales, and does not count its pupils") func pages() async throws {
        try await Counter.story(canteen) { counter in
            let other: UUID = .v7()
            let head: UUID = .v7()
            try await join(canteen.school, "Гимназия")
            try await join(other, "Лицей")
            try await canteen.database.transaction { tx in
                let pupil = try PupilChanged(
                    personID: .v7(), version: 1, schoolID: other, classID: Directory.classes(ofSchool: other, in: tx).first?.id,
                    accountNumber: "0270000009", pupilCode: "I44F2EUE9", ended: false)
                let role = RoleHeld(schoolID: canteen.school, role: .director)
                try Directory.apply([Told(pupil)], in: tx)
                try Directory.apply([Told(RightsChanged(personID: head, version: 1, roles: [role], children: []))], in: tx)
            }
            try await sell([.lunch], to: canteen.masha)
            let reader: Browser = try await counter.reader(officer)
            let page = try await reader.get(address)
            PagesTests.isWhole(page)
            expect(page.body.contains("1 из 2, 50,0") && page.body.contains("за этот месяц: Лицей.") && page.body.contains("нет данных"))
            let line: String = try await reader.get(address + "/line").body
            expect(line.contains("1 из 2, 50,0") && !line.contains("<html"))
            try await expect(reader.bytes(address + ".xlsx").starts(with: "PK".utf8))
            try await expect(reader.bytes(address + ".pdf").starts(with: "%PDF".utf8))

            let own: String = "/canteen/schools/\(canteen.school.text)/coverage"
            let director: Browser = try await counter.reader(head)
            try await expect(director.get(own).body.contains("1 из 2, 50,0"))
            try await expect(director.get(own + "?month=2026-09").body.contains("охват неизвестен"))
            try await expect(director.bytes(own + ".xlsx?month=2026-09").starts(with: "PK".utf8))
            try await expectEqual(director.get(address).status, .notFound)
            try await expectEqual(reader.get(own).status, .notFound)
        }
    }

    @Test("CT-8: twelve schools need as many statements as two") func statements() async throws {
        try await Counter.story(canteen) { counter in
            var counts: [Int] = []
            for added in [2, 10] {
                for _ in 0..<added { try await join(.v7(), "Школа") }
                let reader: Browser = try await counter.reader(officer)
                try await expectEqual(reader.get(address).status, .ok)
                let log = StatementLog()
                _ = try await log.noting { try await reader.get(address) }
                counts.append(log.statements.count)
            }
            expectEqual(counts[1], counts[0])
        }
    }
}
