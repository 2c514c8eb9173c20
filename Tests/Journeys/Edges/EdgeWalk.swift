import Events
import Foundation
import HTTPTypes
import Kernel
import NIOCore
import Support
import Synchronization
import Tables
import Testing

@testable import Web

/// Goes through a route book and sends edges to every route.
///
/// An edge gets far only in a request that is right otherwise, so the walk takes links and forms from the pages that it is shown, and
/// hears from `Form` which further names a route asks for.
struct EdgeWalk {
    private struct Seen {
        let status: Int
        let body: ByteBuffer
        let isPage: Bool
        let location: String?
        let asked: Set<String>

        var isTaken: Bool { status < 400 && location?.hasPrefix("/identity/sign-in") != true }
        /// How far the request came.
        var depth: Int {
            if isTaken { return 3 }
            if status == 422 { return 2 }
            let isOutside = status == 404 ? asked.isEmpty : [303, 401, 403].contains(status)
            return isOutside ? 0 : 1
        }
    }

    private final class Asked: Sendable {
        let names = Mutex<Set<String>>([])
    }

    /// Nothing is asserted of speed: only what hangs takes so long.
    private static let longest = Duration.seconds(30)

    private let client: TestClient
    private let school: EdgeSchool
    private let routes: [(method: HTTPRequest.Method, path: String, steps: [String])]
    /// The same by method and number of steps: pages have thousands of links, and each is looked up.
    private let routesByShape: [String: [(path: String, steps: [String])]]
    /// The fields that each route describes as required.
    private let required: [String: [String]]
    /// Who sends the bare request, at the routes of the education officer and of a caterer's office.
    private var partners: [String: String] = [:]
    var edges: EdgeValues
    /// Requests that pages have offered, by route.
    private var offered: [String: [EdgeRequest]] = [:]
    /// For each route the request that came furthest.
    private var best: [String: (request: EdgeRequest, depth: Int)] = [:]
    private var faults: Set<String> = []
    private(set) var sent = 0

    /// - Parameter town: the routes of a school that has joined a town. The walk then goes to no others.
    init(_ book: RouteBook, _ client: TestClient, _ school: EdgeSchool, only town: [RouteBook.Route]? = nil) throws {
        self.client = client
        self.school = school
        edges = try EdgeValues()
        routes = (town ?? book.routes).compactMap { route in
            // A stream has no end, and no fields.
            if case .live = route.act { return nil }
            return (route.method, route.path, route.path.components(separatedBy: "/"))
        }
        required = Dictionary(book.routes.map { ("\($0.method.rawValue) \($0.path)", RouteInputs(of: $0).required) }) { first, _ in first }
        routesByShape = Dictionary(grouping: routes) { "\($0.method.rawValue) \($0.steps.count)" }.mapValues {
            $0.map { ($0.path, $0.steps) }
        }
        for route in town ?? [] { partners["\(route.method.rawValue) \(route.path)"] = EdgeSchool.partner(at: route) }
    }

    /// The routes behind whose door nobody came.
    var unreached: [String] { routes.map { "\($0.method.rawValue) \($0.path)" }.filter { (best[$0]?.depth ?? 0) == 0 } }
    /// The routes that have neither accepted a request nor refused one for its fields.
    var unread: [String] { routes.map { "\($0.method.rawValue) \($0.path)" }.filter { (best[$0]?.depth ?? 0) < 2 } }
    var count: Int { routes.count }

    /// Opens every page that nobody has opened yet.
    mutating func findPages() async throws {
        for route in routes where route.method == .get && best["GET \(route.path)"]?.depth != 3 { _ = try await find(.get, route.path) }
    }

    /// Opens every page once more, with all that has been kept meanwhile.
    mutating func openPages() async throws {
        for route in routes where route.method == .get {
            guard let request = best["GET \(route.path)"]?.request else { continue }
            _ = try await send(request, "after all edges")
        }
    }

    /// Sends edges to the routes that are wanted.
    mutating func walk(_ isWanted: (HTTPRequest.Method, String) -> Bool) async throws {
        for route in routes where isWanted(route.method, route.path) {
            if let request = try await find(route.method, route.path) { try await vary(request) }
        }
    }

