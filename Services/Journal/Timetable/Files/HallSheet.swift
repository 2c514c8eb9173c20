import Kernel
import Tables

/// A grid cell parsed as a heading: a column's label, a class, an hour, a day, a shift or weeks.
struct HallWords {
    /// The name of a column.
    enum Label: Equatable {
        case hour, day, shift, week, schoolClass, room, teacher
        case subject(group: String?)
    }

    private(set) var label: Label?
    /// The class and the remark after it, if the cell has nothing else: «10 М (медицинский)».
    private(set) var schoolClass: (name: String, remark: String)?
    /// The class that a longer title speaks of.
    private(set) var titledClass: String?
    private(set) var hour: LessonHour?
    private(set) var day: Int?
    private(set) var shift: Int?
    private(set) var weeks: NamedWeeks?
    /// Whether the cell has only a day, shift or week, and no other words.
    private(set) var isPlain = false
    /// Whether the cell contains the word «расписание» (timetable).
    private(set) var isHeading = false

    var isTitle: Bool { day != nil || shift != nil || weeks != nil || titledClass != nil }

    private static let labels: [String: Label] = [
        "урок": .hour, "уроки": .hour, "урока": .hour, "ур": .hour, "номер урока": .hour, "п п": .hour, "время": .hour, "звонки": .hour,
        "время урока": .hour, "начало": .hour, "день": .day, "дни": .day, "день недели": .day, "дни недели": .day, "смена": .shift,
        "неделя": .week, "класс": .schoolClass, "классы": .schoolClass, "предмет": .subject(group: nil), "каб": .room, "кабинет": .room,
        "к": .room, "кабинета": .room, "ауд": .room, "аудитория": .room, "room": .room, "учитель": .teacher, "преподаватель": .teacher,
        "фио учителя": .teacher, "педагог": .teacher, "номер": .hour, "название": .subject(group: nil),
        "название предмета": .subject(group: nil), "название урока": .subject(group: nil),
        "наименование": .subject(group: nil), "учебный предмет": .subject(group: nil),
        "дисциплина": .subject(group: nil), "номер кабинета": .room,
    ]

    init(_ cell: String) {
        guard !cell.isEmpty, cell.utf8.count < 600 else { return }
        hour = LessonHour(cell)
        guard hour == nil else { return }
        let words = cell.foldedWords
        label = cell == "№" || cell == "#" ? .hour : Self.labels[words.joined(separator: " ")]
        if words.count == 2, let number = NamedWeeks.ordinal(words[0]), ["гр", "группа", "подгруппа"].contains(words[1]) {
            label = .subject(group: "\(number) группа")
        }
        guard label == nil else { return }
        schoolClass = Self.schoolClass(cell)
        guard schoolClass == nil else { return }
        (day, weeks) = (WeekdayName.number(among: words), NamedWeeks(among: words))
        let bare = words.filter { $0 != "я" }
        if let at = bare.firstIndex(where: ["смена", "смену", "смены", "см"].contains) {
            shift = (bare.prefix(at).suffix(1) + bare.dropFirst(at + 1).prefix(1)).compactMap(NamedWeeks.ordinal).first { $0 <= 3 }
        }
        isHeading = words.contains("расписание")
        let expected = (day == nil ? 0 : 1) + (shift == nil ? 0 : 2) + (weeks == nil ? 0 : 2)
        isPlain = !cell.contains("(") && (bare.count <= expected || day != nil && words.allSatisfy { $0.count == 1 })
        guard isHeading || words.contains(where: { $0.hasPrefix("класс") }) else { return }
        // «для 8М1» and «для 8М2» are two classes.
        let numbered = cell.split(separator: " ").first { $0.last?.isNumber == true && $0.count(where: \.isLetter) == 1 && $0.count <= 4 }
        titledClass = numbered.flatMap { Self.schoolClass(String($0))?.name } ?? ClassTitle.find(in: cell)?.compact
    }

    private static func schoolClass(_ cell: String) -> (name: String, remark: String)? {
        guard cell.first?.isNumber == true else { return nil }
        let front = cell.prefix { $0 != "(" && !$0.isNewline }
        for end in [front.endIndex] + (front.contains(" гр") ? front.indices.filter { front[$0] == " " }.prefix(1) : []) {
            let text = cell[..<end].split(whereSeparator: \.isWhitespace).joined(separator: " ")
            if end == cell.endIndex, let name = ClassName(text), text == name.compact + " класс" { return (text, "") }
            guard let name = ClassName(text), name.letter.count <= 2, !["ГР", "ПГ", "СМ", "УР", "Й"].contains(name.letter),
                name.letter.first?.isLetter == true || text.lowercased().contains("кл") || name.letter.count == 1 && text.contains(".")
            else { continue }
            return (text, cell[end...].split { $0.isWhitespace || $0 == "(" || $0 == ")" }.joined(separator: " "))
        }
        return nil
    }
}

/// A sheet while it is read as a grid: its cells with what they say, and which of them are used.
final class HallSheet {
    /// The maximum length of a lesson's cell, in bytes.
    static let longestCell = 1000
    static let remark = Sentence("It is a remark beside the name of a class.")

    let sheet: Sheet
    /// The sheet's rows, with the value of each merged range copied into all of its cells.
    let rows: [Sheet.Row]
    var account = CellAccount()
    private(set) var used: Set<Sheet.Place> = []
    private let merges: [Int: [Sheet.Merge]]
    private var known: [String: HallWords] = [:]
    private var sideRows: [Int: Sentence?] = [:]

    init(_ sheet: Sheet) { (self.sheet, rows, merges) = (sheet, sheet.spread.rows, sheet.mergesByRow) }

