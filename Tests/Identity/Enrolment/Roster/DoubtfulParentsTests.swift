import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Parents whose list counts the children 1, 2, 3", .database(School.migrations)) struct DoubtfulParentsTests {
    let school = School(database: TestDatabase.current.database)

    private static let surnames = ["Котов", "Носов", "Лосев", "Зуев", "Кедров", "Лугин", "Орехов", "Мерин", "Агеев", "Гусев"]

    /// - Returns: the preview.
    @discardableResult
    private func load(_ rows: [String], _ office: Office, query: String = "", _ form: [String: String] = [:]) async throws -> String {
        let file = Data(rows.joined(separator: "\n").utf8)
        let address = try #require(
            try await office.browser.post("\(office.path)/lists\(query)", [:], file: "file", named: "a.csv", file).location)
        let preview = try await office.browser.get(address).body
        try await expectEqual(office.browser.post(address, form).status, .seeOther)
        return preview
    }

    /// With the numbers in front, they are read as a count of the rows.
    private func pupils(_ surnames: some Collection<String>, counting: Bool = false) -> [String] {
        // With the same given name and birthday, another surname would be a correction.
        let born = surnames.map { "\($0) Ян Ильич;7Б;\(10 + (Self.surnames.firstIndex(of: $0) ?? 0)).02.2013" }
        let rows = [("Номер", "ФИО;Класс;Дата рождения")] + born.enumerated().map { ("\($0 + 1)", $1) }
        return rows.map { counting ? "\($0);\($1)" : "\($1);\($0)" }
    }

    private func mothers(_ surnames: some Sequence<String>, naming: Bool = false) -> [String] {
        ["Номер ученика;ФИО родителя" + (naming ? ";Ребёнок" : "")]
            + surnames.enumerated().map { "\($0 + 1);\($1)а Зоя Львовна" + (naming ? ";\($1) Ян" : "") }
    }

    /// `mother child`, by their surnames.
    private func ties() async throws -> Set<String> {
        Set(
            try await school.database.rows(
                """
                select p.surname || ' ' || c.surname from guardianship g join person p on p.id = g.guardian_id join person c on c.id = g.child_id
                where p.given_name = 'Зоя' and not g.ended
                """, as: String.self))
    }

    @Test("BY-10: a second class that counts anew shows its mothers no child of the first, with every default", arguments: Seeds.of(0..<12))
    func countedAnew(seed: Int) async throws {
        try await school.office { office in
            var dice = SeededGenerator(seed: seed)
            let surnames = Self.surnames.shuffled(using: &dice)
            let first = surnames.prefix(1 + dice.below(5))
            let second = surnames.suffix(1 + dice.below(5))
            let isCounting = seed.isMultiple(of: 2)
            try await load(pupils(first), office)
            let known = dice.chance(50) ? first : []
            if !known.isEmpty { try await load(mothers(known), office) }
            try await load(pupils(second, counting: isCounting), office)
            let preview = try await load(mothers(second), office)
            #expect(preview.contains("в школе числится \(surnames[0]) Ян Ильич") && preview.contains("name=\"trust-numbers\""))
            // Pupils whose numbers were free have come in, and their mothers with them.
            let tied = Array(known) + (isCounting ? [] : second.dropFirst(first.count))
            try await expect(ties().isSubset(of: tied.map { "\($0)а \($0)" }), "seed \(seed)")
            guard isCounting else { return }
            try await load(mothers(second, naming: true), office)
            try await expectEqual(ties(), Set((known + second).map { "\($0)а \($0)" }), "seed \(seed)")
        }
    }

    @Test("A father speaks for a mother of another surname, and a second mother waits for a tick") func right() async throws {
        try await school.office { office in
            try await load(pupils(["Котов", "Белый", "Лосев-Зуев"]), office)
            let list = [
                "Номер ученика;ФИО родителя", "1;Носова Зоя Львовна", "2;Белая Зоя Ильинична", "3;Зуева Зоя Юрьевна", "1;Котов Илья Ильич",
            ]
            try await expect(!load(list, office).contains("trust-numbers"))
            let longer = list + ["2;Гусева Зоя Петровна", "2;Белый Илья Ильич", "3;Лосев Илья Ильич"]
            try await expect(load(longer, office).contains("В 1 строке ребёнок указан только номером"))
            try await expectEqual(ties(), ["Носова Котов", "Белая Белый", "Зуева Лосев-Зуев"])
            try await load(longer, office, ["trust-numbers": "yes"])
            try await expect(ties().contains("Гусева Белый"))
        }
    }

    @Test("BY-10: the same surname proves nothing beside unnumbered pupils, and no tick outweighs another class") func namesakes()
        async throws
    {
        try await school.office { office in
            try await load(pupils(["Котов", "Носов", "Зуев", "Гусев"]), office)
            try await load(["Номер;ФИО;Класс;Дата рождения", "1;Котов Лев Юрьевич;3А;03.03.2017"], office)
            let rows = ["1;7Б;Котова", "2;3А;Носова", "3;7Б;Зуева", "4;7Б;Гусева"].map { $0 + " Зоя Львовна" }
            try await load(["Номер ученика;Класс;ФИО родителя"] + rows, office)
            try await expectEqual(ties(), [])
            try await load(["Номер ученика;Класс;ФИО родителя"] + rows, office, ["trust-numbers": "yes"])
            try await expectEqual(ties(), ["Котова Котов", "Зуева Зуев", "Гусева Гусев"])
        }
    }

    @Test("Next year's newcomers are guarded alike") func newcomers() async throws {
        try await school.office { office in
            let count: @Sendable () async throws -> [Int] = {
                try await school.database.rows("select sum(jsonb_array_length(adults))::int from year_change_newcomer", as: Int.self)
            }
            try await load(pupils(["Котов", "Носов"]), office, query: "?newcomers=yes")
            try await load(mothers(["Агеев", "Гусев"]), office, query: "?newcomers=yes")
            try await expectEqual(count(), [0])
            try await load(mothers(["Агеев", "Гусев"]), office, query: "?newcomers=yes", ["trust-numbers": "yes"])
            try await expectEqual(count(), [2])
        }
    }
}
