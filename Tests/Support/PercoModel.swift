public import Foundation
import Synchronization

/// A PERCo-Web server of a school in Moscow, as public clients describe it, without a socket.
public final class PercoModel: Sendable {
    /// Thrown in place of an answer that does not arrive.
    public struct NoAnswer: Error {}

    public struct Event: Sendable {
        public var at: Date
        public var identifier: String?
        public var device: Int
        public var kind: Int
        public var zones: (left: Int, entered: Int)

        public init(at: Date, _ identifier: String? = "8/1953", device: Int = 7, kind: Int = 17, zones: (Int, Int) = (1, 42)) {
            self.at = at
            self.identifier = identifier
            self.device = device
            self.kind = kind
            self.zones = zones
        }
    }

    public struct State: Sendable {
        /// In the order of storing. An event's `id` is its place, counted from 1.
        public var events: [Event] = []
        /// Events that are stored right after the next page has been answered.
        public var arriving: [Event] = []
        public var password: String = "secret"
        /// The valid token; a restart forgets it.
        public var token: String?
        public var isAway: Bool = false
        /// The number of a page whose answer is lost.
        public var lostPage: Int?
        public var mostRows: Int = 500
        /// The answer to every request for events, in place of the true one.
        public var fixedAnswer: (status: Int, body: String)?
        /// «auth» or a page's number for each request.
        public var requests: [String] = []
    }

    /// The name in every row.
    public static let holder: String = "Белова Анна Игоревна"

    private let state: Mutex<State> = Mutex(State())

    public init() {}

    @discardableResult
    public func with<Value: Sendable>(_ body: (inout State) -> Value) -> Value { state.withLock { body(&$0) } }

    public func store(_ events: Event...) { with { $0.events += events } }

    /// Answers a GET, or a POST if there is a body.
    public func answer(_ address: String, token: String?, body: Data?) throws -> (status: Int, body: Data) {
        try state.withLock { state in
            guard !state.isAway, let parts = URLComponents(string: address) else { throw NoAnswer() }
            if parts.path == "/api/system/auth", let body {
                state.requests.append("auth")
                let sent: [String: String] = try JSONDecoder().decode([String: String].self, from: body)
                guard sent == ["login": "zvonok", "password": state.password] else { return (401, Data()) }
                state.token = UUID().uuidString
                return (200, try JSONEncoder().encode(["token": state.token]))
            }
            let query: [String: String] = (parts.queryItems ?? []).reduce(into: [:]) { $0[$1.name] = $1.value }
            guard parts.path == "/api/eventsystem", body == nil, let page = query["page"].flatMap({ Int($0) }) else { return (404, Data()) }
            state.requests.append("\(page)")
            guard token != nil, token == state.token else { return (401, Data()) }
            guard page != state.lostPage else { throw NoAnswer() }
            if let fixed = state.fixedAnswer { return (fixed.status, Data(fixed.body.utf8)) }
            let answer: Data = try Self.page(page, query, of: state)
            state.events += state.arriving
            state.arriving = []
            return (200, answer)
        }
    }

    private static func page(_ page: Int, _ query: [String: String], of state: State) throws -> Data {
        let (begin, end): (String, String) = (query["beginDatetime"] ?? "", query["endDatetime"] ?? "")
        var places: [Int] = state.events.indices.filter { place in
            let shown: String = label(state.events[place].at + 3 * 3600)
            return begin <= shown && shown <= end
        }
        if query["sidx"] == "id", query["sord"] == "desc" { places.reverse() }
        let size: Int = min(state.mostRows, query["rows"].flatMap { Int($0) } ?? 20)
        let rows: [[String: Any]] = places.dropFirst((page - 1) * size).prefix(size).map { place in
            let event: Event = state.events[place]
            return [
                "id": place + 1, "event_name_id": event.kind, "time_label": label(event.at + 3 * 3600), "time_label_utc": label(event.at),
                "identifier": event.identifier.map { $0 as Any } ?? NSNull(), "zone_exit_id": event.zones.left,
                "zone_enter_id": event.zones.entered, "device_id": event.device, "fio": holder,
            ]
        }
        return try JSONSerialization.data(withJSONObject: ["total": (places.count + size - 1) / size, "rows": rows] as [String: Any])
    }

    private static func label(_ moment: Date) -> String { String(moment.formatted(.iso8601).dropLast()).replacing("T", with: " ") }
}
