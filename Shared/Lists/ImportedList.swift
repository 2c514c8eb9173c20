public import Directory
public import Foundation
import Kernel
public import Logging
public import Postgres
public import Service
public import Tables
public import Web

/// A list that somebody has uploaded for his school.
public struct ImportedList: Sendable {
    /// How long one is kept: it may name people.
    static let life: TimeInterval = 86_400

    public let id: UUID
    public let fileName: String
    public let content: Data
    /// Whose register it is, which terminal wrote it; empty where the list says everything itself.
    public let about: String
    /// The result of loading it; nil while it is only previewed.
    public let outcome: ListOutcome?
    /// The account of the file as it came, where only its known columns are kept.
    let account: CellAccount?

    /// Keeps a file for a day, for its preview.
    ///
    /// - Parameter door: the route at which it is brought; it is found again only there.
    public static func keep(
        _ file: FormFile, at door: String, _ school: UUID, about: String, by: UUID, now: Date, in transaction: borrowing Transaction
    ) throws -> UUID {
        let id = UUID.v7(at: now)
        try transaction.execute(
            """
            insert into brought_list (id, door, school_id, brought_by, brought_at, file_name, content, about)
            values (\(id), \(door), \(school), \(by), \(now), \(file.name), \(file.content), \(about))
            """)
        return id
    }

    /// The list that was uploaded at this route for this school; nil when there is none, or it has expired.
    public static func read(_ id: UUID, at door: String, _ school: UUID, in transaction: borrowing Transaction) throws -> ImportedList? {
        try transaction.first(
            "select file_name, content, about, outcome, account from brought_list where id = \(id) and door = \(door) and school_id = \(school)",
            as: String.self, Data.self, String.self, JSON<ListOutcome>?.self, JSON<CellAccount>?.self
        ).map { name, content, about, outcome, account in
            ImportedList(id: id, fileName: name, content: content, about: about, outcome: outcome?.value, account: account?.value)
        }
    }

    /// What became of the last list that somebody has loaded at a route.
    public static func latestOutcome(at door: String, _ school: UUID, by: UUID, in transaction: borrowing Transaction) throws
        -> ListOutcome?
    {
        try transaction.first(
            """
            select outcome from brought_list where school_id = \(school) and door = \(door) and brought_by = \(by) and outcome is not null
            order by brought_at desc, id desc limit 1
            """, as: JSON<ListOutcome>.self)?.value
    }

    /// Loads the list unless it has been loaded, and keeps what became of it.
    public func loadOnce(at now: Date, in transaction: borrowing Transaction, _ load: () throws -> ListOutcome) throws {
        let isOpen = try transaction.first("select taken_at is null from brought_list where id = \(id) for update", as: Bool.self)
        guard isOpen ?? false else { return }
        let outcome = try load()
        try transaction.execute("update brought_list set taken_at = \(now), outcome = \(JSON(outcome)) where id = \(id)")
    }

    /// Replaces a kept file by its known columns.
    static func keepOnlyKnown(of table: Table, as id: UUID, in transaction: borrowing Transaction) throws {
        let (content, account) = (Data(table.bare.utf8), table.account.withoutExcerpts)
        try transaction.execute(
            "update brought_list set content = \(content), account = coalesce(account, \(JSON(account))) where id = \(id)")
    }
}

/// What a list has done, or would do.
public struct ListOutcome: Sendable, Codable, Equatable {
    public struct Count: Sendable, Codable, Equatable {
        /// English; the catalogue has the Russian.
        public let label: String
        public let value: Int

        public init(_ label: String, _ value: Int) {
            self.label = label
            self.value = value
        }
    }

    /// A row that cannot be used.
    public struct BadRow: Sendable, Codable, Equatable {
        public let line: Int
        public let why: Sentence
        /// Whom or what it is about; a table's row says that itself.
        public let subject: String?

        public init(line: Int, why: Sentence, subject: String? = nil) {
            self.line = line
            self.why = why
            self.subject = subject
        }
    }

    /// One thing as it will be stored: its values in the forms in which people write them.
    public struct Stored: Sendable, Codable, Equatable {
        public struct Cell: Sendable, Codable, Equatable {
            public let title: String
            public let value: String
        }

        public let cells: [Cell]

        /// - Parameter cells: with English titles that the catalogue has, or with the file's own. Empty values are left out.
        public init(_ cells: [(title: String, value: String)]) {
            self.cells = cells.filter { !$0.value.isEmpty }.map { Cell(title: $0.title, value: $0.value) }
        }
    }

    /// So many of the things that will be stored are shown.
    public static let shownRows = 200

    public let counts: [Count]
    /// Whether there is anything in it that is not there already.
    public let isNews: Bool
    public let bad: [BadRow]
    /// What is said of the list as a whole.
    public let remarks: [Sentence]?
    /// What the importer has not stored or has guessed. The page adds the table's own account.
    public let account: CellAccount?
    /// What will be stored; nil where that is the table's rows as they were read.
    public let stored: [Stored]?

    /// - Parameter isNews: only then it can be loaded; a list that is taken whole or not at all is none as long as a row is bad.
    public init(
        _ counts: [Count], isNews: Bool, bad: [BadRow], remarks: [Sentence] = [], account: CellAccount? = nil, stored: [Stored]? = nil
    ) {
        self.account = account
        self.stored = stored
        self.counts = counts
        self.isNews = isNews
        self.bad = bad
        self.remarks = remarks
    }
}

/// The tables of lists, for the schema of a service that takes them.
public enum ListTables {
    public static let migrations = Migrations("lists", in: .module)

    /// Their rule of erasure.
    public static let kept = KeptTable(
        "brought_list", about: [], merely: ["brought_by"], .kept("A list that somebody has loaded is deleted after a day."))
}

/// Deletes uploaded lists after a day.
public struct ForgetLists: RepeatedWork {
    public static let name = "old lists forgotten"

    let database: Database
    public let logger: Logger
    public var pause: Duration { .seconds(3600) }

    public init(_ database: Database, logger: Logger) {
        self.database = database
        self.logger = logger
    }

    public func round() async throws -> Int {
        let end = Date() - ImportedList.life
        _ = try await database.execute("delete from list_loading where seen_at < \(end)")
        return try await database.execute("delete from brought_list where brought_at < \(end)")
    }
}
