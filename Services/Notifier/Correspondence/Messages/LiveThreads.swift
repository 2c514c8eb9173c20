import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Keeps an open thread, or the list of threads, up to date.
struct LiveThreads: Sendable {
    /// The oldest message on the open page, which stays there however many arrive.
    static let first: Input<UUID> = Input.identifier("first")

    let database: Database
    let pages: Pages

    /// Remembers whose mailboxes change, for the next time that the feed tells its changes.
    static func touch(_ people: [UUID], in tx: borrowing Transaction) { LiveFeed.touch(people.map(mailbox), in: tx) }

    /// Wakes these people's open pages. Call it after the commit.
    static func wake(_ people: [UUID], _ database: Database) async {
        guard !people.isEmpty else { return }
        LiveFeed.changes.note(people.map(mailbox))
        await LiveFeed.changes.tell(database)
    }

    /// A pupil's own identifier would also wake his parents' home page.
    static func mailbox(of person: UUID) -> UUID { .derived(from: person, "mailbox") }

    /// The part of an open page that follows the reader's mailbox.
    struct Part: Sendable {
        fileprivate let mailbox: UUID
        fileprivate let cursor: String?
        fileprivate let render: @Sendable () async throws -> String?

        /// Returns a stream that begins with the part as it is.
        func events() -> AsyncStream<ServerEvent> {
            let changes: AsyncStream<Void> = LiveFeed.changes.changes(of: mailbox, beginsNow: true)
            return AsyncStream(bufferingPolicy: .bufferingNewest(1)) { continuation in
                let task: Task<Void, Never> = Task {
                    for await _ in changes {
                        guard let fragment = try? await render() else { break }
                        continuation.yield(ServerEvent("change", fragment))
                    }
                    continuation.finish()
                }
                continuation.onTermination = { _ in task.cancel() }
            }
        }

        /// Returns the part if the mailbox has changed since the page's last poll.
        func poll() async throws -> LivePoll {
            let next: String = LiveFeed.changes.version(after: cursor)
            guard LiveFeed.changes.mayHaveChanged([mailbox], since: cursor), let fragment = try await render() else {
                return LivePoll([], cursor: next)
            }
            return LivePoll([ServerEvent("change", fragment)], cursor: next)
        }
    }

    func list(_ visit: Visit) -> Part {
        part(for: visit, template: "messages/threads") { try ThreadList(at: MailboxPlace(visit.queryReader), for: visit, in: $0) }
    }

    func thread(_ visit: Visit) async throws -> Part {
        let id: UUID = try visit.uuid("message")
        let owner: UUID = visit.viewer.personID
        let found: Message? = try await database.read { try Mailbox(owner: owner).message(id, in: $0) }
        guard let message = found, let partner = message.partner else { throw Problem.notFound }
        return part(for: visit, template: "messages/bubbles") { tx in
            let thread: MessageThread = try MessageThread(of: message, .onward, from: visit.query(Self.first), owner: owner, in: tx)
            return try ThreadView(thread, with: Directory.person(partner, in: tx)?.name.full ?? "", for: visit, in: tx)
        }
    }

    private func part<View: Sendable>(
        for visit: Visit, template: String, _ read: @escaping @Sendable (borrowing Transaction) throws -> View
    ) -> Part {
        Part(mailbox: Self.mailbox(of: visit.viewer.personID), cursor: visit.liveCursor) {
            let view: View = try await database.read { try read($0) }
            return pages.render(view, template: template, language: visit.language)
        }
    }
}
