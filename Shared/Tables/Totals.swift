public import Foundation
import Glibc
import Kernel

/// The words with which lists sum up their rows.
public enum Totals {
    /// The beginnings of the words for people and records.
    private static let records: [String] = people + ["платеж", "операц", "запис", "строк", "наимен", "позиц"]
    private static let people: [String] = ["чел", "учащ", "учени", "обуч", "воспитан", "дет", "сотрудн", "работник"]
    /// The beginnings of the words for what a column adds up to.
    static let amounts: [String] = ["экз", "шт", "руб", "коп", "сумм", "стоим", "балл", "час", "оплат"]
    /// The beginnings of the words that may follow «Всего» in a total.
    private static let counted: [String] =
        records + amounts + [
            "день", "дня", "дней", "недел", "месяц", "период", "завтрак", "обед", "полдник", "ужин", "прием", "смен",
            "класс", "школ", "спис", "учебн", "книг", "блюд", "мальчик", "девоч", "реестр", "раздел", "страниц", "карт",
            "вопрос", "урок", "заняти", "тем", "год", "четверт", "полугод", "триместр", "курс", "програм", "план",
            "предмет", "модул", "глав", "работ", "колич", "кол", "во", "льгот", "категор", "групп", "параллел", "фонд",
        ]
    private static let links: Set<String> = ["за", "по", "на", "из", "них", "для"]
    /// Endings of what is counted and of what was done with it: «Всего читателей», «Всего выдано».
    private static let endings: [String] = ["ов", "ев", "ей", "ий", "ых", "их", "ихся", "ано", "ено", "ято", "ыто"]
    private static let parts: [String] = ["в том числе ", "в т ч ", "из них ", "среднее значение ", "в среднем за "]

    /// Whether a cell says «Итого за день», «Всего часов», «Общее количество: 25» or «из них девочек».
    ///
    /// «Всего один день» is a book, and «Итоги года» a topic.
    public static func isLabel(_ cell: String) -> Bool {
        guard cell.utf8.count < 300, mayBeLabel(cell), !cell.contains("?") else { return false }
        let words: [String] = ClassTitle.words(cell.folded)
        guard let first = words.first else { return false }
        let rest: [String] = Array(words.dropFirst())
        if first == "итого" || isPart(cell) { return true }
        let hasColon: Bool = cell.drop { !$0.isLetter }.drop(while: \.isLetter).first == ":"
        switch first {
        case "всего": return hasColon || rest.allSatisfy(isKnown) || namesWhatIsCounted(rest, in: cell)
        case "итог", "подытог", "total", "subtotal", "суммарно":
            return hasColon || rest.allSatisfy(isKnown) && !(rest.first.map(isCounted) ?? false)
        case "общее", "общая", "общий", "итоговое", "итоговая", "суммарное", "промежуточный", "grand":
            let nouns: [String] = ["количество", "кол", "число", "сумма", "стоимость", "итог", "объем", "total"]
            return nouns.contains(rest.first ?? "") && rest.dropFirst().allSatisfy(isKnown)
        case "количество", "кол", "число", "сумма":
            let isStated: Bool = cell.contains(":") || rest.contains { Int($0) != nil } && rest.contains(where: isCounted)
            return rest.allSatisfy(isKnown) && (isStated || countsRecords(cell))
        default:
            // «Часов всего», «7Б: итого».
            return words.contains { $0 == "итого" || $0 == "всего" }
                && words.allSatisfy { $0 == "итого" || $0 == "всего" || isKnown($0) }
        }
    }

    /// Whether a label speaks of some of the rows or of their average, and so cannot be compared with all of them.
    public static func isPart(_ cell: String) -> Bool {
        let words: [String] = ClassTitle.words(cell.folded)
        let line: String = words.joined(separator: " ") + " "
        if parts.contains(where: line.hasPrefix) { return words.count <= 8 }
        let sexes: [String] = ["мальчиков", "девочек", "юношей", "девушек"]
        let named: [String] = words.filter { Int($0) == nil && $0 != "всего" && $0 != "итого" && $0 != "чел" }
        return !named.isEmpty && named.allSatisfy(sexes.contains)
    }

    /// A quick look that spares most cells of a long list the splitting into words.
    private static func mayBeLabel(_ cell: String) -> Bool {
        let start: String = String(String.UnicodeScalarView(cell.unicodeScalars.prefix(3))).lowercased()
        return starts.contains(start) || middles.contains { strstr(cell, $0) != nil }
    }

    private static let middles: [String] = ["того", "ТОГО", "сего", "СЕГО"]
    private static let starts: Set<String> = [
        "ито", "под", "tot", "sub", "gra", "сум", "общ", "про", "кол", "чис", "в т", "из ", "сре", "в с", "мал", "дев", "юно",
    ]

    /// Whether a label counts people or records: «Всего учащихся».
    static func countsRecords(_ label: String) -> Bool {
        label.foldedWords.contains { word in records.contains(where: word.hasPrefix) }
    }

    static func countsPeople(_ label: String) -> Bool {
        label.foldedWords.contains { word in people.contains(where: word.hasPrefix) }
    }

    private static func isCounted(_ word: String) -> Bool { counted.contains(where: word.hasPrefix) }

    private static func isKnown(_ word: String) -> Bool {
        word.count == 1 || word.allSatisfy(\.isNumber) || links.contains(word) || isCounted(word)
            || word.allSatisfy("ivx".contains)
    }

    /// Whether the words after «Всего» begin with what is counted, and are no sentence of a story or a sum to solve.
    private static func namesWhatIsCounted(_ words: [String], in cell: String) -> Bool {
        guard words.count <= 9, words.first.flatMap({ Int($0) }) == nil,
            let noun = words.first(where: { $0.count > 1 && !links.contains($0) })
        else { return false }
        let isStory: Bool = cell.split(separator: ". ").dropFirst().contains { $0.first?.isUppercase == true }
        let hasEnding: Bool = noun.count > 4 && endings.contains(where: noun.hasSuffix)
        return !isStory && (isCounted(noun) || hasEnding || words.first == "по")
    }

    /// A cell's number: `1 250,50`, `68 ч`, `25 чел.`; nil where it holds anything else, or more than a list adds up to.
    public static func number(in cell: String) -> Decimal? {
        guard cell.utf8.count < 60 else { return nil }
        let digits: Substring = cell.prefix { !$0.isLetter && $0 != "₽" }
        guard ClassTitle.words(cell.dropFirst(digits.count).lowercased()).allSatisfy({ $0 == "ч" || isUnit($0) }) else {
            return nil
        }
        let bare: String = digits.filter { !$0.isWhitespace }.replacing(",", with: ".")
        let halves: [Substring] = bare.dropFirst(bare.hasPrefix("-") ? 1 : 0)
            .split(separator: ".", omittingEmptySubsequences: false)
        guard halves.count <= 2, halves[0].count <= 12,
            halves.allSatisfy({ !$0.isEmpty && $0.count <= 20 && $0.utf8.allSatisfy { $0 >= 48 && $0 <= 57 } })
        else { return nil }
        return Decimal(string: bare)
    }

    static func isUnit(_ word: String) -> Bool { CellValue.units.contains(word) || isCounted(word) }
}
