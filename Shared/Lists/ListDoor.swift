public import Directory
public import Foundation
import Kernel
public import Messaging
public import Postgres
public import Tables
public import Web

/// The pages on which a school uploads, previews and loads one kind of list. Refused rows come back as a file.
public struct ListDoor: Sendable {
    /// Applies a list. For the preview it runs in a transaction that is rolled back.
    public typealias Take = @Sendable (Table, Context, borrowing Transaction, Outbox) throws -> ListOutcome

    /// Who uploads a list, and for which school.
    public struct Context: Sendable {
        public let school: UUID
        public let viewer: Viewer
        public let now: Date
        /// The option chosen with the file; see ``About``.
        public let about: String
        /// Whether this is the preview, which is rolled back and need not publish events.
        public let isPreview: Bool
        /// The counter of processed rows.
        public let done: RowsDone
        /// The answers to the preview's questions, by their keys.
        public var answers: [String: String] = [:]
    }

    /// A table that was made of a file, and what the file leaves open.
    public struct Converted: Sendable {
        public let file: TableFile
        public let questions: [ListQuestion]
        /// What is stored of a file that is one of the endpoint's ``ListDocuments``.
        var document: Data?

        public init(_ file: TableFile, questions: [ListQuestion] = []) {
            self.file = file
            self.questions = questions
        }
    }

    /// The texts of the upload page; English, the catalogue has the Russian.
    public struct Words: Sendable {
        let title: String
        let field: String
        let hint: String
        let steps: Steps?

        public init(title: String, field: String, hint: String, steps: Steps? = nil) {
            self.steps = steps
            self.title = title
            self.field = field
            self.hint = hint
        }
    }

    /// The button and the headings for a file that its users do not call a list; English, the catalogue has the Russian.
    public struct Steps: Sendable {
        let look: String
        let preview: String
        let loading: String
        let loaded: String

        public init(look: String, preview: String, loading: String, loaded: String) {
            self.look = look
            self.preview = preview
            self.loading = loading
            self.loaded = loaded
        }
    }

    /// A choice beside the file, for what the list does not say itself: whose register it is, which terminal wrote it.
    public struct About: Sendable {
        /// The field's label in English; the catalogue has the Russian.
        let label: String
        /// The message shown where there is nothing to choose from.
        let nothing: String
        /// What it means to choose nothing, where that is allowed. ``Context/about`` is empty then.
        let unchosen: String?
        /// Whether the titles are English ones of the catalogue, and not a school's own.
        private(set) var isTranslated = false
        let choices: @Sendable (UUID, borrowing Transaction) throws -> [Choice]

        /// - Parameter choices: of a school, each with the value that ``Context/about`` has then.
        public init(
            _ label: String, nothing: String, unchosen: String? = nil,
            choices: @escaping @Sendable (UUID, borrowing Transaction) throws -> [Choice]
        ) {
            self.unchosen = unchosen
            self.label = label
            self.nothing = nothing
            self.choices = choices
        }

        /// A choice that is the same for every school and may be left out. The titles are English.
        public init(_ label: String, unchosen: String, among choices: [Choice]) {
            self.init(label, nothing: "", unchosen: unchosen) { _, _ in choices }
            isTranslated = true
        }
    }

    public struct Choice: Sendable, Equatable {
        public let value: String
        public let title: String

        public init(_ value: String, _ title: String) {
            self.value = value
            self.title = title
        }
    }

    /// How files are read and kept.
    public struct Reading: Sendable {
        /// Names of the columns for programs that write none.
        let titles: [String]
        /// Whether unknown columns are dropped before the file is stored for the preview.
        let keepsOnlyKnown: Bool
        /// Makes a table of a file that is laid out otherwise; nil for a file that is read as it is.
        let converting: @Sendable (TableFile) throws -> TableFile?
        /// Makes a table of a ZIP of OneRoster; nil where none is taken.
        private(set) var unpacking: (@Sendable (OneRoster) throws -> TableFile)?

        /// Makes a table of a file by the answers so far; nil where the preview asks no questions.
        private(set) var asking: (@Sendable (TableFile, [String: String]) throws -> Converted?)?

        /// Lets the preview ask questions: those of this conversion, and those of ``ListOutcome/questions``.
        ///
        /// - Parameter converting: gets the answers so far, and returns nil for a file that is read as it is. It may throw `FileRefused`.
        public static func asking(_ converting: @escaping @Sendable (TableFile, [String: String]) throws -> Converted?) -> Reading {
            var reading = Reading()
            reading.asking = converting
            return reading
        }

