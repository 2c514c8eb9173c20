import Foundation
import Kernel
import Postgres

/// Builds the number under which a payment from a settlement file is stored.
///
/// Online partners never reuse a number, so one that comes with another day is the same payment. A bank that only sends
/// files may begin each day with 1: there the same number on another day is another payment, and gets its day in front.
enum RegisterNumber {
    /// The digits left after the day's eight, of the twenty that our books take.
    private static let digitsBesideDay = 12

    static func canHaveDay(_ number: String) -> Bool { number.utf8.count <= digitsBesideDay }

    /// Returns the number zero-padded, with its day in front: `20261217000000000001`.
    static func withDay(_ number: String, _ day: Day) -> String {
        day.iso.replacing("-", with: "") + String(repeating: "0", count: digitsBesideDay - number.utf8.count) + number
    }
}

extension PartnerRegister {
    /// Returns a settlement file's lines with their payments' stored numbers, however files are imported.
    ///
    /// - Parameter days: the days whose stored lines will be replaced.
    func numbered(of partner: Partner, replacing days: [Day], in transaction: borrowing Transaction) throws -> [Line] {
        let short = lines.filter { RegisterNumber.canHaveDay($0.number) }
        let numbers = short.flatMap { [$0.number, RegisterNumber.withDay($0.number, $0.day)] }
        let asksUs =
            try transaction.first(
                "select exists (select from partner_payment where partner_id = \(partner.id) and dated <> partner_day::text)", as: Bool.self
            )
            ?? false
        let paid = Dictionary(
            try transaction.rows(
                "select number, partner_day from partner_payment where partner_id = \(partner.id) and number = any(\(numbers))",
                as: String.self, Day.self), uniquingKeysWith: { first, _ in first })
        let listed = Dictionary(
            try transaction.rows(
                """
                select number, day from register_line
                where partner_id = \(partner.id) and number = any(\(numbers)) and day <> all(\(days))
                union all
                select number, day from statement_payment where partner_id = \(partner.id) and number = any(\(numbers))
                union all
                select number, day from register_decision where partner_id = \(partner.id) and number = any(\(numbers))
                """,
                as: String.self, Day.self), uniquingKeysWith: { first, _ in first })
        // The day whose payment has the bare number.
        var owners = asksUs ? [:] : listed.merging(paid) { _, paid in paid }
        for line in short where paid[line.number] == line.day { owners[line.number] = line.day }
        return lines.sorted { $0.day < $1.day }.map { line in
            guard RegisterNumber.canHaveDay(line.number) else { return line }
            let dated = RegisterNumber.withDay(line.number, line.day)
            if paid[dated] == nil, owners[line.number, default: line.day] == line.day {
                owners[line.number] = line.day
                return line
            }
            return Line(number: dated, day: line.day, account: line.account, amount: line.amount)
        }
    }
}
