import Foundation
import Kernel
import Logging
import Postgres
import Service
import Synchronization
import Web

/// The scheduled job that sends alerts by web push and SMS gateway within moments (BY-13).
///
/// Each run turns due alerts into pings and starts sending them without awaiting the responses. Each service has its
/// own limit of open requests, so a slow one delays no other.
struct SendPings: ScheduledJob {
    static let name = "telephones"
    /// Fired when a ping or alert becomes due in this process; other instances poll every two seconds.
    static let asked = CommitSignal()

    let context: JobContext
    let composing: ComposePings
    let pictures: PushService.Pictures
    let lost: LostDevices
    let push: PushService?
    let gateway: Gateway?
    private let underWay = PingsUnderWay()
    var pause: Duration { .seconds(2) }

    init(_ parts: Parts) {
        context = JobContext(parts)
        pictures = PushService.Pictures(
            icon: parts.pages.assets.address(of: "icon-192.png"), badge: parts.pages.assets.address(of: "badge-96.png"))
        lost = LostDevices(pages: parts.pages, publicAddress: parts.publicAddress)
        push = PushService(parts.configuration)
        gateway = Gateway(parts.configuration)
        composing = ComposePings(catalogue: parts.pages.catalogue, writesSMS: gateway?.sms != nil)
    }

    /// A claimed ping with the device, or the phone number and language, needed to send it.
    private struct Errand: Sendable {
        let ping: Ping
        var device: PushDevice?
        var phone: String?
        var language = Language.russian
        /// Nil unless it goes to a number through Kannel or SMS.RU.
        var ticket: SMSTicket?
    }

    /// Composes the due pings, starts sending them, and returns how many were started.
    func round(at now: Date) async throws -> Int {
        try await Round.run(in: database) { round in
            let due: SQL = "select person_id from alert where state = 'waiting' and channel <> 'email' and due_at <= \(now)"
            try await round.together("reader", due: due) { readers in
                var composed = ComposePings.portion
                while composed == ComposePings.portion {
                    composed = try await database.transaction { tx in try composing.compose(for: readers, at: now, in: tx) }
                }
                return 0
            }
            try await round.attempt("sending") { try await setOff(at: now) }
        }
    }

    private func setOff(at now: Date) async throws -> Int {
        let sender = self
        let open = underWay.counts
        let (errands, key) = try await database.transaction { tx in
            let errands: [Errand] = try sender.errands(at: now, open: open, in: tx)
            return (try sender.withTickets(errands, at: now, in: tx), sender.push == nil ? nil : try PushKey.own(in: tx))
        }
        for errand in errands { underWay.begin(to: errand.ping.service) { await sender.run(errand, key) } }
        return errands.count
    }

    /// Waits for new pings, at most for `pause`. When the task is cancelled, it also waits for the sends in flight.
    func rest(_ pause: Duration) async {
        await Self.asked.wait(upTo: pause)
        if Task.isCancelled { await finish() }
    }

    /// Waits until all sends in flight have finished.
    func finish() async { await underWay.finish() }

