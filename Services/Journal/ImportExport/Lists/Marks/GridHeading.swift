import Kernel

/// What the title of a column of marks says: a day, or the part of the year whose results stand below it.
enum GridHeading: Hashable, Sendable {
    case day(Day)
    /// A day without its year.
    case dayOfMonth(Int, month: Int)
    /// The unit is the first letter of «четверть», «триместр» or «полугодие»; nil where the title names none.
    case part(ResultPart, unit: Character?)

    private static let months: [String] = [
        "январь", "февраль", "март", "апрель", "май", "июнь", "июль", "август", "сентябрь", "октябрь", "ноябрь",
        "декабрь",
    ]
    private static let ordinals: [String: Int] = [
        "i": 1, "ii": 2, "iii": 3, "iv": 4, "v": 5, "vi": 6, "первая": 1, "первое": 1, "первый": 1, "вторая": 2,
        "второе": 2, "второй": 2, "третья": 3, "третий": 3, "четвертая": 4,
    ]
    private static let weekdays: Set<[String]> = Set(WeekdayName.all.flatMap { [[$0.shortRussian.folded], [$0.russian.folded]] })
    private static let fillers: Set<String> = ["я", "й", "е", "ая", "ое", "ий", "ой", "ый", "за", "оценка", "отметка"]
    private static let finals: Set<String> = ["итог", "итоги", "итоговая", "итоговые"]

    var isPart: Bool { if case .part = self { true } else { false } }

    /// Reads `01.12.2026`, «Вт 01.12», «1 дек», «2 четверть», «Итог за I полугодие», «Год».
    init?(_ cell: String) {
        guard (3..<80).contains(cell.utf8.count) else { return nil }
        guard let heading = Self.day(cell) ?? Self.part(cell) else { return nil }
        self = heading
    }

    /// Returns the day, with the year that a school year gives it; nil for a part, and for a day that the year lacks.
    func day(inYear year: Int) -> Day? {
        switch self {
        case .day(let day): day
        case .dayOfMonth(let day, let month): Day(year: month >= 7 ? year : year + 1, month: month, day: day)
        case .part: nil
        }
    }

    /// Whether a word names a day of the week. «С/р» does not.
    static func isWeekday(_ word: String) -> Bool { weekdays.contains(word.foldedWords) }

    private static func day(_ cell: String) -> GridHeading? {
        guard cell.contains(where: \.isNumber) else { return nil }
        let words: [Substring] = cell.split { $0.isWhitespace || ",()".contains($0) }.filter { !isWeekday(String($0)) }
        let text: String = words.joined(separator: " ")
        if let written = try? WrittenDay(text) { return .day(written.day) }
        let numbers: [String] = text.foldedWords
        guard numbers.count == 2, !text.contains(":"), let day = Int(numbers[0]) else { return nil }
        let named: Int? = numbers[1] == "мая" ? 5 : month(numbers[1]) ?? month(String(numbers[1].dropLast()))
        guard let month = words.count == 1 ? Int(numbers[1]) ?? named : named, (1...12).contains(month),
            (1...31).contains(day), Day(year: 2000, month: month, day: day) != nil
        else { return nil }
        return .dayOfMonth(day, month: month)
    }

    private static func month(_ word: String) -> Int? {
        word.count < 3 ? nil : months.firstIndex { $0.hasPrefix(word) }.map { $0 + 1 }
    }

    /// Returns the one month that a text names, with its year if it has one: «Декабрь», «дек. 2026», `2026-12-01`.
    static func month(in text: String) -> (month: Int, year: Int?)? {
        guard (3..<300).contains(text.utf8.count) else { return nil }
        if let day = Day(text) { return day.day == 1 ? (day.month, day.year) : nil }
        let words: [String] = text.foldedWords
        let places: [Int] = words.indices.filter { month(words[$0]) != nil }
        guard places.count == 1, let month = month(words[places[0]]) else { return nil }
        let after: [Int] = words.dropFirst(places[0] + 1).prefix(2).compactMap { Int($0) }
        return (month, after.count == 1 && (2000...2100).contains(after[0]) ? after[0] : nil)
    }

    /// Whether a title names a month and nothing else.
    static func isMonth(_ title: String) -> Bool {
        month(in: title) != nil && title.foldedWords.count { $0.count > 1 && Int($0) == nil } <= 1
    }

    /// Returns the number of a period that stands alone: `2`, `II`.
    static func ordinal(_ word: String) -> Int? {
        (Int(word) ?? ordinals[word.folded]).flatMap { (1...6).contains($0) ? $0 : nil }
    }

    private static func unit(_ word: String) -> Character?? {
        if "период".hasPrefix(word), word.count > 1 { return .some(nil) }
        let isUnit: Bool = ["четверть", "триместр", "полугодие"].contains { $0.hasPrefix(word.prefix(7)) }
        return isUnit && ordinals[word] == nil ? .some(word.first) : nil
    }

    /// The words of a text, with «1ч» as two and without the endings of ordinals.
    private static func words(_ text: String) -> [String] {
        text.foldedWords.flatMap { word -> [String] in
            let digits: Substring = word.prefix(while: \.isNumber)
            return [digits, word.dropFirst(digits.count)].filter { !$0.isEmpty }.map(String.init)
        }.filter { !fillers.contains($0) }
    }

    private static func part(_ cell: String) -> GridHeading? {
        let all: [String] = words(cell)
        let words: [String] = all.filter { !finals.contains($0) }
        if words.isEmpty { return all.isEmpty ? nil : .part(.final, unit: nil) }
        if words.count == 1, ["год", "годовая", "года"].contains(words[0]) { return .part(.year, unit: nil) }
        if words.count == 1, words[0].hasPrefix("экз") { return .part(.exam, unit: nil) }
        guard words.count == 2 else { return nil }
        return period(words[0], words[1]) ?? period(words[1], words[0])
    }

    private static func period(_ number: String, _ word: String) -> GridHeading? {
        guard let number = ordinal(number), let unit = unit(word) else { return nil }
        return .part(.period(number), unit: unit)
    }

    /// Returns the one part that a title names: «Итоги 1 четверти», «Годовые оценки».
    static func part(in title: String) -> GridHeading? {
        let words: [String] = words(title)
        let periods: Set<GridHeading> = Set(
            zip(words, words.dropFirst()).compactMap { $1.count > 2 ? period($0, $1) : nil })
        if !periods.isEmpty { return periods.count == 1 ? periods.first : nil }
        let isOfYear: Bool = words.contains { $0.hasPrefix("годов") } || title.foldedLine.contains("за год")
        return isOfYear ? .part(.year, unit: nil) : nil
    }

    /// Returns the year in which a title's school year begins: 2026 for «2026/27» and «2026–2027 учебный год».
    static func schoolYear(in title: String) -> Int? {
        let numbers: [Int] = words(title).map { Int($0) ?? 0 }
        return zip(numbers, numbers.dropFirst()).first {
            (2000...2100).contains($0) && ($1 == $0 + 1 || $1 == ($0 + 1) % 100)
        }?.0
    }
}
