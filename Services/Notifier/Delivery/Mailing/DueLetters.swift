import Directory
import Foundation
import Kernel
import Postgres

/// Finds the digests that are due, by the indexes of `digest_due`, so an idle search reads almost nothing.
///
/// A recipient is checked at their chosen hour, and whenever a change could make a digest due earlier. Triggers
/// schedule that for Notifier's own tables, ``lookAgain(at:in:)`` for rights and places. A school's new time zone
/// applies from each recipient's next check.
enum DueLetters {
    /// Schedules a digest check for people who have got a child or a role, or whose child has moved.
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

    /// Schedules a digest check for the staff of schools where a pupil arrives or leaves.
    static func lookAgain(atStaffOf schools: [UUID], in tx: borrowing Transaction) throws {
        guard !schools.isEmpty else { return }
        try tx.execute(
            """
            insert into digest_due (person_id)
            select distinct held.person_id from \(Directory.rolesHeld) held where held.school_id = any(\(schools))
            """)
    }

    /// Leaves one pending check per recipient, since without a mail server the rows would pile up.
    ///
    /// - Returns: how many checks it has merged, at most `limit`.
    @discardableResult
    static func sweep(limit: Int = Batches.defaultSize, in tx: borrowing Transaction) throws -> Int {
        try tx.first(
            """
            with repeated as (
                delete from digest_due where id = any(array(
                    select id from digest_due d where quiet_until = 'epoch' and exists (
                        select from digest_due other
                        where other.person_id = d.person_id and other.id <> d.id and other.quiet_until = 'epoch')
                    order by person_id limit \(limit) for update skip locked))
                returning person_id),
            merged as (insert into digest_due (person_id) select distinct person_id from repeated)
            select count(*) from repeated
            """, as: Int.self) ?? 0
    }
}
