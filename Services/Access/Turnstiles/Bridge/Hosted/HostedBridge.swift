import Foundation
import Logging
import Messaging
import Postgres
import RabbitMQ
import Service
import ServiceLifecycle

/// The bridge as a part of Access. It listens only where `bridge.port` is set.
struct HostedBridge: ServiceLifecycle.Service {
    let parts: Parts

    func run() async throws {
        guard let options = try BridgeOptions(parts.configuration) else {
            return try await TendBridge(context: JobContext(parts), link: nil).run()
        }
        var broker = parts.broker
        broker.name += " bridge"
        broker.recovery.longestDelay = Bridge.longestReconnectDelay
        let publisher = Publisher(broker, logger: parts.logger)
        let link = HostedLink(
            database: parts.database, exchange: parts.outbox.prefix + SchoolExchange.edge.rawValue, logger: parts.logger,
            publish: { try await publisher.publish($0) })
        let tending = TendBridge(context: JobContext(parts), link: link)
        let listener = Bridge(link: link, options: options, logger: parts.logger).listener()
        try await ServiceGroup(configuration: .init(naming: [tending, listener], logger: parts.logger)).run()
        await publisher.close()
    }
}

/// A scheduled job that preloads the bridge's devices and deletes the memories of retired or silent ones.
struct TendBridge: ScheduledJob {
    static let name = "memories of controllers"

    let context: JobContext
    let link: HostedLink?
    var pause: Duration { .seconds(600) }

    func round(at now: Date) async throws -> Int {
        try await link?.readAllDevices()
        return try await StoredMemory.sweep(at: now, in: database)
    }
}
