import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The rule for who may still receive an answer in a thread or an appeal. ``AddressBook`` has the rule for who may write one.
enum Readership {
    /// Says that a form's page showed no ``warning(about:for:in:)``.
    static let unwarned: Input<Bool> = Input.tick("unwarned")

    /// Whether a person works at one of the schools, or he or a child whose messages he may read has ever learned there.
    ///
    /// - Parameter message: the message that is answered. Whoever took part in it as staff must still work there.
    static func includes(
        _ person: UUID, at schools: Set<UUID>, answering message: UUID? = nil, on day: Day, in tx: borrowing Transaction
    ) throws -> Bool {
        let ids: [UUID] = schools.sorted()
        return try tx.first(
            """
            select exists (select from \(Directory.rolesHeld) held where held.person_id = \(person) and held.school_id = any(\(ids)))
                or not exists (select from message_copy where message_id = \(message) and person_id = \(person) and is_staff)
                and exists (
                    select from \(Directory.placesOfLearning) place
                    where place.school_id = any(\(ids)) and place.person_id = any(array(
                        select \(person)::uuid union all select g.child_id from \(Directory.allGrants) g
                        where g.guardian_id = \(person) and \(Topic.messages.rawValue) = any(g.topics)
                            and (g.until_on is null or g.until_on >= \(day)))))
            """, as: Bool.self) ?? false
    }

    /// Refuses an answer once if the warning about its reader has come up since its page was opened.
    static func checkWarned(about reader: UUID, _ form: FormReader, beside field: String, in tx: borrowing Transaction) throws {
        guard form[unwarned] == true, try warning(about: reader, for: form.visit, in: tx) != nil else { return }
        throw FieldErrors([field: form.visit.tr("Not sent: the recipient's access has changed. Read the warning, and send it again.")])
    }

    /// Returns the warning that names the writer's pupils to whom the reader has lost his rights; nil if there are none.
    ///
    /// Only staff who may write to the families of those pupils' present or former classes learn of the loss.
    static func warning(about reader: UUID, for visit: Visit, in tx: borrowing Transaction) throws -> String? {
        guard try !Directory.roles(of: visit.viewer.personID, in: tx).isEmpty else { return nil }
        let lost: [UUID] = try tx.rows(
            "select child_id from \(Directory.endsOfGuardianships) e where guardian_id = \(reader) and until_on < \(visit.today)",
            as: UUID.self)
        guard !lost.isEmpty else { return nil }
        let book: AddressBook = try AddressBook(of: visit.viewer, at: visit.now, in: tx)
        var names: [String] = []
        for child in try Directory.childrenBySurname(lost, in: tx) {
            let places: [UUID] = try tx.rows(
                "select place_id from \(Directory.placesOfLearning) place where place.person_id = \(child.id)", as: UUID.self)
            guard book.hasFamilies(inAnyOf: places) else { continue }
            let className: String? = book.hasFamilies(inAnyOf: [child.classID].compactMap(\.self)) ? child.className?.text : nil
            names.append([child.name?.listed, className].compactMap(\.self).joined(separator: ", "))
        }
        guard !names.isEmpty else { return nil }
        return visit.tr("Do not write here about this child: %@. The recipient no longer has access.", names.joined(separator: "; "))
    }
}
