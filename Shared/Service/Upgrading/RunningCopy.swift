import Postgres

/// A serving copy of this service, found by the database session of its relay, which every version keeps open.
struct RunningCopy: Sendable, Equatable, CustomStringConvertible {
    /// The error that an instance is running beside which this version must not serve.
    struct Incompatible: Error, CustomStringConvertible {
        let description: String
    }

    /// The instance's version; nil before 0.4.0.
    let version: String?
    let address: String

    var description: String { "\(version.map { "version \($0)" } ?? "a version before 0.4.0") at \(address)" }

    /// Returns the copies whose version is not this program's.
    static func ofOtherVersions(of service: String, in transaction: borrowing Transaction) throws -> [RunningCopy] {
        let relay = "zvonok \(service) relay"
        return try transaction.records(
            """
            select nullif(substr(application_name, length(\(relay)) + 2), '') as version,
                coalesce(host(client_addr), 'the database server') as address
            from pg_stat_activity where datname = current_database() and starts_with(application_name, \(relay)) order by 1, 2
            """
        ) { try RunningCopy(version: $0["version"], address: $0["address"]) }.filter { $0.version != Release.version }
    }

    /// Throws ``Incompatible`` while a copy of stored format 1 or 2 runs. Beside one, a form or a meal could be charged twice.
    ///
    /// Such a copy names no version and, unlike one of format 3, writes no heartbeat.
    static func refuseIncompatible(of service: String, in transaction: borrowing Transaction) throws {
        let unnamed = try ofOtherVersions(of: service, in: transaction).filter { $0.version == nil }
        guard !unnamed.isEmpty else { return }
        let hasHeartbeat = try transaction.first(
            "select exists (select from database_heartbeat where seen_at > now() - interval '10 seconds')", as: Bool.self)
        guard hasHeartbeat != true else { return }
        let addresses = unnamed.map(\.address).joined(separator: ", ")
        throw Incompatible(description: "stop the old \(service) at \(addresses): format 1 or 2 must not run beside this version")
    }
}
