import Foundation
import Kernel
import Postgres

/// A correction of a result that the family already knew; such corrections are always shown (BY-14).
struct CorrectedResult: Sendable, Equatable {
    let year: Int
    let part: ResultPart
    let subject: String
    let before: String
    let after: String
    let reason: String?
    let by: String
    let at: Date

    /// Returns all corrections of a pupil's results, newest first.
    static func of(_ person: UUID, in transaction: borrowing Transaction) throws -> [CorrectedResult] {
        try transaction.records(
            """
            select year, part, subject, before, value, reason, changed_by_name, changed_at from (
                select r.year, r.part, r.subject, c.value, c.reason, c.changed_by_name, c.changed_at, c.is_correction, c.ended,
                    lag(c.value) over (partition by c.result_id order by c.version) as before
                from result_change c join result r on r.id = c.result_id where r.person_id = \(person)) changes
            where is_correction and not ended and before <> value
            order by changed_at desc
            """
        ) { row -> CorrectedResult? in
            guard let part = ResultPart(try row["part"]) else { return nil }
            return try CorrectedResult(
                year: row["year"], part: part, subject: row["subject"], before: row["before"], after: row["value"], reason: row["reason"],
                by: row["changed_by_name"], at: row["changed_at"])
        }.compactMap(\.self)
    }
}
