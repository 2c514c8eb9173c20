import Kernel
import Tables

/// What the title of a row says that its hours are.
enum HoursLabel: Equatable {
    case subject
    /// A sum of rows above it.
    case total
    /// A limit, a number of weeks or another figure that is not compared.
    case note
    /// The heading of the subjects that every school teaches.
    case obligatory
    /// The heading of the hours that the school fills itself.
    case ownPart
    /// Hours whose subjects are still to be chosen: «Курсы по выбору».
    case unnamed
    case extracurricular

    /// The title under which a list gives the hours that have no subject yet.
    static let remainder: String = "Часть, формируемая участниками образовательных отношений"

    private static let notes: [String] = [
        "максимальн", "минимальн", "предельн", "рекомендуем", "количество", "кол во", "учебные недели", "учебных недель",
        "в том числе", "из них", "продолжительность",
    ]
    /// The beginnings of the words that name no particular subject.
    private static let general: [String] = [
        "учебн", "предмет", "курс", "модул", "заняти", "обязательн", "электив", "факультатив", "выбор", "обучающ", "учащ", "дополнительн",
        "резерв", "час", "наименован", "групп", "индивидуальн",
    ]

    /// Whether a title that is read as a subject's sounds like unnamed hours: «Часы по выбору школы».
    static func isVague(_ title: String) -> Bool {
        let words: [String] = title.foldedWords
        guard let first = words.first, first == "по" || general.contains(where: first.hasPrefix) else { return false }
        return words.contains { $0 == "часы" || $0.hasPrefix("выбор") || $0.hasPrefix("резерв") }
    }

    /// Reads a row of a list. An «Элективный курс» that has a teacher or a subgroup is a subject.
    init(of row: Table.Row) {
        let label: HoursLabel = HoursLabel(row["subject"])
        let isTaught: Bool = !row["teacher"].isEmpty || !row["group"].isEmpty
        self = isTaught && [.unnamed, .extracurricular].contains(label) ? .subject : label
    }

    init(_ title: String) {
        let words: [String] = Array(String(title.prefix(300)).foldedWords.drop { $0.allSatisfy { $0.isNumber || "iv".contains($0) } })
        let line: String = words.joined(separator: " ")
        func has(_ stems: String...) -> Bool { words.contains { word in stems.contains(where: word.hasPrefix) } }
        let isPart: Bool = words.contains("часть") || words.contains("компонент")
        if ["количество часов в неделю", "кол во часов в неделю"].contains(line) {
            self = .total
        } else if Self.notes.contains(where: line.hasPrefix) || has("финансировани") {
            self = .note
        } else if ["итого", "итог", "всего"].contains(words.first ?? "") || Totals.isLabel(title) {
            self = .total
        } else if has("нагрузк") {
            // A load is the class's total, unless it is a limit, a year's, or that of a week of so many days.
            let isLimit: Bool = has("максимальн", "минимальн", "предельн", "допустим", "рекоменд", "норм", "санпин")
            self = isLimit || has("год") || line.contains("дневн") ? .note : .total
        } else if words.first == "недельная" {
            self = .note
        } else if isPart, words.first == "часть" || has("формируем", "вариатив", "школьн", "региональн", "образовательн") {
            self = .ownPart
        } else if isPart, has("обязательн", "инвариант", "федеральн") {
            self = .obligatory
        } else if has("внеуроч"), words.prefix(3).contains(where: { $0.hasPrefix("внеуроч") }), !title.contains(/\S\s*\(внеуроч/) {
            self = .extracurricular
        } else if has("выбор", "электив", "факультатив", "резерв"),
            words.allSatisfy({ word in ["по", "и"].contains(word) || Self.general.contains(where: word.hasPrefix) })
        {
            self = .unnamed
        } else {
            self = .subject
        }
    }
}
