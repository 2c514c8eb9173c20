import Directory
import Foundation
import Postgres
import Web

/// A head's pending items at all their schools: visitors, major tests, transfers, appeals, announcements to confirm.
struct HeadDecisions: Encodable, Sendable {
    let shown: [Awaited.Line]
    let folded: [Awaited.Line]
    let more: String

    /// - Parameter room: how many lines are shown before the rest is folded.
    init(for visit: Visit, room: Int, _ database: Database, _ catalogue: Catalogue) async throws {
        let (waits, news) = try await database.read(keepingPlans: true) { tx in
            try (WaitsAtWork.all(for: visit, catalogue, in: tx), HomeNews.all(for: visit, catalogue, in: tx).filter(\.isWaiting))
        }
        let lines = Awaited(waits: waits, missing: [], news: news, rows: .max, visit)?.shown ?? []
        shown = Array(lines.prefix(room))
        folded = Array(lines.dropFirst(room))
        more = visit.tr("%@ more", folded.count)
    }
}

/// The full page of a head's pending decisions, linked from the start page for browsers without scripts.
struct DecisionsPage: Page {
    static let template = "decisions/index"
    let title: String
    let section = "school"
    let decisions: HeadDecisions

    init(for visit: Visit, _ database: Database, _ catalogue: Catalogue) async throws {
        title = visit.tr("Waiting for your decision")
        decisions = try await HeadDecisions(for: visit, room: .max, database, catalogue)
    }
}

/// The list of pending decisions as a fragment of a head's start page, which passes how many lines fit.
struct DecisionLines: Page {
    static let template = "decisions/lines"
    static let room = Input.whole("shown", in: 0...10)
    let title: String
    let section = "school"
    let decisions: HeadDecisions

    init(for visit: Visit, _ database: Database, _ catalogue: Catalogue) async throws {
        title = visit.tr("Waiting for your decision")
        decisions = try await HeadDecisions(for: visit, room: visit.query(Self.room) ?? .max, database, catalogue)
    }
}
