import ArgumentParser
import Configuration
import Foundation
import Logging
import Messaging
import Postgres
import RabbitMQ
import ServiceLifecycle
import Web

/// One of the six services: what it is called, what it hears, serves and does in the background.
///
/// A service's main type conforms, and `run()` makes a process of it:
///
/// ```swift
/// @main struct LedgerService: SchoolService {
///     static let name = "ledger"
///     static let bundle = Bundle.module
///     static func main() async { await run() }
///     …
/// }
/// ```
public protocol SchoolService: Sendable {
    /// `ledger`: schema, role, prefix of addresses and of queues.
    static var name: String { get }
    /// Where the service's own `Migrations` and `Views` are: `.module`.
    static var bundle: Bundle { get }
    /// Tables of shared modules that not every service has.
    static var borrowedMigrations: [Migrations] { get }
    /// The service's own configuration keys beside `Setting.common`.
    static var settings: [Setting] { get }
    /// What it listens to: one hearing per queue.
    static func hearings(_ parts: Parts) -> [Hearing]
    /// Queues that its `work` consumes by itself, without inbox, retries and dead letters.
    static var expiringQueues: [ExpiringQueue] { get }
    /// What it needs in the broker beside its queues and the rights that every service has.
    static var furtherTopology: Topology { get }
    /// Every address it serves.
    static func routes(_ parts: Parts) -> RouteBook
    /// What it can say again from its present state.
    static var republications: [Republication] { get }
    /// The acts that protect somebody, which a restore applies again.
    static var protections: ProtectionBook { get }
    /// Runs once after the database has gone back in time or was restored, in the transaction that records it.
    ///
    /// - Parameter period: what was written in it may be lost.
    static func afterLosing(_ period: DateInterval, in transaction: borrowing Transaction, outbox: Outbox) throws
    /// Loops that run beside requests and messages; each ends when graceful shutdown begins.
    static func work(_ parts: Parts) -> [any ServiceLifecycle.Service]
    /// What `check` looks at beside configuration, database and broker; one that is not vital gives a warning.
    static func checks(_ parts: Parts) -> [ReadinessCheck]
    /// What `/ready` says beside what no service can do without; the service goes on serving when one of them is wrong.
    static func concerns(_ parts: Parts) -> [ReadinessCheck]
    /// Administration commands of its own.
    static var commands: [any AsyncParsableCommand.Type] { get }
}

extension SchoolService {
    public static var borrowedMigrations: [Migrations] { [] }
    public static var settings: [Setting] { [] }
    public static var expiringQueues: [ExpiringQueue] { [] }
    public static var furtherTopology: Topology { Topology() }
    public static var republications: [Republication] { [] }
    public static var protections: ProtectionBook { ProtectionBook([], protectingNobody: "") }
    public static func afterLosing(_ period: DateInterval, in transaction: borrowing Transaction, outbox: Outbox) throws {}
    public static func work(_ parts: Parts) -> [any ServiceLifecycle.Service] { [] }
    public static func checks(_ parts: Parts) -> [ReadinessCheck] { [] }
    public static func concerns(_ parts: Parts) -> [ReadinessCheck] { [] }
    public static var commands: [any AsyncParsableCommand.Type] { [] }

    /// The service's own hearings, and the one for what the services tell each other about versions and catching up.
    static func allHearings(_ parts: Parts) -> [Hearing] { hearings(parts) + [.peers(of: name, republications: republications)] }

    /// All keys the service understands.
    static var allSettings: [Setting] { Setting.common + settings }
}
