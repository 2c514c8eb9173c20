import Directory
import Events
import Kernel

extension ChildRecord {
    /// Returns whether this child stands before a sibling, as in the session token: the highest grade first, then by given name.
    func precedes(sibling: ChildRecord) -> Bool {
        (sibling.className?.grade ?? -1, NameOrder(text: name?.given, id: id))
            < (className?.grade ?? -1, NameOrder(text: sibling.name?.given, id: sibling.id))
    }
}
