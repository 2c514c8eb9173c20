import Foundation
import Kernel
import Paper
import Postgres
import Web

/// The school's name, wording and director as they were on a paper's day.
struct PaperHead: Sendable {
    let school: String
    /// Nil if the school had set none.
    let wording: Wording?
    let signer: PersonName?
    /// Whether a paper made now would have another head.
    let isOutdated: Bool

    /// Reads the head of a row of `pupil_order` or `study_certificate`.
    init(of id: UUID, table: SQL, in tx: borrowing Transaction) throws {
        let found = try tx.record(
            """
            select o.school_name, o.wording, d.surname, d.given_name, d.patronymic, \(Self.isOutdated) as is_outdated
            from \(table) o left join lateral \(FormerNames.name(of: "o.signer_id", at: "o.names_at")) d on true
            where o.id = \(id)
            """, as: PaperHead.self)
        guard let found else { throw Problem.notFound }
        self = found
    }

    /// A condition about the paper `o`.
    static var isOutdated: SQL {
        """
        (exists (select from present_head h where h.school_id = o.school_id
                and (h.school_name, h.wording, h.signer_id) is distinct from (o.school_name, o.wording, o.signer_id))
            or \(FormerNames.isRenamed("o.signer_id", since: "o.names_at")))
        """
    }

    func text(_ part: Wording.Part, _ visit: Visit) -> String { (wording ?? Wording()).text(part, visit) }

    func letterhead(_ visit: Visit) -> OfficialPaper.Letterhead {
        let name: String = text(.name, visit)
        return OfficialPaper.Letterhead(
            authority: text(.authority, visit), name: name.isEmpty ? school : name, details: text(.details, visit),
            place: text(.place, visit))
    }

    /// Returns the signature, with the initials before the surname. That of an erased director has no name.
    func signature(_ visit: Visit) -> Paper.Signature {
        let role: String = visit.tr("Head of the school")
        guard let signer, signer.surname != ErasedName.surname else { return Paper.Signature(role) }
        let initials: [String] = [signer.given, signer.patronymic].compactMap { $0?.first.map { "\($0)." } }
        return Paper.Signature(role, name: (initials + [signer.surname]).joined(separator: " "))
    }
}

extension PaperHead: Record {
    init(row: DatabaseRow) throws {
        school = try row["school_name"]
        wording = try row["wording", as: JSON<[String: String]>?.self].map { Wording(texts: $0.value) }
        signer = try row.optionalName()
        isOutdated = try row["is_outdated"]
    }
}

extension Visit {
    /// «12 октября 2026 г.».
    func paperDate(_ day: Day) -> String { fullDate(day) + (language == .russian ? "\u{A0}г." : "") }
}
