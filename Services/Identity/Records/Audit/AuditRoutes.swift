import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The log of changes, for whoever administers a school.
struct AuditRoutes: Sendable {
    private static let search = Input.raw("q", cutTo: 100)
    private static let firstDay = Input.raw("from", cutTo: 20)
    private static let lastDay = Input.raw("to", cutTo: 20)
    private static let person = Input.identifier("person")
    private static let kind = Input.line("kind", maximumLength: 40)
        .converted(.tr("Choose one."), read: { AuditKind(rawValue: $0) }, written: { $0.rawValue })
    private static let after = Input.identifier("after")

    let database: Database

    func add(to book: inout RouteBook) {
        let inputs: any Inputs = Self.search.and(Self.firstDay, Self.lastDay, Self.person, Self.kind, Self.after)
        book.page("/identity/audit", .administer, about: .anySchool, inputs: inputs) { visit in
            var filter = AuditFilter(
                text: visit.query(Self.search) ?? "", fromText: visit.query(Self.firstDay) ?? "",
                toText: visit.query(Self.lastDay) ?? "")
            filter.person = visit.query(Self.person)
            filter.kind = visit.query(Self.kind)
            var wrong: [String: String] = [:]
            func day(_ field: String, _ text: String) -> Day? {
                guard !text.isEmpty else { return nil }
                guard let day = Day(text) else {
                    wrong[field] = visit.tr("Invalid date.")
                    return nil
                }
                return day
            }
            let (first, last) = (day("from", filter.fromText), day("to", filter.toText))
            if let first, let last, last < first { wrong["to"] = visit.tr("The period ends before it begins.") }
            let (zone, after) = (visit.zone, visit.query(Self.after))
            let (isWrong, asked) = (!wrong.isEmpty, filter)
            let found = try await database.read { transaction -> ([AuditLog.Entry], PersonName?, Bool) in
                var log = AuditLog(schools: try SchoolsOf.keeper(visit.viewer, Role.administering, in: transaction))
                log.directed = try SchoolsOf.keeper(visit.viewer, [.director], in: transaction)
                log.kind = asked.kind
                log.person = asked.person
                log.words = FindPeople.words(of: asked.text)
                log.from = first.map { zone.start(of: $0) }
                log.until = last.map { zone.start(of: $0.adding(days: 1)) }
                log.after = after
                log.limit = AuditFilter.pageSize + 1
                let entries = isWrong ? [] : try log.run(in: transaction)
                // Whoever is narrowed to is named from what the reader may see of him, so that no name is told to a stranger.
                let name = entries.first { $0.aboutID == asked.person }?.about ?? entries.first { $0.byID == asked.person }?.by
                return (entries, name, !log.directed.isEmpty)
            }
            return AuditPage(visit, found.0, filter: filter, person: filter.person, personName: found.1, isDirector: found.2, wrong: wrong)
        }
    }
}
