import Foundation
import Kernel
import Postgres
import Web

/// Reads the language and unsubscribe token of e-mail recipients; `ContactAddress` gives their addresses.
enum MailReaders {
    struct Reader: Sendable, Equatable {
        let language: Language
        let token: UUID
    }

    /// Those of these people who have a contact. Creates the default letter choice, with its token, where there is none.
    static func of(_ people: [UUID], in tx: borrowing Transaction) throws -> [UUID: Reader] {
        let unchosen = LetterChoice.unchosen
        try tx.execute(
            """
            insert into letter_choice (person_id, rhythm, send_at, weekday, unsubscribe_token)
            select c.person_id, \(unchosen.rhythm.rawValue), \(unchosen.sendAt.iso)::time, \(unchosen.weekday), gen_random_uuid()
            from contact c where c.person_id = any(\(people)) order by c.person_id
            on conflict do nothing
            """)
        let rows = try tx.rows(
            """
            select c.person_id, c.language, l.unsubscribe_token
            from contact c join letter_choice l using (person_id) where c.person_id = any(\(people))
            """, as: UUID.self, String.self, UUID.self)
        return Dictionary(
            rows.map { person, language, token in (person, Reader(language: Language(rawValue: language) ?? .russian, token: token)) },
            uniquingKeysWith: { $1 })
    }
}
