import Foundation
import Postgres

/// The standbys of a database server and whether commits wait for them, from what a role without privileges can read.
public struct Standbys: Sendable, Equatable {
    /// The `application_name` of each connected standby.
    let connected: [String]
    /// The server's `synchronous_standby_names`.
    let synchronousNames: String
    /// The `synchronous_commit` of the service's sessions.
    let synchronousCommit: String
    /// How many `pg_receivewal` are connected. A commit may wait for one of them instead of a standby.
    var logReceivers = 0

    /// Programs that stream the log and are never promoted.
    private static let backupPrograms = ["pg_basebackup", "pg_receivewal"]

    public static func read(in transaction: borrowing Transaction) throws -> Standbys {
        let row = try transaction.first(
            """
            select array(select coalesce(application_name, '') from pg_stat_replication order by 1),
                current_setting('synchronous_standby_names'), current_setting('synchronous_commit')
            """, as: [String].self, String.self, String.self)
        guard let (connected, names, commit) = row else { throw NotReady("the server does not tell its standbys") }
        return Standbys(
            connected: connected.filter { !backupPrograms.contains($0) }, synchronousNames: names, synchronousCommit: commit,
            logReceivers: connected.count { $0 == "pg_receivewal" })
    }

    /// Whether a commit is acknowledged only after a standby has it.
    var commitsWait: Bool { !synchronousNames.allSatisfy(\.isWhitespace) && !["off", "local"].contains(synchronousCommit) }

    /// Which standby may lack acknowledged commits, and why; nil when none may.
    public var warning: String? {
        guard !connected.isEmpty else { return nil }
        guard commitsWait else {
            let settings = "synchronous_standby_names is «\(synchronousNames)», synchronous_commit is \(synchronousCommit)"
            return "commits do not wait for \(Self.list(connected)) (\(settings))"
        }
        let (required, names) = parsedNames
        let unnamed = connected.filter { !names.contains("*") && !names.contains($0.lowercased()) }
        if !unnamed.isEmpty { return "commits do not wait for \(Self.list(unnamed)) (not in synchronous_standby_names)" }
        let receivers = names.contains("*") || names.contains("pg_receivewal") ? logReceivers : 0
        let candidates = connected + Array(repeating: "pg_receivewal", count: receivers)
        return candidates.count > required ? "commits wait for only \(required) of \(Self.list(candidates))" : nil
    }

    /// The status text for when there is no `warning`.
    public var summary: String { connected.isEmpty ? "no standby is connected" : "commits wait for \(Self.list(connected))" }

    /// Reads `[FIRST | ANY] 2 (a, b)`, or `a, b`, which waits for one.
    private var parsedNames: (required: Int, names: [String]) {
        let text = synchronousNames.lowercased()
        let match = text.wholeMatch(of: #/\s*(?:first|any)?\s*(\d+)\s*\((.*)\)\s*/#)
        let list = match.map { String($0.2) } ?? text
        let names = list.split(separator: ",").map { $0.trimmingCharacters(in: CharacterSet(charactersIn: " \"")) }
        return (match.flatMap { Int($0.1) } ?? 1, names)
    }

    private static func list(_ names: [String]) -> String { names.map { "«\($0)»" }.joined(separator: ", ") }
}
