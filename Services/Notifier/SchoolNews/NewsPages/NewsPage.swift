import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The list of news from organisations and authorities, newest first (SE-22).
struct NewsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let title: String
        /// The publisher and the time of publication.
        let note: String
        /// The beginning of the story's text.
        let lead: String
        let address: String
    }

    struct SchoolLink: Encodable, Sendable, Equatable {
        let name: String
        let address: String
    }

    static let template = "news/index"
    let title: String
    let section = "announcements"
    let tabs: LinkRow
    /// The filter by publisher; nil if there is only one.
    let from: Field?
    let rows: [Row]
    let earlier: String?
    let mayPublish: Bool
    /// The links for editing the public pages of the schools that the user publishes for.
    let publicPages: [SchoolLink]
    let empty: StateBlock?
}

extension NewsPage {
    struct Query: Inputs {
        let publisher = Input.identifier("from", .tr("Whose news"))
        /// The last story of the page before.
        let before = Input.identifier("before")
    }

    static let query = Query()

    init(for visit: Visit, _ database: Database) async throws {
        let chosen = visit.query(Self.query.publisher)
        let before = visit.query(Self.query.before)
        let (stories, publishers, right) = try await database.read { tx in
            (
                try NewsStory.all(of: chosen, before: before, in: tx), try Publisher.all(in: tx),
                try PublishingRight(of: visit.viewer, in: tx)
            )
        }
        let shown = stories.prefix(NewsStory.page)
        self.init(
            title: visit.tr("News"), tabs: visit.newsTabs("/notifier/news"),
            from: publishers.count < 2
                ? nil
                : FormRenderer(for: visit, typed: nil).field(
                    Self.query.publisher, chosen, among: publishers.map { (value: $0.id, title: $0.name) },
                    blank: visit.tr("All organisations")),
            rows: shown.map { one in
                Row(
                    id: one.id, title: one.title,
                    note: [one.publisher.name, visit.posted(one.publishedAt)].joined(separator: " · "),
                    lead: Self.lead(one.text), address: Routes.address("/notifier/news/{news}", one.id))
            },
            earlier: stories.count > NewsStory.page
                ? shown.last.map { Routes.address("/notifier/news", query: ["from": chosen, "before": $0.id]) } : nil,
            mayPublish: !right.schools.isEmpty,
            publicPages: right.schools.map { SchoolLink(name: $0.name, address: EditSchoolPage.path(of: $0.id)) },
            empty: stories.isEmpty
                ? .empty(visit.tr("No news yet"), visit.tr("News from schools and authorities will appear here.")) : nil)
    }

    /// The first line, or as much of it as one reads in passing.
    private static func lead(_ text: String) -> String {
        let line = text.prefix { !$0.isNewline }
        return line.count <= 160 ? String(line) : String(line.prefix(150)) + "…"
    }
}
