import Foundation
import Kernel

/// An answer key written after all questions of a text.
/// It reads «Ответы: 1-б, 2-а», or has a line for each answer, or a row of numbers above a row of letters.
struct FinalKey {
    /// One question's answer; `variant` is the test version, when the key covers several: «Вариант 2: 1-б, 2-а».
    typealias Entry = (question: Int, answer: String, line: Int, variant: Int?)

    /// The indices of the lines that the key occupies.
    let range: Range<Int>
    let entries: [Entry]

    private static let headings = ["ответы", "ключ", "ключи", "эталоны", "эталон", "answers", "key"]
    private static let besides = Set(
        "к на по для тесту тест теста тестам вопросы вопросам заданиям задания ответов ответы правильные верные правильных answer вариант варианту"
            .split(separator: " ").map(String.init))

    /// Whether a line begins with «Ответы», «Ключ к тесту:» or the like.
    static func isHeading(_ text: String) -> Bool {
        let title = String(text.prefix(60).prefix { $0 != ":" })
        let words = title.count < 60 && title.first?.isLetter == true ? title.foldedWords : []
        return words.contains(where: headings.contains)
            && words.allSatisfy { headings.contains($0) || besides.contains($0) || Int($0) != nil }
    }

    /// The number of «Вариант 2» or «2 вариант» at the beginning of a line, and what follows it.
    static func variant(_ text: String) -> (number: Int, rest: String)? {
        let words = text.prefix(20).split(maxSplits: 2) { !$0.isLetter && !$0.isNumber }.prefix(2)
        guard words.contains(where: { $0.lowercased() == "вариант" }), let number = words.compactMap({ Int($0) }).first,
            let last = words.last, text.first?.isLetter == true || text.dropFirst().first == " "
        else { return nil }
        return (number, text[last.endIndex...].drop(while: " \t:.".contains).trimmed)
    }

    /// Finds the first answer key after the line at index `start`; nil if there is none.
    init?(in lines: [QuestionLine], from start: Int) {
        for index in lines.indices.dropFirst(start + 1) {
            let text = lines[index].text
            let title = String(text.prefix(60).prefix { $0 != ":" })
            let isHeading = Self.isHeading(text)
            // Without a heading only a last block of labels is a key.
            guard isHeading || lines[index - 1].text.isEmpty && text.first == "1" else { continue }
            let first = QuestionLine(number: lines[index].number, text: isHeading ? text.dropFirst(title.count + 1).trimmed : text)
            let (entries, count) = Self.entries(first, lines[(index + 1)...], areLabels: !isHeading)
            let end = index + 1 + count
            guard entries.first?.question == 1, isHeading || entries.count >= 2 && lines[end...].allSatisfy(\.text.isEmpty) else {
                continue
            }
            // «Ответы: 1) … 2) …» may be the options of one question, and «Ответы: 1-б, 2-а» its pairs.
            let asked = lines[start..<index].suffix(30).filter { !$0.text.isEmpty }
            let next = lines[end...].first { !$0.text.isEmpty }
            if let next, WrittenLine(next.text).givesAnswer { continue }
            if entries.contains(where: { WrittenLine.item("1) \($0.answer)")?.isMarked == true }) { continue }
            if !first.text.isEmpty, isHeading, !lines[index - 1].text.isEmpty,
                next != nil || asked.contains(where: { WrittenLine($0.text).givesAnswer || $0.text.folded.contains("соответстви") })
            {
                continue
            }
            (range, self.entries) = (index..<end, entries)
            return
        }
        return nil
    }

    /// Parses the key's entries, and returns them with the number of lines of `rest` that they occupy.
    private static func entries(_ first: QuestionLine, _ rest: ArraySlice<QuestionLine>, areLabels: Bool) -> ([Entry], Int) {
        var entries: [Entry] = []
        var count = 0
        var numbers: [Int] = []
        var variant: Int?
        for offset in 0...rest.count {
            var line = offset == 0 ? first : rest[rest.startIndex + offset - 1]
            // Below a key that names no variant, «Вариант 2» begins the next questions.
            if !areLabels, entries.isEmpty || variant != nil, let named = Self.variant(line.text) {
                (variant, line) = (named.number, QuestionLine(number: line.number, text: named.rest))
            }
            guard !line.text.isEmpty else { continue }
            let cells = line.text.split(whereSeparator: line.text.contains("\t") ? { $0 == "\t" } : { $0 == " " || $0 == "|" }).map(
                \.trimmed)
            let next = (entries.last.flatMap { $0.variant == variant ? $0.question : nil } ?? 0) + 1
            let counted = cells.drop { Int($0) == nil }.map { Int($0) }
            if !numbers.isEmpty {
                guard cells.count >= numbers.count else { break }
                entries += zip(numbers, cells.suffix(numbers.count)).map { ($0, $1, line.number, variant) }
                numbers = []
            } else if counted.count >= 3, counted.enumerated().allSatisfy({ $0.element == next + $0.offset }) {
                numbers = counted.compactMap(\.self)
                continue
            } else {
                let found = split(line.text, from: next)
                guard !found.isEmpty, !areLabels || found.allSatisfy({ AnswerKey.isLabels($0.answer) }) else { break }
                // The questions of the next variant are no answers.
                if variant != nil, found.contains(where: { $0.answer.last == "?" || $0.answer.last == ":" }) { break }
                entries += found.map { ($0.question, $0.answer, line.number, variant) }
            }
            count = offset
        }
        return (entries, count)
    }

    /// Splits a line into numbered answers, cutting before each next question number: `1-2,3; 2-1` has two answers.
    private static func split(_ text: String, from lowest: Int) -> [(question: Int, answer: String)] {
        guard let first = Int(text.prefix(4).prefix(while: \.isNumber)), first >= lowest else { return [] }
        var found: [(question: Int, answer: String)] = []
        var rest: Substring = text[...]
        var number: Int = first
        let style = rest.dropFirst("\(first)".count).drop { $0 == " " }.first ?? " "
        guard style.isLetter || ".):-–—\t".contains(style) || rest.dropFirst("\(first)".count).first == " " else { return [] }
        while true {
            rest = rest.dropFirst("\(number)".count).drop { $0 == " " }
            if !style.isLetter, !style.isNumber { rest = rest.dropFirst().drop { $0 == " " } }
            let next = "\(number + 1)"
            let cut = rest.indices.dropFirst().first { index in
                guard " ,;\t".contains(rest[rest.index(before: index)]), rest[index...].hasPrefix(next),
                    let sign = rest[index...].dropFirst(next.count).drop(while: { $0 == " " }).first
                else { return false }
                let hasMore = rest[index...].dropFirst(next.count + 1).contains { $0.isLetter || $0.isNumber }
                return style.isLetter ? OptionLabel.isOne(sign.lowercased()) : !style.isNumber && hasMore && Self.alike(sign, style)
            }
            found.append((number, rest[..<(cut ?? rest.endIndex)].trimmingCharacters(in: CharacterSet(charactersIn: " ,;.\t"))))
            guard let cut else { return found.contains(where: \.answer.isEmpty) ? [] : found }
            (rest, number) = (rest[cut...], number + 1)
        }
    }

    private static func alike(_ one: Character, _ other: Character) -> Bool { one == other || "-–—".contains(one) && "-–—".contains(other) }
}
