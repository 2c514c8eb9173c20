import Foundation
import Kernel
import Postgres

/// A guard's correction of a passage. Of several for one passage the last counts.
struct PassageCorrection: Sendable, Equatable {
    let passageID: UUID
    let wasDirection: Direction?
    let wasAt: Date
    let wasTimeUnknown: Bool
    let direction: Direction?
    let occurredAt: Date
    let isTakenBack: Bool
    /// The first and the last touch of the card that made the passage.
    let touched: ClosedRange<Date>
    let reason: String
    let madeBy: UUID
    let madeAt: Date

    private static let columns: SQL = """
        select passage_id, was_direction, was_at, direction, occurred_at, is_taken_back, touched_from, touched_until, reason, made_by,
            made_at, was_time_unknown
        from passage_correction
        """

    /// Returns a passage's corrections, oldest first.
    static func of(passage: UUID, in tx: borrowing Transaction) throws -> [PassageCorrection] {
        try tx.records("\(columns) where passage_id = \(passage) order by number", as: PassageCorrection.self)
    }

    /// Returns the last correction of each passage within the windows, by passage ID.
    ///
    /// - Parameter windows: a relation `w` with `person`, `from_on` and `until_on`.
    static func last(within windows: SQL, in tx: borrowing Transaction) throws -> [UUID: PassageCorrection] {
        let all = try tx.records(
            "\(columns) join \(windows) on person_id = w.person and day between w.from_on and w.until_on order by number",
            as: PassageCorrection.self)
        return Dictionary(all.map { ($0.passageID, $0) }, uniquingKeysWith: { _, last in last })
    }
}

extension PassageCorrection: Record {
    init(row: DatabaseRow) throws {
        let from = try row["touched_from", as: Date.self]
        let until = try row["touched_until", as: Date.self]
        try self.init(
            passageID: row["passage_id"], wasDirection: Direction(rawValue: row["was_direction"]), wasAt: row["was_at"],
            wasTimeUnknown: row["was_time_unknown"],
            direction: Direction(rawValue: row["direction"]), occurredAt: row["occurred_at"], isTakenBack: row["is_taken_back"],
            touched: from...max(from, until), reason: row["reason"], madeBy: row["made_by"], madeAt: row["made_at"])
    }
}
