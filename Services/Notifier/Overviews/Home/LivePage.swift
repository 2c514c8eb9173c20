import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A child's article that follows what happens.
struct LivePage: Sendable {
    /// When the page that follows was drawn, in seconds since 1970. Without it the stream begins with the article.
    static let drawnAt: Input<Int?> = Input.whole("drawn", in: 0...9_999_999_999).optional
    /// A page that is older, by either copy's clock, may have missed a change that the feed has forgotten.
    private static let freshSeconds: TimeInterval = 4

    let database: Database
    let pages: Pages

    func events(of child: UUID, for visit: Visit) -> AsyncStream<ServerEvent> {
        let (stream, continuation) = AsyncStream.makeStream(of: ServerEvent.self, bufferingPolicy: .bufferingNewest(1))
        let changes: AsyncStream<Void> = LiveFeed.changes.changes(of: child)
        let isShown: Bool = Self.isJustDrawn(visit) && !LiveFeed.changes.mayHaveJustChanged(child)
        let task = Task {
            var ticks = changes.makeAsyncIterator()
            var isDue: Bool = isShown ? await ticks.next() != nil : true
            while isDue, let fragment = try? await fragment(of: child, for: visit) {
                continuation.yield(ServerEvent("kid", fragment))
                isDue = await ticks.next() != nil
            }
            continuation.finish()
        }
        continuation.onTermination = { _ in task.cancel() }
        return stream
    }

    private static func isJustDrawn(_ visit: Visit) -> Bool {
        visit.query(drawnAt).map { abs(visit.now.timeIntervalSince1970 - TimeInterval($0)) < freshSeconds } ?? false
    }

    /// The inside of the article as it is now, with the child's homework and figures.
    ///
    /// What the reader may see is decided anew each time.
    func fragment(of child: UUID, for visit: Visit) async throws -> String? {
        let pages = pages
        return try await database.read(keepingPlans: true) { tx -> String? in
            let now = max(visit.now, Date())
            let day = visit.zone.day(of: now)
            let powers = try Directory.powers(of: visit.viewer, about: [child], at: now, on: day, in: tx)
            guard powers.may(.seeFeed, child), let record = try Directory.child(child, in: tx) else { return nil }
            let sharing = Sharing(of: visit.viewer, for: child, by: powers)
            let story = try ChildDay(record, on: day, for: sharing, at: now, in: tx)
            return pages.render(
                KidView(story, visit.words(pages.catalogue)), template: "home/live", language: visit.language)
        }
    }
}
