import Events
import Foundation
import Messaging
import Postgres

/// The telephones that the school holds, which the door shows for a parent who has given the group's teacher none.
package enum ListedPhones {
    package static let hearing: Hearing = Hearing(
        queue: "journal.phones", [.batch(ListedPhoneChanged.self) { received, tx, _ in try remember(received, in: tx) }])

    static func remember(_ received: [Received<ListedPhoneChanged>], in tx: borrowing Transaction) throws {
        let events: [ListedPhoneChanged] = received.map(\.event)
        let phones: [String?] = events.map { $0.ended ? nil : $0.phone }
        try tx.execute(
            """
            insert into listed_phone as known (account_id, person_id, phone, ended, version)
            select distinct on (account_id) *
            from unnest(
                \(events.map(\.accountID))::uuid[], \(events.map(\.personID))::uuid[], \(phones)::text[],
                \(events.map(\.ended))::boolean[], \(received.map(\.version))::bigint[]
            ) as t (account_id, person_id, phone, ended, version)
            order by account_id, version desc
            on conflict (account_id) do update set person_id = excluded.person_id, phone = excluded.phone, ended = excluded.ended,
                version = excluded.version
            where excluded.version > known.version
            """)
    }

    static func of(_ parents: [UUID], in tx: borrowing Transaction) throws -> [UUID: String] {
        guard !parents.isEmpty else { return [:] }
        let rows: [(UUID, String?)] = try tx.rows(
            """
            select distinct on (person_id) person_id, phone from listed_phone where person_id = any(\(parents)) and not ended
            order by person_id, account_id <> person_id, account_id
            """, as: UUID.self, String?.self)
        return Dictionary(uniqueKeysWithValues: rows).compactMapValues(\.self)
    }
}
