import Kernel
import Support
import Tables
import Testing

@testable import Identity

@Suite("Several adults in one cell") struct SharedCellTests {
    private func roster(_ names: String, _ phones: String, title: String = "Ф.И.О. родителей") throws -> Roster {
        try Roster(files: [("list.csv", "Ученик;Класс;\(title);Телефоны\nПробина Алёна;5А;\"\(names)\";\"\(phones)\"\n")])
    }

    /// Each adult as the relation, the name and the last digit of the phone.
    private func adults(_ roster: Roster) -> [String] {
        roster.guardians.map(\.content).map {
            "\($0.relation) \($0.person.name.listed) \($0.contact.phone?.suffix(1) ?? "-")"
        }
    }

    @Test("However the cells are written, each parent gets his or her own phone") func generated() throws {
        let parents: [(name: PersonName, relation: String, digit: Int)] = [
            (PersonName(surname: "Пробина", given: "Ада", patronymic: "Львовна"), "мать", 1),
            (PersonName(surname: "Мерин", given: "Глеб", patronymic: "Расул оглы"), "отец", 2),
        ]
        for seed in 0..<40 {
            var random = SeededGenerator(seed: seed)
            let listed = random.chance(50) ? parents : parents.reversed()
            let form: Int = random.below(4)
            let label: Int = random.below(5)
            let separators: [String] = ["\n", ", ", "; ", " / ", " и ", ",\n", " "]
            let names: String = listed.map { name, relation, digit -> String in
                let text: String = [name.full, "\(name.short) \(name.surname)", name.listed, "\(name.given) \(name.surname)"][form]
                return [text, "\(text) (\(relation))", "\(relation): \(text)", "\(text) — \(relation)", "\(digit)) \(text)"][label]
            }.joined(separator: separators[random.below(form < 2 ? 7 : 6)])
            let isNamed: Bool = random.chance(30)
            let start: String = ["8-900-000-01-0", "+7 (900) 000 01 0", "8900000010"][random.below(3)]
            let phones: String = (isNamed ? parents : listed).map { "\(start)\($2)" + (isNamed ? " (\($1))" : "") }
                .joined(separator: separators[random.below(7)])
            let list: Roster = try roster(names, phones, title: random.chance(50) ? "Родители" : "ФИО родителя")
            expectEqual(adults(list), listed.map { "\($1) \($0.listed) \($2)" }, "\(names) | \(phones)")
            #expect(list.bad.isEmpty && list.tables.flatMap(\.account.unused).isEmpty, "\(names) | \(phones)")
        }
    }

    @Test(
        "A phone that could be either's is nobody's, and is named",
        arguments: ["89000000101", "89000000101, 89000000102, 89000000103", "89000000101, раб. 12-34"])
    func unmatched(phones: String) throws {
        let list: Roster = try roster("Пробина Ада, Пробин Глеб", phones)
        expectEqual(adults(list), ["мать Пробина Ада -", "отец Пробин Глеб -"])
        expectEqual(list.tables.flatMap(\.account.unused).map(\.excerpt), [phones])
    }

    @Test(
        "A cell with anything but names gives nobody a child",
        arguments: [
            "Пробина Ада Львовна, Пробин Глеб Ильич (лишён прав)", "Пробина Ада, Пробин Глеб умер",
            "Пробина Ада Львовна, Городская Больница", "Пробины Ада и Глеб",
        ])
    func refused(names: String) throws {
        let list: Roster = try roster(names, "")
        expect(list.guardians.isEmpty && list.bad.count == 1)
    }
}
