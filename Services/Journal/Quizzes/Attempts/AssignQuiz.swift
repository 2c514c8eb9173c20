import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A teacher gives a test to a group or to some of its pupils, changes its days, and takes back what nobody has begun.
struct AssignQuiz {
    /// The fields that say to whom the test is assigned.
    struct Fields: Inputs {
        let group = Input.identifier("group")
        let subject = Input.storedName("subject")
        /// The chosen pupils; empty means the whole group.
        let pupils = Input.identifier("pupil").many
    }

    static let inputs = Fields()
    let database: Database

    func assign(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let period = try AssignForm(reader)
        let address = try await database.transaction { tx -> String in
            let quiz = try Quiz.named(visit, in: tx)
            guard let group = try AssignPage.group(reader[Self.inputs.group], reader[Self.inputs.subject], visit, in: tx) else {
                throw Problem.notFound
            }
            guard try !QuizQuestion.of(quiz.id, in: tx).isEmpty else { throw TakeQuiz.noQuestions }
            let members = try Directory.members(of: group.id, on: visit.today, in: tx).map(\.id)
            guard let chosen = reader[Self.inputs.pupils].map({ Set($0) }) else { throw Problem.badRequest }
            // People who do not learn there are nobody's.
            let pupils = members.filter(chosen.contains)
            guard chosen.isEmpty || !pupils.isEmpty else { throw Problem.badRequest }
            let isForAll = pupils.isEmpty || pupils.count == members.count
            // The same form sent twice gives it once; to others, chosen after Back, it is given, too; with other days it moves.
            let whom = [group.id.text] + pupils.map(\.text).sorted()
            let id =
                reader.form["once"].flatMap { $0.isEmpty ? nil : UUID.derived(from: quiz.id, "assigned \(whom) \($0)") }
                ?? .v7(at: visit.now)
            let given = try tx.execute(
                """
                insert into assigned_quiz
                    (id, quiz_id, school_id, group_id, subject, opens_at, closes_at, is_for_all, shows_answers, assigned_by, assigned_at)
                values (\(id), \(quiz.id), \(group.schoolID), \(group.id), \(group.subject), \(period.opens), \(period.closes), \(isForAll),
                    \(period.showsAnswers), \(visit.viewer.personID), \(visit.now))
                on conflict (id) do nothing
                """)
            if given == 0 { try Self.move(id, of: quiz, to: period, at: visit.now, in: tx) }
            if given == 1, !isForAll {
                try tx.execute("insert into assigned_quiz_pupil (assigned_id, person_id) select \(id), unnest(\(pupils))")
            }
            return Routes.address("/journal/quizzes/{quiz}", quiz.id, query: ["given": 1])
        }
        return .seeOther(address)
    }

    func change(_ visit: Visit) async throws -> Answer {
        let period = try AssignForm(try await visit.formReader())
        let address = try await database.transaction { tx -> String in
            let assigned = try AssignedQuiz.named(visit, in: tx)
            try Self.move(assigned.id, of: assigned.quiz, to: period, at: visit.now, in: tx)
            return Routes.address("/journal/quiz-results/{assigned}", assigned.id, query: ["saved": 1])
        }
        return .seeOther(address)
    }

    /// Changes when a test is open. Attempts under way end no later than the test does.
    private static func move(_ id: UUID, of quiz: Quiz, to period: AssignForm, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update assigned_quiz set opens_at = \(period.opens), closes_at = \(period.closes), shows_answers = \(period.showsAnswers)
            where id = \(id)
            """)
        try QuizAttempt.retime(of: quiz.id, at: now, in: tx)
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let address = try await database.transaction { tx -> String in
            let assigned = try AssignedQuiz.named(visit, in: tx)
            // Whoever begins at this moment is waited for, and keeps his attempt.
            try tx.execute("select id from assigned_quiz where id = \(assigned.id) for update")
            let gone = try tx.execute(
                """
                delete from assigned_quiz
                where id = \(assigned.id) and not exists (select from quiz_attempt where assigned_id = \(assigned.id))
                """)
            return gone == 1 ? assigned.quiz.address : assigned.address
        }
        return .seeOther(address)
    }
}
