import Foundation
import Kernel
import Postgres

/// One attempt of a pupil at a test: his questions in his own order, and its deadline.
struct QuizAttempt: Sendable, Equatable {
    let id: UUID
    let assignedID: UUID
    let personID: UUID
    /// The attempt's number, counted from 1.
    let number: Int
    let questions: [UUID]
    let started: Date
    let ends: Date
    let handedIn: Date?

    /// Whether the attempt was handed in or its time has run out; in both cases the saved answers count.
    func isOver(at now: Date) -> Bool { handedIn != nil || ends <= now }

    /// The numbers of the questions that are not answered.
    func missing(_ answers: [UUID: QuizAnswer]) -> [Int] {
        questions.enumerated().filter { answers[$0.element]?.isEmpty ?? true }.map { $0.offset + 1 }
    }

    /// Returns an attempt's identifier, derived from its number so that a repeated request begins one attempt.
    static func id(_ assigned: UUID, _ pupil: UUID, _ number: Int) -> UUID { .derived(from: assigned, "attempt \(pupil) \(number)") }

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [QuizAttempt] {
        try transaction.records(
            """
            select id, assigned_id, person_id, number, question_ids, started_at, ends_at, handed_in_at from quiz_attempt
            where \(condition) order by number, id
            """, as: QuizAttempt.self)
    }

    static func find(_ id: UUID, in transaction: borrowing Transaction) throws -> QuizAttempt? {
        try found("id = \(id)", in: transaction).first
    }

    static func of(_ pupil: UUID, in transaction: borrowing Transaction) throws -> [UUID: [QuizAttempt]] {
        Dictionary(grouping: try found("person_id = \(pupil)", in: transaction), by: \.assignedID)
    }

    /// Returns all pupils' attempts at an assigned test.
    static func all(_ assigned: UUID, in transaction: borrowing Transaction) throws -> [QuizAttempt] {
        try found("assigned_id = \(assigned)", in: transaction)
    }

    /// Returns how many attempts the pupil is allowed at each assigned test, including extra ones from the teacher.
    static func allowed(_ tests: [AssignedQuiz], _ pupil: UUID, in transaction: borrowing Transaction) throws -> [UUID: Int] {
        guard !tests.isEmpty else { return [:] }
        let rows = try transaction.rows(
            "select assigned_id, count(*) from quiz_extra_attempt where person_id = \(pupil) group by assigned_id", as: UUID.self, Int.self)
        let extra = Dictionary(rows, uniquingKeysWith: { $1 })
        return Dictionary(tests.map { ($0.id, $0.quiz.attempts + (extra[$0.id] ?? 0)) }, uniquingKeysWith: { $1 })
    }

    /// Recomputes the deadlines of a test's open attempts from its current time limit and closing time.
    ///
    /// A shortened limit still leaves a pupil up to five minutes, so that a teacher's typo ends nobody's work.
    static func retime(of quiz: UUID, at now: Date, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            update quiz_attempt set ends_at = greatest(started_at, least(given.closes_at, greatest(
                started_at + coalesce(quiz.minutes * interval '1 minute', interval '10 years'), least(ends_at, \(now + 300)::timestamptz))))
            from assigned_quiz given join quiz on quiz.id = given.quiz_id
            where given.id = assigned_id and quiz.id = \(quiz) and handed_in_at is null and ends_at > \(now)
            """)
    }

    /// Returns the saved answers, keyed by attempt and then by question.
    static func answers(_ attempts: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [UUID: QuizAnswer]] {
        try transaction.records(
            "select attempt_id, question_id, chosen, words, points from quiz_answer where attempt_id = any(\(attempts))"
        ) { row -> (attempt: UUID, question: UUID, answer: QuizAnswer) in
            try (row["attempt_id"], row["question_id"], QuizAnswer(chosen: row["chosen"], words: row["words"], given: row["points"]))
        }.reduce(into: [:]) { $0[$1.attempt, default: [:]][$1.question] = $1.answer }
    }

    /// Shuffles things in an order that is fixed for an attempt.
    static func shuffled<Thing>(_ things: [Thing], for attempt: UUID, by name: (Thing) -> String) -> [Thing] {
        things.map { (thing: $0, key: UUID.derived(from: attempt, name($0)).text) }.sorted { $0.key < $1.key }.map(\.thing)
    }
}

extension QuizAttempt: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], assignedID: row["assigned_id"], personID: row["person_id"], number: row["number"],
            questions: row["question_ids"], started: row["started_at"], ends: row["ends_at"], handedIn: row["handed_in_at"])
    }
}
