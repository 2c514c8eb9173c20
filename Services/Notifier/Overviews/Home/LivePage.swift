import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Keeps an open home page's articles and its count of messages up to date. What the reader may see is decided anew for every event.
struct LivePage: Sendable {
    /// What an open page says of itself.
    struct Shown: Inputs {
        /// Identifiers with commas between them.
        let children: Input<String?> = Input.raw("children", cutTo: 4000).optional
        /// The feed's version before the page was read. Without it the stream begins with every article.
        let version: Input<String?> = Input.raw("version", cutTo: 100).optional
    }

    /// An event without data makes the browser load the page again.
    private static let reload: ServerEvent = ServerEvent("kid", "")

    let database: Database
    let pages: Pages
    var feed: CommittedChanges = LiveFeed.changes

    /// Returns the address of the stream for a page with these articles; nil if none of them shows today.
    static func address(of kids: [KidView], version: String) -> String? {
        let children: String = kids.filter(\.brief.isLive).map(\.id).joined(separator: ",")
        return children.isEmpty ? nil : Routes.address("/notifier/live", query: ["children": children, "version": version])
    }

    /// Returns the stream of one child, which begins with his article unless a poll has brought it.
    func events(of child: UUID, for visit: Visit) -> AsyncStream<ServerEvent> {
        events(of: [child], countsMessages: false, since: visit.liveCursor, template: "home/live", for: visit)
    }

    /// Returns the stream of a family, with an event for each child who has changed since the page was read, and one for the mailbox.
    func events(ofFamily visit: Visit) async throws -> AsyncStream<ServerEvent> {
        guard let children: Set<UUID> = try await namedChildren(of: visit) else {
            return AsyncStream { continuation in
                continuation.yield(Self.reload)
                continuation.finish()
            }
        }
        return events(of: children, countsMessages: true, since: Self.version(of: visit), template: "home/live-family", for: visit)
    }

    /// Returns the events with which the stream of one child would begin.
    func poll(of child: UUID, for visit: Visit) async throws -> LivePoll {
        try await poll(of: [child], countsMessages: false, since: visit.liveCursor, template: "home/live", for: visit)
    }

    /// Returns the events with which the stream of a family would begin.
    func poll(ofFamily visit: Visit) async throws -> LivePoll {
        guard let children: Set<UUID> = try await namedChildren(of: visit) else { return LivePoll([Self.reload], cursor: "0") }
        return try await poll(of: children, countsMessages: true, since: Self.version(of: visit), template: "home/live-family", for: visit)
    }

    private static func version(of visit: Visit) -> String? { visit.liveCursor ?? visit.query(Shown().version) }

    /// Returns the children whom a page names; nil if one is not the reader's, because even the moment of an event tells something.
    private func namedChildren(of visit: Visit) async throws -> Set<UUID>? {
        let named: [Substring] = (visit.query(Shown().children) ?? "").split(separator: ",")
        let children: Set<UUID> = Set(named.compactMap { UUID(uuidString: String($0)) })
        let own: [ChildRecord] = try await database.read(keepingPlans: true) { try Self.family(of: visit.viewer, at: visit.now, in: $0) }
        return children.isSubset(of: own.map(\.id)) ? children : nil
    }

    private func poll(
        of children: Set<UUID>, countsMessages: Bool, since version: String?, template: String, for visit: Visit
    ) async throws -> LivePoll {
        let cursor: String = feed.version(after: version)
        var due: [ServerEvent] = []
        for child in children where feed.mayHaveChanged(LiveFeed.keys(of: child, for: visit.viewer.personID), since: version) {
            if let event = try await event(about: child, template: template, for: visit) { due.append(event) }
        }
        if countsMessages, feed.mayHaveChanged([LiveThreads.mailbox(of: visit.viewer.personID)], since: version) {
            due.append(try await unreadMessages(for: visit))
        }
        return LivePoll(due, cursor: cursor)
    }

    /// Returns the children whom a reader's home page may show.
    private static func family(of reader: Viewer, at now: Date, in tx: borrowing Transaction) throws -> [ChildRecord] {
        // This brings a pupil's own record along.
        let children: [ChildRecord] = try Directory.children(of: reader, .seeFeed, at: now, in: tx)
        return try reader.isPupil ? Directory.children([reader.personID], in: tx) : children
    }

    private func events(
        of children: Set<UUID>, countsMessages: Bool, since version: String?, template: String, for visit: Visit
    ) -> AsyncStream<ServerEvent> {
        let (stream, continuation) = AsyncStream.makeStream(of: ServerEvent.self)
        var tasks: [Task<Void, Never>] = children.map { child in
            let changes: AsyncStream<Void> = feed.changes(ofAny: LiveFeed.keys(of: child, for: visit.viewer.personID), since: version)
            return Task {
                for await _ in changes {
                    guard let event = try? await event(about: child, template: template, for: visit) else { break }
                    continuation.yield(event)
                    if event == Self.reload { break }
                }
                continuation.finish()
            }
        }
        if countsMessages, !tasks.isEmpty {
            let changes: AsyncStream<Void> = feed.changes(ofAny: [LiveThreads.mailbox(of: visit.viewer.personID)], since: version)
            tasks.append(
                Task {
                    for await _ in changes {
                        guard let event = try? await unreadMessages(for: visit) else { break }
                        continuation.yield(event)
                    }
                    continuation.finish()
                })
        }
        continuation.onTermination = { [tasks] _ in
            for task in tasks { task.cancel() }
        }
        if tasks.isEmpty { continuation.finish() }
        return stream
    }

    /// Returns the event that sets the count beside «Сообщения».
    private func unreadMessages(for visit: Visit) async throws -> ServerEvent {
        let count: UnreadCount = try await database.read(keepingPlans: true) { try UnreadCounts.messages(for: visit, in: $0) }
        return ServerEvent("unread", String(decoding: try JSONEncoder().encode(count), as: UTF8.self))
    }

    /// Returns the inside of the article as it is now, with the child's homework and figures, or `reload` if the reader has lost him.
    private func event(about child: UUID, template: String, for visit: Visit) async throws -> ServerEvent? {
        try await database.read(keepingPlans: true) { tx -> ServerEvent? in
            let now: Date = max(visit.now, Date())
            guard let record = try Self.family(of: visit.viewer, at: now, in: tx).first(where: { $0.id == child }) else {
                return Self.reload
            }
            let zone: SchoolZone = try Directory.zone(of: record.schoolID, in: tx)
            let powers: Powers = try Directory.powers(of: visit.viewer, about: [child], at: now, on: zone.day(of: now), in: tx)
            guard powers.may(.seeFeed, child) else { return nil }
            let sharing: Sharing = Sharing(of: visit.viewer, for: child, by: powers)
            let day: ChildDay = try ChildDay(record, on: zone.day(of: now), for: sharing, at: now, in: tx)
            let kid: KidView = KidView(day, visit.words(pages.catalogue, zone: zone))
            return pages.render(kid, template: template, language: visit.language).map { ServerEvent("kid", $0) }
        }
    }
}
