import Events
public import Foundation
public import Messaging
public import Postgres

/// A table in which a service keeps something about people, and what becomes of it when one of them is forgotten.
public struct KeptTable: Sendable {
    public enum End: Sendable, Equatable {
        /// The rows go.
        case deleted
        /// The rows stay for those they are tied to, and these columns are emptied: assignments in SQL.
        case blanked(String)
        /// They stay, and why. They have no name, login, telephone or address in them.
        case kept(String)
    }

    public let name: String
    /// The columns that hold a person's id and make the row one about him.
    public let about: [String]
    /// Columns with the id of somebody who had to do with it only.
    public let merely: [String]
    public let end: End
    /// Columns that are shown to nobody: secrets, and what is kept twice.
    public let hides: [String]
    /// Never shown to the pupil himself (D-10, AC-06).
    public let isForGuardians: Bool
    /// The column that says whose own a row is: nobody else finds it in a file, not even his parents.
    public let owner: String?
    /// Columns with the id of somebody whose name stands beside it, in a column that ends in `_name`.
    public let signed: [String]
    /// Where the rows about somebody are found by more than a column: a condition over the table `t`.
    let condition: (@Sendable (UUID) -> SQL)?
    /// Where it depends on the reader what is shown: the whole query.
    let shown: Shown?

    public typealias Shown = @Sendable (KeptReading, borrowing Transaction) throws -> SQL

    public init(
        _ name: String, about: [String], merely: [String] = [], signed: [String] = [], hides: [String] = [],
        isForGuardians: Bool = false, owner: String? = nil, where condition: (@Sendable (UUID) -> SQL)? = nil, shown: Shown? = nil,
        _ end: End
    ) {
        self.name = name
        self.about = about
        self.merely = merely + signed
        self.signed = signed
        self.hides = hides
        self.isForGuardians = isForGuardians
        self.owner = owner
        self.condition = condition
        self.shown = shown
        self.end = end
    }

    /// The query of what a reader finds in the file; nil when there is nothing for him.
    func rows(for reading: KeptReading, in tx: borrowing Transaction) throws -> SQL? {
        if reading.isByPupil, isForGuardians { return nil }
        if let shown { return try shown(reading, tx) }
        guard condition != nil || !about.isEmpty else { return nil }
        let columns = about.map { "t.\($0)" }.joined(separator: ", ")
        let byColumns: SQL = "\(reading.person) in (\(unescaped: columns))"
        let found = condition?(reading.person) ?? byColumns
        let all: SQL = "select t.* from \(unescaped: name) t where (\(found))"
        guard let owner else { return all }
        let own: SQL = "\(all) and t.\(unescaped: owner) = \(reading.viewer.personID)"
        return own
    }

    func forget(_ person: UUID, in tx: borrowing Transaction) throws {
        for column in signed {
            try tx.execute(
                "update \(unescaped: name) set \(unescaped: column)_name = \(KeptBook.nobody) where \(unescaped: column) = \(person)")
        }
        guard !about.isEmpty else { return }
        let columns = about.joined(separator: ", ")
        switch end {
        case .deleted: try tx.execute("delete from \(unescaped: name) where \(person) in (\(unescaped: columns))")
        case .blanked(let assignments):
            try tx.execute("update \(unescaped: name) set \(unescaped: assignments) where \(person) in (\(unescaped: columns))")
        case .kept: return
        }
    }
}

/// What a service keeps about one person, as a file for him: every value as text, by the names of the tables and columns.
public struct KeptFile: Sendable, Codable, Equatable {
    public struct Part: Sendable, Codable, Equatable {
        public let table: String
        public let rows: [[String: String]]
    }

    public let service: String
    public let personID: UUID
    public let parts: [Part]
}

/// Everything that a service keeps about people. The list is complete: a test compares it with the schema.
///
/// Names are in Directory, which hears that a person has none any more; beside it only where somebody has `signed`. Ledger forgets
/// only what stands beside its books, which stay by law.
public struct KeptBook: Sendable {
    public typealias Forgetting = @Sendable (UUID, borrowing Transaction) throws -> Void

    /// What stands where somebody's name stood.
    public static let nobody = "—"

    public let tables: [KeptTable]
    private let traces: Forgetting

    /// - Parameter traces: takes a person out of rows that are not his, while his own are still there.
    public init(_ tables: [KeptTable], traces: @escaping Forgetting = { _, _ in }) {
        self.tables = tables
        self.traces = traces
    }

    /// What is kept about a person, as far as the reader may know it.
    public func file(_ reading: KeptReading, service: String, in tx: borrowing Transaction) throws -> KeptFile {
        var all: SQL?
        for (place, table) in tables.enumerated() {
            guard let shown = try table.rows(for: reading, in: tx) else { continue }
            let one: SQL = "select \(place) as place, jsonb_strip_nulls(to_jsonb(t) - \(table.hides)::text[]) from (\(shown)) t"
            all = all.map { "\($0) union all \(one)" } ?? one
        }
        var rows: [Int: [[String: String]]] = [:]
        if let all {
            for (place, row) in try tx.rows("\(all) order by 1, 2", as: Int.self, JSON<[String: KeptValue]>.self) {
                rows[place, default: []].append(row.value.mapValues(\.text))
            }
        }
        let parts = tables.indices.compactMap { place in rows[place].map { KeptFile.Part(table: tables[place].name, rows: $0) } }
        return KeptFile(service: service, personID: reading.person, parts: parts)
    }

    /// Forgets a person; once more changes nothing.
    public func forget(_ person: UUID, in tx: borrowing Transaction) throws {
        // It is rare, and reads tables through that have no index by person.
        try tx.setStatementTimeout(.seconds(600))
        try traces(person, tx)
        for table in tables { try table.forget(person, in: tx) }
        try ProtectiveAct.forget(person, in: tx)
    }

    /// What a service listens to about people who are forgotten.
    ///
    /// - Parameter queue: `canteen.erasures`.
    public func hearing(queue: String) -> Hearing {
        Hearing(queue: queue, [.each(PersonErased.self) { erased, tx, _ in try forget(erased.event.personID, in: tx) }])
    }
}

/// A value of any type, as a text.
private struct KeptValue: Codable, Sendable {
    let text: String

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let flag = try? container.decode(Bool.self) {
            text = flag ? "true" : "false"
        } else if let number = try? container.decode(Int64.self) {
            text = "\(number)"
        } else if let number = try? container.decode(Double.self) {
            text = "\(number)"
        } else if let word = try? container.decode(String.self) {
            text = word
        } else {
            // Lists and objects keep their shape as JSON.
            let encoder = JSONEncoder()
            encoder.outputFormatting = .sortedKeys
            if let list = try? container.decode([KeptValue].self) {
                text = String(decoding: try encoder.encode(list.map(\.text)), as: UTF8.self)
            } else {
                text = String(decoding: try encoder.encode(try container.decode([String: KeptValue].self).mapValues(\.text)), as: UTF8.self)
            }
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(text)
    }
}
