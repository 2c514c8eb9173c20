import Foundation
import Logging
import Messaging
import Postgres
import Service

/// Looks for devices that have fallen silent.
struct NoticeSilentDevices: RepeatedWork {
    static let name = "silent devices"
    /// After a start, what devices have sent may still wait at the broker.
    private static let catchingUp: TimeInterval = 240

    let database: Database
    let outbox: Outbox
    let logger: Logger
    var pause: Duration { .seconds(300) }
    var startedAt = Date()

    func round() async throws -> Int {
        let now = Date()
        guard now > startedAt + Self.catchingUp else { return 0 }
        return try await database.transaction { [outbox] in try Silence.begin(at: now, in: $0, outbox: outbox) }
    }
}

/// Ends the silences of devices that speak again, and sweeps their last messages.
struct ReviewDeviceMessages: RepeatedWork {
    static let name = "last messages of devices"

    let database: Database
    let outbox: Outbox
    let logger: Logger
    var pause: Duration { .seconds(60) }

    func round() async throws -> Int {
        try await database.transaction { try DeviceMessage.sweep(at: Date(), in: $0) }
        return try await database.transaction { [outbox] in try Silence.end(in: $0, outbox: outbox) }
    }
}
