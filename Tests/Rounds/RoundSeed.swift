import Foundation
import Postgres
import Service
import Testing

/// Rows that make a round's work due at one school. `Seeds/helpers.sql` describes the files that they are read from.
struct RoundSeed: Sendable, CustomTestStringConvertible {
    /// The poisoned school sorts first, and its rows are written first.
    static let poisoned = "11111111-0000-4000-8000-000000000001"
    static let healthy = "22222222-0000-4000-8000-000000000001"
    static let folder: URL = URL(filePath: #filePath).deletingLastPathComponent()

    let service: String
    let round: String
    /// Where the poisoned school's rows cannot be written.
    let table: String
    private let served: String
    private let rows: String

    var testDescription: String { "\(round), \(table)" }

    static func all() throws -> [RoundSeed] {
        try ListedRounds.services.flatMap { service -> [RoundSeed] in
            let sections: [String] = try text(service.name).components(separatedBy: "-- round ")
            return try sections.dropFirst().map { section in
                let head = try #require(section.prefixMatch(of: /(\w+) fails in (\w+)\n-- served: (.+)\n/), "\(section)")
                return RoundSeed(
                    service: service.name, round: String(head.1), table: String(head.2), served: String(head.3),
                    rows: sections[0] + section[head.range.upperBound...])
            }
        }
    }

    /// Writes the rows for both schools, without the rows that they only refer to.
    static func write(_ rows: String, in database: Database) async throws {
        let both: [String] = [poisoned, healthy].map { "set local test.school = '\($0)';\n\(rows);" }
        let script: String = try text("helpers") + "set local session_replication_role = replica;" + both.joined()
        try await database.transaction { try $0.script(script) }
    }

    static func poison(_ table: String, in database: Database) async throws {
        try await database.execute(
            "create trigger poison after insert or update or delete on \(unescaped: table) for each row execute function poison()")
    }

    static func heal(_ database: Database) async throws { try await database.execute("drop function poison cascade") }

    func plant(in database: Database) async throws {
        try await Self.write(rows, in: database)
        try await Self.poison(table, in: database)
    }

    func servedSchools(in database: Database) async throws -> [String] {
        try await database.transaction { tx in
            try [Self.poisoned, Self.healthy].filter { school in
                try tx.script("set local test.school = '\(school)'")
                let isServed: Bool? = try tx.first("select \(unescaped: served)", as: Bool.self)
                return isServed == true
            }
        }
    }

    private static func text(_ name: String) throws -> String {
        try String(contentsOf: folder.appending(path: "Seeds/\(name).sql"), encoding: .utf8)
    }
}
