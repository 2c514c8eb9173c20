import Configuration
import Executors
import Foundation
import Hummingbird
import Logging
import ServiceLifecycle
import UnixSignals

/// A command that keeps running without a database: a configuration file of its own, logs, health if a port is named, an orderly end.
public struct Standalone: Sendable {
    /// The keys that it understands beside those of the command.
    public static let settings =
        Setting.common.filter { ["log.level", "log.format", "health.host", "shutdown.seconds"].contains($0.key) }
        + [Setting("health.port", "port of health, readiness and metrics; without it there is none", .number)]

    public let logger: Logger
    private let configuration: ServiceConfiguration

    /// Sets up the process's logging and metrics.
    ///
    /// - Parameters:
    ///   - name: what the log calls the process.
    ///   - configuration: loaded with ``settings`` among its keys.
    /// - Throws: ``ConfigurationRefused`` for an unknown level of logging.
    public init(_ name: String, configuration: ServiceConfiguration) throws {
        self.configuration = configuration
        logger = try ProcessWide.logger(of: name, configuration.reader)
    }

    /// Runs services until SIGTERM or SIGINT, and stops them in the reverse order.
    public func run(_ services: [any ServiceLifecycle.Service], checks: [ReadinessCheck]) async throws {
        TrapReport.install(logger)
        for line in configuration.printed { logger.info("setting", metadata: ["value": "\(line)"]) }
        let reader = configuration.reader
        var services = services
        if let port = reader.int(forKey: "health.port") {
            let address = BindAddress.hostname(reader.string(forKey: "health.host", default: "127.0.0.1"), port: port)
            let router = HealthServer(checks: checks, metrics: ProcessWide.metrics).router()
            services.insert(
                Application(router: router, configuration: ApplicationConfiguration(address: address), logger: quiet(logger)), at: 0)
        }
        var group = ServiceGroupConfiguration(naming: services, signals: [.sigterm, .sigint], logger: logger)
        group.maximumGracefulShutdownDuration = .seconds(reader.int(forKey: "shutdown.seconds", default: 20))
        try await withTaskExecutorPreference(SocketExecutor.shared) { try await ServiceGroup(configuration: group).run() }
    }
}
