import Foundation
import Kernel
import Tables

/// The lines of a text that count its questions or points: «Всего вопросов: 10», «Итого 20 баллов».
///
/// Only lines above question 1 and at the very end are taken, because elsewhere such words may belong to a question.
struct QuestionTotals {
    /// The text with those lines left blank.
    private(set) var lines: [QuestionLine]
    private var totals: [(line: QuestionLine, stated: Decimal, isOfPoints: Bool)] = []

    init(_ written: [QuestionLine]) {
        lines = written
        let first: Int = written.prefix(20).firstIndex { Self.isFirstQuestion($0.text) } ?? 0
        let last: [Int] = written.indices.dropFirst(first).reversed().prefix {
            written[$0].text.isEmpty || Self.total(written[$0].text) != nil
        }
        for index in Array(0..<first) + last.reversed() {
            guard let (stated, isOfPoints) = Self.total(written[index].text) else { continue }
            totals.append((written[index], stated, isOfPoints))
            lines[index] = QuestionLine(number: written[index].number, text: "")
        }
    }

    /// Names the lines in the list's report. A refused question counts as read, since the report names it too.
    func compare(with list: inout QuestionList) {
        let count: Int = list.questions.count + list.refused.count + list.moreRefused
        let points: Decimal = list.questions.reduce(0) { $0 + Decimal($1.points) }
        for total in totals {
            list.cells.skipTotal(
                row: total.line.number, cells: [total.line.text], stated: total.stated, read: [total.isOfPoints ? points : Decimal(count)])
        }
    }

    private static func isFirstQuestion(_ text: String) -> Bool {
        switch WrittenLine(text) {
        case .question(let number, _): number == 1
        case .item(let item): item.number == 1
        default: false
        }
    }

    private static func total(_ text: String) -> (stated: Decimal, isOfPoints: Bool)? {
        guard text.first?.isLetter == true, let stated = StatedTotal([text])?.number else { return nil }
        let words: [String] = text.foldedWords
        guard words.count <= 5, words.count(where: { Int($0) != nil }) == 1 else { return nil }
        if words.contains(where: { $0.hasPrefix("балл") }) { return words.contains("за") ? nil : (stated, true) }
        return words.contains { $0.hasPrefix("вопрос") || $0.hasPrefix("задани") } ? (stated, false) : nil
    }
}
