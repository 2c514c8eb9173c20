import Foundation
import JournalCore
import Kernel
import Tables

/// A question as a parser found it, before validation.
struct QuestionDraft {
    struct Answer {
        var text: String
        var isRight = true
        var weight: Double?
        var tolerance: String?
        var match: String?
    }

    /// The number of the line on which the question begins.
    let line: Int
    /// The question's position in words, for a table with several sheets.
    var place: Sentence?
    var text = ""
    var answers: [Answer] = []
    /// Whether its answers are options even if all of them are right.
    var isChoice = false
    var points = 1
    var markup = QuestionMarkup()
    /// Warnings about what the parser guessed; each has one `%@` for the line number.
    var guesses: [Sentence] = []
    var unused: [(text: String, why: Sentence)] = []
    /// Why the parser could not read the question; nil if it could.
    var refusal: Sentence?

    static let feedback = Sentence("Explanations and feedback are not kept.")
    static let category = Sentence("Categories, names of questions and comments are not kept.")
    static let noRightAnswer = Sentence("No answer is marked as right.")
    static let unclearKey = Sentence("The answer names none of the options.")
    static let tooLong = Sentence(
        "A question may have %@ characters, and an answer %@.", "\(QuizQuestion.maximumTextLength)",
        "\(QuizQuestion.maximumOptionLength)")
    static let unreadableNumber = Sentence("A number in it cannot be read.")
    static let answerInBrackets = Sentence(
        "The pupil will see the words in brackets after the question. If they are its answer, write it as «Ответ: …». Rows: %@.")

    /// Whether a question without answers ends in brackets that may reveal one: «Кто написал «Муму»? (Тургенев)».
    /// The brackets are not parsed as the answer, because «(в метрах)» looks the same.
    var mayShowAnswer: Bool {
        let end = text.trimmed.reversed().drop { $0 == "." }
        guard answers.isEmpty, end.first == ")" else { return false }
        let before = end.drop { $0 != "(" }.dropFirst().first { !$0.isWhitespace }
        return before.map { "?.!…:_»".contains($0) } ?? false
    }

    /// The kind inferred from the answers.
    /// Matches make it matching, wrong answers a choice, only right answers typed, and no answers an essay.
    private var kind: QuizQuestion.Kind {
        if answers.contains(where: { $0.match != nil }) { return .matching }
        return isChoice || answers.contains { !$0.isRight } ? .choice : answers.isEmpty ? .essay : .typed
    }

    var question: QuizQuestion {
        var options: [QuizQuestion.Option] = []
        for answer in answers.prefix(QuizQuestion.maximumOptions) {
            options.append(
                QuizQuestion.Option(
                    id: QuizQuestion.Option.newID(besides: options.map(\.id)), text: answer.text.oneLine, isRight: answer.isRight,
                    weight: answer.weight, tolerance: answer.tolerance, match: answer.match.map { QuizQuestion.Match(text: $0.oneLine) }))
        }
        return QuizQuestion(id: .v7(), kind: kind, text: text.trimmed, options: options, points: points)
    }

    /// Why the draft cannot become a question of a test; nil if it is valid.
    var flaw: Sentence? {
        let texts = answers.flatMap { [$0.text, $0.match ?? ""] }
        if let refusal = refusal ?? markup.refusal { return refusal }
        if text.trimmed.isEmpty { return Sentence("It has no text.") }
        if text.trimmed.count > QuizQuestion.maximumTextLength || texts.contains(where: { $0.count > QuizQuestion.maximumOptionLength })
            || !([text] + texts).allSatisfy(\.canBeKept)
        {
            return Self.tooLong
        }
        if answers.count > QuizQuestion.maximumOptions {
            return Sentence("A question may have %@ answers at most.", "\(QuizQuestion.maximumOptions)")
        }
        if answers.contains(where: { ($0.match ?? $0.text).trimmed.isEmpty }) { return Sentence("One of its answers is empty.") }
        if !(1...QuizQuestion.maximumPoints).contains(points) {
            return Sentence("A question is worth from 1 to %@ points.", "\(QuizQuestion.maximumPoints)")
        }
        return kind == .choice && !answers.contains(where: \.isRight) ? Self.noRightAnswer : nil
    }

    /// Sets the points from text such as `2`, `2 балла` or `1.0000000`; a fraction is rounded.
    mutating func setPoints(_ written: String) {
        let digits = written.trimmed.prefix { $0.isASCII && $0.isNumber || $0 == "," || $0 == "." }
        let unit = written.trimmed.dropFirst(digits.count).trimmed.lowercased()
        guard digits.count <= 12, let number = Double(digits.replacing(",", with: ".")),
            unit.isEmpty || ["б", "point", "pt"].contains(where: unit.hasPrefix)
        else { return refusal = Sentence("Its points cannot be read: «%@».", String(written.prefix(30))) }
        points = number > 0 ? max(1, Int(number.rounded())) : 0
        if Double(points) != number { guesses.append(Sentence("Points are rounded to whole ones. Rows: %@.")) }
    }

    /// Parses the right answer of a typed question; `3,14 ± 0,01` gives a number with a tolerance.
    static func typed(_ text: String) -> Answer {
        let parts = text.split(separator: "±").map(\.trimmed)
        guard parts.count == 2, parts.allSatisfy({ TypedAnswer($0).number != nil }) else { return Answer(text: text) }
        return Answer(text: parts[0], tolerance: parts[1])
    }

    /// Parses a list of right answers: as pairs if each is like `Италия -> Рим`, otherwise as typed answers.
    static func typedOrPaired(_ texts: [String]) -> [Answer] {
        let sides = texts.map { $0.split(separator: "->", omittingEmptySubsequences: false).map(\.trimmed) }
        guard texts.count >= 2, sides.allSatisfy({ $0.count == 2 }) else { return texts.map(typed) }
        return sides.map { Answer(text: $0[0], match: $0[1]) }
    }

    /// Returns the pictures in numbered order, and puts `[рис. 2]` where one stood inside the text or an answer.
    ///
    /// The answers' pictures are shuffled, so that a number does not reveal the right answer.
    mutating func placePictures() -> [Data] {
        let all = Array(markup.pictures.indices)
        let own = all.filter { text.contains(QuestionMarkup.marker($0)) }
        let order = own + all.filter { !own.contains($0) }.shuffled()
        let markers = Set(all.map(QuestionMarkup.marker))
        guard !markers.isEmpty else { return [] }
        func named(_ text: String) -> String {
            order.enumerated().reduce(text) { $0.replacing(String(QuestionMarkup.marker($1.element)), with: "[рис. \($1.offset + 1)]") }
        }
        let isWord = { (character: Character) in !character.isWhitespace && !markers.contains(character) }
        if let first = text.firstIndex(where: isWord), let last = text.lastIndex(where: isWord) { text = String(text[first...last]) }
        text = named(text)
        for place in answers.indices {
            answers[place].text = named(answers[place].text)
            answers[place].match = answers[place].match.map(named)
        }
        return order.map { markup.pictures[$0] }
    }
}
