import Foundation
import Kernel
import Postgres
import Tables

/// Refuses lines that give a present person's number to somebody else, as a list does that counts 1, 2, 3 anew. Taken for a correction, such
/// a line would show one family another's child.
struct TakenNumbers {
    /// The school's code.
    let school: String

    private static let refusal =
        "The number %@ belongs to %@. Give a different person a free number. If it is the same one, correct the data on the person's page first."

    private struct Listed: Hashable {
        let name: String
        let birthDate: Day?

        init(_ name: PersonName, born: Day?) { (self.name, birthDate) = (name.full.foldedLine, born) }
    }

    private struct Holder {
        let owner: NumberOwner
        let contact: RosterContact
        let children: [String]
        let roles: [String]
        let subjects: [String]
        let isRegistered: Bool

        /// Returns whether a line describes this holder, possibly with corrections.
        ///
        /// An adult's line may correct one part of the name while a phone, an e-mail, a child or a role stays. A role
        /// counts only for an unregistered person, and if neither subject nor contacts contradict.
        ///
        /// - Parameter listed: everybody in the list. If another line names the holder, this one is a namesake's.
        func isMeant(by claim: NumberClaim, among listed: Set<Listed>) -> Bool {
            // The importer has its own answer to a number of another kind.
            if claim.kind != owner.kind || claim.agrees(with: owner) { return true }
            let isListed = listed.contains(Listed(owner.name, born: owner.kind == "pupil" ? owner.birthDate : nil))
            if isListed, claim.kind != "guardian" { return false }
            if claim.kind == "pupil" { return claim.corrects(pupil: owner.name, born: owner.birthDate) }
            let keepsRole = roles.contains { $0 == claim.role } && claim.contact.joined(with: contact) != nil
            let keepsSubject = subjects.isEmpty || claim.subject.isEmpty || subjects.contains { $0.foldedLine == claim.subject.foldedLine }
            if keepsRole, keepsSubject, !isRegistered, claim.differences(from: owner.name) < 2 { return true }
            return !claim.isAnother(than: owner, contact: contact, children: children)
        }
    }

    /// The numbers for which some of these lines were refused.
    static func numbers(in bad: [BadLine]) -> Set<String> { Set(bad.filter { $0.why.text == refusal }.compactMap(\.why.values.first)) }

    func refuse<Content>(
        in understood: inout WhoIsMeant.Understood<Content>, _ claim: (Content) -> NumberClaim, in tx: borrowing Transaction
    )
        throws
    {
        let claims = understood.lines.map { claim($0.content) }
        let holders = try holders(of: claims.map(\.person.number), in: tx)
        let listed = Set(claims.map { Listed($0.person.name, born: $0.birthDate) })
        let agreeing = claims.filter { holders[$0.person.number]?.isMeant(by: $0, among: listed) == true }
        // One line with her own child speaks for a mother's other lines.
        let meant = Set(agreeing.map { [$0.person.number, $0.person.name.full] })
        var kept: [Roster.Line<Content>] = []
        for (line, person) in zip(understood.lines, claims.map(\.person)) {
            if let holder = holders[person.number], !meant.contains([person.number, person.name.full]) {
                understood.bad.append(line.refused(Self.refusal, person.number, holder.owner.name.full))
            } else {
                kept.append(line)
            }
        }
        understood.lines = kept
    }

    /// Returns the present holders of these numbers, including pupils whose enrolment order is pending.
    ///
    /// Leavers and numbers carried from another school are omitted: ``FreeNumbers`` frees those.
    private func holders(of numbers: [String], in tx: borrowing Transaction) throws -> [String: Holder] {
        guard let id = try tx.first("select id from school where code = \(school)", as: UUID.self) else { return [:] }
        let holders = try tx.records(
            """
            select \(NumberOwner.columns), coalesce(c.roster_line, '') as contact, array(
                    select k.number from guardianship g join list_number k on k.person_id = g.child_id and k.school_id = n.school_id
                    where g.guardian_id = p.id and not g.ended) as children,
                array(select r.role from role_held r where r.person_id = p.id and r.school_id = n.school_id and not r.ended) as roles,
                array(select r.subject from role_held r
                    where r.person_id = p.id and r.school_id = n.school_id and not r.ended and r.subject is not null) as subjects,
                exists (select from login l where l.person_id = p.id) as is_registered
            from list_number n join person p on p.id = n.person_id left join contact c on c.person_id = p.id
            where n.school_id = \(id) and n.number = any(\(numbers)) and not n.is_borrowed and (\(ListNumbers.isPresent(at: id))
                or exists (select from pupil w where w.person_id = p.id and w.class_id is null and w.school_id = \(id)))
            """
        ) { row in
            try Holder(
                owner: NumberOwner(row: row), contact: RosterContact(fingerprint: row["contact"]), children: row["children"],
                roles: row["roles"], subjects: row["subjects"], isRegistered: row["is_registered"])
        }
        return Dictionary(holders.map { ($0.owner.number, $0) }) { first, _ in first }
    }
}
