import Directory
import Foundation
import HTTPTypes
import JournalCore
import Kernel
import Postgres
import Web

/// Handles a pupil's attempt at a test: beginning it, saving each answer, and handing in.
/// Deadlines follow the server's clock.
struct TakeQuiz {
    /// Answers, as a page sends them.
    struct Fields: Inputs {
        /// The questions whose answers the form carries.
        let shown = Input.identifier("shown").many
        /// A question's answer, with the question's identifier as `{row}`: the chosen options or pairs, or typed text.
        let answer = Input.text("answer-{row}", maximumLength: QuizQuestion.maximumAnswerLength).many
        let device = Input.line("device", maximumLength: 200).optional
        /// A counter that grows with each request from a device, so that late requests can be ignored.
        let step = Input.whole("step", in: 0...Int.max).optional
    }

    static let inputs = Fields()
    /// The number of the attempt that the page offered to begin.
    static let number = Input.whole("number", in: 1...1000).optional
    /// The pupil's confirmation that he hands in with questions unanswered.
    static let sure = Input.yesWhenSent("sure", value: "1")

    let database: Database

    static let ended = Problem(.conflict, "This test is over: what you answered in time is with the teacher")
    static let noAttempts = Problem(.conflict, "You have no attempts left for this test")
    static let noQuestions = Problem(.conflict, "This test has no questions yet")

    /// Begins an attempt, or resumes the open one. A double click or a stale page creates no second attempt.
    func begin(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("assigned")
        let pupil = visit.viewer.personID
        let asked = try await visit.formReader()[Self.number]
        let attempt = try await database.transaction { tx -> UUID in
            guard let assigned = try AssignedQuiz.of(pupil, on: visit.today, at: visit.now, in: tx).first(where: { $0.id == id }) else {
                throw Problem.notFound
            }
            try tx.execute("select pg_advisory_xact_lock(hashtextextended(\(id.text + pupil.text), 120))")
            let attempts = try QuizAttempt.of(pupil, in: tx)[id] ?? []
            if let open = attempts.first(where: { !$0.isOver(at: visit.now) }) { return open.id }
            if let known = attempts.first(where: { $0.number == asked }) { return known.id }
            guard assigned.isOpen(at: visit.now) else { throw Self.ended }
            let allowed = try QuizAttempt.allowed([assigned], pupil, in: tx)[id] ?? 0
            guard attempts.count < allowed else { throw Self.noAttempts }
            let number = (attempts.last?.number ?? 0) + 1
            let attempt = QuizAttempt.id(id, pupil, number)
            let all = QuizAttempt.shuffled(try QuizQuestion.of(assigned.quiz.id, in: tx).map(\.id), for: attempt) { $0.text }
            guard !all.isEmpty else { throw Self.noQuestions }
            let ends = assigned.quiz.minutes.map { min(assigned.closes, visit.now + Double($0 * 60)) } ?? assigned.closes
            try tx.execute(
                """
                insert into quiz_attempt (id, assigned_id, person_id, number, question_ids, started_at, ends_at)
                values (\(attempt), \(id), \(pupil), \(number), \(Array(all.prefix(assigned.quiz.asked ?? all.count))), \(visit.now), \(ends))
                """)
            return attempt
        }
        return .seeOther(Routes.address("/journal/attempts/{attempt}", attempt))
    }

    /// Returns the attempt in the request's path; throws `notFound` if it belongs to another pupil.
    static func own(_ visit: Visit, in transaction: borrowing Transaction) throws -> QuizAttempt {
        guard let attempt = try QuizAttempt.find(try visit.uuid("attempt"), in: transaction), attempt.personID == visit.viewer.personID
        else {
            throw Problem.notFound
        }
        return attempt
    }

    /// Saves the answers that the page sends while the pupil is writing.
    func save(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        try await database.transaction { tx in
            let attempt = try Self.lock(visit, in: tx)
            guard !attempt.isOver(at: visit.now) else { throw Self.ended }
            try Self.keep(reader, of: attempt, in: tx)
        }
        return .noContent
    }

    /// Saves the page's answers and hands the attempt in; with questions unanswered it first asks for confirmation.
    func handIn(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let isDone = try await database.transaction { tx -> Bool in
            let attempt = try Self.lock(visit, in: tx)
            // Pressed twice it is handed in once.
            if attempt.handedIn != nil { return true }
            guard !attempt.isOver(at: visit.now) else { throw Self.ended }
            try Self.keep(reader, of: attempt, in: tx)
            let answers = try QuizAttempt.answers([attempt.id], in: tx)[attempt.id] ?? [:]
            guard attempt.missing(answers).isEmpty || reader.has(Self.sure) else { return false }
            try tx.execute("update quiz_attempt set handed_in_at = \(visit.now) where id = \(attempt.id)")
            return true
        }
        return .seeOther(Routes.address("/journal/attempts/{attempt}", try visit.uuid("attempt"), query: ["missing": isDone ? nil : "1"]))
    }

    /// Locks the attempt, so that two browser tabs save one after the other.
    private static func lock(_ visit: Visit, in transaction: borrowing Transaction) throws -> QuizAttempt {
        let id = try visit.uuid("attempt")
        try transaction.execute("select id from quiz_attempt where id = \(id) for update")
        return try own(visit, in: transaction)
    }

    /// Stores the answers to the questions that the form shows. An out-of-order request from a device is ignored.
    private static func keep(_ reader: FormReader, of attempt: QuizAttempt, in transaction: borrowing Transaction) throws {
        let (shown, device) = try reader.read(inputs.shown, inputs.device)
        let visit = reader.visit
        let step = reader[inputs.step].map { Int64($0) }
        for question in try QuizQuestion.all(attempt.questions.filter(Set(shown).contains), in: transaction) {
            let answer = inputs.answer.row(question.id.text)
            let typed = try reader.read(answer)
            let chosen = question.choice(among: typed.compactMap { Int($0) })
            // Words are kept as they stand in the field, with the spaces around them while there is room: he is still writing.
            let written = reader.sentText(of: answer) ?? ""
            let isWritten = question.kind == .typed || question.kind == .essay
            let words = !isWritten ? "" : written.count <= QuizQuestion.maximumAnswerLength ? written : typed.first ?? ""
            try transaction.execute(
                """
                insert into quiz_answer as known (attempt_id, question_id, person_id, chosen, words, device, step, saved_at)
                values (\(attempt.id), \(question.id), \(attempt.personID), \(chosen), \(words), \(device), \(step), \(visit.now))
                on conflict (attempt_id, question_id) do update
                    set chosen = excluded.chosen, words = excluded.words, device = excluded.device, step = excluded.step,
                        saved_at = excluded.saved_at
                    where known.device is null or excluded.device is null or known.device <> excluded.device or known.step is null
                        or excluded.step is null or known.step <= excluded.step
                """)
        }
    }
}
