import Directory
import Foundation
import Kernel
import Web

/// The links to the same page of a family's other children.
package enum ChildSwitch {
    /// Nil for a single child.
    ///
    /// - Parameter address: makes the address of the page for a child.
    package static func row(_ children: [ChildRecord], current: UUID, _ visit: Visit, address: (UUID) -> String) -> LinkRow? {
        guard children.count > 1 else { return nil }
        return LinkRow(
            visit.tr("Children"),
            children.map {
                .init(
                    $0.name?.given ?? $0.pupilCode, address($0.id), isCurrent: $0.id == current,
                    note: $0.className?.description, accent: $0.accent)
            })
    }
}
