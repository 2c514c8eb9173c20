import Foundation
import Kernel
import Tables

/// The header of a table that has a row for each subject and a column for each class or grade.
struct HoursHeader: Equatable {
    struct Column: Equatable {
        let index: Int
        /// The classes as ``ListedClasses`` reads them: `5`, `5А`, `5АБ`.
        let name: String
        /// What the header says above it.
        let title: String
        let isOfYear: Bool

        var grade: Substring { name.prefix(while: \.isNumber) }

        /// Whether both columns give hours to one class.
        func overlaps(_ other: Column) -> Bool {
            guard grade == other.grade else { return false }
            let own: Substring = name.dropFirst(grade.count)
            let theirs: Substring = other.name.dropFirst(grade.count)
            if own.isEmpty || theirs.isEmpty || own == theirs { return true }
            return [own, theirs].allSatisfy(HoursHeader.areLetters) && own.contains(where: theirs.contains)
        }
    }

    private static let romans: [String] = ["I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI"]
    private static let subjectTitles: Set<String> = ["предмет", "предметы", "предмета", "предметов", "дисциплина", "дисциплины", "subject"]
    /// The other words of a title that can be nothing but that of the subjects' column.
    private static let titleWords: [String] = ["учебн", "курс", "модул", "класс", "наименован", "назван", "перечень"]
    private static let otherTitles: [(key: String, words: Set<String>)] = [
        ("teacher", ["учитель", "учителя", "фио", "преподаватель", "педагог"]), ("group", ["группа", "подгруппа"]),
        ("rooms", ["кабинет", "кабинеты"]),
    ]
    private static let periods: [String] = ["полугод", "четверт", "триместр", "дн", "недел", "час", "год", "гр", "подгр"]

    let subject: Int
    /// The folded title of the subjects' column.
    let title: String
    /// The columns of the teacher, subgroup and rooms if the table has them, by their keys in the list.
    private(set) var places: [String: Int] = [:]
    private(set) var columns: [Column] = []
    /// The columns of sums and subject areas, which repeat what the others say.
    private(set) var redundant: [Int] = []
    /// The columns that add up a row.
    private(set) var totals: [Int] = []
    private(set) var height: Int = 1

    /// Reads a header of up to four rows that begins in the first of these; nil if it names no class.
    ///
    /// - Parameter current: the header of the table in which the rows stand. Hours look like grades, so a row of it needs more proof.
    init?(_ rows: ArraySlice<Sheet.Row>, below current: HoursHeader?) {
        guard let top = rows.first, !top.cells.isEmpty else { return nil }
        let words: [[String]] = top.cells.prefix(6).map { $0.utf8.count < 300 ? $0.foldedWords : [] }
        let titled: Int? = words.lastIndex { $0.count <= 10 && !Self.subjectTitles.isDisjoint(with: $0) }
        let isBare: Bool =
            titled == nil && ["", "класс", "классы"].contains(top[0].folded) && (1...2).allSatisfy { Self.isCertainClass(top[$0]) }
        guard let place = titled ?? (isBare ? 0 : nil) else { return nil }
        subject = place
        title = top[place].foldedLine
        for (key, titles) in Self.otherTitles {
            places[key] = words.firstIndex { !titles.isDisjoint(with: $0) || $0 == ["ф", "и", "о"] && key == "teacher" }
        }
        redundant = words.indices.filter { words[$0].contains { $0.hasPrefix("област") } }
        let isCertain: Bool = read(rows.prefix(4))
        guard let first = columns.first else { return nil }
        if isCertain || Self.isPlainTitle(top[place]) || title == current?.title { return }
        let grades: [Int] = columns.compactMap { Int($0.name) }
        let rise: Bool = grades.count > 1 && zip(grades, grades.dropFirst()).allSatisfy { $0 < $1 }
        guard current == nil, rise, first.index == place + 1, HoursLabel(title) == .subject else { return nil }
    }

    /// Whether a cell says «Учебные предметы» and nothing that a subject or an area could be called.
    static func isPlainTitle(_ cell: String) -> Bool {
        guard cell.utf8.count < 300 else { return false }
        let words: [String] = cell.foldedWords
        return !subjectTitles.isDisjoint(with: words)
            && words.allSatisfy { word in word == "и" || subjectTitles.contains(word) || titleWords.contains(where: word.hasPrefix) }
    }

