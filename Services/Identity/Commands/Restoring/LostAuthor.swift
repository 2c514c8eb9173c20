import Foundation
import Postgres

/// The author of an act, whom the restored backup may not know.
enum LostAuthor {
    /// Returns the identifier, after adding a nameless person without rights if it is unknown. Nobody else gets the act in his name.
    static func keep(_ id: UUID, in tx: borrowing Transaction) throws -> UUID {
        try tx.execute(
            """
            insert into person (id, kind, surname, given_name, gender, accent, ended)
            values (\(id), 'guardian', \(ErasedName.surname), \(ErasedName.givenName), 'female', 'sea', true) on conflict do nothing
            """)
        return id
    }
}
