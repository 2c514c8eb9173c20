import Foundation
import Postgres

extension QuizQuestion {
    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [QuizQuestion] {
        try transaction.records(
            "select id, kind, body, options, points, ended from quiz_question where \(condition) order by place, id", as: QuizQuestion.self)
    }

    /// Returns a test's current questions, in order.
    static func of(_ quiz: UUID, in transaction: borrowing Transaction) throws -> [QuizQuestion] {
        try found("quiz_id = \(quiz) and not ended", in: transaction)
    }

    /// Returns the questions with these identifiers, including ones since removed from their test.
    static func all(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [QuizQuestion] {
        try found("id = any(\(ids))", in: transaction)
    }

    /// Returns the number of current questions of each test.
    static func counts(of quizzes: [UUID], in transaction: borrowing Transaction) throws -> [UUID: Int] {
        guard !quizzes.isEmpty else { return [:] }
        let counts = try transaction.rows(
            "select quiz_id, count(*) from quiz_question where quiz_id = any(\(quizzes)) and not ended group by quiz_id",
            as: UUID.self, Int.self)
        return Dictionary(counts, uniquingKeysWith: { $1 })
    }

    /// Appends new questions to a test. Questions already stored stay unchanged, since pupils may have answered them.
    static func append(_ questions: [QuizQuestion], to quiz: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into quiz_question (id, quiz_id, place, kind, body, options, points)
            select (given ->> 'id')::uuid, \(quiz), (select coalesce(max(place), 0) from quiz_question where quiz_id = \(quiz)) + number,
                given ->> 'kind', given ->> 'text', given -> 'options', (given ->> 'points')::integer
            from jsonb_array_elements(\(JSON(questions))::jsonb) with ordinality as listed (given, number)
            on conflict (id) do nothing
            """)
    }

    /// Updates the question, or appends it to the test if it is new; saving it twice changes nothing.
    func save(in quiz: UUID, _ transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into quiz_question (id, quiz_id, place, kind, body, options, points)
            select \(id), \(quiz), coalesce(max(place), 0) + 1, \(kind.rawValue), \(text), \(JSON(options)), \(points)
            from quiz_question where quiz_id = \(quiz)
            on conflict (id) do update
                set kind = excluded.kind, body = excluded.body, options = excluded.options, points = excluded.points
                where quiz_question.quiz_id = excluded.quiz_id
            """)
    }
}

extension QuizQuestion: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], kind: Kind(rawValue: row["kind"]) ?? .essay, text: row["body"],
            options: row["options", as: JSON<[Option]>.self].value, points: row["points"], ended: row["ended"])
    }
}
