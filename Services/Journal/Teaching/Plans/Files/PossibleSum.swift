import Kernel
import Lists
import Tables

/// A topic with as many hours as the rows under it, in a plan that does not show whether it is their section.
struct PossibleSum: Sendable {
    /// The answer that makes the topic a section.
    static let section: String = "section"
    private static let lessons: String = "lessons"

    /// The row's number, with its sheet where the plan has several.
    let row: String
    let topic: String
    let hours: Int
    /// The topics of the rows under it.
    let parts: [String]

    var note: Sentence {
        Sentence("Row %@ has as many hours as the rows under it, and both count. If it is only their sum, delete it from the file.", row)
    }

    func question(answers: [String: String]) -> ListQuestion {
        let label: Sentence = Sentence(
            "Row %@, «%@», has %@ h, and so have the rows under it together. What is this row?", row, String(topic.oneLine.prefix(60)),
            "\(hours)")
        let choices: [ListQuestion.Choice] = [
            .init(Self.section, Sentence("A section: %@ h in all", "\(hours)")),
            .init(Self.lessons, Sentence("A topic of its own: %@ h in all", "\(hours * 2)")),
        ]
        return ListQuestion("sum \(row)", label, among: choices, proposed: isNamedByParts ? Self.section : Self.lessons, answers: answers)
    }

    /// Whether every row under it has all of its words and more, as «Сложение дробей» has under «Дроби».
    private var isNamedByParts: Bool {
        let words: [String] = topic.foldedWords
        let stems: [Substring] = words.map { $0.prefix(max(4, $0.count - 2)) }
        return !stems.isEmpty
            && parts.map(\.foldedWords).allSatisfy { part in
                part.count > words.count && stems.allSatisfy { stem in part.contains { $0.hasPrefix(stem) } }
            }
    }
}