    private func errands(at now: Date, open: [String: Int], in tx: borrowing Transaction) throws -> [Errand] {
        let pings = try PingQueue.entitled(PingQueue.claim(at: now, open: open, in: tx), at: now, in: tx)
        guard !pings.isEmpty else { return [] }
        let devices = Dictionary(try PushDevice.these(pings.compactMap(\.deviceID), in: tx).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let called = pings.filter { $0.channel == .gateway }.map(\.personID)
        let phones = try PingNumbers.of(pings, at: now, in: tx)
        let languages = try called.isEmpty ? [:] : Language.ofReaders(called, in: tx)
        return pings.map { ping in
            Errand(
                ping: ping, device: ping.deviceID.flatMap { devices[$0] }, phone: phones[ping.id],
                language: languages[ping.personID] ?? .russian)
        }
    }

    private func withTickets(_ errands: [Errand], at now: Date, in tx: borrowing Transaction) throws -> [Errand] {
        let texts: [Ping] = errands.filter { $0.ping.channel == .gateway && $0.phone != nil }.map(\.ping)
        guard gateway?.sms != nil, !texts.isEmpty else { return errands }
        let tickets: [UUID: SMSTicket] = try SMSTicket.issue(for: texts, at: now, in: tx)
        return errands.map { errand in
            var errand: Errand = errand
            errand.ticket = tickets[errand.ping.id]
            return errand
        }
    }

    private func run(_ errand: Errand, _ key: PushKey?) async {
        let ping = errand.ping
        let outcome = ping.withoutCode(await send(errand, key))
        if case .later(let reason, _) = outcome, ping.attempts == 3 {
            logger.warning("a telephone could not be told yet", metadata: ["channel": "\(ping.channel.rawValue)", "reason": "\(reason)"])
        }
        if case .refused(let reason) = outcome {
            logger.warning("a telephone was not told", metadata: ["channel": "\(ping.channel.rawValue)", "reason": "\(reason)"])
        }
        do {
            try await database.transaction { [lost] tx in
                var outcome = outcome
                // The device first: of two pings that find it gone, one waits here for the other.
                if outcome == .gone, let device = errand.device, try !lost.note(device, at: Date(), in: tx) {
                    outcome = .later("the browser has renewed its subscription")
                }
                try PingQueue.settle(ping, outcome, at: Date(), in: tx)
            }
        } catch {
            // The claim runs out, and it is told once more under the same number, unless `SMSTicket` refuses that.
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
            return await push.send(errand.ping, to: device, key, pictures, at: now)
        case .gateway:
            guard let gateway else { return .refused("neither a gateway nor a sender of SMS is set up") }
            guard let phone = errand.phone else { return .refused("there is no confirmed number") }
            switch gateway.way {
            case .signed(let signed): return await signed.send(errand.ping, to: phone, in: errand.language, at: now)
            case .sms(let sender): return await send(errand, to: phone, by: sender, at: now)
            }
        case .cabinet, .email: return .refused("no way to a telephone")
        }
    }

    private func send(_ errand: Errand, to phone: String, by sender: SMSSender, at now: Date) async -> PingOutcome {
        let ping: Ping = errand.ping
        switch errand.ticket {
        case nil: return .later("it was not checked against the school's limit")
        case .refused(let reason): return .refused(reason)
        case .admitted(let month):
            let text: String = SMSText.of(ping, Words(catalogue: composing.catalogue, language: errand.language, zone: .moscow))
            let answer: SMSAnswer = await sender.send(text, to: phone, lifetime: ping.expiresAt.timeIntervalSince(now))
            do {
                return try await database.transaction { try SMSTicket.settle(ping, countedIn: month, answer, askedAt: now, in: $0) }
            } catch {
                // The request stays counted, as if its answer were lost.
                return [.accepted, .queued].contains(answer) ? .sent : .later("the sender's answer could not be stored: \(error)")
            }
        }
    }
}

/// The requests that are open at this moment, by service.
private final class PingsUnderWay: Sendable {
    private let tasks = Mutex<[String: [UUID: Task<Void, Never>]]>([:])

    var counts: [String: Int] { tasks.withLock { $0.mapValues(\.count) } }

    func begin(to service: String, _ work: @escaping @Sendable () async -> Void) {
        let id = UUID()
        tasks.withLock { tasks in
            tasks[service, default: [:]][id] = Task {
                await work()
                end(id, of: service)
            }
        }
    }

    private func end(_ id: UUID, of service: String) {
        let left = tasks.withLock { tasks in
            tasks[service]?[id] = nil
            return tasks[service]?.count ?? 0
        }
        // More may wait for this service, but not every answer is worth a round.
        if left == PingQueue.perService / 2 || left == 0 { SendPings.asked.fire() }
    }

    func finish() async {
        for task in tasks.withLock({ $0.values.flatMap(\.values) }) { await task.value }
    }
}
