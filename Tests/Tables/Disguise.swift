import Foundation
import Kernel
import Spreadsheet
import Support
import Tables

/// The same list as one of the many files that people, Windows and spreadsheets make of it.
struct Disguise {
    private var random: SeededGenerator
    /// What was done to it, for a test that fails.
    private(set) var steps: [String] = []

    init(seed: Int) { random = SeededGenerator(seed: seed) }

    private mutating func one<T>(of all: [T]) -> T { all[random.below(all.count)] }

    private var encoding = ""

    mutating func file(of pupils: [ListedPupil]) throws -> TableFile {
        let isWhole = random.chance(40)
        let names =
            isWhole
            ? [one(of: ["ФИО", "Фамилия Имя Отчество", "Ф.И.О.", "full_name"])]
            : [one(of: ["Фамилия", "surname"]), one(of: ["Имя", "given_name"]), "Отчество"]
        var header =
            ["№ п/п", one(of: ["Номер", "pupil_number", "Pupil Number", "Номер личного дела"])] + names
            + [
                "Пол", one(of: ["Дата рождения", "Рождения дата", "Д.р.", "birth_date", "Дата рождения (дд.мм.гггг)"]),
                one(of: ["Класс", "class"]), "Примечание",
            ]
        if random.chance(30) { header = header.map { $0.uppercased() } }
        encoding = one(of: ["utf8", "mark", "decomposed", "utf16", "utf16le", "utf16be", "1251", "koi8", "dos"])
        // The oldest tables have no «».
        let day = random.below(6)
        let schoolClass = random.below(["koi8", "dos"].contains(encoding) ? 4 : 6)
        let gender = random.below(3)
        steps += ["header \(header)", "day \(day)", "class \(schoolClass)"]
        var rows = pupils.enumerated().map { index, pupil in
            ["\(index + 1)", pupil.number]
                + (isWhole ? [pupil.name.full] : [pupil.name.surname, pupil.name.given, pupil.name.patronymic ?? ""])
                + [Self.write(pupil.isGirl, gender), Self.write(pupil.birthDate, day), Self.write(pupil.className, schoolClass), ""]
        }
        if random.chance(30) { rows.insert(header.indices.map { "\($0 + 1)" }, at: 0) }
        if random.chance(40) { rows.append(["", "Итого: \(pupils.count) чел."] + header.dropFirst(2).map { _ in "" }) }
        if random.chance(40) {
            let signature: [String] = one(of: [["Директор", "", "Зуева А.А."], ["", "Заказчик:", ""], ["", "", "Секретарь"]])
            steps.append("signature \(signature)")
            rows.append(signature + header.dropFirst(3).map { _ in "" })
        }
        if random.chance(25) {
            steps.append("XLSX")
            let book = Spreadsheet(
                name: "Список", heading: "Список обучающихся", facts: [("на дату", .text("1 сентября"))],
                table: DataTable(
                    columns: header.map { TableColumn($0) }, rows: rows.map { TableRow($0.map(TableCell.text)) }))
            return try TableFile(try book.xlsx(), name: "list.xlsx")
        }
        var lines = [header] + rows
        if random.chance(40) { lines.insert(contentsOf: [["Список обучающихся, 2026/27"], [""]], at: 0) }
        if random.chance(30) { lines.insert(header.map { _ in "" }, at: lines.count - 1) }
        return try TableFile(text(lines), name: "list.csv")
    }

    private mutating func text(_ rows: [[String]]) -> Data {
        let separator = one(of: [",", ";", "\t", "|"])
        let end = one(of: ["\n", "\r\n", "\r"])
        let quotesAll = random.chance(20)
        var text = rows.map { row in
            row.map { cell in
                let needsQuotes = quotesAll || cell.contains { "\"\n\r".contains($0) } || cell.contains(separator)
                return needsQuotes ? "\"\(cell.replacing("\"", with: "\"\""))\"" : cell
            }.joined(separator: separator)
        }.joined(separator: end)
        if random.chance(70) { text += end }
        if random.chance(20) { text = "sep=\(separator)\(end)" + text }
        steps += ["separator \(separator.debugDescription)", "end \(end.debugDescription)", encoding]
        // Old tables have no such sign, and whoever types there writes another.
        let plain = text.replacing("’", with: "'")
        switch encoding {
        case "mark": return Data([0xEF, 0xBB, 0xBF]) + Data(text.utf8)
        case "decomposed": return Data(text.decomposedStringWithCanonicalMapping.utf8)
        case "utf16": return Data([0xFF, 0xFE]) + Data(text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] })
        case "utf16le": return Data(text.utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] })
        case "utf16be": return Data([0xFE, 0xFF]) + Data(text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 255)] })
        case "1251": return plain.data(using: .windowsCP1251) ?? Data()
        case "koi8": return Self.encoded(plain.replacing("№", with: "N"), "KOI8-R")
        case "dos": return Self.encoded(plain, "CP866")
        default: return Data(text.utf8)
        }
    }

    /// By the tables of iconv, which are not ours.
    static func encoded(_ text: String, _ table: String) -> Data {
        guard let converter = iconv_open(table, "UTF-8"), Int(bitPattern: converter) != -1 else { return Data() }
        defer { iconv_close(converter) }
        var source = Array(text.utf8CString.dropLast())
        var target = [CChar](repeating: 0, count: source.count + 1)
        var left = source.count
        var room = target.count
        let done = source.withUnsafeMutableBufferPointer { source in
            target.withUnsafeMutableBufferPointer { target in
                var from = source.baseAddress
                var to = target.baseAddress
                return iconv(converter, &from, &left, &to, &room)
            }
        }
        return done == -1 || left > 0 ? Data() : Data(target.prefix(target.count - room).map { UInt8(bitPattern: $0) })
    }

    private static func write(_ isGirl: Bool, _ way: Int) -> String {
        [["ж", "м"], ["Женский", "Мужской"], ["девочка", "мальчик"]][way][isGirl ? 0 : 1]
    }

    private static func write(_ day: Day, _ way: Int) -> String {
        let two = { (number: Int) in number < 10 ? "0\(number)" : "\(number)" }
        switch way {
        case 0: return day.iso
        case 1: return "\(two(day.day)).\(two(day.month)).\(day.year)"
        case 2: return "\(day.day).\(day.month).\(two(day.year % 100))"
        case 3: return "\(day.daysSince1970 + 25_569)"
        case 4: return "\(day.iso) 00:00:00"
        default: return "\(two(day.day)).\(two(day.month)).\(day.year) г."
        }
    }

    private static func write(_ name: ClassName, _ way: Int) -> String {
        let grade = "\(name.grade)"
        let letter = name.letter
        return [
            grade + letter, "\(grade)-\(letter)", "\(grade) \"\(letter)\"", "\(grade)\(letter.lowercased()) класс",
            "\(grade)\u{a0}«\(letter)»",
            "\(grade) \(letter.lowercased())",
        ][way]
    }
}
