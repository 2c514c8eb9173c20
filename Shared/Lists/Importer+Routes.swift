import Directory
public import Foundation
import HTTPTypes
import Kernel
public import Postgres
public import Spreadsheet
import Tables
public import Web

/// The steps of a school's import after the upload: preview and load.
extension Importer {
    /// Declares the routes of all steps. All but the upload page are heavy: they wait for the user's turn.
    public func addRoutes(to book: inout RouteBook) {
        let endpoint = endpoint
        let permission = endpoint.permission
        let school = endpoint.subject
        book.page(endpoint.path, permission, about: school, inputs: endpoint.query) {
            try await uploadPage($0, errors: FieldErrors())
        }
        addUploadRoutes(to: &book)
        book.page(endpoint.uploadPath, permission, about: school) { try await previewPage($0, errors: FieldErrors()) }
        book.form(
            endpoint.uploadPath, permission, about: school, inputs: endpoint.loadInputs,
            again: { try await previewPage($0, errors: $1) }
        ) { visit in
            try await withUpload(visit) { try await load($0, visit) }
        }
        book.markImport(from: endpoint.path, database)
    }

    private func previewPage(_ visit: Visit, errors: FieldErrors) async throws -> Preview {
        try await withUpload(visit) { try await preview(of: $0, visit, errors: errors) }
    }
}

/// The first steps of every import: upload and choose columns.
extension UploadReceiver {
    public func didChooseColumns(of upload: ImportedFile<Outcome>, _ visit: Visit) async throws {}

    public func owner(_ visit: Visit) async throws -> ImportOwner {
        let endpoint = endpoint
        let school = try visit.uuid(endpoint.ownerParameter)
        return ImportOwner(
            school: school, door: endpoint.path, uploadPage: endpoint.address(at: school),
            preview: { endpoint.address(of: $0, at: school) },
            columns: { endpoint.address(of: $0, at: school) + "/columns" })
    }

    /// Declares the form that uploads and the question about columns. They wait for their reader's turn.
    public func addUploadRoutes(to book: inout RouteBook) {
        let endpoint = endpoint
        let permission = endpoint.permission
        func withOwner(_ inputs: any Inputs) -> any Inputs { endpoint.ownerQuery.map { inputs.and($0.inQuery) } ?? inputs }
        book.form(
            endpoint.path, permission, about: endpoint.subject, most: endpoint.maximumFormBytes,
            inputs: withOwner(endpoint.uploadInputs), again: { try await uploadPage($0, errors: $1) }
        ) { try await upload($0) }
        let columns = endpoint.uploadPath + "/columns"
        book.page(columns, permission, about: endpoint.subject, inputs: withOwner(ColumnQuestion.inputs.kind)) {
            try await columnsPage($0, errors: FieldErrors())
        }
        book.form(
            columns, permission, about: endpoint.subject, inputs: withOwner(ColumnQuestion.inputs.conditional),
            again: { try await columnsPage($0, errors: $1) }
        ) { try await chooseColumns($0) }
        book.markImport(from: endpoint.path, database)
    }

    /// Returns what the owner's school calls the columns of its lists.
    public func columnNames(_ visit: Visit) async throws -> ColumnNames {
        let school = try await owner(visit).school
        return try await database.read { try ColumnNames.of(school, in: $0) }
    }

    /// Takes an upload. It is read at once, so that a file of another kind is refused beside its field.
    private func upload(_ visit: Visit) async throws -> Answer {
        let owner = try await owner(visit)
        let received: ReceivedFile
        do { received = try await receive(visit) } catch {
            throw FieldErrors([endpoint.file: try visit.reason(of: error)])
        }
        let id = try await database.transaction { try store(received, for: owner, visit, in: $0) }
        return .seeOther(received.asksForColumns ? owner.columns(id) : owner.preview(id))
    }

    /// Stores a file for its owner, and returns the upload's identifier.
    @discardableResult
    public func store(
        _ received: ReceivedFile, for owner: ImportOwner, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> UUID {
        let file = received.reduced == nil ? received.file : FormFile(name: received.file.name, content: Data())
        let id = try ImportedList.keep(
            file, at: owner.door, owner.school, about: received.about, by: visit.viewer.personID, now: visit.now,
            until: endpoint.life.map { visit.now.addingTimeInterval($0) }, isLong: visit.isAboutLongList, isDocument: received.isDocument,
            in: tx)
        if let table = received.reduced { try ImportedList.keepOnlyKnown(of: table, as: id, in: tx) }
        try received.whenStored?(id, tx)
        return id
    }

    /// Returns an upload if it is this owner's.
    public func find(
        _ id: UUID, of owner: ImportOwner, in tx: borrowing Transaction
    ) throws -> ImportedFile<Outcome>? {
        try ImportedFile.read(id, at: owner.door, owner.school, by: owner.author, in: tx)
    }

    /// Returns the upload that the path names, if it is the owner's whom the request names.
    func find(_ visit: Visit) async throws -> ImportedFile<Outcome> {
        let owner = try await owner(visit)
        let id = try visit.uuid(endpoint.parameter)
        guard let found = try await database.read({ try find(id, of: owner, in: $0) }) else { throw Problem.notFound }
        return found
    }

    /// Runs a step on the path's upload, and answers with 422 if its file can no longer be read.
    func withUpload<Value>(
        _ visit: Visit, _ step: (ImportedFile<Outcome>) async throws -> Value
    ) async throws -> Value {
        let upload = try await find(visit)
        return try await readingAgain(visit) { try await step(upload) }
    }

    /// Runs a step that reads a stored file, and answers with 422 if that can no longer be read.
    public func readingAgain<Value>(_ visit: Visit, _ step: () async throws -> Value) async throws -> Value {
        do { return try await step() } catch {
            throw Problem(.unprocessableContent, "This list cannot be read", detail: try visit.reason(of: error))
        }
    }

    /// A file that is no table, such as a ZIP of OneRoster, has no page about columns.
    private func columnChoice(_ upload: ImportedFile<Outcome>, _ visit: Visit) async throws -> ColumnChoice {
        do { return try await columns(of: upload, visit) } catch is FileRefused { throw Problem.notFound }
    }

    private func columnsPage(_ visit: Visit, errors: FieldErrors) async throws -> ColumnsPage {
        let owner = try await owner(visit)
        let upload = try await find(visit)
        let choice = try await columnChoice(upload, visit)
        return try await choice.question.page(
            visit, about: choice.file, at: owner.columns(upload.id), another: choice.another ?? owner.uploadPage,
            section: choice.section, wrong: errors)
    }

    private func chooseColumns(_ visit: Visit) async throws -> Answer {
        let upload = try await find(visit)
        let choice = try await columnChoice(upload, visit)
        try await choice.question.take(visit, about: choice.file, database)
        do { try await didChooseColumns(of: upload, visit) } catch {
            throw FieldErrors(["form": try visit.reason(of: error)])
        }
        return .seeOther(try await owner(visit).preview(upload.id))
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
