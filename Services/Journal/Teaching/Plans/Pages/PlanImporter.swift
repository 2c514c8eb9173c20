import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// Imports a lesson plan. An upload is its author's, for one subject, grade and year; once taken it is a plan.
struct PlanImporter: UploadReceiver {
    typealias Outcome = ListOutcome

    let database: Database

    private static let inputs = PlanInputs.upload
    /// The `about` of an upload that was pasted.
    private static let pasted = "pasted"

    var endpoint: ImportEndpoint {
        var endpoint = ImportEndpoint(PlanRoutes.upload, parameter: "list", .enterLessons, file: Self.inputs.file)
        endpoint.subject = .group(parameter: "group")
        endpoint.ownerQuery = PlannedBook.subject.inQuery
        endpoint.uploadInputs = Self.inputs
        return endpoint
    }

    func owner(_ visit: Visit) async throws -> ImportOwner { Self.owner(try await gradebook(visit), visit) }

    func uploadPage(_ visit: Visit, errors: FieldErrors) async throws -> ImportPlanPage {
        try await ImportPlanPage(for: visit, database, errors: errors)
    }

    func receive(_ visit: Visit) async throws -> ReceivedFile {
        let reader = try await visit.formReader()
        let (text, sent) = try reader.read(Self.inputs.text, Self.inputs.file)
        let file = sent.flatMap { $0.content.isEmpty && $0.name.isEmpty ? nil : $0 }
        guard (text == nil) != (file == nil) else {
            let neither = visit.tr("Paste a table or choose a file.")
            throw FieldErrors(Self.inputs.text, text == nil ? neither : visit.tr("Bring either the text or the file."))
        }
        // Tabs at the ends of the text are empty cells.
        let source = file ?? FormFile(name: "", content: Data((reader.sentText(of: Self.inputs.text) ?? "").utf8))
        let about = file == nil ? Self.pasted : ""
        do {
            _ = try await read(source.content, name: file?.name, for: gradebook(visit))
            return ReceivedFile(source, about: about)
        } catch let refused as FileRefused {
            if refused.sentence == PlanFile.noHead.sentence {
                let table = try await TableFile.read(source.content, name: source.name)
                if try await question(about: table, visit).isWorthAsking(about: table) {
                    return ReceivedFile(source, about: about, asksForColumns: true)
                }
            }
            throw file == nil ? FieldErrors(Self.inputs.text, visit.tr(refused.sentence)) : refused
        }
    }

    func columns(of upload: ImportedList, _ visit: Visit) async throws -> ColumnChoice {
        var file = try await TableFile.read(upload.content, name: upload.fileName)
        if let rows = try? await read(upload, for: gradebook(visit)).beginning, !rows.isEmpty {
            file = TableFile(file, rows: rows)
        }
        return ColumnChoice(try await question(about: file, visit), about: file, section: "gradebook")
    }

    /// Refuses an answer by which the file has no lesson.
    func didChooseColumns(of upload: ImportedList, _ visit: Visit) async throws {
        _ = try await read(upload, for: gradebook(visit))
    }

    /// Returns the reader's upload with what it says; nil where the identifier names none, but maybe a stored plan.
    func waiting(_ id: UUID?, _ visit: Visit) async throws -> (upload: ImportedList, file: PlanFile)? {
        let planned = try await gradebook(visit)
        let owner = Self.owner(planned, visit)
        guard let id, let upload = try await database.read({ try find(id, of: owner, in: $0) }) else { return nil }
        return (upload, try await readingAgain(visit) { try await read(upload, for: planned) })
    }

    private func gradebook(_ visit: Visit) async throws -> PlannedBook {
        let planned = try await database.read { try PlannedBook(visit, in: $0) }
        guard planned.entry.mayChange else { throw PlannedBook.notHis }
        return planned
    }

    private static func owner(_ planned: PlannedBook, _ visit: Visit) -> ImportOwner {
        let scope = planned.scope
        return ImportOwner(
            school: scope.school, door: "plan \(scope.year) \(scope.grade) \(scope.subject)",
            author: visit.viewer.personID, uploadPage: planned.importAddress,
            preview: { planned.previewAddress($0) }, columns: { planned.columnsAddress($0) })
    }

    private func question(about file: TableFile, _ visit: Visit) async throws -> ColumnQuestion {
        let school = try await owner(visit).school
        let names = try await database.read { try ColumnNames.of(school, in: $0) }
        let titles = FileColumns(of: file, as: names.callsColumns(of: PlanColumns.kind))?.columns.map(\.title) ?? []
        let kind = PlanColumns.kind(withTitles: titles)
        return ColumnQuestion(school: school, kinds: [.init(kind, "A new plan")], names: names)
    }

    private func read(_ upload: ImportedList, for planned: PlannedBook) async throws -> PlanFile {
        try await read(upload.content, name: upload.about == Self.pasted ? nil : upload.fileName, answers: upload.answers, for: planned)
    }

    private func read(_ content: Data, name: String?, answers: [String: String] = [:], for planned: PlannedBook) async throws -> PlanFile {
        let scope = planned.scope
        let chosen = try await database.read { try ColumnNames.of(scope.school, in: $0) }.said(of: PlanColumns.kind)
        return try await PlanFile.read(content, name: name, grade: scope.grade, chosen: chosen, answers: answers)
    }
}
