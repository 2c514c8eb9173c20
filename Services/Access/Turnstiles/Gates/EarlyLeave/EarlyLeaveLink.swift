import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The line on a family's attendance page that leads to a child's permissions.
struct EarlyLeaveLink: Encodable, Sendable, Equatable {
    let address: String
    /// The day and time of the child's next permission, in words.
    let next: String?

    /// The links of those children whom the gates hold back. For the others, a note of absence is all that a parent needs.
    static func of(_ children: [ChildRecord], for visit: Visit, in tx: borrowing Transaction) throws -> [UUID: EarlyLeaveLink] {
        let rules = try EarlyLeaveRule.lastGrades(at: Array(Set(children.map(\.schoolID))), in: tx)
        let covered = children.filter { !$0.hasLeft && EarlyLeaveRule.covers($0, lastGrade: rules[$0.schoolID]) }.map(\.id)
        let all: [LeavePermission] = try LeavePermission.of(pupils: covered, from: visit.today, in: tx)
        let viewer: UUID = visit.viewer.personID
        let rights: GiverRights = try Directory.rights(ofGivers: all.isEmpty ? [] : [viewer], in: tx)
        let permissions: [LeavePermission] = all.filter { !$0.isHidden(from: viewer, by: rights, today: visit.today) }
        return covered.reduce(into: [:]) { links, child in
            links[child] = EarlyLeaveLink(
                address: Routes.address("/access/children/{child}/early-leave", child),
                next: permissions.first { $0.personID == child }.map { visit.tr("permitted %@", $0.when(for: visit)) })
        }
    }
}
