import Foundation
import Logging
import Postgres
import Service

/// Sends a school's mode to all its gates after it has changed, and again until the broker has taken it.
///
/// A gate that was away learns the mode in reply to its next status.
struct SendGateModes: ScheduledJob {
    static let name = "fire mode to gates"

    private static let changed = CommitSignal()

    let context: JobContext
    let send: @Sendable ([GatePost.Letter]) async throws -> Void
    /// The polling interval. The instance that changes a mode is woken at once; the others step in if it dies first.
    var pause: Duration { .seconds(5) }

    /// Queues the sending of a school's mode to its gates, in the transaction that changes the mode.
    static func ask(_ school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("insert into unsent_gate_mode (school_id) values (\(school)) on conflict do nothing")
        tx.afterCommit(changed)
    }

    func round(at _: Date) async throws -> Int {
        let schools = try await database.rows("select school_id from unsent_gate_mode", as: UUID.self)
        guard !schools.isEmpty else { return 0 }
        for school in schools { await GateNews.tell(school, database) }
        return try await Round.each("school", of: schools, in: database) { school in
            try await tellGates(of: school)
            await GateNews.tell(school, database)
            return 1
        }
    }

    func rest(_ pause: Duration) async { await Self.changed.wait(upTo: pause) }

    private func tellGates(of school: UUID) async throws {
        let (isOn, gates) = try await database.read { tx in
            (try FireMode.isOn(school: school, in: tx), try Device.gates(of: school, in: tx))
        }
        try await send(gates.map { try GatePost.Letter(GateMode(mode: isOn ? .fire : .normal), to: $0.name, kind: .mode) })
        try await database.transaction { tx in
            try FireMode.lock(school, in: tx)
            // Changed meanwhile: what was just sent may have overtaken another copy's newer message.
            guard try FireMode.isOn(school: school, in: tx) == isOn else { return try Self.ask(school, in: tx) }
            try tx.execute("delete from unsent_gate_mode where school_id = \(school)")
        }
    }
}

extension SendGateModes {
    /// Creates the job with a broker connection for each sending, since a mode changes only a few times a year.
    init(_ parts: Parts) {
        self.init(context: JobContext(parts)) { letters in
            let post = GatePost(parts)
            do {
                try await post.send(letters)
            } catch {
                await post.close()
                throw error
            }
            await post.close()
        }
    }
}
