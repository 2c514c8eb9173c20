public import Foundation
public import Logging
public import Messaging
public import Postgres

/// Repeated work on a service's own database. The service supplies its ``JobContext``, and the runner the time of each round.
///
/// ```swift
/// struct RemindOfBooks: ScheduledJob {
///     static let name = "books that are due"
///     let context: JobContext
///     var pause: Duration { .seconds(600) }
///
///     func round(at now: Date) async throws -> Int { … }
/// }
/// ```
public protocol ScheduledJob: RepeatedWork {
    var context: JobContext { get }

    /// Does what is due at a moment, and returns how much was changed.
    func round(at now: Date) async throws -> Int
}

extension ScheduledJob {
    public var database: Database { context.database }
    public var outbox: Outbox { context.outbox }
    public var logger: Logger { context.logger }

    @discardableResult
    public func round() async throws -> Int { try await round(at: Date()) }
}

/// Where a ``ScheduledJob`` stores, publishes and logs.
public struct JobContext: Sendable {
    let database: Database
    let outbox: Outbox
    let logger: Logger

    public init(_ database: Database, _ outbox: Outbox, logger: Logger = Logger(label: "job")) {
        self.database = database
        self.outbox = outbox
        self.logger = logger
    }

    public init(_ parts: Parts) { self.init(parts.database, parts.outbox, logger: parts.logger) }
}
