import Directory
import Foundation
import Kernel
import Postgres

/// The search for letters that are due. It reads `digest_due` by its indexes, so with nothing due it reads next to nothing.
///
/// A reader is looked at when his hour strikes, and when something happens that can make a letter due before that. Triggers say so for
/// Notifier's own tables, ``lookAgain(at:in:)`` for rights and places. A school's new time zone holds from each reader's next look on.
enum DueLetters {
    /// For people who have got a child or a role, and for the guardians of pupils who have moved.
    static func lookAgain(at people: [UUID], in tx: borrowing Transaction) throws {
        guard !people.isEmpty else { return }
        try tx.execute(
            """
            insert into digest_due (person_id)
            select guardian_id from \(Directory.childrenOfGuardians) g where guardian_id = any(\(people))
            union select person_id from \(Directory.rolesHeld) held where person_id = any(\(people))
            """)
    }

    static func lookAgain(atGuardiansOf pupils: [UUID], in tx: borrowing Transaction) throws {
        try lookAgain(at: try Directory.grants(about: pupils, on: SchoolZone.moscow.day(of: Date()) - 1, in: tx).map(\.guardianID), in: tx)
    }

    /// For the staff of schools where somebody comes or goes.
    static func lookAgain(atStaffOf schools: [UUID], in tx: borrowing Transaction) throws {
        guard !schools.isEmpty else { return }
        try tx.execute(
            """
            insert into digest_due (person_id)
            select distinct held.person_id from \(Directory.rolesHeld) held where held.school_id = any(\(schools))
            """)
    }

    /// Without a mail server nobody takes the rows: leaves one of each reader.
    static func sweep(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            with repeated as (
                delete from digest_due where id in (
                    select id from digest_due where quiet_until = 'epoch' and person_id in (
                        select person_id from digest_due where quiet_until = 'epoch' group by person_id having count(*) > 1)
                    for update skip locked)
                returning person_id)
            insert into digest_due (person_id) select distinct person_id from repeated
            """)
    }
}
