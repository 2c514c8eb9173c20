import Foundation
import Kernel
import Support
import Testing

@Suite("Lists of people") struct ListsOfPeopleTests {
    @Test(
        "names stand in the order of the alphabet",
        arguments: [
            ["Агеев", "Дятлов", "Ежов", "Ёлкина", "Ершов", "Жуков"],
            ["Иванов Ян", "Иванов-Петров Артём", "Иванова Анна"],
            ["Агеев", "де Вит", "ДЁМИН", "Демьянов", "Яшин"],
            ["Дарвин", "Д’Артаньян", "Дашков"],
            ["adams", "Émile", "Evans", "Zorn", "Агеев"],
            ["Аюпов", "Әхмәтов", "Белов", "Гусев", "Ҕаев", "Жуков", "Җәлилов", "Өлөнов", "Үтәшев", "Һадиев", "Яшин"],
            ["Ишин", "И\u{306}ошин", "Йулдашев"],
        ])
    func order(_ names: [String]) {
        expectEqual(names.reversed().sortedByName(), names)
    }

    @Test("whoever has no name comes last") func nameless() {
        #expect(NameOrder(text: "Яшин") < NameOrder(nil))
        #expect(!(NameOrder(nil) < NameOrder(nil)))
    }

    private func labels(_ people: [(name: String, className: String)]) throws -> [String] {
        let ids = people.map { _ in UUID() }.sorted()
        let names = try people.map { try #require(PersonName(written: $0.name)) }
        let labels = NameLabels(people.indices.map { .init(ids[$0], names[$0], className: ClassName(people[$0].className)) })
        return zip(ids, names).map { labels.label(of: $0, $1) }
    }

    @Test("only namesakes get their patronymics") func patronymics() throws {
        let people = ["Агеев Пётр Ильич", "Агеев Петр Романович", "Агеев Пётр", "Агеев Иван Ильич"].map { ($0, "5А") }
        try expectEqual(labels(people), ["Агеев Пётр Ильич", "Агеев Петр Романович", "Агеев Пётр", "Агеев Иван"])
    }

    @Test("the same full name gets the class, and within one class a number") func fullNamesakes() throws {
        try expectEqual(labels([("Ким Ян", "5А"), ("Ким Ян", "5А")]), ["Ким Ян (1)", "Ким Ян (2)"])
        try expectEqual(
            labels([("Ким Ян Ильич", "5А"), ("Ким Ян Ильич", "6Б"), ("Ким Ян Ильич", "5А")]),
            ["Ким Ян Ильич (5А, 1)", "Ким Ян Ильич (6Б)", "Ким Ян Ильич (5А, 2)"])
    }

    @Test("neither somebody who is given twice nor the erased are namesakes") func noNamesakes() {
        let id = UUID()
        let name = PersonName(surname: "Агеев", given: "Иван", patronymic: "Ильич")
        expectNil(NameLabels([.init(id, name), .init(id, name)]).distinction(of: id))
        let erased = PersonName(surname: "", given: "")
        expectNil(NameLabels([.init(id, erased), .init(UUID(), erased)]).distinction(of: id))
    }
}
