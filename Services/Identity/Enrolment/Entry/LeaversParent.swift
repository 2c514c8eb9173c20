import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A present or former parent of a pupil who has left, with the address of the page about his rights.
struct LeaversParent: Encodable, Sendable, Equatable {
    let name: String
    let address: String

    /// Returns the parents whom the school has named, by the pupil's ID.
    static func of(_ pupils: [UUID], in tx: borrowing Transaction) throws -> [UUID: [LeaversParent]] {
        let rows: [(UUID, UUID, PersonName)] = try tx.records(
            """
            select g.child_id, p.id, p.surname, p.given_name, p.patronymic from guardianship g join person p on p.id = g.guardian_id
            where g.child_id = any(\(pupils)) and g.source <> 'family' and not p.ended and (not g.ended or g.ended_by = 'office')
            order by \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in (try row["child_id", as: UUID.self], try row["id", as: UUID.self], try row.name()) }
        var parents: [UUID: [LeaversParent]] = [:]
        for (child, parent, name) in rows {
            let address: String = Routes.address("/identity/people/{person}/parents/{parent}/rights", child, parent)
            parents[child, default: []].append(LeaversParent(name: name.full, address: address))
        }
        return parents
    }
}
