import Directory
import Foundation
import Kernel

extension FamilyChanges {
    /// Returns one line of the home page for each child: the newest change, its author, and how many others there are.
    func news(of children: [ChildRecord], _ words: Words) -> [HomeNews] {
        children.compactMap { child in
            let own: [Entry] = entries.filter { $0.child == child.id }
            guard let last = own.last else { return nil }
            return HomeNews(
                title: [child.name?.given, last.phrase(words)].compactMap(\.self).joined(separator: ": "),
                note: last.authorName(words) + (own.count > 1 ? " · " + words.tr("other changes: %@", own.count - 1) : ""),
                address: Self.address, isWaiting: false)
        }
    }
}
