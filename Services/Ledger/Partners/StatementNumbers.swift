import Foundation
import Kernel
import Postgres

/// Assigns the numbers under which the payments of a bank's statement are stored.
///
/// Payers number their own documents, so one day may have many payments № 1. A payment keeps the number under which it
/// was credited, whatever else a later statement has; the others get their own number, or the first free one of their
/// day that ends in it.
struct StatementNumbers {
    private struct Paid {
        let number: String
        let day: Day
        let account: String
        let amount: Money
        /// Whether the partner sent the payment online; the bank then books it some days later.
        let cameOnline: Bool
    }

    /// How many days an online payment may take to appear in a statement.
    private static let daysToBook = 5

    private let lines: [PartnerRegister.Line]
    /// The credited payments not yet matched to a line, by the last digits of their numbers.
    private var paid: [String: [Paid]]
    private var taken: Set<String>

    /// - Parameter days: the days whose stored lines will be replaced.
    init(_ lines: [PartnerRegister.Line], of partner: Partner, replacing days: [Day], in transaction: borrowing Transaction) throws {
        let numbers = lines.map(\.number)
        let payments = try transaction.records(
            """
            select number, partner_day, account_number, amount, dated <> partner_day::text as came_online from partner_payment
            where partner_id = \(partner.id) and (partner_day = any(\(days)) or number = any(\(numbers))) order by own_number
            """
        ) { row in
            try Paid(
                number: row["number"], day: row["partner_day"], account: row["account_number"], amount: row["amount"],
                cameOnline: row["came_online"])
        }
        let listed = try transaction.rows(
            "select number from register_line where partner_id = \(partner.id) and number = any(\(numbers)) and day <> all(\(days))",
            as: String.self)
        self.lines = lines
        paid = Dictionary(grouping: payments) { Self.ending(of: $0.number) }
        taken = Set(payments.map(\.number) + listed)
    }

    mutating func numbered() -> [PartnerRegister.Line] {
        var credited = lines.map { $0.account.isEmpty ? nil : claim($0) }
        // A payment that had waited may have been credited by a register that names its account.
        for index in lines.indices where lines[index].account.isEmpty { credited[index] = claim(lines[index]) }
        var tried: [String: Int] = [:]
        return zip(lines, credited).map { line, paid in
            if let paid { return PartnerRegister.Line(number: paid.number, day: line.day, account: paid.account, amount: line.amount) }
            var number = line.number
            let ending = Self.ending(of: number)
            while !taken.insert(number).inserted {
                let count = tried["\(line.day) \(ending)", default: 0]
                tried["\(line.day) \(ending)"] = count + 1
                number = RegisterNumber.withDay("\(count)\(ending)".suffix(12).description, line.day)
            }
            return PartnerRegister.Line(number: number, day: line.day, account: line.account, amount: line.amount)
        }
    }

    /// Returns the credited payment that matches a line, and removes it so that no other line can match it.
    private mutating func claim(_ line: PartnerRegister.Line) -> Paid? {
        let ending = Self.ending(of: line.number)
        let place = paid[ending]?.firstIndex { paid in
            let isLate = paid.cameOnline && paid.number == line.number && (0...Self.daysToBook).contains(paid.day.days(until: line.day))
            return paid.amount == line.amount && (paid.account == line.account || line.account.isEmpty) && (paid.day == line.day || isLate)
        }
        return place.flatMap { paid[ending]?.remove(at: $0) }
    }

    /// Returns a number's last six digits, zero-padded; no payment order has more.
    private static func ending(of number: String) -> String { String(("000000" + number).suffix(6)) }
}
