import Foundation
import Kernel
import Support
import Synchronization
import Testing

@testable import Postgres

@Suite("Changes are told to whoever waits", .database([])) struct CommittedChangesTests {
    private let database = TestDatabase.current.database
    private let channel = "changes_of_test"

    /// How often somebody was woken.
    private final class Count: Sendable {
        private let value = Mutex(0)
        var now: Int { value.withLock { $0 } }
        func add() { value.withLock { $0 += 1 } }
    }

    private func counting(_ stream: AsyncStream<Void>) -> (Count, Task<Void, Never>) {
        let count = Count()
        return (count, Task { for await _ in stream { count.add() } })
    }

    @Test("of two copies both hear of a change, whoever waits for another thing does not, and nobody hears twice")
    func copies() async throws {
        let one = CommittedChanges(channel: channel)
        let other = CommittedChanges(channel: channel)
        let thing = UUID.v7()
        let stranger = UUID.v7()
        let (here, first) = counting(one.changes(of: thing))
        let (there, second) = counting(other.changes(of: thing))
        let (never, third) = counting(other.changes(of: stranger))
        let hearing = [one, other].map { changes in Task { [database] in await changes.hear(database) } }
        defer { for task in [first, second, third] + hearing { task.cancel() } }
        // Whoever begins to listen may have missed something: everybody looks once.
        try await eventually { here.now == 1 && there.now == 1 && never.now == 1 }
        one.note([thing])
        await one.tell(database)
        try await eventually { here.now == 2 && there.now == 2 }
        // What was told is told once; the next word comes after it on the same channel.
        await one.tell(database)
        await other.tellAll(database)
        try await eventually { here.now == 3 && there.now == 3 && never.now == 2 }
    }

    @Test("a word of the version before, which names the things alone, is understood") func before() async throws {
        let changes = CommittedChanges(channel: channel)
        let things = [UUID.v7(), UUID.v7()]
        let (count, task) = counting(changes.changes(of: things[1]))
        defer { task.cancel() }
        changes.hear(things.map(\.text).joined(separator: " "))
        try await eventually { count.now == 1 }
    }

    @Test("a wait ends with the change, also with one that came before it began") func waits() async {
        let changes = CommittedChanges(channel: channel)
        let thing = UUID.v7()
        let waiter = changes.waiter(for: thing)
        changes.note([thing])
        await changes.tell(database)
        await waiter.wait(upTo: .seconds(600))
    }
}