    // MARK: A request that is right

    /// - Returns: the request that comes furthest, with an empty value for each name that the route asks for and it does not have.
    mutating func find(_ method: HTTPRequest.Method, _ route: String) async throws -> EdgeRequest? {
        let key = "\(method.rawValue) \(route)"
        if method == .get, let known = best[key], known.depth == 3 { return known.request }
        var plain: [EdgeRequest] = school.requests(method, route)
        if let partner: String = partners[key] {
            plain = plain.prefix(1).map { EdgeRequest(method: method, route: route, reader: partner, values: $0.values) }
        }
        var found: (request: EdgeRequest, depth: Int)?
        for candidate in school.special.filter({ $0.key == key }) + (offered[key] ?? []) + plain {
            var request = candidate
            if request.file != nil, !request.values.contains(where: { $0.place == .cell }) { request.values += try await cells(request) }
            let seen = try await send(request, "as offered")
            for name in seen.asked.sorted() where !request.has(name) && name != "once" && request.json == nil {
                request.values.append(.init(method == .get ? .query : .field, name, ""))
                if method != .get { request.values.append(.init(.query, name, "")) }
            }
            if seen.depth > (found?.depth ?? 0) { found = (request, seen.depth) }
            guard seen.isTaken else { continue }
            try await look(at: seen, by: request.reader, isNew: true)
            break
        }
        best[key] = found
        return found?.request
    }

    /// The row of the example that the page of a list offers.
    private mutating func cells(_ request: EdgeRequest) async throws -> [EdgeRequest.Value] {
        let route = request.route + "-example"
        guard routes.contains(where: { $0.path == route }) else { return [] }
        let example = EdgeRequest(method: .get, route: route, reader: request.reader, values: request.values.filter { $0.place == .path })
        let content = Data(try await send(example, "the example").body.readableBytesView)
        guard let rows = try? TableFile(content, name: "example.xlsx").grids().first?.rows, rows.count >= 2 else { return [] }
        return zip(rows[rows.count - 2].cells, rows[rows.count - 1].cells).map { .init(.cell, $0, $1) }
    }

    /// Goes where an answer leads, as a browser does.
    ///
    /// - Parameter isNew: whether to note what the page offers.
    private mutating func look(at seen: Seen, by reader: String, isNew: Bool, after: String = "") async throws {
        var page = seen
        if let location = seen.location {
            guard let next = request(.get, location, by: reader) else { return }
            page = try await send(next, after)
            if isNew { note(next) }
        }
        guard isNew, page.isPage else { return }
        for offer in PageOffers(String(buffer: page.body), today: school.today).offers {
            guard var request = request(offer.isPost ? .post : .get, offer.address, by: reader) else { continue }
            request.file = offer.file
            // Filled in as little as may be, and as much.
            for isFull in offer.inputs.isEmpty ? [false] : [true, false] {
                var filled = request
                for input in offer.inputs {
                    let isToken = ["id", "sale"].contains(input.name) && UUID(uuidString: input.value) != nil
                    let text = isToken ? EdgeRequest.new : input.value.isEmpty && (isFull || input.isRequired) ? input.guess : input.value
                    filled.values.append(.init(offer.isPost ? .field : .query, input.name, text))
                }
                note(filled)
            }
        }
    }

    private mutating func note(_ request: EdgeRequest) {
        if offered[request.key, default: []].count < 4 { offered[request.key, default: []].append(request) }
    }

    /// The request for an address; nil where it is another service's.
    private func request(_ method: HTTPRequest.Method, _ address: String, by reader: String) -> EdgeRequest? {
        let parts = address.components(separatedBy: "#")[0].components(separatedBy: "?")
        let steps = parts[0].components(separatedBy: "/")
        var found: EdgeRequest?
        for route in routesByShape["\(method.rawValue) \(steps.count)"] ?? [] {
            // The last steps tell routes apart soonest.
            var step = steps.count - 1
            while step >= 0, route.steps[step] == steps[step] || route.steps[step].hasPrefix("{") { step -= 1 }
            guard step < 0 else { continue }
            let values: [EdgeRequest.Value] = zip(route.steps, steps).filter { $0.0.hasPrefix("{") }.map {
                .init(.path, String($0.0.dropFirst().dropLast()), $0.1.removingPercentEncoding ?? $0.1)
            }
            guard values.count < (found?.values.count ?? Int.max) else { continue }
            found = EdgeRequest(method: method, route: route.path, reader: reader, values: values)
        }
        guard parts.count > 1 else { return found }
        for (name, texts) in Form(encoded: parts[1]).values.sorted(by: { $0.key < $1.key }) {
            found?.values.append(.init(.query, name, texts.first ?? ""))
        }
        return found
    }

