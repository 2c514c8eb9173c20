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
            return try await TendBridge(database: parts.database, link: nil, logger: parts.logger).run()
        }
        var broker = parts.broker
        broker.name += " bridge"
        broker.recovery.longestDelay = Bridge.longestReconnectDelay
        let publisher = Publisher(broker, logger: parts.logger)
        let link = HostedLink(
            database: parts.database, exchange: parts.outbox.prefix + SchoolExchange.edge.rawValue, logger: parts.logger,
            publish: { try await publisher.publish($0) })
        let tending = TendBridge(database: parts.database, link: link, logger: parts.logger)
        let listener = Bridge(link: link, options: options, logger: parts.logger).listener()
        try await ServiceGroup(configuration: .init(naming: [tending, listener], logger: parts.logger)).run()
        await publisher.close()
    }
}

/// A scheduled job that preloads the bridge's devices and deletes the memories of retired or silent ones.
struct TendBridge: RepeatedWork {
    static let name = "memories of controllers"

    let database: Database
    let link: HostedLink?
    let logger: Logger
    var pause: Duration { .seconds(600) }

    func round() async throws -> Int {
        try await link?.readAllDevices()
        return try await database.transaction { try StoredMemory.sweep(at: Date(), in: $0) }
    }
}
