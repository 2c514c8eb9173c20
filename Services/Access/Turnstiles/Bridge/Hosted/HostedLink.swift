import Directory
import Foundation
import Kernel
import Logging
import Postgres
import RabbitMQ
import Synchronization

/// The bridge's link inside Access: devices, lists and memories are in the database.
///
/// Messages are published under Access's own broker user.
/// Any instance may get any call, so its caches only save reading, or stand in while the database is down.
final class HostedLink: BridgeLink {
    typealias Publish = @Sendable ([BrokerMessage]) async throws -> Void

    private struct Known: Sendable {
        let device: Device
        let bridged: BridgedDevice

        init(_ device: Device, zone: SchoolZone) {
            self.device = device
            bridged = BridgedDevice(
                name: device.name, passwordHash: device.passwordHash, settings: device.settings, direction: device.direction, zone: zone)
        }
    }

    /// A device that was retired or renamed during its call.
    private struct Gone: Error {}

    /// How long a sign-in waits for the database before it uses the cached devices; leaves time to let a person out.
    private static let signInPatience = Duration.milliseconds(700)

    let statuses = SentStatuses()
    private let database: Database
    private let exchange: String
    private let logger: Logger
    private let send: Publish
    private let known = Mutex<[String: Known]>([:])
    private let memories: BoundedCache<UUID, StoredMemory> = BoundedCache(megabytes: 128)
    /// Each device's last state without its cards, so that fire mode is known even if its memory has been evicted.
    private let states: Mutex<[UUID: ControllerState]> = Mutex([:])

    init(database: Database, exchange: String, logger: Logger, publish: @escaping Publish) {
        self.database = database
        self.exchange = exchange
        self.logger = logger
        send = publish
    }

    /// Caches every bridged device, so that each can sign in even if the database is down at its first call here.
    func readAllDevices() async throws {
        let all = try await database.read { try Self.known(try Device.all(in: $0), in: $0) }
        known.withLock { $0 = Dictionary(all.map { ($0.device.name, $0) }, uniquingKeysWith: { first, _ in first }) }
        let inService = Set(all.map(\.device.id))
        states.withLock { states in
            for retired in Set(states.keys).subtracting(inService) {
                states[retired] = nil
                memories.remove(retired)
            }
        }
    }

    func devices(_ lookup: BridgedDevice.Lookup) async throws -> [BridgedDevice] {
        let earlier = known.withLock { $0.values.filter { lookup.matches($0.bridged) }.map(\.bridged) }
        do {
            let found = try await withDeadline(earlier.isEmpty ? Bridge.patience : Self.signInPatience) { [database] in
                try await database.read(keepingPlans: true) { try Self.known(try Self.find(lookup, in: $0), in: $0) }
            }
            known.withLock { known in
                for device in earlier { known[device.name] = nil }
                for one in found { known[one.device.name] = one }
            }
            return found.map(\.bridged)
        } catch {
            guard !earlier.isEmpty else { throw error }
            return earlier
        }
    }

    func publish(_ messages: [EdgeMessage], from device: BridgedDevice) async throws {
        try await send(messages.map { try $0.brokerMessage(from: device.name, to: exchange) })
    }

    func ask(_ question: GateQuestion, at device: BridgedDevice) async throws -> GateAnswer {
        let deciding = DecideAtGate(device: try record(of: device), question: question, now: Date())
        let decision = try await database.read(keepingPlans: true) { try deciding.decide(in: $0) }
        // A refusal that is slow to be written must not turn into no answer.
        Task { await deciding.record(decision, in: database, logger: logger) }
        return decision.verdict.answer(to: question)
    }

    func change<Result: Sendable>(
        memoryOf bridged: BridgedDevice, _ change: @escaping @Sendable (inout ControllerMemory) -> Result
    ) async throws -> Result {
        let device = try record(of: bridged)
        let cached = memories[device.id]
        let (stored, result) = try await database.transaction { tx in
            var stored = try StoredMemory.locked(of: device.id, cached: cached, in: tx)
            var memory = stored.memory
            memory.follow(device.settings)
            memory.state.isFire = try FireMode.isOn(school: device.schoolID, in: tx)
            if device.settings.keepsList {
                for part in try AllowList.message(for: device, since: memory.list.version, in: tx) { memory.list.take(part) }
            }
            let result = change(&memory)
            try stored.save(memory, of: device.id, in: tx)
            return (stored, result)
        }
        memories.store(stored, for: device.id, bytes: stored.memory.bytes)
        states.withLock { $0[device.id] = stored.memory.state.withoutCards }
        return result
    }

    func lastMemory(of device: BridgedDevice) -> ControllerMemory? {
        guard let id = try? record(of: device).id else { return nil }
        if let stored = memories[id] { return stored.memory }
        return states.withLock { $0[id] }.map { ControllerMemory(state: $0) }
    }

    func note(_ refused: RefusedCall, as make: DeviceMake, of device: BridgedDevice?) async throws {
        let named = try device.map { [try record(of: $0)] }
        try await database.transaction { tx in
            var devices = named ?? []
            if named == nil { devices = try Device.all(in: tx).filter { $0.settings.make == make } }
            try refused.note(for: devices, at: Date(), in: tx)
        }
    }

    private func record(of device: BridgedDevice) throws -> Device {
        guard let found = known.withLock({ $0[device.name]?.device }) else { throw Gone() }
        return found
    }

    private static func find(_ lookup: BridgedDevice.Lookup, in tx: borrowing Transaction) throws -> [Device] {
        switch lookup {
        case .serial(let serial):
            return try Device.terminal(serial: serial, in: tx).map { [$0] } ?? []
        case .name(let name):
            guard let device = try Device.named([name], in: tx)[name], !device.isEnded else { return [] }
            guard device.settings.make == .sigur else { return [device] }
            return try [device] + Device.all(of: device.schoolID, in: tx).filter { $0.settings.server == name }
        }
    }

    private static func known(_ devices: [Device], in tx: borrowing Transaction) throws -> [Known] {
        try devices.filter { !$0.isEnded && $0.settings.make != .own }.map { Known($0, zone: try Directory.zone(of: $0.schoolID, in: tx)) }
    }
}
