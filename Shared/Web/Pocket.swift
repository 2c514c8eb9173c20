import Directory
import Kernel

/// The pages that a family's browser stores for use offline (BY-17).
/// Notifier's `worker.js` stores them, `Assets/pocket.js` asks for them.
enum Pocket {
    /// Sections that show all children on one page.
    private static let ofAll = ["home", "attendance", "meals"]

    /// Returns the URLs to cache offline for a user, among the sections open to him; nil if he has no family's pages.
    static func pages(of viewer: Viewer, among entries: [Navigation.Entry]) -> [String]? {
        let children = viewer.isPupil ? [viewer.personID] : viewer.children.map(\.id)
        guard !children.isEmpty else { return nil }
        return entries.flatMap { entry -> [String] in
            if ofAll.contains(entry.section) { return [entry.address] }
            switch entry.section {
            case "diary": return [entry.address] + children.map { Routes.address("/journal/children/{child}/diary", $0) }
            case "absence": return [entry.address] + children.map { Routes.address("/journal/children/{child}/absence", $0) }
            default: return []
            }
        }
    }
}
