import Foundation
import Kernel
import Postgres
import Web

/// One question of a test: its words, its answers, and which of them are right.
struct QuestionPage: Page {
    struct Answer: Encodable, Sendable, Equatable {
        let number: Int
        let row: Int
        let option: String
        let value: String
        let isRight: Bool
        let input: Field
    }

    static let template = "quizzes/question"
    let title: String
    let section = "gradebook"
    let quiz: String
    let name: String
    let address: String
    let kind: Field
    let text: Field
    let points: Field
    let answers: [Answer]
    /// The first error among the answers.
    let wrongAnswers: String?
    let removal: Confirmation?
}

extension QuestionPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let (quiz, question) = try await database.read { tx in
            let quiz = try Quiz.named(visit, in: tx)
            return (quiz, try Self.question(of: quiz, visit, in: tx))
        }
        title = question == nil ? visit.tr("New question") : visit.tr("Question")
        name = quiz.title
        self.quiz = quiz.address
        address =
            question.map { Routes.address("/journal/quizzes/{quiz}/questions/{question}", quiz.id, $0.id) }
            ?? Routes.address("/journal/quizzes/{quiz}/questions", quiz.id)
        let inputs = QuizForms.question
        kind = form.field(inputs.kind, question?.kind)
        text = form.field(inputs.text, question?.text)
        points = form.field(inputs.points, question?.points)
        let ticked = form.reader.map { Set($0[inputs.right] ?? []) }
        answers = (0..<QuizQuestion.maximumOptions).map { row in
            let known = question.flatMap { $0.options.indices.contains(row) ? $0.options[row] : nil }
            let input = form.field(inputs.option.row(row), known?.text, label: "\(visit.tr("Answer")) \(row + 1)")
            return Answer(
                number: row + 1, row: row, option: known.map { "\($0.id)" } ?? "", value: input.value,
                isRight: ticked?.contains(row) ?? known?.isRight ?? false, input: input)
        }
        wrongAnswers = answers.compactMap(\.input.wrong).first
        removal = question.map {
            Confirmation(
                id: "remove", button: visit.tr("Take out"), heading: visit.tr("Take this question out?"),
                sentence: visit.tr("Whoever has answered it keeps the answer and its points."),
                action: Routes.address("/journal/quizzes/{quiz}/questions/{question}/withdrawal", quiz.id, $0.id),
                decision: visit.tr("Take out"))
        }
    }

    /// The one that the path names; nil for a new one.
    static func question(of quiz: Quiz, _ visit: Visit, in transaction: borrowing Transaction) throws -> QuizQuestion? {
        guard (try? visit.parameter("question")) != nil else { return nil }
        let id = try visit.uuid("question")
        guard let found = try QuizQuestion.of(quiz.id, in: transaction).first(where: { $0.id == id }) else { throw Problem.notFound }
        return found
    }
}
