import Foundation
import Kernel
import Postgres

/// The number and the day of issue of a certificate of study. A school counts its certificates from 1.
struct StudyCertificate: Sendable, Equatable {
    let number: Int
    let issuedOn: Day

    /// Returns the pupil's certificate of this school and year, issuing the next number if he has none.
    ///
    /// - Parameter isKept: whether a new number is stored; false only previews it.
    static func issue(to pupil: UUID, school: UUID, year: Int, on day: Day, isKept: Bool, in tx: borrowing Transaction) throws
        -> StudyCertificate
    {
        try tx.execute("select pg_advisory_xact_lock(hashtextextended(\(school.text), 515))")
        let known = try tx.rows(
            "select number, issued_on from study_certificate where person_id = \(pupil) and school_id = \(school) and year = \(year)",
            as: Int.self, Day.self)
        if let (number, issuedOn) = known.first { return StudyCertificate(number: number, issuedOn: issuedOn) }
        let next = try tx.first("select coalesce(max(number), 0) + 1 from study_certificate where school_id = \(school)", as: Int.self) ?? 1
        if isKept {
            try tx.execute(
                """
                insert into study_certificate (school_id, person_id, year, number, issued_on)
                values (\(school), \(pupil), \(year), \(next), \(day))
                """)
        }
        return StudyCertificate(number: next, issuedOn: day)
    }
}
