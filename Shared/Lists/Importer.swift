public import Foundation
public import Postgres
public import Spreadsheet
public import Tables
public import Web

/// The first steps of every import: how one kind of file is read, whose it is, and what its columns may mean.
///
/// ``addUploadRoutes(to:)`` does the rest: the size limit, storage, the check of the owner, and the question about
/// columns. A method that cannot read its file throws `FileRefused` or ``UploadRefused``.
public protocol UploadReceiver: Sendable {
    /// What is stored of a file that has been loaded.
    associatedtype Outcome: Codable & Sendable
    associatedtype UploadPage: Page

    var endpoint: ImportEndpoint { get }
    var database: Database { get }

    /// Returns whose uploads the request is about, or refuses its reader. By default that is the path's school.
    func owner(_ visit: Visit) async throws -> ImportOwner
    /// Returns the page with the field for the file.
    func uploadPage(_ visit: Visit, errors: FieldErrors) async throws -> UploadPage
    /// Reads the form and its file, and returns what is to be stored.
    func receive(_ visit: Visit) async throws -> ReceivedFile
    /// Returns the file as a table, with the question about its columns.
    func columns(of upload: ImportedFile<Outcome>, _ visit: Visit) async throws -> ColumnChoice
    /// Runs after the school's answer about the columns has been stored.
    func didChooseColumns(of upload: ImportedFile<Outcome>, _ visit: Visit) async throws
}

/// A school's import, whose preview and loading stand at the address of the upload.
public protocol Importer: UploadReceiver {
    associatedtype Preview: Page

    /// Returns the page that shows what the file would change, or has changed.
    func preview(of upload: ImportedFile<Outcome>, _ visit: Visit, errors: FieldErrors) async throws -> Preview
    /// Applies the file, whole or not at all.
    func load(_ upload: ImportedFile<Outcome>, _ visit: Visit) async throws -> Answer
}

/// An importer of tables: refused rows come back as a file, and a long table is loaded in the background.
public protocol TableImporter: Importer {
    /// Returns the rows that cannot be loaded, each with its reason.
    func refusedRows(of upload: ImportedFile<Outcome>, _ visit: Visit) async throws -> Spreadsheet
}

/// A file that an importer has accepted for a preview.
public struct ReceivedFile: Sendable {
    let file: FormFile
    let about: String
    let asksForColumns: Bool
    /// A table whose known columns are stored in place of the file.
    var reduced: Table?
    var isDocument: Bool = false
    /// Runs in the transaction that stores the file, with the upload's identifier.
    public var whenStored: (@Sendable (UUID, borrowing Transaction) throws -> Void)?

    /// - Parameters:
    ///   - about: what was chosen beside the file.
    ///   - asksForColumns: whether the question about columns comes before the preview.
    public init(_ file: FormFile, about: String = "", asksForColumns: Bool = false) {
        self.file = file
        self.about = about
        self.asksForColumns = asksForColumns
    }
}

/// All that the page about a file's columns needs.
public struct ColumnChoice: Sendable {
    let question: ColumnQuestion
    let file: TableFile
    let section: String
    let another: String?

    /// - Parameters:
    ///   - section: of the navigation.
    ///   - another: where another file is uploaded; nil for the endpoint's own address.
    public init(_ question: ColumnQuestion, about file: TableFile, section: String, another: String? = nil) {
        self.question = question
        self.file = file
        self.section = section
        self.another = another
    }
}

/// Why a file cannot be imported, already in the reader's language.
public struct UploadRefused: Error {
    let message: String

    public init(_ message: String) { self.message = message }
}

extension FileRefused {
    /// The refusal of a table that has a header and no rows.
    public static let noRows = FileRefused(Sentence("Below the names of the columns there is nothing."))
}
