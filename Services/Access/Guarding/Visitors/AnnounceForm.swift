import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Handles the forms with which a staff member announces a visitor, or cancels the announcement.
struct AnnounceForm {
    static let inputs = VisitorInputs()
    /// The school of the visit; the viewer's first school if the form names none of theirs.
    static let school = Input.identifier("school", .tr("School")).optional
    let database: Database

    /// The schools at which the viewer works, also as a class teacher.
    static func schools(of viewer: Viewer, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        let places = try Directory.places(of: viewer, .announceVisitors, in: tx)
        return try Directory.schools(Array(Set(places.map(\.schoolID))), in: tx)
    }

    func announce(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let viewer = visit.viewer
        let now = visit.now
        let id = UUID.v7(at: visit.now)
        let chosen: UUID? = reader[Self.school]
        let school = try await database.transaction { tx -> UUID in
            let schools = try Self.schools(of: viewer, in: tx)
            let school: SchoolRecord = try visit.school(among: schools.filter { $0.id == chosen ?? $0.id })
            let facts = try Self.inputs.facts(in: reader, own: viewer.personID, among: Hosts(at: school.id, in: tx))
            try AnnounceVisitor(school: school.id, facts: facts, by: viewer.personID).run(id, at: now, in: tx)
            return school.id
        }
        // The guard's page has him at once.
        await GateNews.tell(school, database)
        return .seeOther(Routes.address("/access/visitors/{visitor}/pass", id))
    }

    /// Cancels an announcement. Somebody else's visitor is not found.
    func cancel(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("visitor")
        let viewer = visit.viewer
        let today = visit.today
        let now = visit.now
        let school = try await database.transaction { tx -> UUID in
            guard let visitor = try Visitor.visitor(id, on: today, in: tx), try visitor.concerns(viewer, in: tx) else {
                throw Problem.notFound
            }
            try AnnounceVisitor.cancel(id, at: now, in: tx)
            return visitor.schoolID
        }
        await GateNews.tell(school, database)
        return .seeOther("/access/visitors?done=cancelled")
    }
}
