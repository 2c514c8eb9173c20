import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
public import Spreadsheet
import Tables
public import Web

/// The steps of every import: upload, choose columns, preview, load.
extension Importer {
    public func didChooseColumns(of upload: ImportedFile<Outcome>, _ visit: Visit) async throws {}

    /// Declares the routes of all steps. All but the upload page are heavy: they wait for the user's turn.
    public func addRoutes(to book: inout RouteBook) {
        let endpoint = endpoint
        let permission = endpoint.permission
        let school = RouteSubject.school(parameter: "school")
        book.page(endpoint.path, permission, about: school, inputs: endpoint.query) {
            try await uploadPage($0, errors: FieldErrors())
        }
        book.form(
            endpoint.path, permission, about: school, most: ImportEndpoint.maximumBytes, inputs: endpoint.uploadInputs,
            again: { try await uploadPage($0, errors: $1) }
        ) { try await store($0) }
        book.page(endpoint.uploadPath, permission, about: school) { try await previewPage($0, errors: FieldErrors()) }
        book.form(
            endpoint.uploadPath, permission, about: school, inputs: endpoint.loadInputs,
            again: { try await previewPage($0, errors: $1) }
        ) { visit in
            try await withUpload(visit) { try await load($0, visit) }
        }
        let columns = endpoint.uploadPath + "/columns"
        book.page(columns, permission, about: school, inputs: ColumnQuestion.inputs.kind) {
            try await columnsPage($0, errors: FieldErrors())
        }
        book.form(
            columns, permission, about: school, inputs: ColumnQuestion.inputs,
            again: { try await columnsPage($0, errors: $1) }
        ) { try await chooseColumns($0) }
        book.markHeavy(from: endpoint.path)
    }

    /// Returns what the path's school calls the columns of its lists.
    public func columnNames(_ visit: Visit) async throws -> ColumnNames {
        let school = try visit.uuid("school")
        return try await database.read { try ColumnNames.of(school, in: $0) }
    }

    /// Stores an upload. It is read at once, so that a file of another kind is refused beside its field.
    private func store(_ visit: Visit) async throws -> Answer {
        let endpoint = endpoint
        let school = try visit.uuid("school")
        let received: ReceivedFile
        do { received = try await receive(visit) } catch {
            throw FieldErrors(endpoint.file, try visit.reason(of: error))
        }
        let file = received.reduced == nil ? received.file : FormFile(name: received.file.name, content: Data())
        let id = try await database.transaction { tx in
            let id = try ImportedList.keep(
                file, at: endpoint.path, school, about: received.about, by: visit.viewer.personID, now: visit.now,
                until: endpoint.life.map { visit.now.addingTimeInterval($0) }, in: tx)
            if let table = received.reduced { try ImportedList.keepOnlyKnown(of: table, as: id, in: tx) }
            return id
        }
        return .seeOther(endpoint.address(of: id, at: school) + (received.asksForColumns ? "/columns" : ""))
    }

    /// Returns the upload that the path names, if it was made at this endpoint for the path's school.
    func find(_ visit: Visit) async throws -> ImportedFile<Outcome> {
        let endpoint = endpoint
        let school = try visit.uuid("school")
        let id = try visit.uuid(endpoint.parameter)
        if let adoption = endpoint.adoption { try await database.execute(adoption(id, school)) }
        let found = try await database.read { try ImportedFile<Outcome>.read(id, at: endpoint.path, school, in: $0) }
        guard let found else { throw Problem.notFound }
        return found
    }

    /// Runs a step on the path's upload, and answers with 422 if its file can no longer be read.
    func withUpload<Value>(
        _ visit: Visit, _ step: (ImportedFile<Outcome>) async throws -> Value
    ) async throws -> Value {
        let upload = try await find(visit)
        do { return try await step(upload) } catch {
            throw Problem(.unprocessableContent, "This list cannot be read", detail: try visit.reason(of: error))
        }
    }

    private func previewPage(_ visit: Visit, errors: FieldErrors) async throws -> Preview {
        try await withUpload(visit) { try await preview(of: $0, visit, errors: errors) }
    }

    /// A file that is no table, such as a ZIP of OneRoster, has no page about columns.
    private func columnChoice(_ upload: ImportedFile<Outcome>, _ visit: Visit) async throws -> ColumnChoice {
        do { return try await columns(of: upload, visit) } catch is FileRefused { throw Problem.notFound }
    }

    private func columnsPage(_ visit: Visit, errors: FieldErrors) async throws -> ColumnsPage {
        let school = try visit.uuid("school")
        let upload = try await find(visit)
        let choice = try await columnChoice(upload, visit)
        return try await choice.question.page(
            visit, about: choice.file, at: endpoint.address(of: upload.id, at: school),
            another: choice.another ?? endpoint.address(at: school), section: choice.section, wrong: errors)
    }

    private func chooseColumns(_ visit: Visit) async throws -> Answer {
        let upload = try await find(visit)
        let choice = try await columnChoice(upload, visit)
        try await choice.question.take(visit, about: choice.file, database)
        do { try await didChooseColumns(of: upload, visit) } catch {
            throw FieldErrors(["form": try visit.reason(of: error)])
        }
        return .seeOther(endpoint.address(of: upload.id, at: try visit.uuid("school")))
    }
}

extension Visit {
    /// Returns why a file was refused, in the reader's language. Any other error is thrown again.
    fileprivate func reason(of error: any Error) throws -> String {
        switch error {
        case let refused as FileRefused: return tr(refused.sentence)
        case let refused as UploadRefused: return refused.message
        default: throw error
        }
    }
}

extension Answer {
    /// Returns a workbook to download. Its name has no extension and needs no escaping.
    public static func importSheet(_ sheet: Spreadsheet, named name: String) throws -> Answer {
        .bytes(try sheet.xlsx(), type: Spreadsheet.type)
            .with(.contentDisposition, "attachment; filename=\"\(name).xlsx\"")
    }
}
