import Foundation
import Kernel
import Postgres

/// The mark that a teacher gave a pupil for a test (TS-04).
struct QuizMark: Sendable, Equatable {
    let value: String
    /// The value last written to the gradebook; nil until then.
    let written: String?

    /// The marks of a pupil, by test.
    static func of(_ pupil: UUID, in transaction: borrowing Transaction) throws -> [UUID: String] {
        Dictionary(
            try transaction.rows(
                "select assigned_id, value from quiz_mark where person_id = \(pupil) and value <> ''", as: UUID.self, String.self),
            uniquingKeysWith: { $1 })
    }

    /// The marks for a test, by pupil.
    static func all(_ assigned: UUID, in transaction: borrowing Transaction) throws -> [UUID: QuizMark] {
        let marks = try transaction.records("select person_id, value, written from quiz_mark where assigned_id = \(assigned)") { row in
            try (row["person_id", as: UUID.self], QuizMark(value: row["value"], written: row["written"]))
        }
        return Dictionary(marks, uniquingKeysWith: { $1 })
    }
}

/// The points that an attempt has earned so far.
struct QuizScore: Sendable, Equatable {
    let attempt: UUID
    /// The points for each question; nil for an answer that the teacher has yet to score.
    let points: [UUID: QuizPoints?]
    let reached: QuizPoints
    let maximum: Int

    init(_ attempt: QuizAttempt, _ questions: [UUID: QuizQuestion], _ answers: [UUID: QuizAnswer]) {
        self.attempt = attempt.id
        var points: [UUID: QuizPoints?] = [:]
        for id in attempt.questions { points.updateValue(questions[id].flatMap { $0.points(for: answers[id]) }, forKey: id) }
        self.points = points
        reached = QuizPoints(hundredths: points.values.compactMap { $0?.hundredths }.reduce(0, +))
        maximum = attempt.questions.reduce(0) { $0 + (questions[$1]?.points ?? 0) }
    }

    /// How many answers the teacher has still to read.
    var unread: Int { points.values.count { $0 == nil } }
    var text: String { "\(reached) из \(maximum)" }

    func proposal(by steps: MarkSteps) -> String? { unread > 0 || maximum == 0 ? nil : steps.mark(reached, of: maximum) }

    /// Returns the score that counts: the one with the highest share of points, and among equal ones the newest.
    static func best(_ scores: [QuizScore]) -> QuizScore? {
        scores.reduce(nil) { best, one in
            guard let best else { return one }
            return one.reached.hundredths * max(best.maximum, 1) >= best.reached.hundredths * max(one.maximum, 1) ? one : best
        }
    }
}
