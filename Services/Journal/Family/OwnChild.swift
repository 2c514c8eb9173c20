import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Whose page a family's section opens with: the child that was asked for or the first, and a pupil himself.
enum OwnChild {
    struct Query: Inputs {
        let child = Input.identifier("child")
        let week = Input.day("week")
        let day = Input.day("day")
        let period = Input.line("period", maximumLength: 20)
    }

    static let query = Query()

    /// Leads to a page of his.
    ///
    /// - Parameter page: the last part of its address: `diary`.
    static func answer(_ visit: Visit, _ permission: Permission, page: String, _ database: Database) async throws -> Answer {
        let viewer = visit.viewer
        let open = try await database.read { try Directory.children(of: viewer, permission, at: visit.now, in: $0).map(\.id) }
        let asked = visit.query(query.child).flatMap { open.contains($0) ? $0 : nil }
        let first = viewer.isPupil ? viewer.personID : asked ?? viewer.children.map(\.id).first(where: open.contains) ?? open.first
        guard let first else { throw Problem.notFound }
        return .seeOther("/journal/children/\(first.text)/\(page)" + when(visit))
    }

    /// The days that were asked for, as the pages themselves write them; anything else is left behind.
    private static func when(_ visit: Visit) -> String {
        let days = [query.week, query.day].compactMap { input in visit.query(input).map { "\(input.name)=\($0.iso)" } }
        let period = visit.query(query.period).flatMap { $0.wholeMatch(of: /[0-9a-z-]+/) == nil ? nil : "\(query.period.name)=\($0)" }
        let asked = days + [period].compactMap(\.self)
        return asked.isEmpty ? "" : "?" + asked.joined(separator: "&")
    }
}
