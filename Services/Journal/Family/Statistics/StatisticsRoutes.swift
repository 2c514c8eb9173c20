import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The routes of a child's term statistics: the full page, and a fragment for the family's home page (JR-19).
package enum StatisticsRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ pages: Pages) {
        let recent = RecentStandings()
        book.page("/journal/children/{child}/statistics", .seeMarks, about: .child(parameter: "child")) {
            try await StatisticsPage(for: $0, database, recent)
        }
        book.get("/journal/children/{child}/statistics/short", .seeMarks, about: .child(parameter: "child")) {
            try await StatisticsInShort.answer($0, database, pages, recent)
        }
    }
}

/// A child's term statistics as a fragment of the family's home page.
struct StatisticsInShort: Encodable, Sendable {
    let address: String
    let updated: String
    let figures: [StatisticsPage.Figure]

    static func answer(_ visit: Visit, _ database: Database, _ pages: Pages, _ recent: RecentStandings) async throws -> Answer {
        let whole = try await StatisticsPage(for: visit, database, recent)
        let short = StatisticsInShort(
            address: Routes.address("/journal/children/{child}/statistics", try visit.uuid("child")), updated: whole.updated,
            figures: whole.figures)
        let text = pages.render(short, template: "statistics/short", language: visit.language)
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }
}
