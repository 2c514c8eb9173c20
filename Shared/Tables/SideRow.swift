import Kernel

/// A row that stands among a list's rows and is none of them, told by its words alone. Totals are ``StatedTotal``.
public enum SideRow: Sendable, Equatable {
    /// `1 2 3 4`, as forms have it below their header.
    case numbering
    /// «Классный руководитель Громова А.И.», «М.П.», a line to sign on.
    case signature
    /// «Страница 1 из 2», «Дата формирования: 12.01.2027», a footnote.
    case footer
    /// «Раздел 2. Дроби (12 ч)». Only ``init(section:)`` finds it, since a lesson plan keeps its sections.
    case section

    /// Returns nil for a row that may be data.
    public init?(_ cells: [String]) {
        let filled: [String] = cells.filter { !$0.isEmpty }
        if filled.count >= 3, Self.countsColumns(filled) {
            self = .numbering
            return
        }
        guard let first = filled.first, filled.count <= 8, first.unicodeScalars.first?.properties.numericType == nil
        else { return nil }
        let opening: String = String(first.prefix(40).drop { !$0.isLetter }.prefix(while: \.isLetter)).folded
        guard Self.openings.contains(opening) || first.unicodeScalars.first?.properties.isAlphabetic == false else {
            return nil
        }
        let text: String = filled.map { $0.prefix(300) }.joined(separator: " ")
        guard !text.contains("?") else { return nil }
        if Self.isFooter(text, cells: filled.count) {
            self = .footer
        } else if Self.isSignature(text, cells: filled) {
            self = .signature
        } else {
            return nil
        }
    }

    /// Reads the heading of a section, alone in its row or with its hours beside it.
    public init?(section cells: [String]) {
        let filled: [String] = cells.filter { !$0.isEmpty }
        guard let text = filled.first, filled.count <= 2, text.utf8.count < 400 else { return nil }
        let isCalledSo: Bool = ["Раздел ", "РАЗДЕЛ ", "Модуль ", "Блок ", "Глава "].contains(where: text.hasPrefix)
        guard isCalledSo || filled.count == 1 && text.contains(where: \.isNumber) else { return nil }
        let words: [String] = ClassTitle.words(text.folded)
        guard words.count > 1, filled.count == 1 || Totals.number(in: filled[1]) != nil else { return nil }
        let isNumbered: Bool = Int(words[1]) != nil || words[1].allSatisfy("ivx".contains)
        let endsInHours: Bool = ["ч", "час", "часа", "часов"].contains(words[words.count - 1])
        guard isCalledSo && isNumbered || endsInHours && text.contains(/\S\s*(?:\(|\s[-–—])\s*\d+\s*ч[а-я]*\.?\)?$/) else {
            return nil
        }
        self = .section
    }

    /// The reason for the account.
    public var why: Sentence {
        switch self {
        case .numbering: Sentence("It only counts the columns.")
        case .signature: Sentence("It is a signature.")
        case .footer: Sentence("It is a note below the list.")
        case .section: Sentence("It is the heading of a section.")
        }
    }

    /// Beginnings that are nobody's name.
    private static let phrases: [String] = [
        "классный руководитель", "кл руководитель", "кл рук", "директор школы", "заместитель директора", "зам директора",
        "и о директора", "социальный педагог", "соц педагог", "список составил", "список составила", "главный бухгалтер",
        "гл бухгалтер", "зав производством", "заведующий производством", "заведующая производством", "зав библиотекой",
        "зав столовой", "ответственный за питание", "ответственная за питание", "руководитель мо", "руководитель шмо",
    ]
    /// Words that begin a signature but could be surnames or titles, so they count only with initials, a colon or a line.
    private static let posts: Set<String> = [
        "директор", "завуч", "секретарь", "руководитель", "исполнитель", "исп", "ответственный", "ответственная",
        "составил", "составила", "составитель", "проверил", "проверила", "сдал", "сдала", "принял", "приняла", "учитель",
        "преподаватель", "педагог", "библиотекарь", "бухгалтер", "кассир", "повар", "шеф", "калькулятор", "медсестра",
        "заведующий", "заведующая", "зав", "заместитель", "зам", "председатель", "подпись", "дата",
    ]
    /// What stands alone at a signature.
    private static let stamps: Set<String> = [
        "м", "п", "мп", "подпись", "подписи", "расшифровка", "утверждаю", "согласовано", "рассмотрено",
    ]
    private static let notes: [String] = [
        "дата формирования", "дата печати", "дата выгрузки", "дата составления", "дата создания отчета", "сформировано",
        "сформирован", "отчет сформирован", "документ сформирован", "список сформирован", "выгружено", "распечатано",
        "напечатано", "по состоянию на", "состояние на", "данные на",
    ]
    private static let openings: Set<String> = posts.union(stamps)
        .union((phrases + notes).map { String($0.prefix { $0 != " " }) })
        .union(["стр", "страница", "лист", "page", "примечание", "примечания", "продолжение", "окончание"])

