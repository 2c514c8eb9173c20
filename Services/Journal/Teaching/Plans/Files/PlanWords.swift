import Kernel
import Tables

/// Parsers for single cells of an imported lesson plan.
enum PlanWords {
    /// The lesson numbers in a cell of the column «№».
    struct Numbers: Sendable, Equatable {
        /// The numbers of the lessons; nil for «1.2» and «12/3», which count within a section.
        let range: ClosedRange<Int>?
        /// Whether a spreadsheet had made a date of «5-6».
        var wasDate = false

        var count: Int { range?.count ?? 1 }
    }

    /// Parses lesson numbers such as «5», «5.», «5-6», «5, 6», «Урок 5», «1.2»; nil for anything else.
    static func numbers(_ cell: String) -> Numbers? {
        guard cell.count <= 40 else { return nil }
        let words = NumberSpelling.label(cell).foldedWords.filter { !["урок", "уроки", "и"].contains($0) }
        let numbers = words.compactMap { Int($0) }
        let months = ["янв", "фев", "мар", "апр", "май", "июн", "июл", "авг", "сен", "окт", "ноя", "дек"]
        var date: [Int]?
        if numbers.count == 3, numbers[0] > 1900 { date = Array(numbers[1...]) }
        if numbers.count == 3, numbers[2] > 1900 { date = Array(numbers[..<2]) }
        if words.count == 2, numbers.count == 1, let month = months.firstIndex(of: words[1]) { date = [numbers[0], month + 1] }
        if let low = date?.min(), let high = date?.max() { return low > 0 && high <= 31 ? Numbers(range: low...high, wasDate: true) : nil }
        guard let first = numbers.first, let last = numbers.last, numbers.count == words.count, numbers.allSatisfy({ $0 < 1000 }) else {
            return nil
        }
        if numbers.count == 1 { return Numbers(range: first...first) }
        let isRange = numbers.count == 2 && cell.contains { "-–—−".contains($0) } && first < last
        let isWithinSection = cell.contains { "/(".contains($0) } || !cell.contains { $0.isWhitespace || ",;-–—−".contains($0) }
        let isList = first < last && numbers == Array(first...last)
        return Numbers(range: !isWithinSection && (isRange || isList) ? first...last : nil)
    }

    /// Parses hours such as «2», «2 ч.», «2 часа», «2,0». The figures in «1+1», or on separate lines, are added up.
    static func hours(_ cell: String) -> Int? {
        guard cell.count <= 40 else { return nil }
        var sum: Int?
        for part in NumberSpelling.quantity(cell).folded.split(whereSeparator: { $0.isNewline || $0 == "+" }) {
            let text = part.filter { !$0.isWhitespace && $0 != "(" && $0 != ")" }
            let digits = text.prefix(while: \.isNumber)
            var unit = text.dropFirst(digits.count)
            if unit.first == "." || unit.first == "," { unit = unit.dropFirst().drop { $0 == "0" } }
            let isUnit = ["", "ч", "ч.", "час", "час.", "часа", "часов", "урок", "урока", "уроков", "h"].contains(unit)
            if digits.isEmpty, isUnit { continue }
            guard isUnit, digits.count <= 3, let hours = Int(digits) else { return nil }
            sum = (sum ?? 0) + hours
        }
        return sum
    }

    static func isRoman(_ word: String) -> Bool { !word.isEmpty && word.count <= 5 && word.allSatisfy("ivx".contains) }

    /// Whether a cell names a section explicitly, like «Раздел 2. …» or «Глава IV». «Модуль числа» is a topic.
    static func namesSection(_ cell: String) -> Bool {
        let words = String(cell.prefix(40)).foldedWords
        guard let first = words.first, words.count > 1 else { return false }
        // «II» and «III» are also typed as the letters that look like them.
        let isCounted = Int(words[1]) != nil || isRoman(words[1]) || first == "раздел" && ["п", "ш"].contains(words[1])
        return isCounted && ["раздел", "глава", "модуль", "блок", "часть", "unit", "module"].contains(first)
            || first == "раздел" && cell.dropFirst(6).drop(while: \.isWhitespace).first.map { ":«\"".contains($0) } == true
    }

    /// Whether a cell without a lesson number reads as a section's title.
    /// That holds for an explicit section, «Тема 3. …», «Введение (4 ч)», and text in capitals.
    static func looksLikeSection(_ cell: String) -> Bool {
        let words = cell.foldedWords
        return namesSection(cell) || titleAndHours(cell).hours != nil
            || words.count > 1 && words[0] == "тема" && (Int(words[1]) != nil || isRoman(words[1]))
            || cell.count(where: \.isUppercase) > 6 && !cell.contains(where: \.isLowercase)
    }

    /// Splits the trailing hours off a title.
    /// «Введение (4 ч)», «Введение — 4 часа» and «Введение. 4 часа.» all give «Введение» and 4.
    static func titleAndHours(_ cell: String) -> (text: String, hours: Int?) {
        let text = cell.oneLine
        if let composed = titleAndComposedHours(text) { return composed }
        guard let last = text.lastIndex(where: \.isNumber), let before = text[..<last].lastIndex(where: { !$0.isNumber }) else {
            return (text, nil)
        }
        let end = text[before...].dropFirst().filter { $0 != "." }
        let title = String(text[...before].reversed().drop { " (-–—,.:".contains($0) }.reversed())
        guard end.folded.contains("ч"), !title.isEmpty, let hours = hours(end) else { return (text, nil) }
        return (title, hours)
    }

