import Foundation
import Logging
import Service
import ServiceLifecycle

/// The standalone bridge's link: devices come from its file, memories are in its folder,
/// and its only peer is the broker.
///
/// It stores no readings. While the broker is down it acknowledges none, and the controllers keep them.
struct StandaloneLink: BridgeLink, ServiceLifecycle.Service {
    private struct Disconnected: Error, CustomStringConvertible {
        let description: String
    }

    let statuses: SentStatuses
    private let connections: [String: GateConnection]

    /// - Throws: `ConfigurationRefused` if the folder cannot be written.
    init(_ file: BridgeFile, logger: Logger) throws {
        try? FileManager.default.createDirectory(at: file.folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        guard FileManager.default.isWritableFile(atPath: file.folder.path) else {
            throw ConfigurationRefused(faults: ["bridge.folder: \(file.folder.path) cannot be written"])
        }
        let statuses = SentStatuses()
        self.statuses = statuses
        connections = Dictionary(
            uniqueKeysWithValues: file.devices.map { ($0.device.name, GateConnection($0, of: file, statuses: statuses, logger: logger)) })
    }

    /// A line with name and reason for each device whose subscription to the broker is down.
    var troubles: [String] { connections.compactMap { name, connection in connection.trouble.map { "\(name): \($0)" } }.sorted() }

    func isConnected(_ device: BridgedDevice) -> Bool { connections[device.name].map { $0.trouble == nil } ?? false }

    var readiness: ReadinessCheck {
        ReadinessCheck("broker") {
            let troubles = troubles
            guard troubles.isEmpty else { throw Disconnected(description: troubles.joined(separator: "; ")) }
            return "every device is connected"
        }
    }

    func run() async throws {
        await withTaskGroup { group in
            for connection in connections.values { group.addTask { await connection.listen() } }
            try? await gracefulShutdown()
            group.cancelAll()
        }
        for connection in connections.values { await connection.close() }
    }

    func devices(_ lookup: BridgedDevice.Lookup) -> [BridgedDevice] { connections.values.map(\.device).filter(lookup.matches) }

    func publish(_ messages: [EdgeMessage], from device: BridgedDevice) async throws { try await connection(of: device).publish(messages) }

    func ask(_ question: GateQuestion, at device: BridgedDevice) async throws -> GateAnswer {
        try await connection(of: device).ask(question)
    }

    func change<Result: Sendable>(
        memoryOf device: BridgedDevice, _ change: @escaping @Sendable (inout ControllerMemory) -> Result
    ) async throws -> Result {
        try await connection(of: device).file.change(change)
    }

    func lastMemory(of device: BridgedDevice) -> ControllerMemory? { connections[device.name]?.file.memory }

    /// Publishes a refused call as a status on each matching device's own connection, as the broker may refuse one.
    func note(_ refused: RefusedCall, as make: DeviceMake, of device: BridgedDevice?) async {
        await withDiscardingTaskGroup { group in
            for connection in connections.values where connection.device.settings.make == make {
                guard device == nil || device == connection.device else { continue }
                group.addTask { try? await connection.publish([.status(GateStatus(refusedCall: refused))]) }
            }
        }
    }

    private func connection(of device: BridgedDevice) throws -> GateConnection {
        guard let connection = connections[device.name] else { throw Disconnected(description: "\(device.name) is not in the file") }
        return connection
    }
}
