import Directory
import Foundation
import Kernel
import Postgres

/// When a pupil will be away, by the orders and the change of year that Directory knows, whether they are carried out yet or not.
enum Departure {
    /// Returns the SQL value of a pupil's first day away, which may have come already; it is null while he stays.
    ///
    /// A change of class is no departure, and neither is one from which he has come back by `today`.
    ///
    /// - Parameter school: the school that he leaves; nil asks when he is at no school at all.
    static func firstDay(of person: SQL, from school: SQL?, today: SQL) -> SQL {
        let isThere: SQL = school.map { "ended.school_id = \($0)" } ?? "true"
        let goesOnThere: SQL = school == nil ? "true" : "later.school_id = ended.school_id"
        return """
            (select min(ended.until_on) + 1 from \(Directory.allStays) ended
            where ended.person_id = \(person) and \(isThere) and not exists (
                select from \(Directory.allStays) later
                where later.person_id = ended.person_id and \(goesOnThere) and coalesce(later.until_on, 'infinity') > ended.until_on
                    and coalesce(later.from_on, '-infinity') <= greatest(ended.until_on + 1, \(today))))
            """
    }

    /// A pupil at one school.
    struct Stay: Hashable, Sendable {
        let child: UUID
        let school: UUID
    }

    /// Returns the last day of each of these stays that has ended or will end, in at most one statement.
    static func lastDays(of stays: Set<Stay>, at now: Date, in tx: borrowing Transaction) throws -> [Stay: Day] {
        guard !stays.isEmpty else { return [:] }
        let asked: [Stay] = Array(stays)
        let away: SQL = firstDay(of: "a.person_id", from: "a.school_id", today: "(\(now) at time zone m.time_zone)::date")
        let found: [(UUID, UUID, Day?)] = try tx.rows(
            """
            select a.person_id, a.school_id, \(away) - 1
            from unnest(\(asked.map(\.child))::uuid[], \(asked.map(\.school))::uuid[]) as a (person_id, school_id)
            join meals_account m on m.person_id = a.person_id and not m.is_staff
            """, as: UUID.self, UUID.self, Day?.self)
        var days: [Stay: Day] = [:]
        for (child, school, last) in found { days[Stay(child: child, school: school)] = last }
        return days
    }

    /// Whether the holder of an account will have left its school by a day.
    static func isAway(_ account: Account, on day: Day, in tx: borrowing Transaction) throws -> Bool {
        try firstDay(of: account, from: account.schoolID, in: tx).map { $0 <= day } ?? false
    }

    /// Returns the first day on which the holder of an account is away from a school; nil while he stays, and for an employee.
    static func firstDay(of account: Account, from school: UUID, in tx: borrowing Transaction) throws -> Day? {
        guard !account.isStaff else { return nil }
        let first: SQL = firstDay(of: "\(account.personID)", from: "\(school)", today: "\(account.today)::date")
        return try tx.first("select \(first)", as: Day?.self) ?? nil
    }
}
