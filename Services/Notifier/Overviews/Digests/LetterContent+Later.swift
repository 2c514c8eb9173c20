import Directory
import Foundation
import Kernel
import Postgres

/// Redacts a stored digest after a grant has ended or a person was erased.
extension LetterContent {
    /// Returns the digest without the parts that the user may no longer see.
    func open(to viewer: Viewer, on day: Day, in tx: borrowing Transaction) throws -> LetterContent {
        var content = self
        content.kids = try kids.filter { kid in try Sharing(of: viewer, for: kid.childID, on: day, in: tx).covers(kid.sharing) }
        if try Directory.roles(of: viewer.personID, in: tx).isEmpty { content.staff = [] }
        // It repeats the first lines of every part.
        if content.kids.count < kids.count || content.staff.count < staff.count { content.preview = "" }
        return content
    }

    /// Removes an erased child from all stored digests; a digest left empty is no longer listed.
    static func forget(_ child: UUID, in tx: borrowing Transaction) throws {
        let letters = try tx.rows(
            """
            select id, content from digest
            where content is not null and jsonb_path_query_array(content, '$.*[*].childID') @> to_jsonb(\(child.uuidString)::text)
            order by id for update
            """, as: UUID.self, JSON<LetterContent>.self)
        for (id, kept) in letters {
            var content = kept.value
            content.kids.removeAll { $0.childID == child }
            content.staff.removeAll { $0.childID == child }
            content.subject = content.heading
            content.preview = ""
            if content.kids.isEmpty, content.staff.isEmpty, content.announced?.isEmpty != false {
                try tx.execute("update digest set subject = '', content = null where id = \(id)")
            } else {
                try tx.execute("update digest set subject = \(content.subject), content = \(JSON(content)) where id = \(id)")
            }
        }
        // Of those that have not gone out, the next letter tells the rest.
        let ids = letters.map { id, _ in id }
        try tx.execute("update digest set state = 'refused' where id = any(\(ids)) and state = 'queued'")
        try tx.execute("delete from letter where id = any(\(ids)) and ended_at is null")
    }
}
