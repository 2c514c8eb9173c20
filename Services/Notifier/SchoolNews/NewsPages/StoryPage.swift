import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One piece of news.
struct StoryPage: Page {
    static let template = "news/show"
    let title: String
    let section = "announcements"
    /// The publisher and the time of publication.
    let note: String
    let text: String
    /// The dialog that withdraws the story; only for users who may publish for its school.
    let withdrawal: Confirmation?
    let withdrawn: String?
    let done: String?
}

extension StoryPage {
    init(for visit: Visit, _ database: Database) async throws {
        let id = try visit.uuid("news")
        let (story, isOwn) = try await database.read { try Self.found(id, for: visit.viewer, in: $0) }
        self.init(
            title: story.title,
            note: [story.publisher.name, visit.posted(story.publishedAt)].joined(separator: " · "),
            text: story.text,
            withdrawal: isOwn && !story.isWithdrawn
                ? Confirmation(
                    id: "withdraw", button: visit.tr("Take back"), heading: visit.tr("Take the news back?"),
                    sentence: visit.tr("Nobody will find it any more."), action: Routes.address("/notifier/news/{news}/end", id),
                    decision: visit.tr("Take back")) : nil,
            withdrawn: story.isWithdrawn ? visit.tr("The news was taken back: nobody else sees it.") : nil,
            done: visit.isAsked(.done) ? visit.tr("The news is published.") : nil)
    }

    /// Returns a story and whether the user may publish for its school.
    ///
    /// - Throws: `Problem.notFound` for an unknown story, or a withdrawn one that the user may not manage.
    static func found(_ id: UUID, for viewer: Viewer, in tx: borrowing Transaction) throws -> (story: NewsStory, isOwn: Bool) {
        guard let story = try NewsStory.one(id, in: tx) else { throw Problem.notFound }
        let isOwn = try PublishingRight(of: viewer, in: tx).holds(for: story.schoolID)
        guard isOwn || !story.isWithdrawn else { throw Problem.notFound }
        return (story, isOwn)
    }
}
