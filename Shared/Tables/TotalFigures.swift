import Foundation
import Kernel

/// The count and the amount that the words of a total name: «Итого 3 платежа на сумму 1 250,00 руб.».
struct TotalFigures {
    /// A number in a text, and the words that touch it.
    struct Figure {
        let number: Decimal
        let before: String
        let after: String
    }

    private static let money: [String] = ["руб", "коп", "сумм", "стоим", "оплат"]
    private static let names: [String] = [
        "четверт", "полугод", "триместр", "класс", "кл", "смен", "недел", "день", "раздел", "год", "учебн", "модул",
    ]

    /// How many people or records.
    private(set) var count: Decimal?
    /// What a column adds up to, and the word that says so.
    private(set) var amount: (number: Decimal, word: String)?

    init(_ text: String) {
        let folded: String = String(text.prefix(300)).folded
        let whole: Substring = folded.firstRange(of: /из них|в том числе|в т\. ?ч/).map { folded[..<$0.lowerBound] } ?? folded[...]
        let figures: [Figure] = Self.figures(in: String(whole))
        // Payment terminals end a register with «Total: 4 1246.47».
        if whole.hasPrefix("total"), figures.count == 2, Int("\(figures[0].number)") != nil {
            (count, amount) = (figures[0].number, (figures[1].number, "сумма"))
            return
        }
        // The word between two numbers belongs to one of them.
        var taken: String = ""
        for figure in figures {
            let word: String = figure.before != taken && Self.isNoun(figure.before) ? figure.before : figure.after
            taken = Self.isNoun(figure.after) && Totals.countsRecords(word) == Totals.countsRecords(figure.after) ? figure.after : ""
            if Totals.countsRecords(word) {
                // «Итого на 1 человека» counts nobody.
                if figure.before != "на" { count = count ?? figure.number }
            } else if figure.after.hasPrefix("коп"), let roubles = amount {
                amount = (roubles.number + figure.number / 100, roubles.word)
            } else if Self.isNoun(word) {
                amount = amount ?? (figure.number, word)
            }
        }
    }

    static func isMoney(_ word: String) -> Bool { money.contains(where: word.hasPrefix) }

    private static func isNoun(_ word: String) -> Bool { Totals.countsRecords(word) || Totals.amounts.contains(where: word.hasPrefix) }

    /// Returns the numbers of a text but for those that name what is summed up, as in «за 1 четверть» or «по 7Б классу».
    static func figures(in label: String) -> [Figure] {
        let text: String = String(label.prefix(300)).folded
        return text.matches(of: /\d+(?:[ \u{a0}]\d{3}(?!\d))*(?:[.,\/]\d+)*/).compactMap { match -> Figure? in
            let before: Substring = text[..<match.range.lowerBound]
            let after: Substring = text[match.range.upperBound...]
            let next: String = after.split { !$0.isLetter }.first.map(String.init) ?? ""
            let last: String = before.split(separator: " ").last.map(String.init) ?? ""
            let isName: Bool =
                names.contains(where: next.hasPrefix) || next.count == 1 && !["ч", "р"].contains(next)
                || ["за", "по", "разделу", "теме", "главе", "модулю", "№"].contains(last) || after.first == ":"
            guard !isName, let number = Totals.number(in: String(match.output)) else { return nil }
            let word: Substring = before.split { !$0.isLetter && !$0.isNumber }.last ?? ""
            return Figure(number: number, before: String(word), after: String(after.drop(while: \.isWhitespace).prefix(while: \.isLetter)))
        }
    }
}