    /// Whether cells count from 1, perhaps after columns that are lettered: `А Б 1 2 3`.
    static func countsColumns(_ filled: [String]) -> Bool {
        let numbers: ArraySlice<String> = filled.dropFirst(zip(filled, ["А", "Б", "В"]).prefix { $0 == $1 }.count)
        return numbers.count >= 2
            && zip(numbers, 1...).allSatisfy { cell, number in
                cell.utf8.count <= 10 && ["\(number)", "\(number).", "(\(number))", "гр. \(number)"].contains(cell)
            }
    }

    /// Whether a text is nothing but the post of somebody who signs.
    static func isPost(_ text: String) -> Bool {
        let line: String = text.foldedWords.joined(separator: " ")
        return !text.contains("?") && (posts.contains(line) || phrases.contains(line))
    }

    static func hasLine(_ text: String) -> Bool { text.contains("___") }

    /// Whether a text has «А.И.» or «А. И.».
    static func hasInitials(_ text: String) -> Bool { text.contains(/\p{Lu}\.\s?\p{Lu}(?:\.|$)/) }

    private static func isPhone(_ cell: String) -> Bool {
        !cell.contains(where: \.isLetter) && cell.count(where: \.isNumber) >= 10
    }

    private static func isFooter(_ text: String, cells: Int) -> Bool {
        let words: [String] = text.foldedWords
        guard let first = words.first, cells <= 3 else { return false }
        let line: String = words.joined(separator: " ") + " "
        if notes.contains(where: { line.hasPrefix($0 + " ") }) { return text.contains(where: \.isNumber) }
        if ["продолжение таблицы ", "окончание таблицы "].contains(where: line.hasPrefix) { return words.count <= 4 }
        if ["примечание", "примечания"].contains(first) { return text.drop(while: \.isLetter).first == ":" }
        guard cells == 1 else { return false }
        if ["стр", "страница", "лист", "page"].contains(first) {
            return words.count > 1 && words.dropFirst().allSatisfy { Int($0) != nil || $0 == "из" || $0 == "of" }
        }
        return text.hasPrefix("*") && words.count > 2 && text.first(where: \.isLetter)?.isLowercase == true
    }

    private static func isSignature(_ text: String, cells: [String]) -> Bool {
        // A row with a birthday or a phone of its own is somebody's.
        let isDated: Bool = text.folded.hasPrefix("дата")
        for cell in cells where !hasLine(text) && !isDated {
            if cell.contains("@") || isPhone(cell) || (try? WrittenDay(cell)) != nil { return false }
        }
        let words: [String] = text.foldedWords
        guard let first = words.first else { return hasLine(text) }
        guard words.count <= 16 else { return false }
        if words.allSatisfy(stamps.contains), words.count > 1 || first.count > 1 { return true }
        let line: String = words.joined(separator: " ") + " "
        if phrases.contains(where: { line.hasPrefix($0 + " ") }) { return true }
        let isPost: Bool = posts.contains(first) || stamps.contains(first) && first.count > 2
        guard hasLine(text) else {
            if isDated { return text.dropFirst(4).first == ":" }
            return isPost && (hasInitials(text) || text.drop(while: \.isLetter).first == ":")
        }
        // A gap in a sentence is followed by more of the sentence.
        let after: [String] = ClassTitle.words(String(text.reversed().prefix { $0 != "_" }.reversed()))
        let endsInName: Bool = after.allSatisfy { word in
            word.first?.isLowercase != true || stamps.contains(word) || ["г", "года", "дата"].contains(word)
        }
        let isBlankDay: Bool = text.hasPrefix("«_") || text.hasPrefix("\"_")
        return endsInName && (isPost || isBlankDay || text.hasPrefix("_") && (hasInitials(text) || words.count == 1))
    }
}
