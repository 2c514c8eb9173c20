import Events
public import Foundation
public import Kernel
public import Postgres

extension Directory {
    /// Returns each child's registered parents, sorted by surname: the guardians whom the school has named.
    ///
    /// Adults whom a family let in are left out, as the family's own business (ID-30).
    public static func registeredParents(
        of children: [UUID], on day: Day, in tx: borrowing Transaction
    ) throws -> [UUID: [PersonRecord]] {
        guard !children.isEmpty else { return [:] }
        let rows = try tx.rows(
            """
            select r.id, r.children from directory_rights r join directory_person p on p.id = r.id
            where not r.ended and not p.ended and p.is_registered is not false and r.id in (
                select guardian_id from directory_guardianship where child_id = any(\(children)))
            order by \(SQL.nameOrder(of: "p")), p.id
            """, as: UUID.self, JSON<[Guardianship]>.self)
        let people = try people(rows.map(\.0), in: tx)
        var parents: [UUID: [PersonRecord]] = [:]
        for (id, grants) in rows {
            guard let person = people[id] else { continue }
            for grant in grants.value where grant.answersByLaw && grant.until.map({ day <= $0 }) ?? true && children.contains(grant.childID)
            {
                parents[grant.childID, default: []].append(person)
            }
        }
        return parents
    }
}
