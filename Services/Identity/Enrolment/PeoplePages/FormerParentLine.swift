import Foundation
import Kernel
import Web

/// A parent whose rights have ended, as the office's search and the child's card show him.
struct FormerParentLine: Encodable, Sendable {
    let parent: String
    /// «Ветрова Анна, 7 «Б»».
    let child: String
    let since: String
    /// The page of the office's entry, on which it can be cancelled.
    let entry: String

    init(_ former: FormerParent, _ visit: Visit) {
        parent = former.name.full
        child = [former.childName.listed, former.className?.description].compactMap(\.self).joined(separator: ", ")
        since = visit.tr("no rights from %@", visit.format.date(former.from, thisYear: 0))
        entry = Routes.address("/identity/people/{person}/parents/{parent}/rights", former.childID, former.id)
    }
}
