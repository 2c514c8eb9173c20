public import Foundation
import Kernel
import Synchronization

/// Wakes the tasks that wait for a change, in every instance of a service.
///
/// A transaction notes what it is about to change. After its commit, waiters in this process are woken at once, and
/// other instances by notifications. A lost notification only delays a waiter until it next reads the database.
///
/// A replica that is the channel's only listener sends no notifications (``WithheldChanges``). A process that does not listen, such as
/// a command, always sends them.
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
    private let withheld: WithheldChanges = WithheldChanges()
    /// Fired by each change, so that an idle replica does not check for other listeners.
    private let needsCheck: CommitSignal = CommitSignal()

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
        let isWithheld: Bool = withheld.withhold(changed)
        needsCheck.fire()
        if !isWithheld { await notify(inParts: changed, database) }
    }

    /// Wakes every waiter in every copy, without naming what has changed.
    public func tellAll(_ database: Database) async {
        wakeAll()
        await notify([], database)
    }

    private func notify(inParts things: [UUID], _ database: Database) async {
        for start in stride(from: 0, to: things.count, by: Self.maximumPerNotification) {
            await notify(things[start..<min(things.count, start + Self.maximumPerNotification)], database)
        }
    }

    /// Notifies in a task of its own, because a replica that is stopping still owes these notifications.
    private func notify(owed things: Set<UUID>, _ database: Database) async {
        guard !things.isEmpty else { return }
        await Task { await self.notify(inParts: Array(things), database) }.value
    }

    private func notify(_ things: ArraySlice<UUID>, _ database: Database) async {
        try? await database.notify(channel, ([copy] + things).map(\.text).joined(separator: ","))
    }

    // MARK: - Listening

    /// Listens for the notifications of other copies, until the task is cancelled.
    public func hear(_ database: Database) async { await hear(database, checkingEvery: .seconds(1)) }

    /// - Parameter interval: the shortest time between two checks for other listeners. Beside another replica it is ten times as long.
    func hear(_ database: Database, checkingEvery interval: Duration) async {
        await withDiscardingTaskGroup { group in
            group.addTask {
                while !Task.isCancelled {
                    guard await self.needsCheck.wait(upTo: .seconds(3600)) else { continue }
                    let isAlone: Bool = await self.checkListeners(database)
                    try? await Task.sleep(for: isAlone ? interval : interval * 10)
                }
            }
            let own: String = copy.text
            for await word in Listener.stream(channel, tag: copy, database.configuration, logger: database.logger) {
                guard !word.hasPrefix(own) else { continue }
                hear(word)
                // After connecting, the replica names itself, so that the others need not wait for their next check.
                await notify(owed: withheld.release().union(word.isEmpty ? [copy] : []), database)
            }
            group.cancelAll()
        }
        await notify(owed: withheld.release(), database)
    }

    /// Drops the withheld changes if nobody else listens, and sends them otherwise. Returns whether the replica is alone.
    func checkListeners(_ database: Database) async -> Bool {
        let check: WithheldChanges.Check = withheld.beginCheck()
        let isAlone: Bool = (try? await Listener.isAlone(on: channel, tag: copy, in: database)) ?? false
        await notify(owed: withheld.end(check, isAlone: isAlone), database)
        return isAlone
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
            state.recent.addEverything()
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

    /// Returns a stream that yields on each later change of one of these things, and at once if one may have changed since a version.
    public func changes(ofAny things: [UUID], since version: String?) -> AsyncStream<Void> {
        let (stream, continuation) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        let places: [UUID] = things.map { add($0) { continuation.yield() } }
        continuation.onTermination = { [weak self] _ in
            for (thing, place) in zip(things, places) { self?.remove(thing, place) }
        }
        if mayHaveChanged(things, since: version) { continuation.yield() }
        return stream
    }

    /// Returns a version that covers every change heard so far. Take it before reading the database.
    ///
    /// Only this copy can compare it, for one to three minutes. Otherwise everything counts as changed.
    public func version() -> String { "\(copy.text).\(state.withLock { $0.recent.version(at: .now) })" }

    /// Returns a new version for a client that asks replicas in turn. It keeps the parts that up to three others gave him.
    public func version(after earlier: String?) -> String {
        let others: [String] = Self.parts(of: earlier).filter { $0.copy != copy }.map { "\($0.copy.text).\($0.number)" }
        return ([version()] + others.prefix(3)).joined(separator: "_")
    }

    private static func parts(of version: String?) -> [(copy: UUID, number: Int)] {
        (version ?? "").split(separator: "_").compactMap { part in
            let halves: [Substring] = part.split(separator: ".")
            guard halves.count == 2, let copy = UUID(uuidString: String(halves[0])), let number = Int(halves[1]) else { return nil }
            return (copy, number)
        }
    }

    /// Returns false only if none of these things has changed since a version.
    public func mayHaveChanged(_ things: [UUID], since version: String?) -> Bool {
        guard let number = Self.parts(of: version).first(where: { $0.copy == copy })?.number else { return true }
        return state.withLock { $0.recent.mayHold(things, after: number, at: .now) }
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