    /// Reads hours in several figures: «Наречие 2ч + 1Р.р» has 3, and «Глагол (6 ч, из них 1 к/р)» has 6.
    private static func titleAndComposedHours(_ text: String) -> (text: String, hours: Int?)? {
        guard text.count < 300, text.contains("+") || text.contains("из них") || text.contains("в том числе"),
            let first = text.firstMatch(of: /[ (–—-](\d{1,3}) ?(?:часов|часа|час|ч)(?![а-яё])\.?/),
            var hours = Int(first.output.1)
        else { return nil }
        let title = String(
            text[..<first.range.lowerBound].reversed().drop { " (-–—,.:".contains($0) }.reversed())
        let rest: Substring = text[first.range.upperBound...].drop { " ,;:".contains($0) }
        guard !title.isEmpty else { return nil }
        guard rest.hasPrefix("+") else {
            return ["из них", "в том числе", "("].contains(where: rest.hasPrefix) ? (title, hours) : nil
        }
        for part in rest.split(separator: "+") {
            let figure: Substring = part.drop(while: \.isWhitespace)
            let digits: Substring = figure.prefix(while: \.isNumber)
            guard digits.count <= 2, let more = Int(digits), figure.count <= 16, !figure.contains("мин") else {
                return nil
            }
            hours += more
        }
        return (title, hours)
    }

    /// Whether a cell names a term, like «2 четверть (16 ч)» or «I полугодие».
    static func namesPeriod(_ cell: String) -> Bool {
        let words = titleAndHours(cell).text.foldedWords
        return words.count <= 3 && words.dropFirst().contains { ["четверть", "полугодие", "триместр"].contains($0) }
    }

    /// Whether a cell names school holidays, like «Осенние каникулы» or «Каникулы с 26 октября по 1 ноября».
    /// Topics such as «Мои каникулы» or «Тема 3. Каникулы» do not count.
    static func namesHolidays(_ cell: String) -> Bool {
        let words: [String] = cell.foldedWords.filter { $0.first?.isNumber != true }
        let fillers: Set<String> = ["каникулы", "с", "со", "по", "до", "г", "года", "день", "дня", "дней", "мая"]
        let stems: [String] = [
            "осенн", "зимн", "весенн", "летн", "новогодн", "дополнительн", "январ", "феврал", "март", "апрел", "июн", "август", "октябр",
            "ноябр", "декабр",
        ]
        return words.contains("каникулы") && titleAndHours(cell).hours == nil
            && words.allSatisfy { word in fillers.contains(word) || stems.contains(where: { word.hasPrefix($0) }) }
    }

    /// Returns the minutes in the closing brackets of a homework text: 30 for «п. 1, № 3 (30 мин)».
    static func closingMinutes(_ homework: String) -> Int? {
        guard let bracket = homework.lastIndex(of: "("), String(homework[bracket...]).folded.contains("мин") else { return nil }
        return HomeworkMinutes.read(homework[bracket...].filter { $0 != "(" && $0 != ")" })
    }

    /// Returns the title of the graded work with which a sentence of the topic begins, or nil.
    /// «Дроби. Итоговая контрольная работа» has one; «Анализ контрольной работы» does not.
    static func work(inTopic topic: String) -> String? {
        let kinds: [(words: String, kind: WorkKind)] = [
            ("контрольная работа", .control), ("к р", .control), ("контрольный диктант", .dictation), ("диктант", .dictation),
            ("самостоятельная работа", .independent), ("проверочная работа", .independent), ("лабораторная работа", .laboratory),
            ("практическая работа", .practical),
        ]
        let qualities = ["входн", "итогов", "годов", "полугодов", "стартов", "административн", "промежуточн", "четвертн"]
        for sentence in topic.split(separator: ". ") {
            let words = String(sentence).foldedWords.drop { qualities.contains(where: $0.hasPrefix) }.joined(separator: " ") + " "
            if let found = kinds.first(where: { words.hasPrefix($0.words + " ") }) {
                return found.words.hasPrefix("провер") ? "Проверочная работа" : found.kind.title
            }
        }
        return nil
    }

    /// - Parameter isNumbered: whether the row has a lesson's number.
    static func isTotal(_ cell: String, isNumbered: Bool = false) -> Bool {
        Totals.isLabel(cell) || !isNumbered && worksCounted.contains(String(cell.prefix(20)).foldedWords.first ?? "")
    }

    private static let worksCounted: [String] = ["контрольных", "практических", "лабораторных", "проверочных"]

    /// Whether a total counts works and not lessons: «Всего контрольных работ».
    static func countsWorks(_ label: String) -> Bool {
        let words: [String] = label.foldedWords
        return words.prefix(3).contains(where: worksCounted.contains)
            && !words.prefix(3).contains { $0.hasPrefix("час") }
    }

    /// Whether a total is that of a section or a term: «Итого по разделу», «Всего за 1 четверть».
    static func namesPart(_ label: String) -> Bool {
        let stems: [String] = ["разделу", "теме", "главе", "модулю", "блоку", "четверт", "полугод", "триместр"]
        return label.foldedWords.contains { word in stems.contains(where: word.hasPrefix) }
    }
}
