import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import RabbitMQ
import Support
import Synchronization
import Testing

@testable import Access

/// A link without database and broker: it notes what is published, and fails when a test says so.
final class LinkOfTests: BridgeLink {
    struct Away: Error {}

    struct World {
        var devices: [BridgedDevice]
        var memories: [String: ControllerMemory] = [:]
        var published: [(device: String, message: EdgeMessage)] = []
        var questions: [GateQuestion] = []
        var refusals: [RefusedCall.Reason] = []
        var isBrokerAway = false
        var isMemoryAway = false
        /// What Access says to a question; nil: it never answers.
        var allows: Bool? = true
        /// 08:05:12 in Moscow.
        var now = Date(timeIntervalSince1970: 1_796_101_512)
    }

    let statuses = SentStatuses()
    private let world: Mutex<World>

    init(_ devices: [BridgedDevice]) { world = Mutex(World(devices: devices)) }

    @discardableResult
    func with<Value: Sendable>(_ body: (inout World) -> Value) -> Value { world.withLock { body(&$0) } }

    func devices(_ lookup: BridgedDevice.Lookup) -> [BridgedDevice] { with { $0.devices.filter(lookup.matches) } }

    func publish(_ messages: [EdgeMessage], from device: BridgedDevice) throws {
        guard !with({ $0.isBrokerAway }) else { throw Away() }
        with { $0.published += messages.map { (device.name, $0) } }
    }

    func ask(_ question: GateQuestion, at device: BridgedDevice) async throws -> GateAnswer {
        with { $0.questions.append(question) }
        if let allows = with({ $0.allows }) { return GateAnswer(id: question.id, allow: allows, reason: "test", text: "Проходите") }
        let (never, keep) = AsyncStream.makeStream(of: GateAnswer.self)
        defer { keep.finish() }
        for await answer in never { return answer }
        throw CancellationError()
    }

    func change<Result: Sendable>(memoryOf device: BridgedDevice, _ change: @escaping @Sendable (inout ControllerMemory) -> Result) throws
        -> Result
    {
        guard !with({ $0.isMemoryAway }) else { throw Away() }
        return with { world in
            world.memories[device.name, default: ControllerMemory()].follow(device.settings)
            return change(&world.memories[device.name, default: ControllerMemory()])
        }
    }

    func lastMemory(of device: BridgedDevice) -> ControllerMemory? { with { $0.memories[device.name] } }

    func note(_ refused: RefusedCall, as make: DeviceMake, of device: BridgedDevice?) { with { $0.refusals.append(refused.reason) } }
}

/// Calls a bridge as a controller does, without a socket.
struct BridgeClient: Sendable {
    struct Reply: Sendable {
        let status: Int
        let headers: HTTPFields
        let text: String

        /// The messages of an answer to IronLogic.
        var messages: [[String: Any]] { object["messages"] as? [[String: Any]] ?? [] }
        var object: [String: Any] { (try? JSONSerialization.jsonObject(with: Data(text.utf8))) as? [String: Any] ?? [:] }
    }

    private struct Collector: ResponseBodyWriter {
        let bytes: AsyncStream<[UInt8]>.Continuation

        func write(_ buffer: ByteBuffer) { bytes.yield(Array(buffer.readableBytesView)) }
        func finish(_ trailingHeaders: HTTPFields?) { bytes.finish() }
    }

    let bridge: Bridge
    var user: String?
    var password = BridgeOfTests.password
    var peer = "192.168.1.40"
    var forwardedFor: String?

    func get(_ path: String) async throws -> Reply { try await send(.get, path, []) }

    @discardableResult
    func post(_ path: String, _ body: String) async throws -> Reply { try await send(.post, path, Array(body.utf8)) }

    /// IronLogic's envelope around messages.
    @discardableResult
    func say(_ messages: String..., sn: Int = 50123) async throws -> Reply {
        try await post("/ironlogic", #"{"type":"Z5RWEB","sn":\#(sn),"messages":[\#(messages.joined(separator: ","))]}"#)
    }

    func send(_ method: HTTPRequest.Method, _ path: String, _ body: [UInt8]) async throws -> Reply {
        var head = HTTPRequest(method: method, scheme: "http", authority: "bridge", path: path)
        if let user { head.headerFields[.authorization] = "Basic " + Data("\(user):\(password)".utf8).base64EncodedString() }
        if let name = HTTPField.Name("X-Forwarded-For") { head.headerFields[name] = forwardedFor }
        let response = await bridge.respond(to: Request(head: head, body: RequestBody(buffer: ByteBuffer(bytes: body))), peer: peer)
        let (chunks, sink) = AsyncStream.makeStream(of: [UInt8].self)
        try await response.body.write(Collector(bytes: sink))
        sink.finish()
        var bytes: [UInt8] = []
        for await chunk in chunks { bytes += chunk }
        return Reply(status: response.status.code, headers: response.headers, text: String(decoding: bytes, as: UTF8.self))
    }
}

/// A bridge over a `LinkOfTests`.
struct BridgeOfTests: Sendable {
    static let password = "secret"

