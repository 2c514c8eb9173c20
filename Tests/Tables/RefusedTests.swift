import Foundation
import Kernel
import Support
import Tables
import Testing

@Suite("What cannot be read") struct RefusedTests {
    private func table(_ text: String, as kinds: [TableKind] = [ListedPupil.kind]) throws -> Table {
        try Table(TableFile(text: text), as: kinds)
    }

    @Test("A file that is no table says what it is and what to do")
    func foreign() throws {
        for (beginning, word) in [
            ("%PDF-1.7", "document"), ("<html><table>", "web page"), ("<?xml version=\"1.0\"?><Workbook>", "without a table"),
            ("PK\u{3}\u{4}", "damaged"), ("", "empty"),
        ] {
            let refused = #expect(throws: FileRefused.self, "\(word)") { try TableFile(text: beginning) }
            expectEqual(refused?.description.contains(word), true, "\(beginning): \(refused?.description ?? "")")
        }
        #expect(throws: FileRefused.self) { try TableFile(Data([0, 1, 2, 0, 0, 3, 255, 0, 7]), name: "picture.csv") }
        #expect(throws: FileRefused.self) { try TableFile(Data(count: TableLimits.bytes + 1), name: "large.csv") }
    }

    @Test("An attribute has one limit in workbooks and in other XML, and is never cut short", arguments: [8192, 8193])
    func longAttribute(_ length: Int) {
        let name = String(repeating: "a", count: length)
        let row = "<table-row><table-cell formula='\(name)\(name)'><p>1</p></table-cell></table-row>"
        let xml = "<table name='\(name)'>\(row)</table>"
        let workbook = try? TableFile(SampleBook.zip([("content.xml", xml)]), name: "")
        expectEqual(workbook != nil, length == 8192)
        let events: Void? = try? XMLReader.read(Data("<table name='\(name)'/>".utf8)) { _ in }
        expectEqual(events != nil, length == 8192)
    }

    @Test("A sheet that is cut off is refused, like any other XML") func cutOff() {
        let parts = SampleBook("Имя\nАнна\nПётр").parts.map { part in
            (name: part.name, text: part.text.components(separatedBy: "Пётр")[0])
        }
        #expect(throws: Archive.damaged) { try TableFile(SampleBook.zip(parts), name: "") }
    }

    @Test("A damaged workbook is refused and nothing worse, wherever the damage is", arguments: ["xlsx", "xls", "ods"])
    func damaged(_ form: String) throws {
        let whole = try Data(contentsOf: AnyFormTests.folder.appending(path: "pupils.\(form)"))
        var random = SeededGenerator(seed: 7)
        for _ in 0..<(form == "xls" ? 6 : 150) {
            var bytes = whole
            for _ in 0...random.below(4) { bytes[random.below(bytes.count)] = UInt8(random.below(256)) }
            if random.chance(30) { bytes = bytes.prefix(random.below(bytes.count)) }
            do throws(FileRefused) {
                _ = try Table(try TableFile(bytes, name: "list"), as: [ListedPupil.kind])
            } catch {
                #expect(!error.description.isEmpty)
            }
        }
    }

    @Test("Missing columns are named as people call them; a list without a header is told so")
    func header() throws {
        let missing = #expect(throws: FileRefused.self) { try table("Фамилия;Имя;Номер\nЛосев;Фёдор;1\n") }
        expectEqual(missing?.description, "Columns are missing: «дата рождения».")
        let none = #expect(throws: FileRefused.self) { try table("1;Лосев;Фёдор\n2;Котов;Илья\n") }
        expectEqual(none?.description.contains("20 rows"), true)
        let classes = TableKind("classes", [.init("school", isRequired: true), .init("class", "класс", isRequired: true)])
        let both = [ListedPupil.kind, classes]
        // What asks for more is meant, and a title that holds two words of another list is no header.
        try expectEqual(table("school,class,pupil_number,surname,given_name,birth_date\n", as: both).kind.name, "pupils")
        try expectEqual(table("school,class\ndemo,7Б\n", as: both).kind.name, "classes")
        let alike = TableKind("others", [.init("school", isRequired: true), .init("class", isRequired: true)])
        #expect(throws: FileRefused.self) { try table("school,class\ndemo,7Б\n", as: [classes, alike]) }
    }

    @Test("A value that may mean two things is refused beside its cell, with what to write")
    func values() throws {
        let text = """
            Номер;Фамилия;Имя;Дата рождения;Класс
            412.0;Лосев;Фёдор;03/04/2013;7Б
            7,91612E+10;Котов;Илья;31.02.2013;седьмой

            """
        let rows = try table(text).rows
        expectEqual(rows.map { $0["pupil_number"] }, ["412", "7,91612E+10"])
        expectEqual(rows[0].refusal(of: "birth_date")?.description.contains("month first"), true)
        expectEqual(rows[0]["birth_date"], "03/04/2013")
        expectNil(rows[0].refusal(of: "pupil_number"))
        for column in ["birth_date", "pupil_number", "class"] { #expect(rows[1].refusal(of: column) != nil, "\(column)") }
    }

    @Test("A line with more fields than the header, and a quotation mark that is never closed, are damage and no misread")
    func shifted() throws {
        let shifted = try table("Номер,Фамилия,Имя,Дата рождения\n1,Лосев,Фёдор,Ильич,2013-05-14\n2,Котов,Илья,2013-05-14,\n3,Ли\n")
        expectEqual(shifted.rows.map(\.line), [3])
        expectEqual(shifted.damage.map(\.line), [2, 4])
        expectEqual(shifted.damage.map(\.why.description), ["5 fields where the header has 4", "2 fields where the header has 4"])
        let open = try table("Номер,Фамилия,Имя,Дата рождения\n1,\"Лосев,Фёдор,2013-05-14\n2,Котов,Илья,2013-05-14\n")
        expect(open.rows.isEmpty && open.damage.map(\.line) == [2])
    }

    @Test("A class stands above its pupils, beside the first of them, or beside each; one that is forgotten is not guessed")
    func blocks() throws {
        let above = try table(
            "Номер;Фамилия;Имя;Дата рождения\n7 «Б» класс;;;\n1;Лосев;Фёдор;14.05.2013\n2;Котов;Илья;14.05.2013\nКласс: 8А;;;\n3;Ли;Мэй;14.05.2012\n"
        )
        expectEqual(above.rows.map { $0["class"] }, ["7Б", "7Б", "8А"])
        let beside = try table(
            "Класс;Номер;Фамилия;Имя;Дата рождения\n7Б;1;Лосев;Фёдор;14.05.2013\n;2;Котов;Илья;14.05.2013\n;3;Ли;Мэй;14.05.2013\n")
        expectEqual(beside.rows.map { $0["class"] }, ["7Б", "7Б", "7Б"])
        let forgotten = try table(
            "Класс;Номер;Фамилия;Имя;Дата рождения\n7Б;1;Лосев;Фёдор;14.05.2013\n7Б;2;Котов;Илья;14.05.2013\n;3;Ли;Мэй;14.05.2013\n;4;Ли;Ян;14.05.2013\n"
        )
        expectEqual(forgotten.rows.map { $0["class"] }, ["7Б", "7Б", "", ""])
    }
}
