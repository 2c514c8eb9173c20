import Foundation
import Messaging
import Postgres
import Service

/// Looks for devices that have fallen silent.
struct NoticeSilentDevices: ScheduledJob {
    static let name = "silent devices"
    /// How long the job waits after a start, since devices' messages may still be queued at the broker.
    private static let catchingUp: TimeInterval = 240

    let context: JobContext
    var pause: Duration { .seconds(300) }
    var startedAt = Date()

    func round(at now: Date) async throws -> Int {
        guard now > startedAt + Self.catchingUp else { return 0 }
        return try await Round.together("device", due: "select id from device where not ended", in: database) { devices in
            try await Batches().run { limit in
                try await database.transaction { try Silence.begin(at: now, of: devices, limit: limit, in: $0, outbox: outbox) }
            }
        }
    }
}

/// Ends the silences of devices that speak again, and sweeps their last messages.
struct ReviewDeviceMessages: ScheduledJob {
    static let name = "last messages of devices"

    let context: JobContext
    var pause: Duration { .seconds(60) }

    func round(at now: Date) async throws -> Int {
        try await Round.run(in: database) { round in
            try await round.cleanUp("old messages") { try await DeviceMessage.sweep(at: now, in: database) }
            try await round.together("device", due: "select device_id from device_silence where not ended") { devices in
                try await Batches().run { limit in
                    try await database.transaction { try Silence.end(of: devices, limit: limit, in: $0, outbox: outbox) }
                }
            }
        }
    }
}