    let link: LinkOfTests
    let log = NotedLog()
    /// Signed in as the first device.
    let client: BridgeClient
    private let first: BridgedDevice

    /// - Parameters:
    ///   - first: the device that most calls are of.
    ///   - others: further ones.
    ///   - answerTime: short only where Access never answers.
    init(_ first: BridgedDevice, _ others: BridgedDevice..., answerTime: Duration = .seconds(60)) {
        let link = LinkOfTests([first] + others)
        let options = BridgeOptions(proxies: [AddressRange("10.9.9.9")].compactMap(\.self), answerTime: answerTime)
        self.link = link
        self.first = first
        client = BridgeClient(bridge: Bridge(link: link, options: options, logger: log.logger) { link.with { $0.now } }, user: first.name)
    }

    static func device(_ name: String, _ settings: DeviceSettings, direction: Direction? = nil, zone: SchoolZone = .moscow) -> BridgedDevice
    {
        BridgedDevice(name: name, passwordHash: BrokerPassword.hash(password), settings: settings, direction: direction, zone: zone)
    }

    /// Takes away the readings that were published, by device.
    func readings(of device: String? = nil) -> [BridgedReading] {
        let name = device ?? first.name
        return link.with { world in
            defer { world.published.removeAll { if case .readings = $0.message { $0.device == name } else { false } } }
            return world.published.flatMap {
                if case .readings(let all) = $0.message, $0.device == name { all } else { [BridgedReading]() }
            }
        }
    }

    var statuses: [GateStatus] {
        link.with { $0.published.compactMap { if case .status(let status) = $0.message { status } else { nil } } }
    }

    var memory: ControllerMemory { link.lastMemory(of: first) ?? ControllerMemory() }

    /// A call does not wait long for its status.
    func reports(_ problem: BridgeProblem) async throws {
        try await eventually("a status tells of \(problem)") { statuses.contains { $0.problem == problem.text } }
    }

    func pass(seconds: TimeInterval) { link.with { $0.now += seconds } }

    func change(_ change: @escaping @Sendable (inout ControllerMemory) -> Void) throws { try link.change(memoryOf: first, change) }

    /// Access sends a list in which card and user are the same number.
    func send(version: Int64, since: Int64? = nil, add: some Sequence<Int> = [Int](), remove: [Int] = [], until: Day? = nil) throws {
        let radix = first.settings.make == .ironLogic ? 16 : 10
        let entry = { (number: Int) in GateList.Entry(card: String(number, radix: radix), user: number, until: until) }
        let list = GateList(version: version, since: since, add: add.map(entry), remove: remove.map(entry))
        try change { $0.list.take(list) }
    }
}

/// An IronLogic controller's cards and modes, as the maker's document describes them.
struct ModelController {
    var cards: Set<Int> = []
    var capacity = Int.max
    /// Cards that it fails to delete.
    var stuck: Set<Int> = []
    var mode = 0
    var isOnline = false
    var confirmations: [String] = []
    /// Every operation that it was told.
    var operations: [String] = []
    var serial = 50123

    /// Calls with its confirmations and a ping, and obeys the answer.
    @discardableResult
    mutating func call(_ client: BridgeClient, losingAnswer: Bool = false) async throws -> BridgeClient.Reply {
        let ping = #"{"id":1,"operation":"ping","active":1,"mode":\#(mode)}"#
        let reply = try await client.say((confirmations + [ping]).joined(separator: ","), sn: serial)
        confirmations = []
        if !losingAnswer { obey(reply) }
        return reply
    }

    /// Calls until it is told nothing.
    mutating func settle(_ client: BridgeClient) async throws {
        for _ in 0..<200 where try await call(client).messages.isEmpty { return }
        throw LinkOfTests.Away()
    }

    mutating func obey(_ reply: BridgeClient.Reply) {
        for message in reply.messages {
            let named = (message["cards"] as? [[String: Any]] ?? []).compactMap { Int($0["card"] as? String ?? "", radix: 16) }
            let operation = message["operation"] as? String ?? ""
            var isDone = true
            switch operation {
            case "clear_cards": (cards, stuck) = ([], [])
            case "add_cards":
                isDone = cards.count + named.count { !cards.contains($0) } <= capacity
                if isDone { cards.formUnion(named) }
            case "del_cards":
                isDone = stuck.isDisjoint(with: named)
                if isDone { cards.subtract(named) }
            case "set_mode": mode = message["mode"] as? Int ?? -1
            case "set_active": isOnline = message["online"] as? Int == 1
            default: continue
            }
            operations.append(operation)
            confirmations.append(#"{"id":\#(message["id"] as? Int ?? 0),"success":\#(isDone ? 1 : 0)}"#)
        }
    }
}
