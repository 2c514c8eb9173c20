import Postgres

/// Generates list numbers for people who have none, since importers identify everybody by number.
///
/// The format is `0-1001`: no program that makes lists writes it, and no spreadsheet takes it for a number or a date.
enum MadeNumber {
    /// What such numbers begin with.
    static let beginning = "0-"

    static func isOne(_ number: String) -> Bool { number.hasPrefix(beginning) }

    static func next(in transaction: borrowing Transaction) throws -> String {
        let next = try transaction.first("select nextval('number_made_here')", as: Int64.self)
        return "\(beginning)\(next ?? 0)"
    }
}
