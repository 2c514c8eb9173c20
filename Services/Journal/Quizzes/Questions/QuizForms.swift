import Directory
import Foundation
import Kernel
import Postgres
import Tables
import Web

/// A teacher makes a test: its name and rules, its questions one by one or from a list.
struct QuizForms {
    let database: Database

    /// The maximum size of a form with a list of questions.
    static let maximumListBytes = 2 << 20

    static let quiz = QuizInputs()
    static let question = QuestionInputs()
    static let list = QuestionListInputs()

    func make(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let title = try reader.read(Self.quiz.title)
        let person = visit.viewer.personID
        // The same form sent twice makes it once; another name written into it after Back is another test.
        let id = reader.form["once"].flatMap { $0.isEmpty ? nil : UUID.derived(from: person, "quiz \(title) \($0)") } ?? .v7(at: visit.now)
        try await database.execute(
            "insert into quiz (id, title, made_by, made_at) values (\(id), \(title), \(person), \(visit.now)) on conflict (id) do nothing")
        return .seeOther(Routes.address("/journal/quizzes/{quiz}", id))
    }

    func change(_ visit: Visit) async throws -> Answer {
        let (title, asked, attempts, minutes) = try await visit.formReader()
            .read(Self.quiz.title, Self.quiz.asked, Self.quiz.attempts, Self.quiz.minutes)
        let quizID = try await database.transaction { tx -> UUID in
            let quiz = try Quiz.named(visit, in: tx)
            try tx.execute(
                """
                update quiz set title = \(title), asked = \(asked), attempts = \(attempts), minutes = \(minutes) where id = \(quiz.id)
                """)
            try QuizAttempt.retime(of: quiz.id, at: visit.now, in: tx)
            return quiz.id
        }
        return .seeOther(Routes.address("/journal/quizzes/{quiz}", quizID, query: ["saved": 1]))
    }

    func saveQuestion(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let quizID = try await database.transaction { tx -> UUID in
            let quiz = try Quiz.named(visit, in: tx)
            let known = try QuestionPage.question(of: quiz, visit, in: tx)
            // Another question written into the form after Back takes no place of the one before.
            let text = reader[Self.question.text] ?? ""
            let new = reader.form["once"].flatMap { $0.isEmpty ? nil : UUID.derived(from: quiz.id, "question \(text) \($0)") }
            let id = known?.id ?? new ?? .v7(at: visit.now)
            try Self.readQuestion(id, known, reader).save(in: quiz.id, tx)
            return quiz.id
        }
        return .seeOther(Routes.address("/journal/quizzes/{quiz}", quizID, query: ["saved": 1]))
    }

    private static func readQuestion(_ id: UUID, _ known: QuizQuestion?, _ reader: FormReader) throws -> QuizQuestion {
        let (inputs, visit) = (question, reader.visit)
        let chosenKind = reader[inputs.kind]
        var errors = FieldErrors()
        let right = Set(reader[inputs.right] ?? [])
        var options: [QuizQuestion.Option] = []
        for row in 0..<QuizQuestion.maximumOptions where chosenKind != .essay {
            guard let answer = reader.read(inputs.option.row(row), noting: &errors) else { continue }
            // What pupils have chosen stays chosen when its words are corrected.
            let own = reader[inputs.optionID.row(row)].flatMap { id in known?.options.first { $0.id == id }?.id }
            let id = own ?? QuizQuestion.Option.newID(besides: options.map(\.id) + (known?.options.map(\.id) ?? []))
            options.append(.init(id: id, text: answer, isRight: chosenKind == .typed || right.contains(row)))
        }
        // An answer that is too long is not missing as well.
        if errors.messages.isEmpty {
            let first = inputs.option.row(0)
            if chosenKind == .choice, options.count < 2 || !options.contains(where: \.isRight) {
                errors[first] = visit.tr("Write at least two answers and tick the right ones.")
            }
            if chosenKind == .typed, options.isEmpty { errors[first] = visit.tr("Write at least one answer that is right.") }
        }
        let (kind, text, points) = try reader.read(inputs.kind, inputs.text, inputs.points, besides: errors)
        return QuizQuestion(id: id, kind: kind, text: text, options: options, points: points)
    }

    func removeQuestion(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("question")
        let quizID = try await database.transaction { tx -> UUID in
            let quiz = try Quiz.named(visit, in: tx)
            try tx.execute("update quiz_question set ended = true where id = \(id) and quiz_id = \(quiz.id)")
            return quiz.id
        }
        return .seeOther(Routes.address("/journal/quizzes/{quiz}", quizID))
    }

    /// Questions from a list: what was pasted, and the file if there is one. A list with something in it that cannot be read adds nothing.
    func bring(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let (text, file) = try reader.read(Self.list.text, Self.list.file)
        var list = QuestionList.read(text: text)
        if let file, !file.content.isEmpty {
            do {
                let read = try await QuestionList.read(file.content, name: file.name)
                list.questions += read.questions
                list.left += read.left
            } catch let refused as FileRefused {
                throw FieldErrors(Self.list.file, refused.sentence.filled(visit.tr(refused.sentence.text)))
            }
        }
        guard list.left.isEmpty else {
            let names = list.left.prefix(5).map { "«\($0)»" }.joined(separator: ", ")
            throw FieldErrors(Self.list.text, visit.tr("These could not be understood, and nothing was added: %@", names))
        }
        guard !list.questions.isEmpty else { throw FieldErrors(Self.list.text, visit.tr("There is no question in it.")) }
        let once = reader.form["once"].flatMap { $0.isEmpty ? nil : $0 }
        let questions = list.questions
        let quizID = try await database.transaction { tx -> UUID in
            let quiz = try Quiz.named(visit, in: tx)
            let ids = questions.enumerated().map { place, question in
                once.map { UUID.derived(from: quiz.id, "question \(question.text) \($0) \(place)") } ?? question.id
            }
            // Those that are there stay as they are: pupils may have answered them.
            let known: Set<UUID> = Set(try QuizQuestion.all(ids, in: tx).map(\.id))
            for (id, question) in zip(ids, questions) where !known.contains(id) {
                try QuizQuestion(id: id, kind: question.kind, text: question.text, options: question.options, points: question.points)
                    .save(in: quiz.id, tx)
            }
            return quiz.id
        }
        return .seeOther(Routes.address("/journal/quizzes/{quiz}", quizID, query: ["saved": 1]))
    }
}
