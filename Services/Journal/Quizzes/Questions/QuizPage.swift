import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One test, as its teacher makes it: its questions, how it is taken, and to whom it was given (TS-03).
struct QuizPage: Page {
    struct Question: Encodable, Sendable, Equatable {
        let number: Int
        let text: String
        /// `верно: лист · 2 балла`.
        let detail: String
        let address: String
    }

    static let template = "quizzes/show"
    let title: String
    let section = "gradebook"
    let address: String
    let rules: String
    let questions: [Question]
    let isEmpty: Bool
    let given: [QuizzesPage.Row]
    let hasGiven: Bool
    let fields: [Field]
    let saved: String?
}

extension QuizPage {
    static let given = Input.tick("given", value: "1")

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let (quiz, questions, given, groups) = try await database.read { tx in
            let quiz = try Quiz.named(visit, in: tx)
            let given = try AssignedQuiz.found("quiz_id = \(quiz.id)", in: tx)
            return (quiz, try QuizQuestion.of(quiz.id, in: tx), given, try AssignedQuiz.titles(given, in: tx))
        }
        title = quiz.title
        address = quiz.address
        rules = quiz.rules(questions: questions.count, visit)
        self.questions = questions.enumerated().map { index, question in
            let worth = visit.trn(question.points, "%d point", "%d points")
            let right = question.kind == .essay ? visit.tr("the teacher reads it") : visit.tr("right: %@", question.rightWords)
            return Question(
                number: index + 1, text: question.text, detail: "\(right) · \(worth)",
                address: Routes.address("/journal/quizzes/{quiz}/questions/{question}", quiz.id, question.id))
        }
        isEmpty = questions.isEmpty
        self.given = zip(given, groups).map { assigned, group in
            .init(
                title: group, detail: assigned.until(visit), address: assigned.address,
                state: assigned.isOpen(at: visit.now) ? visit.tr("open now") : nil)
        }
        hasGiven = !given.isEmpty
        let inputs = QuizForms.quiz
        fields = [
            form.field(inputs.title, quiz.title), form.field(inputs.asked, quiz.asked), form.field(inputs.attempts, quiz.attempts),
            form.field(inputs.minutes, quiz.minutes),
        ]
        saved =
            visit.isAsked(Self.given)
            ? visit.tr("The test is given. Pupils find it in their section «Tests».") : visit.isAsked(.saved) ? visit.tr("Saved") : nil
    }
}