    // MARK: Its edges

    /// One value after another, and all at once.
    mutating func vary(_ request: EdgeRequest) async throws {
        guard edges.goTo(request.key) else { return }
        // A name that was only asked for is not sent until its turn has come.
        var right = request
        right.values.removeAll { $0.text.isEmpty && $0.place != .cell }
        // The audit of inputs reports a form that is accepted without a required field.
        for name in required[request.key] ?? [] {
            var changed = right
            changed.values.removeAll { $0.place == .field && $0.name == name }
            if changed.file == name { changed.file = nil }
            try await sendEdge(changed, "without \(name)")
        }
        if let json = request.json {
            for edge in edges.instead(of: json) {
                var changed = right
                changed.json = edge.value
                try await sendEdge(changed, edge.what)
            }
        }
        var done: Set<String> = []
        for value in request.values where value.place != .path || UUID(uuidString: value.text) == nil {
            // Of the rows of a form the first stands for all.
            let row = value.name.components(separatedBy: "-").filter { !$0.contains(where: \.isNumber) }.joined(separator: "-")
            guard done.insert(value.place == .path ? "{\(row)}" : row).inserted else { continue }
            let texts: [String] = edges.instead(of: value.text)
            for text in texts {
                var changed = right
                let same = request.values.filter { $0.name == value.name && ($0.place == .path) == (value.place == .path) }
                changed.values.removeAll { old in same.contains { $0.name == old.name && $0.place == old.place } }
                changed.values += same.map { .init($0.place, $0.name, text) }
                try await sendEdge(changed, "\(value.name)=\(EdgeValues.shown(text))")
            }
        }
        guard done.count > 1 else { return }
        for text in edges.forAll() {
            var changed = request
            for index in changed.values.indices where changed.values[index].place != .path {
                if UUID(uuidString: changed.values[index].text) == nil { changed.values[index].text = text }
            }
            try await sendEdge(changed, "everything=\(EdgeValues.shown(text))")
        }
    }

    private mutating func sendEdge(_ request: EdgeRequest, _ what: String) async throws {
        let seen = try await send(request, what)
        guard request.method != .get, seen.isTaken else { return }
        try await look(at: seen, by: request.reader, isNew: false, after: "after \(request.key) with \(what)")
    }

    /// A trap is reported with what was being sent, as in a service's log.
    private mutating func send(_ request: EdgeRequest, _ what: String) async throws -> Seen {
        var fields = school.head(of: request.reader)
        let body = try request.body()
        fields[.contentType] = body?.type
        let client = client
        let head = fields
        let asked = Asked()
        let began = ContinuousClock.now
        let said = "\(request.reader) sends \(request.key), \(what) (seed \(edges.seed))"
        let hear: @Sendable (String) -> Void = { name in asked.names.withLock { _ = $0.insert(name) } }
        let response = try await Underway.$work.withValue(said) {
            try await Form.$asked.withValue(hear) {
                try await client.execute(uri: request.address, method: request.method, headers: head, body: body?.content)
            }
        }
        sent += 1
        let status = response.status.code
        let took = ContinuousClock.now - began
        if status == 500 || took > Self.longest, faults.insert(request.key + what.prefix { $0 != "=" }).inserted {
            Issue.record("\(said): \(status) after \(took)")
        }
        return Seen(
            status: status, body: response.body, isPage: response.headers[.contentType]?.hasPrefix("text/html") == true,
            location: response.headers[.location], asked: asked.names.withLock { $0 })
    }
}
