import Foundation
import Kernel
import Logging
import Postgres
import Service
import Synchronization
import Web

/// Tells telephones what has happened, within moments: a mother reads that her child has come while he takes off his coat (BY-13).
///
/// A round makes pings of what is due and sets off with them; it waits for no answer, so that a push service that is slow today holds up
/// nobody whose browser has another.
struct SendPings: RepeatedWork {
    static let name = "telephones"
    /// Fired when something is due in this process; the other copies look every two seconds.
    static let asked = CommitSignal()

    let database: Database
    let composing: ComposePings
    /// What stands beside the words on a telephone.
    let icon: String
    let push: PushService?
    let gateway: Gateway?
    let logger: Logger
    private let underWay = PingsUnderWay(width: 200)
    var pause: Duration { .seconds(2) }

    init(_ parts: Parts) {
        database = parts.database
        composing = ComposePings(catalogue: parts.pages.catalogue)
        icon = parts.pages.assets.address(of: "icon-192.png")
        push = PushService(parts.configuration)
        gateway = Gateway(parts.configuration)
        logger = parts.logger
    }

    /// Where one goes, with what it needs there.
    private struct Errand: Sendable {
        let ping: Ping
        var device: PushDevice?
        var phone: String?
        var language = Language.russian
    }

    func round() async throws -> Int { try await tell(at: Date()) }

    /// - Returns: how many pings have set off.
    func tell(at now: Date) async throws -> Int {
        let sender = self
        var composed = ComposePings.portion
        while composed == ComposePings.portion {
            composed = try await database.transaction { tx in try sender.composing.compose(at: now, in: tx) }
        }
        var count = 0
        while underWay.room > 0 {
            let limit = min(underWay.room, 50)
            let (errands, key) = try await database.transaction { tx in
                (try sender.errands(at: now, limit: limit, in: tx), sender.push == nil ? nil : try PushKey.own(in: tx))
            }
            for errand in errands { underWay.begin(errand.ping.id) { await sender.run(errand, key) } }
            count += errands.count
            if errands.count < limit { break }
        }
        return count
    }

    /// Waits for new pings, at most for `pause`. When the task is cancelled, it also waits for the sends in flight.
    func rest(_ pause: Duration) async {
        await Self.asked.wait(upTo: pause)
        if Task.isCancelled { await finish() }
    }

    /// Returns when nothing is under way.
    func finish() async { await underWay.finish() }

    private func errands(at now: Date, limit: Int, in tx: borrowing Transaction) throws -> [Errand] {
        let pings = try PingQueue.claim(at: now, limit: limit, in: tx)
        guard !pings.isEmpty else { return [] }
        let devices = Dictionary(try PushDevice.these(pings.compactMap(\.deviceID), in: tx).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let called = pings.filter { $0.channel == .gateway }.map(\.personID)
        let phones = try ContactAddress.phones(of: called, in: tx)
        let languages = try called.isEmpty ? [:] : Language.ofReaders(called, in: tx)
        return pings.map { ping in
            Errand(
                ping: ping, device: ping.deviceID.flatMap { devices[$0] }, phone: phones[ping.personID]?.of(ping.schoolID),
                language: languages[ping.personID] ?? .russian)
        }
    }

    private func run(_ errand: Errand, _ key: PushKey?) async {
        let ping = errand.ping
        let outcome = await send(errand, key)
        if case .later(let reason, _) = outcome, ping.attempts == 3 {
            logger.warning("a telephone could not be told yet", metadata: ["channel": "\(ping.channel.rawValue)", "reason": "\(reason)"])
        }
        if case .refused(let reason) = outcome {
            logger.warning("a telephone was not told", metadata: ["channel": "\(ping.channel.rawValue)", "reason": "\(reason)"])
        }
        do {
            try await database.transaction { try PingQueue.settle(ping, outcome, at: Date(), in: $0) }
        } catch {
            // The claim runs out, and it is told once more under the same number.
            logger.warning("a telephone was told, and that is not written down", metadata: ["error": "\(error)"])
        }
    }

    private func send(_ errand: Errand, _ key: PushKey?) async -> PingOutcome {
        let now = Date()
        switch errand.ping.channel {
        case .push:
            guard let push, let key else { return .refused("no push service is named in push.hosts") }
            // Signed out there since.
            guard let device = errand.device else { return .gone }
            return await push.send(errand.ping, to: device, key, icon: icon, at: now)
        case .gateway:
            guard let gateway else { return .refused("gateway.url or gateway.secret is not given") }
            guard let phone = errand.phone else { return .refused("there is no number of a telephone") }
            return await gateway.send(errand.ping, to: phone, in: errand.language, at: now)
        case .cabinet, .email: return .refused("no way to a telephone")
        }
    }
}

/// The pings that somebody has at this moment, so many at most.
private final class PingsUnderWay: Sendable {
    private let width: Int
    private let tasks = Mutex<[UUID: Task<Void, Never>]>([:])

    init(width: Int) { self.width = width }

    var room: Int { width - tasks.withLock(\.count) }

    func begin(_ id: UUID, _ work: @escaping @Sendable () async -> Void) {
        tasks.withLock { tasks in
            tasks[id] = Task {
                await work()
                end(id)
            }
        }
    }

    private func end(_ id: UUID) {
        let left = tasks.withLock { tasks in
            tasks[id] = nil
            return tasks.count
        }
        // Where there were too many, others wait: not each who comes back looks for one of them.
        if left == width / 2 { SendPings.asked.fire() }
    }

    func finish() async {
        for task in tasks.withLock({ Array($0.values) }) { await task.value }
    }
}
