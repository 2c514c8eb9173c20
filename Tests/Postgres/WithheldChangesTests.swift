import Foundation
import Kernel
import Support
import Testing

@testable import Postgres

@Suite("A replica that is alone sends no notifications", .database([]), .newConnections) struct WithheldChangesTests {
    private let database: Database = TestDatabase.current.database
    private let changes: CommittedChanges = CommittedChanges(channel: "alone_\(UInt32.random(in: 0 ... .max))")

    /// Reports a committed change, and returns whether that sent a notification.
    private func notifies(_ thing: UUID = .v7()) async -> Bool {
        let log: StatementLog = StatementLog()
        changes.note([thing])
        await log.noting { await changes.tell(database) }
        return log.roundTrips > 0
    }

    /// Starts listening, and returns once the replica knows that it is alone.
    private func startAlone(checkingEvery interval: Duration) async throws -> Task<Void, Never> {
        let connected: CommittedChanges.Waiter = changes.waiter(for: .v7())
        let hearing: Task<Void, Never> = Task { await changes.hear(database, checkingEvery: interval) }
        await connected.wait(upTo: .seconds(600))
        try await eventually("notifications are withheld") {
            _ = await changes.checkListeners(database)
            return await !notifies()
        }
        return hearing
    }

    @Test("a command always notifies") func command() async {
        await expectEqual(changes.checkListeners(database), false)
        await expect(notifies())
    }

    @Test("a replica of 1.0.0, which only listens, gets every change from the moment it joins", arguments: [false, true])
    func silentReplica(firstStops: Bool) async throws {
        let hearing: Task<Void, Never> = try await startAlone(checkingEvery: firstStops ? .seconds(86_400) : .milliseconds(10))
        var heard: AsyncStream<String>.Iterator = database.listen(changes.channel).makeAsyncIterator()
        await expectEqual(heard.next(), "")
        let thing: UUID = .v7()
        _ = await notifies(thing)
        if firstStops { hearing.cancel() }
        while try !#require(await heard.next()).contains(thing.text) {}
        await expect(notifies())
        withExtendedLifetime(heard) { hearing.cancel() }
        await hearing.value
    }

    @Test("a joining replica announces itself, and notifications end after it has left") func announced() async throws {
        let hearing: Task<Void, Never> = try await startAlone(checkingEvery: .seconds(86_400))
        let joined: Task<Void, Never> = Task { await CommittedChanges(channel: changes.channel).hear(database) }
        try await eventually { await notifies() }
        await expectEqual(changes.checkListeners(database), false)
        joined.cancel()
        try await eventually {
            _ = await changes.checkListeners(database)
            return await !notifies()
        }
        hearing.cancel()
        await hearing.value
    }

    @Test("a check drops only the changes before it, and yields to a replica that is heard meanwhile") func races() {
        let withheld: WithheldChanges = WithheldChanges()
        let before: UUID = .v7()
        let during: UUID = .v7()
        expectEqual(withheld.end(withheld.beginCheck(), isAlone: true), [])
        expect(withheld.withhold([before]))
        let check: WithheldChanges.Check = withheld.beginCheck()
        expect(withheld.withhold([during]))
        expectEqual(withheld.end(check, isAlone: true), [])
        expectEqual(withheld.end(withheld.beginCheck(), isAlone: false), [during])

        let outdated: WithheldChanges.Check = withheld.beginCheck()
        expectEqual(withheld.release(), [])
        expectEqual(withheld.end(outdated, isAlone: true), [])
        expect(!withheld.withhold([during]))
    }
}
