import Foundation
import Kernel
import Logging
import Service
import ServiceLifecycle

/// Polls a PERCo-Web server, and publishes its passages in the names of the devices.
///
/// Access takes any status as a sign that a device's passages are complete. So a device sends one only after a poll that has published
/// all of them, and a failure is told to the log and to `/ready` alone (GA-6).
actor PercoPoller: ServiceLifecycle.Service {
    private struct Failing: Error, CustomStringConvertible {
        let description: String
    }

    /// A device with its position. Each has its own, so that one whom the broker refuses holds no other back.
    private struct Follower: Sendable {
        let device: BridgedDevice
        let position: PercoPosition
    }

    /// What the server is asked for. Devices that are equally far share one reading of the log.
    private struct Query: Hashable {
        let after: PercoPosition.Mark?
        let earliestDay: Day
    }

    /// The number of events after which positions are stored.
    private static let portion: Int = 500
    /// A poll that has taken longer says nothing about the present.
    private static let longestPoll: TimeInterval = 45
    /// The pause after a refused password, which a server may count towards locking the operator out.
    private static let pauseAfterRefusal: Duration = .seconds(60)
    /// How long after its start the bridge waits for the broker before a poll counts as failed.
    private static let firstConnection: TimeInterval = 30

    private let client: PercoClient
    private let pause: Duration
    private let devices: [BridgedDevice]
    private let link: any BridgeLink
    private let logger: Logger
    private let clock: @Sendable () -> Date
    private let isConnected: @Sendable (BridgedDevice) -> Bool
    /// Why the last poll failed; nil if it succeeded.
    private(set) var trouble: String? = "the server has not been polled yet"
    /// Until when the first connection is awaited; nil once a device has connected.
    private var quietUntil: Date?

    /// - Parameters:
    ///   - devices: those of the make PERCo-Web, which are all of one school.
    ///   - isConnected: whether the broker lets a device in. For one that it does not, an ever longer log would be read in vain.
    init(
        _ options: PercoOptions, devices: [BridgedDevice], link: any BridgeLink, logger: Logger, send: PercoClient.Send? = nil,
        clock: @escaping @Sendable () -> Date = { Date() }, isConnected: @escaping @Sendable (BridgedDevice) -> Bool = { _ in true }
    ) {
        client = PercoClient(options, send: send)
        pause = options.pause
        self.devices = devices
        self.link = link
        self.logger = logger
        self.clock = clock
        self.isConnected = isConnected
        quietUntil = clock() + Self.firstConnection
    }

    nonisolated var readiness: ReadinessCheck {
        ReadinessCheck("PERCo-Web") {
            if let trouble = await self.trouble { throw Failing(description: trouble) }
            return "the last poll succeeded"
        }
    }

    func run() async throws {
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                while !Task.isCancelled { try? await Task.sleep(for: await self.poll()) }
            }
            try? await gracefulShutdown()
            group.cancelAll()
        }
    }

    /// Publishes what is new in the server's log, and returns the pause before the next poll.
    @discardableResult
    func poll() async -> Duration {
        if devices.contains(where: isConnected) { quietUntil = nil }
        if let quietUntil, clock() < quietUntil { return min(pause, .seconds(1)) }
        do {
            try await publishNews()
            if trouble != nil { logger.info("PERCo-Web is being read") }
            trouble = nil
            return pause
        } catch {
            if trouble != "\(error)", !Task.isCancelled {
                logger.warning("a poll of PERCo-Web failed; it is repeated", metadata: ["error": "\(error)"])
            }
            trouble = "\(error)"
            return error as? PercoClient.Failure == .signInRefused ? Self.pauseAfterRefusal : pause
        }
    }

    private func publishNews() async throws {
        let connected: [BridgedDevice] = devices.filter(isConnected)
        guard let zone = connected.first?.zone else { throw Failing(description: "no device is connected to the broker") }
        let today: Day = zone.day(of: clock())
        var queries: [Query: [Follower]] = [:]
        for device in connected {
            let position: PercoPosition = try await link.change(memoryOf: device) { memory in
                let position: PercoPosition = memory.state.perco ?? PercoPosition(firstDay: today)
                memory.state.perco = position
                return position
            }
            let query = Query(after: position.last, earliestDay: position.earliestDay(today: today))
            queries[query, default: []].append(Follower(device: device, position: position))
        }
        var failures: [String] = []
        for (query, followers) in queries {
            let began: Date = clock()
            // Tomorrow is included for a controller whose clock runs ahead.
            let news: PercoClient.News = try await client.news(after: query.after, on: query.earliestDay...(today + 1), in: zone)
            failures += await publish(news, for: followers, readAt: began)
        }
        guard failures.isEmpty else { throw Failing(description: failures.sorted().joined(separator: "; ")) }
    }

    /// Publishes the oldest events first, and then the statuses. Returns a line for each device that has not got through.
    private func publish(_ news: PercoClient.News, for followers: [Follower], readAt: Date) async -> [String] {
        var failures: [String: String] = [:]
        var skipped: [String: [BridgeProblem]] = [:]
        for start in stride(from: 0, to: news.events.count, by: Self.portion) {
            let portion: ArraySlice<PercoEvent> = news.events[start...].prefix(Self.portion)
            for follower in followers where failures[follower.device.name] == nil {
                do {
                    skipped[follower.device.name, default: []] += try await publish(portion, followsMark: news.followsMark, for: follower)
                } catch {
                    failures[follower.device.name] = "\(follower.device.name): \(error)"
                }
            }
        }
        for follower in followers where failures[follower.device.name] == nil {
            let problems: [BridgeProblem] = problems(in: news.events, of: follower.device, isFirst: follower.device == followers[0].device)
            let now: Date = clock()
            guard now < readAt + Self.longestPoll else { break }
            do {
                try await report(problems + skipped[follower.device.name, default: []], of: follower.device, at: now)
            } catch {
                failures[follower.device.name] = "\(follower.device.name): \(error)"
            }
        }
        return Array(failures.values)
    }

    /// Publishes a device's passages among some events, and moves its position over them once the broker has confirmed them (GA-5).
    ///
    /// - Returns: what was left out as too old.
    private func publish(_ events: ArraySlice<PercoEvent>, followsMark: Bool, for follower: Follower) async throws -> [BridgeProblem] {
        guard let last = events.last?.mark else { return [] }
        let device: BridgedDevice = follower.device
        let firstDay: Day = follower.position.firstDay
        // Without the mark the whole log was read, as after a restore of the server. Access knows repeats by their keys.
        let own: [PercoEvent] = events.filter { Self.isOf(device, $0) && (followsMark || $0.mark.day ?? firstDay >= firstDay) }
        var translation: Translation = Translation()
        for event in own {
            if let reading = event.reading(with: device.settings) { translation.add(reading, of: event.mark.day) }
        }
        let today: Day = device.zone.day(of: clock())
        let sifted = translation.sifted(today: today, followsOld: false)
        try await send(EdgeMessage.batches(of: sifted.readings, today: today), from: device)
        try await link.change(memoryOf: device) { $0.state.perco = PercoPosition(firstDay: firstDay, last: last) }
        return sifted.problems
    }

    /// Returns what the installer should know of some events. Only the first device tells of turnstiles that are not registered.
    private func problems(in events: [PercoEvent], of device: BridgedDevice, isFirst: Bool) -> [BridgeProblem] {
        let unreadable: Int = events.count { $0.meaning == .unreadable && Self.isOf(device, $0) }
        let strays: [PercoEvent] = events.filter { event in
            isFirst && event.meaning != .other && event.uncountedKind == nil && !devices.contains { Self.isOf($0, event) }
        }
        let unknown: [Int64?] = Set(strays.map(\.device)).sorted { $0 ?? .min < $1 ?? .min }
        let kinds: [Int64] = events.filter { Self.isOf(device, $0) }.compactMap(\.uncountedKind)
        var problems: [BridgeProblem] = unreadable > 0 ? [.unreadableRecords(unreadable)] : []
        if !kinds.isEmpty { problems.append(.uncountedEvents(Array(Set(kinds).sorted().prefix(10)))) }
        return problems + unknown.prefix(5).map { BridgeProblem.unknownAccessPoint($0) }
    }

    private func report(_ problems: [BridgeProblem], of device: BridgedDevice, at now: Date) async throws {
        let statuses: [GateStatus] = problems.isEmpty ? [GateStatus()] : problems.map { GateStatus(problem: $0.text) }
        let due: [GateStatus] = statuses.filter { link.statuses.claim($0, of: device.name, at: now) }
        do {
            try await send(due.map { EdgeMessage.status($0) }, from: device)
        } catch {
            link.statuses.forget(device.name)
            throw error
        }
    }

    private func send(_ messages: [EdgeMessage], from device: BridgedDevice) async throws {
        guard !messages.isEmpty else { return }
        try await withDeadline(Bridge.patience) { [link] in try await link.publish(messages, from: device) }
    }

    private static func isOf(_ device: BridgedDevice, _ event: PercoEvent) -> Bool {
        event.device != nil && event.device == device.settings.serial.flatMap { Int64($0) }
    }
}