        /// Takes a ZIP of OneRoster beside tables.
        ///
        /// - Parameter table: may throw `FileRefused`.
        public static func oneRoster(_ table: @escaping @Sendable (OneRoster) throws -> TableFile) -> Reading {
            var reading = Reading()
            reading.unpacking = table
            return reading
        }

        /// - Parameter converting: may throw `FileRefused`.
        public init(
            titles: [String] = [], keepsOnlyKnown: Bool = false,
            converting: @escaping @Sendable (TableFile) throws -> TableFile? = { _ in nil }
        ) {
            self.converting = converting
            self.titles = titles
            self.keepsOnlyKnown = keepsOnlyKnown
        }
    }

    /// A page that links to this import, and its section in the navigation.
    public struct Home: Sendable {
        let section: String
        let title: String
        let address: String

        /// - Parameter address: with `{school}` where it has one, and with `{about}` where the page depends on the ``About`` chosen.
        public init(_ section: String, _ title: String, _ address: String) {
            self.section = section
            self.title = title
            self.address = address
        }
    }

    /// `/access/schools/{school}/card-lists`
    let path: String
    let permission: Permission
    /// The pages to return to; the user is led back to the first that he may open.
    let homes: [Home]
    let words: Words
    let about: About?
    let kind: TableKind
    let reading: Reading
    let documents: ListDocuments?
    /// An example row for the sample file, by column title; empty where programs make the files.
    let example: [(title: String, value: String)]
    /// Runs after the commit of a load, to wake those who wait for changes.
    let afterwards: @Sendable (Database) async -> Void
    let take: Take

    public init(
        _ path: String, _ permission: Permission, from homes: [Home], _ words: Words, about: About? = nil, kind: TableKind,
        reading: Reading = Reading(), documents: ListDocuments? = nil, example: [(title: String, value: String)] = [],
        afterwards: @escaping @Sendable (Database) async -> Void = { _ in }, take: @escaping Take
    ) {
        self.path = path
        self.permission = permission
        self.homes = homes
        self.words = words
        self.about = about
        self.kind = kind
        self.reading = reading
        self.documents = documents
        self.example = example
        self.afterwards = afterwards
        self.take = take
    }

    public func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox, _ pages: Pages) {
        let importer = ListImporter(door: self, database: database, outbox: outbox)
        importer.addRoutes(to: &book, pages)
        guard !example.isEmpty else { return }
        book.file(path + "-example", permission, about: endpoint.subject, holding: .noNames) {
            try importer.example($0)
        }
    }

    var endpoint: ImportEndpoint {
        let inputs = ListInputs(self)
        var endpoint = ImportEndpoint(path, parameter: "list", permission, file: inputs.file)
        endpoint.query = inputs.about
        if reading.asking != nil { endpoint.loadInputs = ListQuestion.inputs }
        if let chosen = inputs.about {
            endpoint.uploadInputs = about?.unchosen == nil ? inputs.file.and(chosen) : inputs.file.and(chosen.conditional)
        } else if reading.unpacking != nil {
            endpoint.uploadInputs = inputs.file.and(SchoolInZip.input)
        }
        return endpoint
    }

    func home(of visit: Visit) throws -> Home {
        guard let home = homes.first(where: { visit.sections.contains($0.section) }) else { return Home("", "Home", "/") }
        let owner: UUID = try visit.uuid(endpoint.ownerParameter)
        return Home(home.section, home.title, home.address.replacing("{school}", with: owner.text))
    }

    /// Stores the known columns of a list that came by another form, for this endpoint's preview.
    ///
    /// - Returns: the address of the preview.
    public func keep(_ table: Table, _ school: UUID, about: String, for visit: Visit, in transaction: borrowing Transaction) throws
        -> String
    {
        let file = FormFile(name: table.name, content: Data())
        let id = try ImportedList.keep(
            file, at: path, school, about: about, by: visit.viewer.personID, now: visit.now, isLong: visit.isAboutLongList, in: transaction)
        try ImportedList.keepOnlyKnown(of: table, as: id, in: transaction)
        return endpoint.address(of: id, at: school)
    }

    /// Stores a document that came by another form, for this endpoint's preview.
    ///
    /// - Returns: the address of the preview.
    public func keep(
        document: some Encodable, named name: String, _ school: UUID, about: String, for visit: Visit, in transaction: borrowing Transaction
    ) throws -> String {
        let id: UUID = try ImportedList.keep(
            FormFile(name: name, content: JSONEncoder().encode(document)), at: path, school, about: about, by: visit.viewer.personID,
            now: visit.now, isLong: visit.isAboutLongList, isDocument: true, in: transaction)
        return endpoint.address(of: id, at: school)
    }

    /// The address of a school's upload page.
    public func address(of school: UUID) -> String { endpoint.address(at: school) }
}
