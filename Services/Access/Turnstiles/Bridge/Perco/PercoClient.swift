import Curl
import Foundation
import HTTPTypes
import Kernel

/// Reads the log of a PERCo-Web server. Signing in is its only request that is not a GET.
actor PercoClient {
    /// Sends a GET, or a POST if there is a body.
    typealias Send = @Sendable (_ address: String, _ token: String?, _ body: Data?) async throws -> (status: Int, body: Data)

    /// Why the log could not be read. It never quotes an answer, which holds names.
    enum Failure: Error, Equatable, CustomStringConvertible {
        case signInRefused
        case status(Int)
        case unreadable, disordered, tooLong

        var description: String {
            switch self {
            case .signInRefused: "the server does not accept perco.login and perco.password"
            case .status(let status): "the server answered with status \(status)"
            case .unreadable: "the answer is no list of events of PERCo-Web"
            case .disordered: "the server does not list its events page by page, newest first"
            case .tooLong: "more than \(PercoClient.mostPages) pages of events are unread"
            }
        }
    }

    /// The events that follow a mark.
    struct News: Sendable {
        /// In the order in which the server stored them.
        let events: [PercoEvent]
        /// Whether the log has the marked event. If not, `events` has all events of the days that were asked for.
        let followsMark: Bool
    }

    private struct Session: Decodable, Sendable {
        let token: String
    }

    static let rowsInPage: Int = 500
    /// The limit keeps a backlog within the memory that the bridge's unit allows.
    static let mostPages: Int = 1000
    /// From 1970 to 2099, which has every date that a reset clock shows.
    private static let allDays: ClosedRange<Day> = Day(daysSince1970: 0)...Day(daysSince1970: 47_481)

    private let options: PercoOptions
    private let send: Send
    private var token: String?

    /// - Parameter send: stands in for HTTP in tests.
    init(_ options: PercoOptions, send: Send? = nil) {
        self.options = options
        self.send = send ?? Self.overHTTP(trusting: options.authority)
    }

    /// Reads the events that follow a mark, up to the newest one that is dated to some days.
    ///
    /// The server selects by an event's own time, so a controller with a reset clock leaves gaps in the numbers. Only then is the server
    /// asked for all dates, which costs it more.
    func news(after mark: PercoPosition.Mark?, on days: ClosedRange<Day>, in zone: SchoolZone) async throws -> News {
        let dated: News = try await events(after: mark, on: days, in: zone)
        guard dated.followsMark, let mark, let newest = dated.events.last?.mark.id,
            newest.subtractingReportingOverflow(mark.id).partialValue > dated.events.count
        else { return dated }
        // A server that cannot search its whole log must not hold back the dated events.
        guard let all = try? await events(after: mark, on: Self.allDays, in: zone), all.followsMark else { return dated }
        return News(events: all.events.filter { $0.mark.id <= newest }, followsMark: true)
    }

    /// Reads the log from its newest event back to a mark, among the events dated to some days.
    private func events(after mark: PercoPosition.Mark?, on days: ClosedRange<Day>, in zone: SchoolZone) async throws -> News {
        var found: [PercoEvent] = []
        for number in 1...Self.mostPages {
            let (total, events) = try await page(number, of: days, in: zone)
            // In any other order, new events could hide behind the mark.
            guard zip(events, events.dropFirst()).allSatisfy({ $0.mark.id > $1.mark.id }) else { throw Failure.disordered }
            // Events that are stored meanwhile push rows onto the next page, where they come again.
            let lowest: Int64? = found.last?.mark.id
            let unseen: [PercoEvent] = events.filter { event in lowest.map { event.mark.id < $0 } ?? true }
            guard events.isEmpty || !unseen.isEmpty else { throw Failure.disordered }
            let newer: ArraySlice<PercoEvent> = unseen.prefix { $0.mark != mark }
            found += newer
            let isMet: Bool = newer.count < unseen.count
            if isMet || Int64(number) >= total { return News(events: found.reversed(), followsMark: isMet) }
            guard !events.isEmpty else { throw Failure.disordered }
        }
        throw Failure.tooLong
    }

    private func page(_ number: Int, of days: ClosedRange<Day>, in zone: SchoolZone) async throws -> (total: Int64, events: [PercoEvent]) {
        let period: String = "beginDatetime=\(days.lowerBound.iso)%2000:00:00&endDatetime=\(days.upperBound.iso)%2023:59:59"
        let body: Data = try await get("/api/eventsystem?\(period)&sidx=id&sord=desc&page=\(number)&rows=\(Self.rowsInPage)")
        guard let page = Lenient<PercoPage>.read(Array(body)), let total = page.total.number else { throw Failure.unreadable }
        let events: [PercoEvent] = page.rows.compactMap { PercoEvent($0, passages: options.passages, zone: zone) }
        guard events.count == page.rows.count else { throw Failure.unreadable }
        return (total, events)
    }

    /// Sends a GET, and signs in again once if the server does not accept the token (GA-1).
    private func get(_ path: String) async throws -> Data {
        if token == nil { try await signIn() }
        var answer: (status: Int, body: Data) = try await send(options.address + path, token, nil)
        if [401, 403].contains(answer.status) {
            try await signIn()
            answer = try await send(options.address + path, token, nil)
        }
        guard answer.status == 200 else { throw Failure.status(answer.status) }
        return answer.body
    }

    private func signIn() async throws {
        token = nil
        let credentials: Data = try JSONEncoder().encode(["login": options.login, "password": options.password])
        let answer: (status: Int, body: Data) = try await send(options.address + "/api/system/auth", nil, credentials)
        guard [200, 400, 401, 403].contains(answer.status) else { throw Failure.status(answer.status) }
        guard answer.status == 200, let session = Lenient<Session>.read(Array(answer.body)), !session.token.isEmpty else {
            throw Failure.signInRefused
        }
        token = session.token
    }

    private static func overHTTP(trusting authority: String) -> Send {
        let client = HTTPClient(within: .seconds(30), connectingWithin: .seconds(5), upTo: 8 << 20, authority: authority)
        return { address, token, body in
            var fields: HTTPFields = [:]
            if let token { fields[.authorization] = "Bearer \(token)" }
            if body != nil { fields[.contentType] = "application/json" }
            let answer: HTTPClient.Answer = try await client.send(body == nil ? .get : .post, address, fields, body: body)
            return (answer.status.code, answer.body)
        }
    }
}
