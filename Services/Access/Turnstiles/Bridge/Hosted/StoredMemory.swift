import Foundation
import Postgres

/// A device's row of `controller_memory`.
///
/// List and state each have a revision, so that an instance of Access rereads only what another has changed.
struct StoredMemory: Sendable {
    private(set) var memory = ControllerMemory()
    private var listRevision: UUID?
    private var stateRevision: UUID?

    /// How long the memory of a device that does not call is kept. It holds numbers of cards.
    private static let term: TimeInterval = 30 * 86_400

    /// Reads a device's memory and locks it until the transaction ends.
    ///
    /// The lock is advisory, so an idle call writes nothing.
    static func locked(of device: UUID, cached: StoredMemory?, in tx: borrowing Transaction) throws -> StoredMemory {
        try tx.execute("select pg_advisory_xact_lock(hashtext('controller_memory'), hashtext(\(device.uuidString)))")
        let row = try tx.first(
            """
            select list_revision, case when list_revision is distinct from \(cached?.listRevision)::uuid then list end as list,
                state_revision, case when state_revision is distinct from \(cached?.stateRevision)::uuid then state end as state
            from controller_memory where device_id = \(device)
            """, as: UUID.self, String?.self, UUID.self, String?.self)
        guard let (listRevision, list, stateRevision, state) = row else { return StoredMemory() }
        var memory = cached?.memory ?? ControllerMemory()
        // What cannot be read is as good as lost: the controller is loaded anew.
        if let list { memory.list = (try? JSONDecoder().decode(ReceivedList.self, from: Data(list.utf8))) ?? ReceivedList() }
        if let state { memory.state = (try? JSONDecoder().decode(ControllerState.self, from: Data(state.utf8))) ?? ControllerState() }
        return StoredMemory(memory: memory, listRevision: listRevision, stateRevision: stateRevision)
    }

    /// Writes the list and the state, each only if it has changed.
    mutating func save(_ changed: ControllerMemory, of device: UUID, in tx: borrowing Transaction) throws {
        func json(_ value: some Encodable) throws -> String { String(decoding: try JSONEncoder().encode(value), as: UTF8.self) }
        let isNew = listRevision == nil
        let list = isNew || changed.list != memory.list ? try json(changed.list) : nil
        let state = isNew || changed.state != memory.state ? try json(changed.state) : nil
        guard list != nil || state != nil else { return }
        if list != nil { listRevision = UUID() }
        if state != nil { stateRevision = UUID() }
        memory = changed
        if isNew {
            try tx.execute(
                """
                insert into controller_memory (device_id, list_revision, list, state_revision, state)
                values (\(device), \(listRevision), \(list), \(stateRevision), \(state))
                """)
        } else {
            try tx.execute(
                """
                update controller_memory set list_revision = \(listRevision), list = coalesce(\(list), list),
                    state_revision = \(stateRevision), state = coalesce(\(state), state), changed_at = now()
                where device_id = \(device)
                """)
        }
    }

    /// Deletes the memories of devices that are retired or long silent.
    static func sweep(at now: Date, in database: Database) async throws -> Int {
        try await Batches().delete(
            from: "controller_memory", where: "changed_at < \(now - term) or device_id in (select id from device where ended)",
            in: database)
    }

    /// Deletes all memories after a restore from backup, when controllers hold cards that the database does not know.
    static func forgetAll(in tx: borrowing Transaction) throws { try tx.execute("delete from controller_memory") }
}
