import Directory
import Foundation
import Kernel
import Postgres

/// A group's results in an assigned test: each pupil's best attempt, and the success rate of each question.
struct QuizResults: Sendable {
    struct Line: Sendable {
        let pupil: ChildRecord
        let attempts: [QuizAttempt]
        let best: QuizScore?
        let mark: QuizMark?
    }

    let assigned: AssignedQuiz
    /// The questions asked in any finished attempt, in the test's order.
    let questions: [QuizQuestion]
    let lines: [Line]
    /// The answers of finished attempts, keyed by attempt and then by question.
    let answers: [UUID: [UUID: QuizAnswer]]

    init(_ assigned: AssignedQuiz, on day: Day, at now: Date, in transaction: borrowing Transaction) throws {
        self.assigned = assigned
        let attempts = Dictionary(grouping: try QuizAttempt.all(assigned.id, in: transaction), by: \.personID)
        let over = attempts.values.joined().filter { $0.isOver(at: now) }
        let answers = try QuizAttempt.answers(over.map(\.id), in: transaction)
        self.answers = answers
        let questions = try QuizQuestion.all(Array(Set(over.flatMap(\.questions))), in: transaction)
        self.questions = questions
        let byID = Dictionary(questions.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let marks = try QuizMark.all(assigned.id, in: transaction)
        lines = try assigned.pupils(on: day, in: transaction).map { pupil in
            let own = attempts[pupil.id] ?? []
            let scores = own.filter { $0.isOver(at: now) }.map { QuizScore($0, byID, answers[$0.id] ?? [:]) }
            return Line(pupil: pupil, attempts: own, best: QuizScore.best(scores), mark: marks[pupil.id])
        }
    }

    /// Returns the percentage of a question's points that the group got, and the number of scored answers.
    /// The result is nil while no answer is scored.
    func share(of question: QuizQuestion) -> (percent: Int, answers: Int)? {
        let reached = lines.compactMap { $0.best?.points[question.id].flatMap { $0?.hundredths } }
        return reached.isEmpty ? nil : (reached.reduce(0, +) / (question.points * reached.count), reached.count)
    }

    /// How many answers wait for the teacher.
    var unread: Int { lines.reduce(0) { $0 + ($1.best?.unread ?? 0) } }
}
