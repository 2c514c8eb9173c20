import Directory
import Foundation
import Kernel
import Postgres
import Web

/// «Тесты»: what a pupil has been given and can take now, and below it what was taken and may be read through (TS-01, TS-02).
struct TestsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        /// `Биология · сегодня до 18:00`.
        let detail: String
        /// `10 вопросов · 1 попытка · 20 минут`.
        let rules: String
        /// What the button says; nil where there is nothing left to press.
        let button: String?
        /// Where it begins, or where it is read.
        let address: String
        /// Of the attempt that would begin: sent twice it is the same.
        let number: Int
        /// What came of it so far.
        let state: String?
        let mark: MarkCell?
    }

    static let template = "tests/index"
    let title: String
    let section = "tests"
    let open: [Row]
    let isEmpty: Bool
    let past: [Row]
    let hasPast: Bool
}

extension TestsPage {
    /// How long a test that is over can be looked at, in seconds.
    private static let remembered: TimeInterval = 200 * 86_400

    private struct Reading {
        let given: [AssignedQuiz]
        /// By assigned test, as are the next two.
        let attempts: [UUID: [QuizAttempt]]
        let allowedAttempts: [UUID: Int]
        let marks: [UUID: String]
        /// By test.
        let questionCounts: [UUID: Int]
    }

    init(for visit: Visit, _ database: Database) async throws {
        let pupil = visit.viewer.personID
        let read = try await database.read { tx in
            let given = try AssignedQuiz.of(pupil, on: visit.today, at: visit.now, in: tx).filter {
                $0.closes > visit.now - Self.remembered
            }
            let open = given.filter { $0.isOpen(at: visit.now) }
            return Reading(
                given: given, attempts: try QuizAttempt.of(pupil, in: tx), allowedAttempts: try QuizAttempt.allowed(open, pupil, in: tx),
                marks: try QuizMark.of(pupil, in: tx), questionCounts: try QuizQuestion.counts(of: open.map(\.quiz.id), in: tx))
        }
        let given = read.given
        let attempts = read.attempts
        let marks = read.marks
        title = visit.tr("Tests")
        open = given.filter { $0.isOpen(at: visit.now) }.map { assigned in
            let own = attempts[assigned.id] ?? []
            let left = (read.allowedAttempts[assigned.id] ?? 1) - own.count
            let isWriting = own.contains { !$0.isOver(at: visit.now) }
            let mayBegin = isWriting || left > 0
            return Row(
                title: assigned.quiz.title, detail: "\(assigned.subject) · \(assigned.until(visit))",
                rules: assigned.quiz.rules(questions: read.questionCounts[assigned.quiz.id] ?? 0, visit),
                button: !mayBegin
                    ? nil
                    : isWriting ? visit.tr("Continue the test") : own.isEmpty ? visit.tr("Begin the test") : visit.tr("Try once more"),
                address: Routes.address("/journal/tests/{assigned}/attempts", assigned.id), number: (own.last?.number ?? 0) + 1,
                state: own.isEmpty || isWriting ? nil : visit.tr("Handed in: the result is with the teacher."),
                mark: marks[assigned.id].map { MarkCell($0) })
        }
        isEmpty = open.isEmpty
        past = given.filter { $0.closes <= visit.now }.reversed().compactMap { assigned in
            guard let last = attempts[assigned.id]?.last, assigned.showsAnswers || marks[assigned.id] != nil else { return nil }
            let isShown = assigned.revealsAnswers(at: visit.now)
            return Row(
                title: assigned.quiz.title, detail: "\(assigned.subject) · \(visit.format.date(visit.zone.day(of: assigned.closes)))",
                rules: "",
                button: isShown ? visit.tr("Read the answers") : nil, address: Routes.address("/journal/attempts/{attempt}", last.id),
                number: last.number,
                state: assigned.answersToCome(visit), mark: marks[assigned.id].map { MarkCell($0) })
        }
        hasPast = !past.isEmpty
    }
}