    /// Returns a cell parsed as a heading; the result is cached.
    /// - Parameter row: an index of ``rows``, as in the other methods.
    func words(_ row: Int, _ column: Int) -> HallWords {
        let cell = rows[row][column]
        if let words = known[cell] { return words }
        let words = HallWords(cell)
        known[cell] = words
        return words
    }

    /// The columns in which a row has a value of its own.
    func filled(_ row: Int) -> [Int] { sheet.rows[row].cells.indices.filter { !sheet.rows[row][$0].isEmpty } }

    func merge(_ row: Int, _ column: Int) -> Sheet.Merge? { merges[row]?.first { $0.columns.contains(column) } }

    /// Returns the position that holds a cell's value: the first cell of its merged range, or the cell itself.
    func origin(_ row: Int, _ column: Int) -> Sheet.Place {
        merge(row, column).map { Sheet.Place(row: $0.rows.lowerBound, column: $0.columns.lowerBound) }
            ?? Sheet.Place(row: rows[row].number, column: column)
    }

    func use(_ row: Int, _ column: Int) { used.insert(origin(row, column)) }

    /// Reports a cell as skipped, with the reason.
    func skip(_ row: Int, _ column: Int, text: String? = nil, why: Sentence) {
        account.skip(row: rows[row].number, of: sheet.name, cells: [text ?? rows[row][column]], why: why)
        use(row, column)
    }

    /// Returns why a whole row has no lessons: it is a total, a signature or a footer. The result is cached.
    private func whyNoLessons(_ row: Int) -> Sentence? {
        if let why = sideRows[row] { return why }
        let cells: [String] = sheet.rows[row].cells
        let first: String = cells.first { !$0.isEmpty } ?? ""
        var why: Sentence?
        // «Учитель: Громова А. И.» below a subject is its teacher, and `1 2 3` may be rooms.
        let namesTeacher: Bool =
            HallWords(String(first.prefix(while: \.isLetter))).label == .teacher
            && !cells.contains { $0.contains("___") }
        if Totals.isLabel(first) {
            why = Sentence("It is a total.")
        } else if !namesTeacher, !rows[row].cells.indices.contains(where: { words(row, $0).hour != nil }) {
            why = SideRow(cells)?.why
        }
        sideRows[row] = .some(why)
        return why
    }

    /// Whether a cell may hold a lesson.
    /// An error, an overlong text or a ditto mark is reported as skipped; a dash is ignored silently.
    func isReadable(_ row: Int, _ column: Int) -> Bool {
        let cell = rows[row][column]
        if let why = whyNoLessons(row) {
            let rest: [Int] = filled(row).filter { !used.contains(origin(row, $0)) }
            account.skip(row: rows[row].number, of: sheet.name, cells: rest.map { rows[row][$0] }, why: why)
            for column in rest { use(row, column) }
        } else if let fault = Sheet.fault(of: cell) {
            skip(row, column, why: fault)
        } else if cell.utf8.count > Self.longestCell {
            skip(row, column, why: Sentence("It is too long for a lesson."))
        } else if HallCell.isDitto(cell) {
            skip(row, column, why: Sentence("The sign for «the same» does not say as what: write the lesson out."))
        } else if HallCell.isBlank(cell) {
            if !cell.isEmpty { use(row, column) }
        } else {
            return true
        }
        return false
    }

    /// Adds a note to ``account`` for each day, shift or week that is taken from a title.
    func explain(_ words: HallWords, _ title: String) {
        let title = String(title.prefix(100))
        if words.day != nil { account.guess(Sentence("The day of the week is taken from «%@».", title)) }
        if words.shift != nil { account.guess(Sentence("The shift is taken from «%@».", title)) }
        if words.weeks != nil { account.guess(Sentence("The week is taken from «%@».", title)) }
    }

    /// Adds a note to ``account`` for each guess that was made in parsing a lesson's cell.
    func explain(_ cell: HallCell, _ text: String, _ row: Int, _ column: Int) {
        if cell.hasGuessedRoom { account.guess(Sentence("The last number of «%@» is read as the room.", text)) }
        if Set(cell.parts.map(\.subject)).count > 1 { account.guess(Sentence("«%@» is read as several subjects.", text)) }
        let rooms = cell.parts.flatMap(\.rooms)
        if cell.parts.count > 1, rooms.count > 1, rooms.last?.count == 1, Set(cell.parts.map(\.subject)).count == 1 {
            let written = rooms.joined(separator: "/")
            account.guess(Sentence("«%@» is read as the rooms of several groups. If it is one room, write it without a slash.", written))
        }
        if cell.hasEmptyHalf {
            account.guess(Sentence("One half of «%@» is empty. If only one group or week has the lesson, write «1 гр» or «чёт».", text))
        }
        for subject in cell.doubtfulSubjects {
            account.guess(Sentence("All of «%@» is read as the subject, though it may name a room, a group or a week.", subject))
        }
        if origin(row, column) != Sheet.Place(row: rows[row].number, column: column) {
            account.guess(Sentence("A merged cell holds for all classes and hours that it covers."))
        }
    }

    /// ``account``, with every cell that the parser did not use reported as skipped.
    var wholeAccount: CellAccount {
        var account = account
        account.skipRest(of: sheet, used: used, why: Sentence("It is neither a lesson nor its class, day or hour."))
        for (row, why) in sheet.damage { account.skip(row: row, of: sheet.name, cells: ["…"], why: why) }
        if sheet.rows.contains(where: \.isHidden) || !sheet.hiddenColumns.isEmpty {
            account.guess(Sentence("The sheet «%@» has hidden rows or columns. They are read too.", sheet.name))
        }
        return account
    }
}
