import Foundation
import Logging
import Synchronization

/// A device's memory in two files of the bridge's folder. A change is on the disk before anybody acts on it.
final class MemoryFile: Sendable {
    private let listFile: URL
    private let stateFile: URL
    /// Serializes changes off the threads of tasks, since they wait for the disk.
    private let queue: DispatchQueue
    private let stored: Mutex<ControllerMemory>

    /// Reads the files. One that is missing or damaged counts as empty, and the controller is loaded anew.
    init(of device: BridgedDevice, in folder: URL, logger: Logger) {
        func read<Value: Decodable>(_ file: URL) -> Value? {
            guard let data = try? Data(contentsOf: file) else { return nil }
            let value = try? JSONDecoder().decode(Value.self, from: data)
            if value == nil { logger.warning("a file of the bridge is damaged and is begun anew", metadata: ["file": "\(file.path)"]) }
            return value
        }
        listFile = folder.appendingPathComponent("\(device.name).list.json")
        stateFile = folder.appendingPathComponent("\(device.name).state.json")
        queue = DispatchQueue(label: "zvonok.bridge.\(device.name)")
        var memory = ControllerMemory(list: read(listFile) ?? ReceivedList(), state: read(stateFile) ?? ControllerState())
        memory.follow(device.settings)
        stored = Mutex(memory)
    }

    var memory: ControllerMemory { stored.withLock { $0 } }

    func change<Value: Sendable>(_ change: @escaping @Sendable (inout ControllerMemory) -> Value) async throws -> Value {
        try await withCheckedThrowingContinuation { waiter in
            queue.async { waiter.resume(with: Result { try self.changeNow(change) }) }
        }
    }

    private func changeNow<Value>(_ change: (inout ControllerMemory) -> Value) throws -> Value {
        let before = memory
        var changed = before
        let value = change(&changed)
        if changed.list != before.list { try Self.write(changed.list, to: listFile) }
        if changed.state != before.state { try Self.write(changed.state, to: stateFile) }
        stored.withLock { $0 = changed }
        return value
    }

    /// Replaces a file atomically and durably: a power loss leaves the old or the new file, after return the new one.
    private static func write(_ value: some Encodable, to file: URL) throws {
        let draft = file.appendingPathExtension("new")
        try JSONEncoder().encode(value).write(to: draft)
        try flush(draft)
        guard rename(draft.path, file.path) == 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        try flush(file.deletingLastPathComponent())
    }

    private static func flush(_ file: URL) throws {
        let descriptor = open(file.path, O_RDONLY | O_CLOEXEC)
        defer { if descriptor >= 0 { close(descriptor) } }
        guard descriptor >= 0, fsync(descriptor) == 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
    }
}
