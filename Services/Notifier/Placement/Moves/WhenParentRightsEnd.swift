import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells a pupil's class teacher that the office has ended a parent's rights, or has cancelled that entry. No document is named.
enum WhenParentRightsEnd {
    @Sendable static func tell(_ heard: Received<ParentRightsEnded>, in tx: borrowing Transaction) throws {
        let ended: ParentRightsEnded = heard.event
        guard let child = try Directory.child(ended.childID, in: tx), !child.hasLeft, let home = child.classID else { return }
        let kind: StaffNotice.Kind = ended.isCancelled ? .rightsRestored : .rightsEnded
        let id: UUID = .derived(from: child.id, "\(kind.rawValue) \(ended.guardianID.text) \(Int64(ended.at.timeIntervalSince1970 * 1000))")
        let notice: StaffNotice = StaffNotice(
            id: id, schoolID: child.schoolID, classID: home, roles: [.classTeacher], childID: child.id, transferID: id, kind: kind,
            aboutClassID: home, movedOn: ended.from, at: ended.at, parentID: ended.guardianID)
        try StaffNotice.tell([notice], isOld: heard.isHistory, in: tx)
    }
}
