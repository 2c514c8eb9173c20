import Files
import Foundation
import Kernel
import Postgres
import Web

/// The latest list that was brought for a test: waiting in its preview, or taken. Its pictures hang on its questions from the start.
struct ImportedQuestions: Sendable {
    /// What a teacher has pasted and chosen.
    struct Source: Sendable {
        let text: String
        let file: FormFile?
    }

    let id: UUID
    let list: QuestionList
    let isTaken: Bool

    /// How long an unconfirmed preview is stored at least, in seconds; older ones go at the teacher's next import.
    private static let waits: TimeInterval = 86_400

    static func latest(of quiz: UUID, in transaction: borrowing Transaction) throws -> ImportedQuestions? {
        try transaction.records("select id, reading, is_taken from quiz_list where quiz_id = \(quiz)") { row in
            try ImportedQuestions(id: row["id"], list: row["reading", as: JSON<QuestionList>.self].value, isTaken: row["is_taken"])
        }.first
    }

    /// Returns the pasted text and file of the test's import; they are stored only while its columns are ambiguous.
    static func source(of quiz: UUID, in transaction: borrowing Transaction) throws -> Source? {
        try transaction.first(
            "select pasted, file_name, content from quiz_list where quiz_id = \(quiz) and content is not null",
            as: String.self, String.self, Data.self
        ).map { Source(text: $0, file: FormFile(name: $1, content: $2)) }
    }

    /// Returns the test in the request's path, locked so that its imports run one after the other.
    static func lockQuiz(_ visit: Visit, in transaction: borrowing Transaction) throws -> Quiz {
        let quiz = try Quiz.named(visit, in: transaction)
        try transaction.execute("select id from quiz where id = \(quiz.id) for no key update")
        return quiz
    }

    /// Stores this import and its pictures, replacing the test's previous import.
    func keep(for quiz: Quiz, from source: Source, _ visit: Visit, in tx: borrowing Transaction) throws {
        let abandoned = try tx.rows(
            """
            with gone as (
                delete from quiz_list where quiz_id = any(array(select id from quiz where made_by = \(quiz.teacher)))
                    and (quiz_id = \(quiz.id) or brought_at < \(visit.now - Self.waits))
                returning reading, is_taken)
            select (question ->> 'id')::uuid as question_id from gone, jsonb_array_elements(reading -> 'questions') as question
            where not is_taken
            """, as: UUID.self)
        try AttachedFile.delete(on: abandoned, in: tx)
        let file = list.rivals.isEmpty ? nil : source.file
        try tx.execute(
            """
            insert into quiz_list (quiz_id, id, reading, pasted, file_name, content, brought_at, is_taken)
            values (\(quiz.id), \(id), \(JSON(list)), \(file.map { _ in source.text }), \(file?.name), \(file?.content), \(visit.now), false)
            """)
        let known = Set(try QuizQuestion.all(Array(list.pictures.keys), in: tx).map(\.id))
        for (question, pictures) in list.pictures where !known.contains(question) {
            let files = pictures.enumerated().map { FormFile(name: "\($0 + 1).\(PictureType(of: $1)?.rawValue ?? "")", content: $1) }
            try AttachedFile.keep(files, from: QuestionListForms.inputs.file.name, on: question, for: visit, in: tx)
        }
    }

    /// Adds the imported questions to the test, and marks the import as added.
    func take(into quiz: UUID, in transaction: borrowing Transaction) throws {
        try QuizQuestion.append(list.questions, to: quiz, in: transaction)
        try transaction.execute(
            "update quiz_list set is_taken = true, pasted = null, file_name = null, content = null where quiz_id = \(quiz)")
    }
}
