import Foundation
import Kernel
import Postgres
import Web

/// Enters a certificate of study for a present pupil in the school's register, under the year's next number.
struct IssueCertificate: Sendable {
    let schoolID: UUID
    let pupilID: UUID
    let by: UUID
    let today: Day

    /// - Returns: the certificate; that of today, if it would say the same.
    /// - Throws: `Problem.notFound` unless the pupil learns at the school.
    func run(in tx: borrowing Transaction) throws -> UUID {
        try tx.execute(
            "select pg_advisory_xact_lock(hashtextextended(current_schema() || ' study ' || \(schoolID)::uuid, 0))")
        let found: UUID? = try tx.first(
            """
            select class_id from pupil
            where person_id = \(pupilID) and school_id = \(schoolID) and not ended and class_id is not null
            """, as: UUID.self)
        guard let classID = found else { throw Problem.notFound }
        let known: UUID? = try tx.first(
            """
            select o.id from study_certificate o
            where o.person_id = \(pupilID) and o.class_id = \(classID) and o.issued_on = \(today)
                and not \(PaperHead.isOutdated) and not \(FormerNames.isRenamed("o.person_id", since: "o.names_at"))
            order by o.number desc limit 1
            """, as: UUID.self)
        if let known { return known }
        let id: UUID = .v7()
        try tx.execute(
            """
            insert into study_certificate
                (id, school_id, person_id, class_id, order_id, year, number, issued_on, issued_by)
            values (\(id), \(schoolID), \(pupilID), \(classID),
                (select order_id from order_line
                    where person_id = \(pupilID) and school_id = \(schoolID) and kind = 'enrolment' and state = 'done'
                    order by effective_on desc, done_at desc limit 1),
                \(today.year),
                (select coalesce(max(number), 0) + 1 from study_certificate
                    where school_id = \(schoolID) and year = \(today.year)),
                \(today), \(by))
            """)
        return id
    }
}
