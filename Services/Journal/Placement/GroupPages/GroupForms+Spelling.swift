import Foundation
import Postgres
import Web

extension GroupForms {
    /// Asks the user once to confirm a typed subject that looks like a misspelling of one that the school has.
    func checkSpelling(ofSubject subject: String, at school: UUID, _ reader: FormReader) async throws {
        let known = try await database.rows(
            """
            select subject from timetable_line where school_id = \(school)
            union select subject from study_group where school_id = \(school) and not ended and subject is not null
            order by 1
            """, as: String.self)
        try reader.visit.checkSpelling(ofSubject: subject, in: reader.form, among: known)
    }
}
