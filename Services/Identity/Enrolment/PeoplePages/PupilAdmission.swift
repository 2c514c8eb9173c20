import Foundation
import Kernel
import Postgres

/// What a school's alphabetical book says of a pupil, for the page of those who keep that book.
struct PupilAdmission: Sendable {
    /// Nil where he came before the records began.
    let day: Day?
    let address: String?

    /// Nil for somebody who is no pupil of these schools.
    init?(of pupil: UUID, at schools: [UUID], in tx: borrowing Transaction) throws {
        let found: (Day?, String?)? = try tx.first(
            """
            select \(PupilDates.admission), b.address
            from pupil u left join book_entry b on b.person_id = u.person_id and b.school_id = u.school_id
            where u.person_id = \(pupil) and u.school_id = any(\(schools))
            """, as: Day?.self, String?.self)
        guard let found else { return nil }
        day = found.0
        address = found.1
    }
}
