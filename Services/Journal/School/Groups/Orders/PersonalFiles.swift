import Events
import Foundation
import Messaging
import Postgres

/// The numbers of pupils' personal files, as Identity publishes them (MV-1).
enum PersonalFiles {
    static func remember(_ received: [Received<PersonalFileChanged>], in tx: borrowing Transaction) throws {
        let files: [PersonalFileChanged] = received.map(\.event)
        try tx.execute(
            """
            insert into personal_file as known (person_id, school_id, number, version)
            select distinct on (person_id, school_id) *
            from unnest(
                \(files.map(\.personID))::uuid[], \(files.map(\.schoolID))::uuid[], \(files.map(\.number))::text[],
                \(received.map(\.version))::bigint[]
            ) as t (person_id, school_id, number, version)
            where not exists (select from erased_pupil e where e.person_id = t.person_id)
            order by person_id, school_id, version desc
            on conflict (person_id, school_id) do update set number = excluded.number, version = excluded.version
            where excluded.version > known.version
            """)
    }

    /// Returns the pupils' numbers at one school.
    static func of(_ pupils: [UUID], at school: UUID, in tx: borrowing Transaction) throws -> [UUID: String] {
        let found: [(UUID, String)] = try tx.rows(
            "select person_id, number from personal_file where person_id = any(\(pupils)) and school_id = \(school)",
            as: UUID.self, String.self)
        return Dictionary(uniqueKeysWithValues: found)
    }
}
