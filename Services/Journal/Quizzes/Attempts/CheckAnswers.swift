import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Handles the forms by which a teacher gives points for answers and allows a pupil an extra attempt.
struct CheckAnswers {
    static let person = Input.identifier("person")
    static let reason = Input.line("reason", .tr("Why one more attempt"), maximumLength: 300)
        .assisted(placeholder: .tr("The connection was lost"))

    let database: Database

    /// Returns the field for an answer's points; `{row}` in its name stands for the attempt and the question.
    static func points(upTo maximum: Int = QuizQuestion.maximumPoints) -> Input<Int?> {
        Input.whole("points-{row}", in: 0...maximum).optional
    }

    static func points(for question: QuizQuestion, in attempt: UUID) -> Input<Int?> {
        points(upTo: question.points).row("\(attempt.text)-\(question.id.text)")
    }

    /// Returns an answer's automatic points if they are fractional, else nil.
    /// The teacher types whole numbers only, so an empty field stands for these points.
    static func part(of question: QuizQuestion, for answer: QuizAnswer?) -> QuizPoints? {
        question.automaticPoints(for: answer).flatMap { $0.whole == nil ? $0 : nil }
    }

    func save(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let assignedID = try await database.transaction { tx -> UUID in
            let results = try QuizResults(try AssignedQuiz.named(visit, in: tx), on: visit.today, at: visit.now, in: tx)
            var errors = FieldErrors()
            var given: [(score: QuizScore, pupil: UUID, question: UUID, points: Int?)] = []
            for line in results.lines {
                guard let score = line.best else { continue }
                for question in results.questions {
                    guard let known = score.points[question.id] else { continue }
                    let input = Self.points(for: question, in: score.attempt)
                    let answer = results.answers[score.attempt]?[question.id]
                    if let points: Int = reader.read(input, noting: &errors) {
                        // What the system counts by itself stays so.
                        if known != QuizPoints(points) { given.append((score, line.pupil.id, question.id, points)) }
                    } else if reader.has(input), answer?.given != nil, Self.part(of: question, for: answer) != nil {
                        given.append((score, line.pupil.id, question.id, nil))
                    }
                }
            }
            try errors.throwIfAny()
            try tx.execute(
                """
                insert into quiz_answer (attempt_id, question_id, person_id, saved_at, points, checked_by)
                select attempt, question, pupil, \(visit.now), points, \(visit.viewer.personID)
                from unnest(\(given.map(\.score.attempt)), \(given.map(\.question)), \(given.map(\.pupil)), \(given.map(\.points)))
                    as given (attempt, question, pupil, points)
                on conflict (attempt_id, question_id) do update set points = excluded.points, checked_by = excluded.checked_by
                """)
            return results.assigned.id
        }
        return .seeOther(Routes.address("/journal/quiz-results/{assigned}", assignedID, query: ["saved": 1]))
    }

    /// Allows an extra attempt to a pupil who lost the connection or was ill, and stores the reason (BY-18).
    func allowMore(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let reason = try reader.read(Self.reason)
        let person = reader[Self.person]
        let assignedID = try await database.transaction { tx -> UUID in
            let assigned = try AssignedQuiz.named(visit, in: tx)
            guard let pupil = try assigned.pupils(on: visit.today, in: tx).first(where: { $0.id == person }) else {
                throw Problem.notFound
            }
            let id =
                reader.form["once"].flatMap { $0.isEmpty ? nil : UUID.derived(from: assigned.id, "more \(pupil.id) \($0)") }
                ?? .v7(at: visit.now)
            try tx.execute(
                """
                insert into quiz_extra_attempt (id, assigned_id, person_id, reason, given_by, given_at)
                values (\(id), \(assigned.id), \(pupil.id), \(reason), \(visit.viewer.personID), \(visit.now)) on conflict (id) do nothing
                """)
            return assigned.id
        }
        return .seeOther(Routes.address("/journal/quiz-results/{assigned}", assignedID, query: ["saved": 1]))
    }
}