    /// Finds the columns of classes, and returns whether one is named as no number of hours could be.
    private mutating func read(_ rows: ArraySlice<Sheet.Row>) -> Bool {
        var names: [Int: String] = [:]
        var titles: [Int: [String]] = [:]
        var isCertain: Bool = false
        for (depth, row) in rows.enumerated() {
            guard ["", "класс", "классы", title].contains(row[subject].foldedLine) || Self.isPlainTitle(row[subject]) else { break }
            // Below the names of the classes, a number is hours.
            let hasHours: Bool = names.contains { column, name in
                !name.contains(".") && row[column] != titles[column]?.last && row[column].first?.isNumber == true
                    && !row[column].contains(where: \.isLetter)
            }
            if hasHours { break }
            for column in row.cells.indices where column > subject && !row[column].isEmpty {
                let cell: String = String(row[column].prefix(200))
                guard cell != titles[column]?.last else { continue }
                titles[column, default: []].append(cell)
                let above: String? = names[column] ?? names[column - 1].map { String($0.prefix(while: \.isNumber)) }
                if let name = Self.className(cell), names[column].map({ $0.contains(".") || name.hasPrefix($0) }) ?? true {
                    names[column] = name
                    isCertain = isCertain || Self.isCertainClass(cell)
                } else if let above, Int(above) != nil, let letters = Self.letters(cell), !Self.namesLevel(row, at: column) {
                    names[column] = above + letters
                    isCertain = true
                } else if ["всего", "итого"].contains(cell.foldedWords.first ?? "") {
                    redundant.append(column)
                    totals.append(column)
                }
            }
            height = depth + 1
        }
        // A grade's name may also stand above the sum of its classes, and above the level of a subject.
        columns = names.sorted { $0.key < $1.key }.filter { index, _ in
            !(titles[index]?.last.map { ["всего", "итого"].contains($0.foldedLine) || $0.folded.hasPrefix("уровень") } ?? false)
        }.map { index, name in
            let own: [String] = titles[index] ?? []
            return Column(
                index: index, name: name, title: own.joined(separator: ", "), isOfYear: own.contains { Self.isOfYear($0.foldedLine) })
        }
        return isCertain
    }

    /// Whether «Б» or «У» below a grade is the basic or the advanced level.
    private static func namesLevel(_ row: Sheet.Row, at column: Int) -> Bool {
        row[column].folded == "у" && row[column - 1].folded == "б" || row[column].folded == "б" && row[column + 1].folded == "у"
    }

    private static func isOfYear(_ title: String) -> Bool {
        title == "год" || (title.contains("в год") || title.contains("за год")) && !title.contains("недел")
    }

    private static func isCertainClass(_ cell: String) -> Bool {
        guard let name = className(cell) else { return false }
        let letters: Substring = name.drop(while: \.isNumber)
        return cell.first?.isNumber != true || cell.folded.contains("кл") || !letters.isEmpty && areLetters(letters)
    }

    /// Whether a text is the letters of parallel classes, in the order of the alphabet.
    static func areLetters(_ text: Substring) -> Bool {
        if text.count == 1 { return text.allSatisfy(\.isLetter) && text != "Ч" }
        return text.allSatisfy { ("А"..."М").contains($0) } && zip(text, text.dropFirst()).allSatisfy { $0 < $1 }
    }

    /// Reads «Б», «а, б, в» or «(абв)».
    private static func letters(_ cell: String) -> String? {
        let text: String = cell.foldedWords.filter { !$0.hasPrefix("кл") }.joined().uppercased()
        return !text.isEmpty && areLetters(text[...]) ? text : nil
    }

    /// Reads «5А», «V», «5-е классы», «5 а, б» or «1 кл. (абвгд)».
    private static func className(_ cell: String) -> String? {
        guard cell.utf8.count < 120 else { return nil }
        var text: String = cell.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let numeral: Substring = text.prefix { "IVXХ".contains($0) }
        if let roman = romans.firstIndex(of: String(numeral).replacing("Х", with: "X")),
            text.dropFirst(numeral.count).prefix(while: \.isLetter).count < 2
        {
            text = "\(roman + 1)" + text.dropFirst(numeral.count)
        }
        let digits: Substring = text.prefix { $0.isASCII && $0.isNumber }
        guard let grade = Int(digits), (1...13).contains(grade) else { return nil }
        let words: [String] = text.dropFirst(digits.count).foldedWords.filter { $0 != "\(grade)" }
        let isCalledClass: Bool = words.contains { $0 == "кл" || $0.hasPrefix("класс") }
        if !isCalledClass, let word = words.first, periods.contains(where: word.hasPrefix) { return nil }
        // «5-й класс» and «5-е классы» have endings, and «5-е класс» a letter.
        if ["й", "ый", "ой", "ий", "х", "ые", "е"].contains(words.first ?? ""), isCalledClass,
            words.first != "е" || words.contains("классы")
        {
            return "\(grade)" + (letters(words.dropFirst().joined(separator: " ")) ?? "")
        }
        let own: [String] = words.filter { $0 != "кл" && !$0.hasPrefix("класс") }.map { word in
            word.hasPrefix(digits) ? String(word.dropFirst(digits.count)) : word
        }
        let letters: String = own.prefix { areLetters($0.uppercased()[...]) }.joined().uppercased()
        if !letters.isEmpty { return ClassName("\(grade)\(letters)")?.compact }
        if let name = ClassName(text.replacing("классы", with: "класс")), !name.letter.hasPrefix("КЛ") { return name.compact }
        return isCalledClass ? "\(grade)" : nil
    }
}
