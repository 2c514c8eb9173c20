import Directory
import Foundation
import Web

/// The link from a mark to a new message. It names the subject, and Notifier finds who teaches it to the child today.
enum MessageToTeacher {
    /// Returns nil unless the reader is the pupil, or an adult of his family to whom messages are open.
    static func address(of subject: String, to child: ChildRecord, _ powers: Powers, _ visit: Visit) -> String? {
        let viewer: Viewer = visit.viewer
        let mayWrite: Bool = viewer.isPupil ? viewer.personID == child.id : powers.children(for: .readMessages).contains(child.id)
        guard mayWrite, !child.hasLeft else { return nil }
        return Routes.address("/notifier/messages/new", query: ["child": child.id, "taught": subject])
    }
}
