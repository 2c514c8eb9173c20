import Postgres

/// A number for somebody whom the school's lists do not name, or name without one: importers name people by numbers, so everybody has one.
///
/// `0-1001`: no program that makes lists writes so, and no spreadsheet takes it for a number or a day.
enum MadeNumber {
    /// What such numbers begin with.
    static let beginning = "0-"

    static func isOne(_ number: String) -> Bool { number.hasPrefix(beginning) }

    static func next(in transaction: borrowing Transaction) throws -> String {
        let next = try transaction.first("select nextval('number_made_here')", as: Int64.self)
        return "\(beginning)\(next ?? 0)"
    }
}
