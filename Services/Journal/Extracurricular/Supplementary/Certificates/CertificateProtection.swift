import Directory
import Foundation
import Kernel
import Postgres

/// How an application on an organisation's initiative is confirmed (SE-11).
enum PresenceCheck: String, Sendable, CaseIterable {
    /// Only the family may apply; an organisation cannot enrol the child on its own.
    case forbidden
    /// The organisation knows the number and the name, and the family has applied there before.
    case name
    /// A parent who is present says a code word.
    case codeWord

    /// The setting that applies until a family chooses one (BY-20).
    static let safeDefault = PresenceCheck.forbidden
}

/// What a family has chosen about enrolments on an organisation's initiative. It needs no certificate.
package struct CertificateProtection: Sendable, Equatable {
    let presence: PresenceCheck
    let codeWordHash: String?
    /// The child's name as on the certificate; nil unless the family has typed it.
    var fullName: String?
    /// The child's birthday; set unless enrolment is forbidden, because an organisation's application needs it.
    var born: Day?

    /// Returns the child's protection settings; nil until the family has chosen them.
    /// A permission holds only while the guardian who gave it has his rights; after that enrolment is forbidden.
    static func of(_ child: UUID, on today: Day, in transaction: borrowing Transaction) throws -> CertificateProtection? {
        let holds: SQL = Directory.giverHasRights("c.set_by", about: "c.person_id", on: "\(today)")
        return try transaction.record(
            "select presence, code_word_hash, full_name, born_on, \(holds) as holds from child_certificate c where person_id = \(child)"
        ) { row in
            let holds: Bool = try row["holds"]
            return try CertificateProtection(
                presence: holds ? PresenceCheck(rawValue: row["presence"]) ?? .safeDefault : .safeDefault,
                codeWordHash: holds ? row["code_word_hash", as: String?.self] : nil, fullName: row["full_name"], born: row["born_on"])
        }
    }

    /// The child's birthday as the school has it, or else as the family has typed it: here, for the navigator, or in
    /// an application.
    static func birthday(of child: UUID, in transaction: borrowing Transaction) throws -> Day? {
        let known = try transaction.record(
            """
            select coalesce(
                (select born_on from pupil_birthday where person_id = \(child)),
                (select born_on from child_certificate where person_id = \(child)),
                (select born_on from navigator_child where child_id = \(child)),
                (select born_on from study_application where person_id = \(child) order by filed_at desc limit 1)) as born_on
            """
        ) { try $0["born_on", as: Day?.self] }
        return known ?? nil
    }

    private struct Restriction: Decodable {
        let by: UUID
        /// That of the hash of the family's code word; nil if the family has forbidden enrolment.
        let digest: String?
    }

    /// Forbids enrolment after a restore, unless the backup asks for the code word that the family has now.
    package static func forbid(by act: ProtectiveAct, in transaction: borrowing Transaction) throws {
        let restriction: Restriction = try act.details(as: Restriction.self)
        let child: UUID = try act.person()
        let laxer: (String?, Day?)? = try transaction.first(
            """
            select full_name, born_on from child_certificate where person_id = \(child)
                and (presence = 'name' or presence = 'codeWord' and md5(code_word_hash) is distinct from \(restriction.digest))
            """, as: String?.self, Day?.self)
        guard let (name, born) = laxer else { return }
        try CertificateProtection(presence: .forbidden, codeWordHash: nil, fullName: name, born: born)
            .save(child, by: restriction.by, at: act.at, in: transaction)
    }

    func save(_ child: UUID, by guardian: UUID, at now: Date, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into child_certificate (person_id, full_name, born_on, presence, code_word_hash, set_by, set_at)
            values (\(child), \(fullName), \(born), \(presence.rawValue), \(codeWordHash), \(guardian), \(now))
            on conflict (person_id) do update set full_name = excluded.full_name, born_on = excluded.born_on, presence = excluded.presence,
                code_word_hash = excluded.code_word_hash, set_by = excluded.set_by, set_at = excluded.set_at
            """)
    }
}
