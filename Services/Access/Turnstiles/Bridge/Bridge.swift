import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Metrics
import Service

/// The HTTP server for door controllers, which publishes their calls on `school.edge` as other hardware does.
///
/// Each make has a pure translation and an endpoint.
/// Nothing is acknowledged to a controller before the broker has confirmed it.
struct Bridge: Sendable {
    /// How long a call waits for the broker or the database, unless somebody stands at the gate.
    static let patience = Duration.seconds(8)
    /// The longest pause between reconnects: well within `patience`, so the first call after a broker outage succeeds.
    static let longestReconnectDelay = Duration.seconds(3)

    let link: any BridgeLink
    let options: BridgeOptions
    let logger: Logger
    var clock: @Sendable () -> Date = { Date() }
    let failedSignIns = FailedSignIns()
    let strangers = Strangers()

    func listener(listening: @escaping @Sendable (Int) -> Void = { _ in }) -> HardwareListener {
        // Prometheus sees no increase in the first value of a series.
        Counter(label: "zvonok_bridge_unanswered_questions_total").increment(by: 0)
        for make in [DeviceMake.ironLogic, .sigur, .zkTeco] {
            Counter(label: "zvonok_bridge_calls_total", dimensions: [("make", make.rawValue), ("status", "200")]).increment(by: 0)
        }
        return HardwareListener(host: options.host, port: options.port, logger: logger, listening: listening) {
            await respond(to: $0, peer: $1)
        }
    }

    func respond(to request: Request, peer: String) async -> Response {
        let call = BridgeCall(request, peer: peer, options: options, now: clock())
        var make = "none"
        var reply = BridgeReply(.notFound)
        do {
            switch (request.method, call.path) {
            case (.post, "/ironlogic"):
                make = DeviceMake.ironLogic.rawValue
                reply = try await IronLogicEndpoint(bridge: self, call: call).reply()
            case (.post, "/sigur/decision"):
                make = DeviceMake.sigur.rawValue
                reply = try await SigurEndpoint(bridge: self, call: call).decision()
            case (.post, "/sigur/passages"):
                make = DeviceMake.sigur.rawValue
                reply = try await SigurEndpoint(bridge: self, call: call).passages()
            case (_, let path) where path.hasPrefix(ZKTecoEndpoint.prefix):
                make = DeviceMake.zkTeco.rawValue
                reply = try await ZKTecoEndpoint(bridge: self, call: call).reply()
            default: break
            }
        } catch let refusal as BridgeReply {
            reply = refusal
        } catch {
            logger.warning("a controller's call failed; it calls again", metadata: ["make": "\(make)", "error": "\(error)"])
            reply = BridgeReply(.serviceUnavailable)
        }
        Counter(label: "zvonok_bridge_calls_total", dimensions: [("make", make), ("status", "\(reply.status.code)")]).increment()
        // IronLogic speaks HTTP/1.0 at times, and misspells its own `Connection: close`.
        return reply.response(closing: make == DeviceMake.ironLogic.rawValue)
    }

    /// Publishes a call's readings and problems, and returns when the broker has confirmed them.
    func publish(_ translation: Translation, with others: [EdgeMessage] = [], from device: BridgedDevice, by deadline: CallDeadline)
        async throws
    {
        // A fire input does not wait for the memory.
        if !others.isEmpty { try await deadline.wait { try await link.publish(others, from: device) } }
        let followsOld = try await continuesOldLog(translation, of: device, by: deadline)
        let today: Day = device.zone.day(of: clock())
        let sifted = translation.sifted(today: today, followsOld: followsOld)
        let problems: [EdgeMessage] = sifted.problems.map { .status(GateStatus(problem: $0.text)) }
        let messages = EdgeMessage.batches(of: sifted.readings, today: today) + problems
        guard !messages.isEmpty else { return }
        try await deadline.wait { try await link.publish(messages, from: device) }
    }

    /// Whether the undated records with which a call begins are old, by their spread and by what came before the call.
    ///
    /// Outside a backlog, a call with only today's records does not read the controller's memory.
    private func continuesOldLog(_ call: Translation, of device: BridgedDevice, by deadline: CallDeadline) async throws -> Bool {
        let now = clock()
        let today = device.zone.day(of: now)
        let isInBacklog = link.lastMemory(of: device)?.state.isInBacklog(at: now) == true
        let isAllOfToday = call.days.allSatisfy { LogAges.age(of: $0, today: today) == 0 }
        guard !call.days.isEmpty, isInBacklog || !isAllOfToday else { return false }
        do {
            return try await deadline.wait {
                try await link.change(memoryOf: device) { memory in
                    if device.settings.isAlwaysHeard { memory.state.called(by: nil, at: now) }
                    let backlog = Backlog(call, after: memory.state.backlog, at: now, today: today)
                    memory.state.backlog = backlog
                    return backlog.followsOld
                }
            }
        } catch {
            // Today's records only end a backlog, so they go on without the memory.
            guard isAllOfToday else { throw error }
            return false
        }
    }

    /// Publishes the device's status unless the same was just sent. Waits at most 100 ms and ignores failure.
    func report(_ problem: BridgeProblem?, list: Int64? = nil, readerProtocol: String? = nil, of device: BridgedDevice, at now: Date) async
    {
        let deviceType = problem == .accessControlMode ? ZKTecoTerminal.accessControlType : nil
        let status = GateStatus(list: list, problem: problem?.text, readerProtocol: readerProtocol, deviceType: deviceType)
        guard link.statuses.claim(status, of: device.name, at: now) else { return }
        let sending = Task {
            do {
                try await withDeadline(Self.patience) { try await link.publish([.status(status)], from: device) }
            } catch {
                link.statuses.forget(device.name)
            }
        }
        try? await withDeadline(.milliseconds(100)) { await sending.value }
    }

    /// Asks Access whether a card may pass; returns nil if no answer comes by the deadline.
    func answer(card: String, form: String?, direction: Direction?, at device: BridgedDevice, by deadline: CallDeadline) async
        -> GateAnswer?
    {
        let question = GateQuestion(id: UUID().uuidString, card: card, form: form, direction: direction?.rawValue)
        do {
            return try await deadline.wait { try await link.ask(question, at: device) }
        } catch {
            Counter(label: "zvonok_bridge_unanswered_questions_total").increment()
            logger.warning("an online question has no answer in time", metadata: ["device": "\(device.name)", "error": "\(error)"])
            return nil
        }
    }

    /// The body of a call of a device that has signed in.
    ///
    /// - Throws: ``BridgeReply`` if it is longer than `limit` bytes.
    func body(of call: BridgeCall, from device: BridgedDevice, upTo limit: Int) async throws -> [UInt8] {
        guard let body = try await call.body(upTo: limit) else {
            await report(.callTooLarge, of: device, at: call.now)
            throw BridgeReply(.contentTooLarge)
        }
        return body
    }

    /// Decodes the JSON body of a call; throws ``BridgeReply`` if it is unreadable or longer than `limit` bytes.
    func json<Value: Decodable & Sendable>(_: Value.Type, of call: BridgeCall, from device: BridgedDevice, upTo limit: Int) async throws
        -> Value
    {
        guard let value = Lenient<Value>.read(try await body(of: call, from: device, upTo: limit)) else {
            await report(.unreadableCall, of: device, at: call.now)
            throw BridgeReply(.badRequest)
        }
        return value
    }
}
