import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension Transaction {
    /// The event for the newest certificate of each child.
    ///
    /// The moment at which one was written is its version: whoever writes it again, writes a later one.
    func certificatesTold(_ children: [UUID]) throws -> [CertificateChanged] {
        try records(
            """
            select distinct on (c.person_id) c.person_id, floor(extract(epoch from c.entered_at) * 1000)::bigint as version, c.school_id,
                c.year, c.nominal, c.chosen_on, k.school_id is null as is_usable
            from certificate c left join certificate_cap k on k.school_id = c.school_id and k.year = c.year
            where c.person_id = any(\(children)) order by c.person_id, c.year desc
            """
        ) { row in
            try CertificateChanged(
                personID: row["person_id"], version: row["version"], schoolID: row["school_id"], year: row["year"], nominal: row["nominal"],
                chosenOn: row["chosen_on"], isUsable: row["is_usable"])
        }
    }

    /// A page of all of them, for republishing.
    func certificatesTold(after: UUID?, limit: Int) throws -> [CertificateChanged] {
        try certificatesTold(
            rows(
                """
                select distinct person_id from certificate where \(after)::uuid is null or person_id > \(after)::uuid
                order by person_id limit \(limit)
                """, as: UUID.self))
    }

    /// Publishes the state of some children's certificates.
    func tellCertificates(of children: [UUID], _ outbox: Outbox) throws {
        let told = try certificatesTold(children)
        if !told.isEmpty { try outbox.publish(told, in: self) }
    }
}
