import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Serves the home page's fragments about homework and absence notes for a whole family, in one request and one read.
///
/// The response is a JSON array in the order of the query. For a null, the browser requests that fragment's own route.
/// Only legal representatives are served here, because everybody else's looks at a child are logged by topic.
package enum FamilyInShort {
    private enum Part: String, Sendable, CaseIterable {
        case homework
        case absence

        var permission: Permission { self == .homework ? .seeDiary : .seeAbsenceNotes }
    }

    /// Each parameter is repeated once for every fragment.
    private struct Query: Inputs {
        let parts: Input<[Part]> = Input<Part>.choice("part", of: Part.allCases).many
        let children: Input<[UUID]> = Input.identifier("child").many
        let days: Input<[Day]> = Input.day("day").many
    }

    private static let query: Query = Query()
    private static let maximumFragments: Int = 30

    package static func add(to book: inout RouteBook, _ database: Database, _ pages: Pages) {
        book.get("/journal/family-in-short", .representChild, about: .oneself, inputs: query) { try await answer($0, database, pages) }
    }

    private static func answer(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        guard let parts = visit.query(query.parts), let children = visit.query(query.children), let days = visit.query(query.days),
            parts.count == children.count, parts.count == days.count, parts.count <= maximumFragments
        else { throw Problem.badRequest }
        let fragments: [String?] = try await database.read(keepingPlans: true) { tx -> [String?] in
            let powers: Powers = try Directory.powers(of: visit.viewer, about: [], at: visit.now, on: visit.today, in: tx)
            let own: [UUID] = powers.children(for: .representChild)
            return try parts.indices.map { index -> String? in
                let part: Part = parts[index]
                let id: UUID = children[index]
                let day: Day = days[index]
                // The visit tells days and hours in one time zone.
                guard own.contains(id), powers.may(part.permission, id), let child = try Directory.child(id, in: tx),
                    try Directory.zone(of: child.schoolID, in: tx) == visit.zone
                else { return nil }
                return switch part {
                case .homework: try HomeworkInShort(of: child, on: day, for: visit, in: tx).html(visit, pages)
                case .absence: try NotesInShort(of: child, day...day, powers, for: visit, in: tx).html(day...day, visit, pages)
                }
            }
        }
        return .json(fragments)
    }
}
