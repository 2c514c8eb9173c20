import Kernel
import Support
import Tables
import Testing

@Suite("Which word of a name is the surname") struct NameOrdersTests {
    /// The surnames of a column, and a `?` for each question.
    @Test(
        "The column decides, or asks",
        arguments: [
            ("Ученик", "Алёна Пробина, Пётр Мерин, Мэй Ли, Иван Станкевич", "Пробина Мерин Ли Станкевич"),
            ("Ученик", "Пробина Алёна, Ли Мэй, Богдан Анна, Иван Петрович", "Пробина Ли Богдан -"),
            ("ФИО", "АЛЁНА ПРОБИНА, Мерин Пётр, А. С. Тестова, Анна Цой", "ПРОБИНА Мерин Тестова Цой ?"),
            ("ФИО", "Мурад Расул оглы Алиев, Мария Де Сантис, Олег Петрович", "Алиев Де Сантис -"),
            ("ФИО", "Ли Мэй, Нгуен Ван Ан", "Ли Нгуен"), ("Имя и фамилия", "Мэй Ли", "Ли"),
            ("Ученик", "Ли Мэй, Пак Суён", "Ли Пак ?"), ("ФИО", "Пробина Алёна, Анна Цой", "Пробина Цой ?"),
            ("Ученик", "Пробина Алёна, Пётр Мерин, Ли Мэй", "Пробина Мерин Ли ?"),
        ])
    func column(title: String, cells: String, surnames: String) {
        let column = NameColumn(cells.split(separator: ", ").map(String.init), title: title)
        let read: [String] = column.names.map { $0?.surname ?? "-" } + column.questions.map { _ in "?" }
        expectEqual(read.joined(separator: " "), surnames)
    }

    @Test("In either order, or in both, every name comes out right once the questions are answered")
    func generated() throws {
        let surnames: [String] = ["Пробина", "Мерин", "Тестова", "Шевченко", "Цой", "Ли", "Богдан", "Лебедев-Зорин"]
        let givens: [String] = ["Алёна", "Пётр", "Марина", "Константин", "Лев", "Ева", "Мэй", "Зухро"]
        var asked = 0
        for seed in 0..<150 {
            var random = SeededGenerator(seed: seed)
            let isMixed: Bool = seed % 3 == 2
            var people: [(name: PersonName, isTurned: Bool)] = [
                (PersonName(surname: "Зуева", given: "Яна"), seed % 3 > 0),
                (PersonName(surname: "Зуев", given: "Глеб"), seed % 3 == 1),
            ]
            for _ in 0..<8 {
                let name = PersonName(
                    surname: surnames[random.below(8)], given: givens[random.below(8)],
                    patronymic: random.chance(25) ? ["Львовна", "Расул кызы"][random.below(2)] : nil)
                people.append((name, isMixed ? random.chance(50) : seed % 3 == 1))
            }
            let cells: [String] = people.map { $1 ? "\($0.short) \($0.surname)" : $0.full }
            guard Set(cells).count == cells.count else { continue }
            let lines: [String] = cells.enumerated().map { "\(400 + $0);\($1);14.05.2013;7Б\n" }
            let file = try TableFile(text: "Номер;ФИО;Дата рождения;Класс\n" + lines.joined(), name: "list.csv")
            var answers: [String: WrittenName.Order] = [:]
            for question in try Table(file, as: [ListedPupil.kind]).nameQuestions {
                let index: Int = try #require(cells.firstIndex(of: question.example))
                answers[question.key] = people[index].isTurned ? .givenFirst : .surnameFirst
            }
            asked += answers.count
            let table = try Table(file, as: [ListedPupil.kind.ordering(names: answers)])
            try expectEqual(table.pupils.map(\.name), people.map(\.name), "seed \(seed)")
            #expect(table.rows.allSatisfy { $0.refusal(of: "surname") == nil }, "seed \(seed)")
        }
        #expect((1..<400).contains(asked))
    }
}
