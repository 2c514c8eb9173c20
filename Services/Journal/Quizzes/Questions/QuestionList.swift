import Foundation
import Kernel
import Tables

/// Questions that a teacher has elsewhere: pasted, or in the file of a text editor or a spreadsheet.
struct QuestionList: Sendable, Equatable {
    var questions: [QuizQuestion] = []
    /// The beginnings of those that could not be understood.
    var left: [String] = []

    /// How many questions one list can have.
    static let maximumQuestions = 200

    static let kind = TableKind(
        "questions",
        [
            .init("question", "вопрос", "задание", "текст вопроса", isRequired: true),
            .init("right", "верный ответ", "верные ответы", "правильный ответ", "правильные ответы", "ответ"),
            .init("wrong", "неверные ответы", "неверный ответ", "неправильные ответы", "другие ответы"),
            .init("points", "баллы", "балл"),
        ])

    /// Reads a text: in the open format GIFT, or a question with a line for each answer.
    static func read(text: String) -> QuestionList {
        let text = text.replacing("\r\n", with: "\n").replacing("\r", with: "\n").precomposedStringWithCanonicalMapping
        return text.contains(/\{[^}]*\}/) && !text.contains(/(?:^|\n)[ \t]*\+/) ? GiftText.read(text) : plain(text)
    }

    /// Reads a file; one that is no table is read as text.
    static func read(_ content: Data, name: String) async throws -> QuestionList {
        let file = try await TableFile.read(content, name: name)
        do { return read(try Table(file, as: [kind])) } catch {
            // A text without a header has its questions line by line.
            guard let text = file.plainText else { throw error }
            return read(text: text)
        }
    }

    /// A row for each question, several answers in a cell with `;` or `|` between them.
    private static func read(_ table: Table) -> QuestionList {
        func answers(_ cell: String) -> [String] {
            cell.split { $0 == ";" || $0 == "|" || $0.isNewline }.map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
        }
        var list = QuestionList()
        for row in table.rows {
            list.add(row["question"], right: answers(row["right"]), wrong: answers(row["wrong"]), points: Int(row["points"]) ?? 1)
        }
        return list
    }

    /// `+` stands before a right answer, `-` before a wrong one, `=` before one that is to be typed; a blank line may stand between questions.
    private static func plain(_ text: String) -> QuestionList {
        var list = QuestionList()
        var (words, right, wrong, typed): ([String], [String], [String], [String]) = ([], [], [], [])
        func finish() {
            if !words.isEmpty {
                let (text, points) = worth(words.joined(separator: "\n"))
                list.add(text, right: right + typed, wrong: wrong, points: points)
            }
            (words, right, wrong, typed) = ([], [], [], [])
        }
        for line in text.split(separator: "\n", omittingEmptySubsequences: false).map({ $0.trimmingCharacters(in: .whitespaces) }) {
            let answer = line.dropFirst().trimmingCharacters(in: .whitespaces)
            switch line.first {
            case nil: finish()
            case "+" where !words.isEmpty: right.append(answer)
            case "-" where !words.isEmpty, "–" where !words.isEmpty, "−" where !words.isEmpty: wrong.append(answer)
            case "=" where !words.isEmpty: typed.append(answer)
            default:
                if !(right + wrong + typed).isEmpty { finish() }
                words.append(line)
            }
        }
        finish()
        return list
    }

    /// `1. Вопрос (2 балла)` without its number and its points.
    private static func worth(_ text: String) -> (String, Int) {
        let numbered = text.replacing(/^[0-9]{1,3}[.)]\s+/, with: "")
        guard let found = numbered.firstMatch(of: /\s*\(([0-9]{1,3})\s*балл[а-я]*\)\s*$/), let points = Int(found.output.1) else {
            return (numbered, 1)
        }
        return (String(numbered[..<found.range.lowerBound]), points)
    }

    /// Adds a question: with wrong answers one chooses, with right ones alone one types, and without any the teacher reads it.
    mutating func add(_ text: String, right: [String], wrong: [String], points: Int = 1) {
        let text = text.trimmingCharacters(in: .whitespacesAndNewlines)
        let answers = right.map { (text: $0, isRight: true) } + wrong.map { (text: $0, isRight: false) }
        let fits =
            !text.isEmpty && text.count <= QuizQuestion.maximumTextLength && answers.count <= QuizQuestion.maximumOptions
            && answers.allSatisfy { !$0.text.isEmpty && $0.text.count <= QuizQuestion.maximumOptionLength }
            && (1...QuizQuestion.maximumPoints).contains(points)
            && (wrong.isEmpty || !right.isEmpty)
        guard fits, questions.count < Self.maximumQuestions else {
            left.append(String(text.prefix(60)))
            return
        }
        var options: [QuizQuestion.Option] = []
        for (text, isRight) in answers {
            options.append(.init(id: QuizQuestion.Option.newID(besides: options.map(\.id)), text: text, isRight: isRight))
        }
        questions.append(
            QuizQuestion(
                id: .v7(), kind: !wrong.isEmpty ? .choice : right.isEmpty ? .essay : .typed, text: text, options: options, points: points))
    }
}
