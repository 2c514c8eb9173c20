import Configuration
import Foundation
import Logging
import Messaging
import Postgres

/// Opens a service as its administration commands need it, runs `body`, and closes it again.
///
/// What `body` publishes is carried to the broker by the running service.
///
/// ```swift
/// struct ImportCards: AsyncParsableCommand {
///     @OptionGroup var options: ServiceOptions
///     func run() async throws {
///         try await withParts(of: AccessService.self, options) { parts in … }
///     }
/// }
/// ```
///
/// - Parameter needsPages: whether `body` uses ``Parts/pages``. Reading them takes longer than most commands do.
/// - Throws: ``ConfigurationRefused``; `Migrations.Refused` when the schema is not what the program expects.
public func withParts<S: SchoolService, T>(
    of service: S.Type, _ options: ServiceOptions, needsPages: Bool = false, _ body: (Parts) async throws -> T
) async throws -> T {
    let opened = try await Opened(service, options)
    let outcome: Result<T, any Error>
    do {
        outcome = .success(try await body(try await opened.parts(readsPagesLater: !needsPages)))
    } catch {
        outcome = .failure(error)
    }
    await opened.database.close()
    return try outcome.get()
}

/// A service whose configuration has been read and whose database can be reached, but which does nothing yet.
struct Opened<S: SchoolService>: Sendable {
    let configuration: ServiceConfiguration
    let database: Database
    let logger: Logger

    init(_ service: S.Type, _ options: ServiceOptions) async throws {
        configuration = try await ServiceConfiguration.load(
            file: options.config, environment: ProcessInfo.processInfo.environment, settings: S.allSettings)
        let reader = configuration.reader
        logger = try ProcessWide.logger(of: S.name, reader)
        database = Database(try S.databaseConfiguration(reader), logger: logger)
    }

    /// The parts over a database whose schema is known.
    func parts(readsPagesLater: Bool = false) async throws -> Parts {
        try await Migrations.verify(S.migrations, in: database)
        let prefix = configuration.reader.string(forKey: "messaging.prefix", default: "")
        let rate = configuration.reader.int(forKey: "messaging.historyPerSecond", default: 1000)
        let outbox = try await Outbox.open(service: S.name, prefix: prefix, historyPerSecond: rate, in: database)
        return try S.parts(
            configuration: configuration, database: database, outbox: outbox, logger: logger, readsPagesLater: readsPagesLater)
    }

    /// The parts without asking the database anything: enough to know what is heard and served.
    func unconnectedParts() throws -> Parts {
        let prefix = configuration.reader.string(forKey: "messaging.prefix", default: "")
        return try S.parts(
            configuration: configuration, database: database, outbox: Outbox(service: S.name, prefix: prefix),
            logger: logger)
    }
}
