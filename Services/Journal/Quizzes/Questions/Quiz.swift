import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A test that a teacher has made, with the rules for taking it (TS-03).
struct Quiz: Sendable, Equatable {
    let id: UUID
    var title: String
    /// How many of its questions each pupil gets; nil for all.
    var asked: Int?
    var attempts = 1
    /// The time limit of one attempt in minutes; nil for no limit.
    var minutes: Int?
    let teacher: UUID
    var steps = MarkSteps.usual

    static let maximumTitleLength = 120

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [Quiz] {
        try transaction.records(
            "select id, title, asked, attempts, minutes, made_by, mark_steps from quiz where \(condition) order by made_at desc, id",
            as: Quiz.self)
    }

    /// Returns the tests that the teacher has made, newest first.
    static func of(_ teacher: UUID, in transaction: borrowing Transaction) throws -> [Quiz] {
        try found("made_by = \(teacher)", in: transaction)
    }

    static func all(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [UUID: Quiz] {
        Dictionary(try found("id = any(\(ids))", in: transaction).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
    }

    /// Returns the test in the request's path; throws `notFound` unless the user is its author.
    static func named(_ visit: Visit, in transaction: borrowing Transaction) throws -> Quiz {
        let id = try visit.uuid("quiz")
        guard let quiz = try all([id], in: transaction)[id], quiz.teacher == visit.viewer.personID else { throw Problem.notFound }
        return quiz
    }

    /// Only the teacher who made a test may open it, and only while he teaches at some school.
    static let own = RouteSubject.resolved { visit, transaction in
        let id = try visit.uuid("quiz")
        guard let quiz = try all([id], in: transaction)[id], quiz.teacher == visit.viewer.personID else { return nil }
        return .anySchool
    }

    var address: String { Routes.address("/journal/quizzes/{quiz}", id) }

    /// Returns the test's rules as text: `10 вопросов · 2 попытки · 20 минут`.
    func rules(questions: Int, _ visit: Visit) -> String {
        [
            visit.trn(min(asked ?? questions, questions), "%d question", "%d questions"), visit.trn(attempts, "%d attempt", "%d attempts"),
            minutes.map { visit.trn($0, "%d minute", "%d minutes") },
        ].compactMap(\.self).joined(separator: " · ")
    }
}

extension Quiz: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], title: row["title"], asked: row["asked"], attempts: row["attempts"], minutes: row["minutes"],
            teacher: row["made_by"], steps: row["mark_steps", as: [Int]?.self].flatMap { MarkSteps($0) } ?? .usual)
    }
}

/// The minimum percentages of a test's points for which the marks 5, 4 and 3 are proposed.
struct MarkSteps: Sendable, Equatable {
    let percents: [Int]

    /// The default thresholds, the same as for any work scored in points.
    static let usual = MarkSteps(unchecked: WorkPoints.steps.map(\.from))
    static let marks = WorkPoints.steps.map(\.mark)

    private init(unchecked percents: [Int]) { self.percents = percents }

    /// Fails unless there is one threshold from 1 to 100 for each mark, each lower than the one before.
    init?(_ percents: [Int]) {
        guard percents.count == Self.marks.count, zip([101] + percents, percents + [0]).allSatisfy({ $0 > $1 }) else { return nil }
        self.percents = percents
    }

    func mark(_ reached: QuizPoints, of maximum: Int) -> String {
        zip(Self.marks, percents).first { reached.hundredths >= $1 * maximum }?.0 ?? "2"
    }

    /// Returns the thresholds as text: `5 от 86 %, 4 от 71 %, 3 от 51 %`.
    func text(_ visit: Visit) -> String {
        zip(Self.marks, percents).map { visit.tr("%@ from %@", $0, "\($1)\u{A0}%") }.joined(separator: ", ")
    }
}
