import Foundation
import Kernel
import Support
import Tables
import Testing

@Suite("Any form of a list") struct AnyFormTests {
    @Test("Whatever people, Windows and spreadsheets make of a list, it says what the clean one says", arguments: 0..<400)
    func disguised(_ seed: Int) throws {
        var random = SeededGenerator(seed: seed)
        let count = 3 + random.below(12)
        let pupils = try (0..<count).map { try ListedPupil(using: &random, number: 400 + $0 * 7) }
        var disguise = Disguise(seed: seed)
        let table = try Table(try disguise.file(of: pupils), as: [ListedPupil.kind])
        // A sign that the old tables lack comes back as its neighbour.
        let read = try table.pupils.map { "\($0)".replacing("\\'", with: "’") }
        expectEqual(read, pupils.map { "\($0)" }, "\(disguise.steps)")
        expectEqual(table.damage, [], "\(disguise.steps)")
    }

    static let folder = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Files")

    @Test("A workbook with a title, merged classes, a hidden row, dates and numbers as numbers", arguments: ["xlsx", "xls", "ods"])
    func workbooks(_ form: String) throws {
        let file = try TableFile(Data(contentsOf: Self.folder.appending(path: "pupils.\(form)")), name: "pupils.\(form)")
        expectEqual(file.form.rawValue, form)
        let table = try Table(file, as: [ListedPupil.kind])
        try expectEqual(
            table.pupils,
            [
                try ListedPupil("000412", "Лосев Фёдор Ильич", "2013-05-14", "7Б"),
                try ListedPupil("000413", "Алиева Лейла Расул кызы", "2013-02-03", "7Б"),
                try ListedPupil("001200", "Ли Мэй", "2012-12-31", "7Б"),
                try ListedPupil("000007", "Ветрова Анна Михайловна", "2014-01-09", "6А"),
                try ListedPupil("000008", "Ёлкин Семён Петрович", "2014-06-15", "6А"),
            ])
        expectEqual(table.rows.map(\.line), [6, 7, 8, 9, 10])
        let notes = table.account.lines.joined(separator: "\n")
        for told in ["Row 12 (", "It is a total", "hidden them: 7", "«Выбывшие»"] { #expect(notes.contains(told), "\(told) in \(notes)") }
    }

    @Test("A list in capitals is read by the right table, too", arguments: ["KOI8-R", "CP866", "CP1251"])
    func capitals(_ table: String) throws {
        let text = "НОМЕР;ФАМИЛИЯ;ИМЯ;ДАТА РОЖДЕНИЯ;КЛАСС\n1;ЩУКИНА;ЗОЯ;14.05.2013;7Б\n"
        let read = try Table(TableFile(Disguise.encoded(text, table), name: "list.csv"), as: [ListedPupil.kind])
        expectEqual(read.rows.map { $0["surname"] }, ["ЩУКИНА"])
    }
}
