import Files
import Foundation
import HTTPTypes
import Kernel
import Lists
import Postgres
import Tables
import Web

/// Handles a teacher's import of many questions, with a preview or in one step, and a test's export as GIFT.
struct QuestionListForms {
    let database: Database

    static let inputs = QuestionListInputs()
    static let previewInputs = QuestionPreviewInputs()

    /// Adds every question that can be read; the test's page then names the rest.
    func addAtOnce(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let source = try Self.source(reader)
        var list = try await Self.read(source, visit)
        guard !list.questions.isEmpty else {
            let names = list.refused.prefix(5).map { "«\($0.beginning)» (\(visit.tr($0.place)): \(visit.tr($0.why)))" }.joined(
                separator: ", ")
            throw FieldErrors(
                Self.inputs.text,
                names.isEmpty
                    ? visit.tr("There is no question in it.") : visit.tr("These could not be understood, and nothing was added: %@", names))
        }
        // The same form sent twice adds its questions once.
        if let once = reader.form["once"], !once.isEmpty {
            let quiz = try visit.uuid("quiz")
            for (place, question) in list.questions.enumerated() {
                let id = UUID.derived(from: quiz, "question \(question.text) \(once) \(place)")
                list.questions[place].id = id
                list.pictures[id] = list.pictures.removeValue(forKey: question.id)
            }
        }
        let imported = ImportedQuestions(id: .v7(at: visit.now), list: list, isTaken: false)
        return try await database.transaction { tx in
            let quiz = try ImportedQuestions.lockQuiz(visit, in: tx)
            try imported.keep(for: quiz, from: source, visit, in: tx)
            try imported.take(into: quiz.id, in: tx)
            let hasRemarks = !imported.list.refused.isEmpty || !imported.list.account.isEmpty
            return .seeOther(
                Routes.address("/journal/quizzes/{quiz}", quiz.id, query: ["saved": 1, "list": hasRemarks ? imported.id.text : nil]))
        }
    }

    func preview(_ visit: Visit) async throws -> Answer {
        let source = try Self.source(try await visit.formReader())
        let list = try await Self.read(source, visit)
        guard list != QuestionList() else { throw FieldErrors(Self.inputs.text, visit.tr("There is no question in it.")) }
        return try await show(list, from: source, visit)
    }

    /// Reads the file again without the columns that the teacher has not chosen.
    func chooseColumns(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let (quiz, imported, source) = try await database.read { tx in
            let quiz = try Quiz.named(visit, in: tx)
            return (quiz, try ImportedQuestions.latest(of: quiz.id, in: tx), try ImportedQuestions.source(of: quiz.id, in: tx))
        }
        guard let imported, imported.id == reader[Self.previewInputs.list], let source else { return Self.toPreview(quiz) }
        let unneeded = imported.list.rivals.enumerated().flatMap { place, titles in
            let chosen = titles.first { $0.oneLine == reader[Self.previewInputs.column.row(place)] } ?? titles.first
            return titles.filter { $0 != chosen }
        }
        var list = try await Self.read(source, without: unneeded, visit)
        list.rivals = []
        return try await show(list, from: source, visit)
    }

    /// Adds the previewed questions to the test, once. If a newer import has replaced them, shows its preview.
    func confirm(_ visit: Visit) async throws -> Answer {
        let seen = try await visit.formReader()[Self.previewInputs.list]
        return try await database.transaction { tx in
            let quiz = try ImportedQuestions.lockQuiz(visit, in: tx)
            guard let imported = try ImportedQuestions.latest(of: quiz.id, in: tx), imported.id == seen, imported.list.rivals.isEmpty else {
                return Self.toPreview(quiz)
            }
            try imported.take(into: quiz.id, in: tx)
            return .seeOther(Routes.address("/journal/quizzes/{quiz}", quiz.id, query: ["saved": 1]))
        }
    }

    func export(_ visit: Visit) async throws -> Answer {
        let (quiz, questions, pictures) = try await database.read { tx in
            let quiz = try Quiz.named(visit, in: tx)
            let questions = try QuizQuestion.of(quiz.id, in: tx)
            let files = try AttachedFile.on(questions.map(\.id), in: tx)
            // In base64 they grow by a third, and the file must be one that can be brought again.
            guard files.values.joined().reduce(0, { $0 + $1.size }) <= TableLimits.bytes * 2 / 3 else { throw Self.tooHeavy }
            let contents = try AttachedFile.contents(of: Array(files.values.joined()), in: tx)
            return (quiz, questions, files.mapValues { $0.compactMap { contents[$0.id] } })
        }
        return .download(Data(GiftWriter.text(questions, pictures: pictures).utf8), name: "\(quiz.title).gift.txt")
    }

    private static let tooHeavy = Problem(.conflict, "The pictures of this test are too large for one file: replace them by smaller ones")

    private static func toPreview(_ quiz: Quiz) -> Answer { .seeOther(Routes.address("/journal/quizzes/{quiz}/list/preview", quiz.id)) }

    private func show(_ list: QuestionList, from source: ImportedQuestions.Source, _ visit: Visit) async throws -> Answer {
        try await database.transaction { tx in
            let quiz = try ImportedQuestions.lockQuiz(visit, in: tx)
            try ImportedQuestions(id: .v7(at: visit.now), list: list, isTaken: false).keep(for: quiz, from: source, visit, in: tx)
            return Self.toPreview(quiz)
        }
    }

    private static func source(_ reader: FormReader) throws -> ImportedQuestions.Source {
        let (text, file) = try reader.read(inputs.text, inputs.file)
        return ImportedQuestions.Source(text: text, file: file?.content.isEmpty == false ? file : nil)
    }

    /// What was pasted, and then the file if there is one.
    private static func read(_ source: ImportedQuestions.Source, without unneeded: [String] = [], _ visit: Visit) async throws
        -> QuestionList
    {
        var list: QuestionList
        do {
            list = try await BackgroundThread.run { try QuestionList.read(text: source.text) }
        } catch let refused as FileRefused {
            throw FieldErrors(inputs.text, visit.tr(refused.sentence))
        }
        guard let file = source.file else { return list }
        do {
            list.append(try await QuestionList.read(file.content, name: file.name, without: unneeded))
        } catch let refused as FileRefused {
            throw FieldErrors(inputs.file, visit.tr(refused.sentence))
        }
        return list
    }
}
