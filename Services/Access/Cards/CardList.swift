import Foundation
import Kernel
import Tables

/// The tables that Access imports, with the headings that schools give their columns.
enum CardList {
    static let cards = TableKind(
        "cards",
        [
            .init("person_number", "номер", "личный номер", "табельный номер", "номер ученика", value: .number),
            .init("person_name", "ФИО", "фамилия, имя", "ученик", "сотрудник", "владелец", "кому выдана", value: .line),
            .init("class", "класс", value: .className, isBlockwise: true),
            .init(
                "kind", "вид", "вид карты", "носитель",
                value: .word([
                    ("serviceCard", ["сервиснаякарта", "карта"]), ("socialCard", ["социальнаякарта"]),
                    ("universalCard", ["уэк", "универсальнаякарта", "универсальнаяэлектроннаякарта"]),
                    ("bankCard", ["банковскаякарта", "дебетоваякарта", "картабанка"]), ("bracelet", ["браслет"]), ("fob", ["брелок"]),
                ])), .init("number", "карта", "номер карты", "код карты", value: .line, isRequired: true),
        ])
    /// The table that matches a terminal's user numbers to people.
    static let users = TableKind(
        "users",
        [
            .init(
                "user", "номер в терминале", "пользователь", "код пользователя", "номер пользователя", "user id", "pin", value: .number,
                isRequired: true),
            .init("person_number", "личный номер", "табельный номер", "номер ученика", "номер из списков", value: .number),
            .init("person_name", "ФИО", "фамилия, имя", "ученик", "сотрудник", "имя", "name", value: .line),
            .init("class", "класс", value: .className, isBlockwise: true),
        ])
    /// A terminal's stored log, which has no header when the terminal itself has written it.
    static let log = TableKind(
        "terminal-log",
        [
            .init(
                "user", "номер в терминале", "пользователь", "код пользователя", "номер пользователя", "user id", "pin", value: .number,
                isRequired: true),
            .init("time", "дата и время", "время", "когда", "datetime", "date time", value: .line, isRequired: true),
            .init("direction", "направление", "вход/выход", "state", "status", value: .label),
        ])
    /// The column order of a log that the terminal wrote itself: ZKTeco's ATTLOG.
    static let logColumns = ["номер в терминале", "дата и время", "", "направление", "", "", "", "", "", ""]

    /// Reads a list of cards. Numbers whose zeros a spreadsheet has dropped get them back.
    static func read(_ path: String, format: CardFormat = CardFormat()) throws -> NamedRows {
        withZeros(try NamedRows(contentsOfFile: path, as: cards), format: format)
    }

    /// Restores the leading zeros that a spreadsheet dropped from card numbers, unless the format names a notation.
    static func withZeros(_ table: NamedRows, format: CardFormat = CardFormat()) -> NamedRows {
        let table: NamedRows = withWholeNumbers(table)
        guard format.notation == nil else { return table }
        let numbers = table.rows.map { $0["number"] }.filter { !$0.isEmpty }
        guard let length = lostLength(of: numbers) else { return table }
        var padded = table.mapping("number") { $0.isEmpty ? "" : String(repeating: "0", count: max(0, length - $0.count)) + $0 }
        padded.account.guess(Sentence("The numbers have lost their zeros in front: they are filled up to %@ digits.", "\(length)"))
        return padded
    }

    /// Reads `7654321.0` as a whole number. `123.0` may be a series and a number, unless the whole column is written so.
    private static func withWholeNumbers(_ table: NamedRows) -> NamedRows {
        func exceedsSeries(_ number: String) -> Bool { UInt64(NumberSpelling.label(number)) ?? 0 > 0xFFFF }
        let numbers: [String] = table.rows.map { $0["number"] }.filter { !$0.isEmpty }
        let isWholeColumn: Bool = numbers.contains(where: exceedsSeries) && numbers.allSatisfy { NumberSpelling.label($0) != $0 }
        return table.mapping("number") { isWholeColumn || exceedsSeries($0) ? NumberSpelling.label($0) : $0 }
    }

    /// Returns the import report's note that names and classes are skipped in rows that have a person's number.
    static func namesBesideNumbers(in table: NamedRows) -> CellAccount {
        var account = CellAccount()
        let cells = table.rows.lazy.filter { !$0["person_number"].isEmpty }.flatMap { [$0["person_name"], $0["class"]] }
        account.skip(Sentence("Names and classes beside numbers"), cells: cells, why: Sentence("The person is found by the number."))
        return account
    }

    /// Returns the length that card numbers had before a spreadsheet dropped their zeros; nil if it did not.
    ///
    /// Printed numbers all have one length. Numbers of several lengths, none of which begins with a zero, have
    /// therefore lost their zeros. Ten digits are printed where one of them needs more than 24 bits, else eight.
    /// Thirteen are written where most need more than ten.
    static func lostLength(of numbers: [String]) -> Int? {
        let isLost =
            Set(numbers.map(\.count)).count > 1
            && numbers.allSatisfy { $0.count <= 13 && $0.first != "0" && $0.utf8.allSatisfy { (48...57).contains($0) } }
        guard isLost else { return nil }
        let long = numbers.count { $0.count > 10 }
        guard long == 0 else { return long * 2 > numbers.count ? 13 : nil }
        return numbers.contains { (UInt64($0) ?? 0) >= 1 << 24 } ? 10 : 8
    }
}
