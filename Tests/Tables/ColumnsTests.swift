import Foundation
import Support
import Testing

@testable import Tables

/// What a school calls its columns, said by somebody who knows.
@Suite("Columns that are called otherwise") struct ColumnsTests {
    private static let staff = TableKind(
        "staff",
        [
            .init("full_name", "ФИО", value: .fullName, gives: ["surname", "given_name"]),
            .init("surname", "фамилия", value: .line, isRequired: true), .init("given_name", "имя", value: .line, isRequired: true),
            .init("role", "должность", value: .line, isRequired: true), .init("class", "класс", value: .className),
        ])

    private static let text = """
        Наши люди;;
        Кто;Кем трудится;Класс
        Орлов Глеб Ильич;Учитель;7Б
        Зуева Вера Львовна;Повар;

        """

    @Test("A title above and days below are no titles of columns; each column shows what stands in it")
    func found() throws {
        let columns = try #require(FileColumns(of: try TableFile(text: Self.text), as: Self.staff))
        expectEqual(columns.columns.map(\.title), ["Кто", "Кем трудится", "Класс"])
        expectEqual(columns.columns.map(\.meaning), [nil, nil, "class"])
        expect(columns.columns[1].examples == ["Учитель", "Повар"] && columns.columns[2].examples == ["7Б"])
        expectEqual(columns.missing, ["фамилия", "имя", "должность"])
        expect(FileColumns(of: try TableFile(text: "Орлов;14.05.2013;7Б\nЗуева;15.05.2013;7Б\n"), as: Self.staff) == nil)
    }

    @Test("A column that was not kept is named once, and not as empty") func bare() throws {
        let table = try Table(try TableFile(text: "ФИО;Должность;Оклад\nОрлов Глеб Ильич;Учитель;100\n"), as: [Self.staff])
        var account = table.account.withoutExcerpts
        account.add(try Table(try TableFile(text: table.bare), as: [Self.staff]).account.withoutExcerpts)
        expectEqual(account.lines, ["not used: Column «Оклад»: Its title is none of those that are read from this list."])
    }

    @Test("What was said of a column is how it is read, also where it was taken for another; other lists are read as before")
    func called() throws {
        let file = try TableFile(text: Self.text)
        #expect(throws: FileRefused.self) { try Table(file, as: [Self.staff]) }
        let own = Self.staff.calling(["Кто": "full_name", "кем  трудится": "role", "Класс": ""])
        let table = try Table(file, as: [own])
        expect(table.rows.map { $0["surname"] } == ["Орлов", "Зуева"] && table.rows.map { $0["role"] } == ["Учитель", "Повар"])
        expectNil(table.places["class"])
        let usual = try Table(try TableFile(text: "ФИО;Должность\nОрлов Глеб Ильич;Учитель\n"), as: [own])
        expectEqual(usual.rows.map { $0["role"] }, ["Учитель"])
    }
}
