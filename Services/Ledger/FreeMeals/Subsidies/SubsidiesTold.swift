import Events
import Foundation
import Kernel
import Postgres

extension Transaction {
    /// The events for these subsidies: version 1 when granted, version 2 when ended before their term.
    func subsidiesTold(_ ids: [UUID]) throws -> [SubsidyChanged] {
        try records(
            """
            select s.id, m.person_id, s.school_id, s.title, s.valid_from, s.valid_until, s.ended_by is not null as is_revoked
            from subsidy s join meals_account m on m.id = s.meals_id where s.id = any(\(ids)) order by s.id
            """
        ) { row in
            let isRevoked = try row["is_revoked", as: Bool.self]
            return try SubsidyChanged(
                subsidyID: row["id"], version: isRevoked ? 2 : 1, personID: row["person_id"], schoolID: row["school_id"],
                title: row["title"], validFrom: row["valid_from"], validUntil: row["valid_until"], ended: isRevoked)
        }
    }

    /// Returns a page of all subsidies' events, for republishing.
    func subsidiesTold(_ page: KeysetPage) throws -> [SubsidyChanged] {
        try subsidiesTold(
            rows("select id from subsidy where \(page.rows(by: "id"))", as: UUID.self))
    }
}
