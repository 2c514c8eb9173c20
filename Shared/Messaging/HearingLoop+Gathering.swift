import Foundation
import RabbitMQ

/// Lets messages wait for each other, so that they share a transaction.
extension HearingLoop {
    /// How long a gathered message waits in a quiet queue. The events of one action arrive a few milliseconds apart.
    private static let shortestGathering: Duration = .milliseconds(20)
    /// The time that another replica is given to commit what it has gathered.
    private static let commitAllowance: Duration = .milliseconds(150)
    /// A message of this age in seconds is part of a backlog, in which no replica gathers.
    private static let backlogAge: TimeInterval = 10

    /// These messages, and what comes while the least patient of them may wait (``Subscription/gathered(for:)``).
    ///
    /// - Parameter previous: when the previous batch began, from which the wait is counted.
    func gather(_ first: [Taken], from inlet: Gathering<Taken>, after previous: ContinuousClock.Instant?) async -> [Taken] {
        let patience: Duration = leastPatience(of: first)
        let room: Int = hearing.batch - first.count
        guard patience > .zero, room > 0 else { return first }
        let earliest: ContinuousClock.Instant = .now + min(patience, Self.shortestGathering)
        let deadline: ContinuousClock.Instant = max(earliest, previous?.advanced(by: patience) ?? earliest)
        return await withTaskGroup(of: [Taken].self) { group in
            group.addTask {
                try? await Task.sleep(until: deadline)
                return []
            }
            group.addTask {
                var later: [Taken] = []
                while later.count < room, let arrived = await inlet.take(upTo: room - later.count) {
                    later += arrived
                    if self.leastPatience(of: arrived) < patience { break }
                }
                return later
            }
            var batch: [Taken] = first
            for await later in group {
                group.cancelAll()
                batch += later
            }
            return batch + inlet.takeWaiting(upTo: hearing.batch - batch.count)
        }
    }

    /// A marker never waits. Nor does a redelivered message, which gets a transaction of its own anyway.
    private func leastPatience(of messages: [Taken]) -> Duration {
        let waits: [Duration] = messages.map { message in
            guard let index = message.subscription, !message.delivery.isRedelivered else { return .zero }
            return hearing.subscriptions[index].patience
        }
        return waits.min() ?? .zero
    }

    /// Handles a batch. Messages that must not overtake gathered ones (``Subscription/afterGathered()``) come last, after a wait.
    func handle(gathered messages: [Taken]) async {
        let followers: [Taken] = messages.filter(followsGathered)
        guard let last = followers.last, let longest = hearing.subscriptions.map(\.patience).max(), longest > .zero else {
            return await handle(messages)
        }
        if followers.count < messages.count { await handle(messages.filter { !followsGathered($0) }) }
        let left: Duration = longest + Self.commitAllowance - .seconds(max(0, Date().timeIntervalSince(last.receivedAt)))
        if left > .zero { try? await Task.sleep(for: left) }
        await handle(followers)
    }

    private func followsGathered(_ message: Taken) -> Bool {
        guard let index = message.subscription, hearing.subscriptions[index].followsGathered else { return false }
        return message.receivedAt < (message.delivery.properties.timestamp ?? message.receivedAt) + Self.backlogAge
    }
}
