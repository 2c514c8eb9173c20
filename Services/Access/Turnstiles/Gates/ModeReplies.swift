import Foundation
import Postgres
import Service
import Synchronization

/// Answers each status with the school's mode. A reply that is lost is not repeated: the next status gets one.
struct ModeReplies: ScheduledJob {
    static let name = "replies to gates"

    /// The gates whose statuses this instance has consumed and not answered yet.
    final class Owed: Sendable {
        private let gates = Mutex<[UUID: Device]>([:])
        fileprivate let signal = CommitSignal()

        func add(_ devices: [Device]) {
            gates.withLock { for device in devices { $0[device.id] = device } }
            signal.fire()
        }

        func take() -> [Device] { gates.withLock { Array(exchange(&$0, with: [:]).values) } }
    }

    let context: JobContext
    let owed: Owed
    let post: GatePost
    var pause: Duration { .seconds(30) }

    func round(at _: Date) async throws -> Int {
        let gates = owed.take()
        guard !gates.isEmpty else { return 0 }
        let schools = Set(gates.map(\.schoolID))
        let burning = try await inFireMode(among: schools)
        try await post.send(
            gates.map { try GatePost.Letter(GateMode(mode: burning.contains($0.schoolID) ? .fire : .normal), to: $0.name, kind: .mode) })
        // Changed meanwhile: the reply may have overtaken the message that told of it.
        let changed = try await inFireMode(among: schools).symmetricDifference(burning)
        if !changed.isEmpty { owed.add(gates.filter { changed.contains($0.schoolID) }) }
        return gates.count
    }

    func rest(_ pause: Duration) async {
        await owed.signal.wait(upTo: pause)
        if Task.isCancelled { await post.close() }
    }

    private func inFireMode(among schools: Set<UUID>) async throws -> Set<UUID> {
        try await database.read { tx in try schools.filter { try FireMode.isOn(school: $0, in: tx) } }
    }
}
