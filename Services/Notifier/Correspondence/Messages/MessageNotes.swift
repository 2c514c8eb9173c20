import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Mails who has written and a link, without subject or text, once for a thread until the recipient reads it.
struct MessageNotes: Sendable {
    /// A note waits so long, which spares it to a recipient who has the thread open.
    private static let delay: TimeInterval = 60

    let copies: SendCopies

    /// Queues the notes of a stored message. The caller holds the writer's lock, so two messages at once bring one note.
    func send(of message: SendCopies.Said, by writer: UUID, to people: [UUID], at now: Date, in tx: borrowing Transaction) throws {
        let choices: AlertChoices = try AlertChoices(of: people, in: tx)
        let consents: LetterConsents = try LetterConsents(of: people, in: tx)
        let records: [UUID: PersonRecord] = try Directory.people(people, in: tx)
        let told: Set<UUID> = try Self.alreadyTold(among: people, of: writer, in: tx)
        let wanted: [UUID] = people.filter { person in
            !told.contains(person) && !consents.stop(lettersTo: person)
                && !choices.isOn(.messages, by: .email, for: person, about: person)
                && choices.wantsMessageNotes(person, isPupil: records[person]?.isPupil ?? true)
        }
        var note: SendCopies.Said = SendCopies.Said(
            id: message.id, kind: .message, title: "", text: "", from: message.from, school: message.school)
        note.heading = { words, _ in words.tr("A new message") }
        note.note = { $0.tr("Until you open this conversation, we will send no more e-mails about it.") }
        note.delay = Self.delay
        let mailed: [UUID] = try copies.write(note, to: wanted, at: now, in: tx)
        guard !mailed.isEmpty else { return }
        try tx.execute(
            """
            update message_copy c set note_id = t.note
            from unnest(\(mailed), \(mailed.map { SendCopies.letter(of: message.id, to: $0) })) as t (person, note)
            where c.message_id = \(message.id) and c.person_id = t.person
            """)
    }

    /// Returns those with a note about a message of this writer that is still unread. A note that failed does not count.
    private static func alreadyTold(among people: [UUID], of writer: UUID, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(
            try tx.rows(
                """
                select c.person_id from message_copy c join message m on m.id = c.message_id
                where c.person_id = any(\(people)) and c.read_at is null and c.deleted_at is null and not c.is_sent
                    and m.written_by = \(writer) and c.note_id is not null
                    and not exists (select from letter l where l.id = c.note_id and l.state in ('refused', 'late', 'withdrawn'))
                """, as: UUID.self))
    }
}
