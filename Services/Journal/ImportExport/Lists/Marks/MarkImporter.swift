import Directory
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Tables
import Web

/// Imports the marks, absences and results that a school kept in another journal.
struct MarkImporter: Importer {
    typealias Outcome = ListOutcome

    let database: Database
    let outbox: Outbox

    static let file = Input.file(
        "file", .tr("The file"), accept: ".xlsx,.xls,.ods,.csv,.txt,.docx,.odt,.xml,.htm,.html",
        hint: .tr("A page of the gradebook, a pupil's sheet or the results of a period. Every sheet is read.")
    ).orPasted.ifEmpty(.tr("Choose a file."))
    static let take = Input.yesWhenSent("take")

    var endpoint: ImportEndpoint {
        var endpoint = ImportEndpoint(
            "/journal/schools/{school}/mark-lists", parameter: "list", .closePeriods, file: Self.file)
        endpoint.loadInputs = MarkQuestion.answer.and(Self.take)
        return endpoint
    }

    func uploadPage(_ visit: Visit, errors: FieldErrors) async throws -> ImportMarksPage {
        try await ImportMarksPage(for: visit, errors: errors)
    }

    func receive(_ visit: Visit) async throws -> ReceivedFile {
        let sent: FormFile = try await visit.formReader().read(Self.file)
        _ = try await read(sent.content, sent.name, visit)
        return ReceivedFile(sent)
    }

    /// A grid has no columns to choose.
    func columns(of upload: ImportedList, _ visit: Visit) async throws -> ColumnChoice { throw Problem.notFound }

    func preview(of upload: ImportedList, _ visit: Visit, errors: FieldErrors) async throws -> MarkPreviewPage {
        if let outcome = upload.outcome { return try await MarkPreviewPage(upload, outcome, [], visit, errors: errors) }
        let file: MarkFile = try await read(upload.content, upload.fileName, visit)
        let found: MarkImport = try await database.read { try Self.match(file, upload, visit, in: $0) }
        return try await MarkPreviewPage(upload, found.outcome, found.questions, visit, errors: errors)
    }

    /// Stores the answers. With `take` it loads the file, unless an answer is new: that is previewed first.
    func load(_ upload: ImportedList, _ visit: Visit) async throws -> Answer {
        let preview: Answer = .seeOther(endpoint.address(of: upload.id, at: try visit.uuid("school")))
        guard upload.outcome == nil else { return preview }
        let reader: FormReader = try await visit.formReader()
        let file: MarkFile = try await read(upload.content, upload.fileName, visit)
        try await database.transaction { [outbox] tx in
            let found: MarkImport = try Self.match(file, upload, visit, in: tx)
            var errors = FieldErrors()
            var changed: [String: String] = [:]
            for question in found.questions where reader.has(question.input) {
                guard let answer = reader.read(question.input, noting: &errors), answer != question.value else {
                    continue
                }
                if !question.accepts(answer) { errors[question.input] = visit.tr("Choose one.") }
                changed[question.key] = answer
            }
            try errors.throwIfAny()
            guard changed.isEmpty else {
                let answers: Data = try JSONEncoder().encode(Self.answers(of: upload).merging(changed) { $1 })
                return try upload.change(about: String(decoding: answers, as: UTF8.self), in: tx)
            }
            guard reader.has(Self.take), found.outcome.isNews else { return }
            try upload.loadOnce(at: visit.now, in: tx) {
                try found.write(in: tx, outbox: outbox)
                return found.outcome
            }
        }
        return preview
    }

    private static func answers(of upload: ImportedList) -> [String: String] {
        (try? JSONDecoder().decode([String: String].self, from: Data(upload.about.utf8))) ?? [:]
    }

    private static func match(
        _ file: MarkFile, _ upload: ImportedList, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> MarkImport {
        // A year's cells are matched for longer than a page may leave the server waiting.
        try tx.execute("set local idle_in_transaction_session_timeout = '2min'")
        try tx.allowTime(for: visit)
        return try MarkImport(file, answers: answers(of: upload), school: visit.uuid("school"), at: visit.now, in: tx)
    }

    private func read(_ content: Data, _ name: String, _ visit: Visit) async throws -> MarkFile {
        let school: UUID = try visit.uuid("school")
        let subjects: GridSubjects = try await database.read { try MarkImport.subjects(of: school, in: $0) }
        return try await BackgroundThread.run { try MarkFile(TableFile(content, name: name), subjects) }
    }
}

/// The pages at which a school brings its marks.
package enum MarkRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        MarkImporter(database: database, outbox: outbox).addRoutes(to: &book)
    }
}
