public import Foundation
import Kernel
import Synchronization

/// Wakes the tasks that wait for a change, in every instance of a service.
///
/// A transaction notes what it is about to change. After its commit, waiters in this process are woken at once, and
/// other instances by notifications. A lost notification only delays a waiter until it next reads the database.
public final class CommittedChanges: Sendable {
    private struct State {
        /// What transactions are about to change.
        var noted: Set<UUID> = []
        /// The waiters' callbacks, by the id that they wait for; under nil are those that wait for any change.
        var waiting: [UUID?: [UUID: @Sendable () -> Void]] = [:]
        var recent = RecentChanges(at: .now)
    }

    /// The maximum number of ids in a notification: it carries 8000 bytes, and an id with its comma takes 37.
    private static let maximumPerNotification = 200

    public let channel: String
    /// The first identifier in this copy's notifications, by which it ignores its own.
    private let copy = UUID.v7()
    private let state = Mutex(State())

    public init(channel: String) { self.channel = channel }

    // MARK: - Notifying

    /// Remembers what a transaction changes. If it is rolled back, waiters are woken needlessly and read once more.
    public func note(_ things: [UUID]) {
        state.withLock { $0.noted.formUnion(things) }
    }

    /// Wakes those who wait for what was noted since the last call; called after the commit.
    public func tell(_ database: Database) async {
        let changed = state.withLock { state in
            defer { state.noted = [] }
            return state.noted.sorted { $0.text < $1.text }
        }
        guard !changed.isEmpty else { return }
        wake(changed)
        for start in stride(from: 0, to: changed.count, by: Self.maximumPerNotification) {
            await notify(changed[start..<min(changed.count, start + Self.maximumPerNotification)], database)
        }
    }

    /// Wakes every waiter in every copy, without naming what has changed.
    public func tellAll(_ database: Database) async {
        wakeAll()
        await notify([], database)
    }

    private func notify(_ things: ArraySlice<UUID>, _ database: Database) async {
        try? await database.notify(channel, ([copy] + things).map(\.text).joined(separator: ","))
    }

    // MARK: - Listening

    /// Listens for the notifications of other copies, until the task is cancelled.
    public func hear(_ database: Database) async {
        for await word in database.listen(channel) { hear(word) }
    }

    /// Handles a notification: the sender's identifier, then those of the changed things. If it names none, every waiter is woken.
    func hear(_ word: String) {
        let said = word.split { $0 == "," || $0 == " " }.compactMap { UUID(uuidString: String($0)) }
        guard said.first != copy else { return }
        if said.count < 2 { wakeAll() } else { wake(said) }
    }

    private func wake(_ things: [UUID]) {
        let waiting = state.withLock { state in
            state.recent.add(things, at: .now)
            return things.flatMap { Array((state.waiting[$0] ?? [:]).values) } + Array((state.waiting[UUID?.none] ?? [:]).values)
        }
        for wake in waiting { wake() }
    }

    private func wakeAll() {
        let waiting = state.withLock { state in
            state.recent = RecentChanges(at: .now)
            return state.waiting.values.flatMap(\.values)
        }
        for wake in waiting { wake() }
    }

    // MARK: - Waiting

    /// Returns a stream that yields on each later change of a thing, or of anything; unread ticks are coalesced.
    ///
    /// - Parameter beginsNow: whether the stream also yields at once.
    public func changes(of thing: UUID? = nil, beginsNow: Bool = false) -> AsyncStream<Void> {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let place = add(thing) { continuation.yield() }
        continuation.onTermination = { [weak self] _ in self?.remove(thing, place) }
        if beginsNow { continuation.yield() }
        return stream
    }

    /// Returns whether a thing may have changed in the last ten seconds. Subscribe first, so that nothing is missed.
    public func mayHaveJustChanged(_ thing: UUID) -> Bool {
        state.withLock { $0.recent.mayHold(thing, at: .now) }
    }

    /// Returns a waiter for timed waits. Create it before requesting the change, so that a quick one is not missed.
    public func waiter(for thing: UUID) -> Waiter { Waiter(self, thing) }

    /// A subscription to the changes of one thing, which ends when the object is released.
    public final class Waiter: Sendable {
        private let changes: CommittedChanges
        private let thing: UUID
        private let place: UUID
        private let signal: CommitSignal

        fileprivate init(_ changes: CommittedChanges, _ thing: UUID) {
            let signal = CommitSignal()
            (self.changes, self.thing, self.signal) = (changes, thing, signal)
            place = changes.add(thing) { signal.fire() }
        }

        deinit { changes.remove(thing, place) }

        /// Returns when the thing has changed since the last wait, or after the time.
        public func wait(upTo time: Duration) async { await signal.wait(upTo: time) }
    }

    private func add(_ thing: UUID?, _ wake: @escaping @Sendable () -> Void) -> UUID {
        let place = UUID.v7()
        state.withLock { $0.waiting[thing, default: [:]][place] = wake }
        return place
    }

    private func remove(_ thing: UUID?, _ place: UUID) {
        state.withLock { state in
            state.waiting[thing]?[place] = nil
            if state.waiting[thing]?.isEmpty == true { state.waiting[thing] = nil }
        }
    }
}
