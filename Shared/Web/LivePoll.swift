import HTTPTypes

/// What a page gets in place of a stream from a replica that has too many: the events that are due, and when to ask again.
public struct LivePoll: Sendable {
    /// The range of the random pause between two polls, in milliseconds.
    static let pause: ClosedRange<Int> = 20_000...40_000

    private let events: [ServerEvent]
    private let cursor: String

    /// - Parameter cursor: one line that says what the page knows after these events. Its next request has it as ``Visit/liveCursor``.
    public init(_ events: [ServerEvent], cursor: String) {
        self.events = events
        self.cursor = cursor
    }

    /// Returns the response's body. A client that ignores the event `poll` comes back as calmly, because of `retry` and `id`.
    func text(pause: Int = .random(in: LivePoll.pause)) -> String {
        events.map(\.frame).joined() + "retry: \(pause)\nid: \(cursor)\n" + ServerEvent("poll", "\(pause)").frame
    }
}

extension RouteBook {
    /// Lets the pages of a `live` route poll while the replica has `http.maximumStreams` open. Other routes' streams are never refused.
    public mutating func poll(insteadOf path: String, _ poll: @escaping @Sendable (Visit) async throws -> LivePoll) {
        guard let index = routes.firstIndex(where: { $0.method == .get && $0.path == path }), case .live = routes[index].act else {
            preconditionFailure("\(path) is no live route of the book")
        }
        routes[index].poll = poll
    }
}

extension Visit {
    /// The cursor of a live page's last poll, or `0` if the page may have missed anything; nil for a page that has just been loaded.
    public var liveCursor: String? { (head[.lastEventID] ?? queryItems["after"]).map { String($0.prefix(300)) } }
}
