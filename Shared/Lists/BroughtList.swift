public import Directory
import Foundation
import Kernel
public import Logging
public import Postgres
public import Service
public import Tables
import Web

/// A list that somebody has uploaded for his school.
struct BroughtList: Sendable {
    /// How long one is kept: it may name people.
    static let life: TimeInterval = 86_400

    let id: UUID
    let fileName: String
    let content: Data
    /// Whose register it is, which terminal wrote it; empty where the list says everything itself.
    let about: String
    /// The result of loading it; nil while it is only previewed.
    let outcome: ListOutcome?

    static func keep(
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
    static func read(_ id: UUID, at door: String, _ school: UUID, in transaction: borrowing Transaction) throws -> BroughtList? {
        try transaction.first(
            "select file_name, content, about, outcome from brought_list where id = \(id) and door = \(door) and school_id = \(school)",
            as: String.self, Data.self, String.self, JSON<ListOutcome>?.self
        ).map { name, content, about, outcome in
            BroughtList(id: id, fileName: name, content: content, about: about, outcome: outcome?.value)
        }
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

        public init(line: Int, why: Sentence) {
            self.line = line
            self.why = why
        }
    }

    public let counts: [Count]
    /// Whether there is anything in it that is not there already.
    public let isNews: Bool
    public let bad: [BadRow]
    /// What is said of the list as a whole.
    public let remarks: [Sentence]?

    /// - Parameter isNews: only then it can be loaded; a list that is taken whole or not at all is none as long as a row is bad.
    public init(_ counts: [Count], isNews: Bool, bad: [BadRow], remarks: [Sentence] = []) {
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
        let end = Date() - BroughtList.life
        _ = try await database.execute("delete from list_loading where seen_at < \(end)")
        return try await database.execute("delete from brought_list where brought_at < \(end)")
    }
}
