import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Chooses the child whose page opens when a family enters a section.
/// That is the child in the query, else the one chosen last, else the first; a pupil always gets his own page.
package enum OwnChild {
    package struct Query: Inputs {
        let child = Input.identifier("child")
        let week = Input.day("week")
        let day = Input.day("day")
        let period = Input.line("period", maximumLength: 20)
    }

    package static let query = Query()

    /// Redirects to that child's page, and passes on the week, day or period that was asked for.
    ///
    /// - Parameter address: makes the address of the page from the child and the query.
    package static func answer(
        _ visit: Visit, _ permission: Permission, _ database: Database,
        address: (UUID, KeyValuePairs<String, (any AddressValue)?>) -> String
    ) async throws -> Answer {
        let viewer = visit.viewer
        let open = try await database.read { try Directory.children(of: viewer, permission, at: visit.now, in: $0).map(\.id) }
        let asked = [visit.query(query.child), visit.chosenChild].compactMap(\.self).first(where: open.contains)
        let first = viewer.isPupil ? viewer.personID : asked ?? viewer.children.map(\.id).first(where: open.contains) ?? open.first
        guard let first else { throw Problem.notFound }
        let period = visit.query(query.period).flatMap { $0.wholeMatch(of: /[0-9a-z-]+/) == nil ? nil : $0 }
        let week: Day? = visit.query(query.week)
        let day: Day? = visit.query(query.day)
        return .seeOther(address(first, ["week": week, "day": day, "period": period]))
    }
}
