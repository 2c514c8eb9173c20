import Support
import Tables
import Testing

@Suite("Longer titles of known columns") struct LongerTitleTests {
    private static let meals = TableKind(
        "meals",
        [
            .init("name", "ФИО", "ученик", value: .fullName, isRequired: true), .init("class", "класс", value: .className),
            .init("category", "категория", value: .line), .init("until", "срок действия", value: .line),
            .init("number", "номер", value: .line),
        ])

    private func table(_ text: String, as kind: TableKind = meals) throws -> Table {
        try Table(try TableFile(text: text), as: [kind])
    }

    @Test("Words that leave the meaning alone are dropped, and that is said") func dropped() throws {
        let read: Table = try table(
            "№ п/п;Фамилия, имя обучающегося;Класс;Категория семьи;Срок действия справки;Номер справки\n1;Агеев Иван;5А;ОВЗ;май;7")
        expect(read.places == ["name": 1, "class": 2, "category": 3, "until": 4] && read.doubts.isEmpty)
        expectEqual(read.account.guesses.map(\.values.last), ["ФИО", "категория", "срок действия"])
        for title in ["Ф.И. учащегося", "Ф.И.О. ребёнка полностью", "Фамилия и имя воспитанника (по списку)"] {
            try expectEqual(table("Класс;\(title)\n5А;Агеев Иван").places["name"], 1, "\(title)")
        }
    }

    @Test(
        "Another person's column is not taken",
        arguments: [
            "ФИО родителя", "ФИО классного руководителя", "ФИО (классного руководителя)", "Фамилия, имя родителя обучающегося",
            "ФИО тренера", "ФИО наставника",
        ])
    func others(title: String) throws {
        #expect(throws: FileRefused.self) { try table("Класс;\(title)\n5А;Агеева Ада") }
        try expectEqual(table("\(title);Фамилия, имя ученика\nАгеева Ада;Агеев Иван").places, ["name": 1])
    }

    @Test("A pupil's telephone is not the parent's") func pupilsPhone() throws {
        let parents = TableKind(
            "parents", [.init("name", "ФИО родителя", isRequired: true), .init("child", "ученик"), .init("phone", "телефон")])
        try expectEqual(table("ФИО родителя полностью;Телефон ученика\nАгеева Ада;1", as: parents).places, ["name": 0])
    }

    @Test("A title with unknown further words is asked about until the school has answered") func asked() throws {
        let text = "ФИО;Категория по приказу\nАгеев Иван;ОВЗ"
        let read: Table = try table(text)
        expect(read.places["category"] == nil && read.doubts.map(\.titles) == [["Категория по приказу"]])
        for key in ["category", ""] {
            let answered: Table = try table(text, as: Self.meals.calling(["Категория по приказу": key]))
            expect(answered.doubts.isEmpty && answered.rows[0]["category"] == (key.isEmpty ? "" : "ОВЗ"))
        }
    }
}
