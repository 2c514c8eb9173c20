import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres

/// Records in the school's log the downloads from a route that serves a file.
struct FileRoute: Sendable {
    struct Undeclared: Error, CustomStringConvertible {
        let description = "a route that answers with a file is declared by RouteBook.file"
    }

    /// Whom a file is about.
    private struct Scope {
        var schools: [UUID] = []
        var classes: [ClassName] = []
        var pupil: UUID?
    }

    let contents: FileContents
    let service: String
    let log: RouteBook.FileLog?

    /// Logs a download before any response is sent; a file whose log entry cannot be written is not sent.
    static func release(_ answer: Answer, of route: RouteBook.Route, to visit: Visit, _ database: Database) async throws {
        guard case .bytes(_, let type) = answer.body, case .permitted(let permission, _) = route.door else { return }
        guard let file = route.file else {
            // What people attached is passed on as it came, and an entry for a calendar is no paper.
            let isMade = type != "application/octet-stream" && !type.hasPrefix("text/calendar")
            if isMade, answer.fields[.contentDisposition] != nil { throw Undeclared() }
            return
        }
        guard file.contents != .noNames, visit.method != .head, let log = file.log else { return }
        let paper: NamedPaper? = if case .names(let paper) = file.contents { paper } else { nil }
        // A paper is often saved under a pupil's name, and the log holds no names.
        let name = (paper == nil ? answer.fileName : nil) ?? String(route.path.split(separator: "/").last { !$0.contains("{") } ?? "")
        try await database.transaction { tx in
            let scope = try scope(of: answer, visit, permission, in: tx)
            for school in scope.schools {
                let record = RecordExport(
                    exportID: .v7(at: visit.now), schoolID: school, takenBy: visit.viewer.personID, service: file.service, fileName: name,
                    at: visit.now, paper: paper?.rawValue,
                    classes: scope.classes.isEmpty ? nil : scope.classes.map(\.text).joined(separator: ", "), pupilID: scope.pupil)
                try log(record, tx)
            }
        }
    }

    private static func scope(of answer: Answer, _ visit: Visit, _ permission: Permission, in tx: borrowing Transaction) throws -> Scope {
        switch visit.subject {
        case .school(let id):
            return Scope(schools: [id], pupil: try? visit.uuid("pupil"))
        case .schoolClass(let id):
            guard let found = try Directory.schoolClass(id, in: tx) else { throw Problem.notFound }
            return Scope(schools: [found.schoolID], classes: [found.name])
        case .group(let id, _):
            // A whole class is a group before its event has arrived.
            let group = try Directory.group(id, in: tx)
            let classes = try Directory.classes(group?.classIDs ?? [id], in: tx)
            guard let school = group?.schoolID ?? classes.first?.schoolID else { throw Problem.notFound }
            return Scope(schools: [school], classes: classes.map(\.name))
        case .child(let id):
            // What a family takes of its own child, and whom it has let in, is not the school's business (ID-30).
            let roles = try Directory.roles(of: visit.viewer.personID, in: tx).filter { permission.roles[$0.role] != nil }
            guard !roles.isEmpty, let child = try Directory.child(id, in: tx), !child.hasLeft,
                roles.contains(where: { $0.schoolID == child.schoolID && ($0.classID == nil || $0.classID == child.classID) })
            else { return Scope() }
            return Scope(schools: [child.schoolID], pupil: id)
        case .anySchool, .oneself:
            if let school = answer.school { return Scope(schools: [school]) }
            return Scope(schools: try Directory.workplaces(of: visit.viewer, permission, in: tx).sorted())
        }
    }
}
