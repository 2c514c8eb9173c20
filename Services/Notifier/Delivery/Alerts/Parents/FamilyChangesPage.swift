import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// What other adults have changed for a parent's children, the newest first. Opening it withdraws the alerts that still wait.
struct FamilyChangesPage: Page {
    struct Row: Encodable, Sendable {
        let text: String
        let author: String
        let when: String
        let address: String
        let isNew: Bool
    }

    static let template: String = "family/changes"
    let title: String
    let section: String = "home"
    let rows: [Row]
}

extension FamilyChangesPage {
    init(for visit: Visit, _ database: Database, _ catalogue: Catalogue) async throws {
        let reader: UUID = visit.viewer.personID
        let (entries, children): ([FamilyChanges.Entry], [ChildRecord]) = try await database.read { tx in
            let entries: [FamilyChanges.Entry] = try FamilyChanges.of(reader, on: visit.today, where: "true", in: tx).entries
            return (entries, try Directory.children(entries.map(\.child).withoutRepeats, in: tx))
        }
        if visit.method != .head, let newest = entries.filter({ !$0.isRead }).map(\.id).max() {
            try await FamilyChanges.markRead(by: reader, upTo: newest, database)
        }
        let words: Words = visit.words(catalogue)
        self.init(
            title: visit.tr("What the family has changed"),
            rows: entries.reversed().map { entry in
                let child: String? = children.first { $0.id == entry.child }?.name?.given
                return Row(
                    text: [child, entry.phrase(words)].compactMap(\.self).joined(separator: ": "), author: entry.authorName(words),
                    when: visit.format.moment(entry.at, now: visit.now), address: entry.path, isNew: !entry.isRead)
            })
    }
}
