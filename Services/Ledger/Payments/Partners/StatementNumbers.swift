import Foundation
import Kernel
import Postgres

/// Finds the partner and number under which each payment of a bank's statement is stored.
///
/// Payers number their own documents, so one day may have many payments № 1. A payment is known by its number, day,
/// sum and account together, and where it names no account by its payer and purpose too. Payments to different payees
/// are never the same. A known one keeps its key, under whichever partner a later statement is loaded. A new one gets
/// its own number, or the first free one of its day that ends in it.
struct StatementNumbers {
    struct Key: Hashable, Sendable {
        let partnerID: UUID
        let number: String
    }

    /// A payment that an earlier statement, a register or a partner's call has brought.
    private struct Known: Record {
        let key: Key
        let day: Day
        let dated: Day
        let account: String
        let amount: Money
        let school: UUID?
        let payerDigest: String
        let purposeDigest: String
        let payerNumber: String
        let payee: StatementPayee
        /// Whether it has a row in `statement_payment`.
        let isOfStatement: Bool
        /// Whether the partner sent the payment online; the bank then books it some days later.
        let cameOnline: Bool
        /// Whether the bringer's caterer, or a school of that caterer, has brought it.
        let sharesCaterer: Bool

        init(row: DatabaseRow) throws {
            key = try Key(partnerID: row["partner_id"], number: row["number"])
            day = try row["day"]
            dated = try row["dated"]
            account = try row["account_number"]
            amount = try row["amount"]
            school = try row["school_id"]
            payerDigest = try row["payer_digest"]
            purposeDigest = try row["purpose_digest"]
            payerNumber = try row["payer_number"]
            payee = try StatementPayee(account: row["payee_account"], inn: row["payee_inn"])
            isOfStatement = try row["is_of_statement"]
            cameOnline = try row["came_online"]
            sharesCaterer = try row["shares_caterer"]
        }
    }

    /// The ways to recognise a payment, the surest first. All lines try one before any tries the next.
    private enum Likeness: CaseIterable {
        case sameWords, sameAccount, wordsNotKept, creditedByRegister
    }

    /// How many days an online payment may take to appear in a statement.
    private static let daysToBook = 5
    /// How many days a document may take to reach the payee's bank.
    private static let daysOnTheWay = 14

    private let lines: [BankStatement.Line]
    private let partnerID: UUID
    private let school: UUID?
    /// By the last digits of their numbers.
    private let known: [String: [Known]]
    private let taken: Set<String>

    /// - Parameter school: whose accountant brings the statement.
    init(_ lines: [BankStatement.Line], of partner: Partner, at school: UUID?, in tx: borrowing Transaction) throws {
        let days: [Day] = Array(Set(lines.map(\.day)))
        let numbers: [String] = lines.map(\.number)
        self.lines = lines
        self.school = school
        partnerID = partner.id
        known = Dictionary(grouping: try Self.candidates(for: lines, partner.id, school, in: tx)) {
            Self.ending(of: $0.key.number)
        }
        let near: SQL = "partner_id = \(partner.id) and (day = any(\(days)) or number = any(\(numbers)))"
        taken = Set(
            try tx.rows(
                """
                select number from register_line where \(near)
                union all select number from statement_payment where \(near)
                union all select number from register_decision where \(near)
                union all select number from partner_payment
                where partner_id = \(partner.id) and (partner_day = any(\(days)) or number = any(\(numbers)))
                """, as: String.self))
    }

    /// Returns a number's last six digits, zero-padded; no payment order has more.
    static func ending(of number: String) -> String { String(("000000" + number).suffix(6)) }

    /// Returns the key of each line. No two lines get the same.
    func keys() -> [Key] {
        var found: [Key?] = lines.map { _ in nil }
        var claimed: Set<Key> = []
        let digests: [(payer: String, purpose: String)] = lines.map { ($0.words.payerDigest, $0.words.purposeDigest) }
        for likeness in Likeness.allCases {
            for (index, line) in lines.enumerated() where found[index] == nil {
                let match: Known? = known[Self.ending(of: line.number)]?.first {
                    isSameDocument($0, line) && !claimed.contains($0.key) && has(likeness, $0, line, digests[index])
                }
                guard let match else { continue }
                found[index] = match.key
                claimed.insert(match.key)
            }
        }
        var taken: Set<String> = taken
        var tried: [String: Int] = [:]
        return zip(lines, found).map { line, key in
            if let key { return key }
            var number: String = line.number
            let ending: String = Self.ending(of: number)
            while !taken.insert(number).inserted {
                let count: Int = tried["\(line.day) \(ending)", default: 0]
                tried["\(line.day) \(ending)"] = count + 1
                number = RegisterNumber.withDay("\(count)\(ending)".suffix(12).description, line.day)
            }
            return Key(partnerID: partnerID, number: number)
        }
    }

    private func isSameDocument(_ known: Known, _ line: BankStatement.Line) -> Bool {
        guard known.amount == line.amount, !known.payee.contradicts(line.payee) else { return false }
        if line.account.isEmpty, !known.payerNumber.isEmpty, !["", known.payerNumber].contains(line.words.payerNumber) { return false }
        if known.day == line.day || known.dated == (line.dated ?? line.day) { return true }
        return known.cameOnline && known.key.number == line.number
            && (0...Self.daysToBook).contains(known.day.days(until: line.day))
    }

    private func has(
        _ likeness: Likeness, _ known: Known, _ line: BankStatement.Line, _ digests: (payer: String, purpose: String)
    ) -> Bool {
        let isOfPartner: Bool = known.key.partnerID == partnerID
        switch likeness {
        case .sameWords:
            return known.isOfStatement && !digests.purpose.isEmpty && known.purposeDigest == digests.purpose
                && known.payerDigest == digests.payer
        case .sameAccount:
            return !line.account.isEmpty && known.account == line.account
        case .wordsNotKept:
            let mayBePayer: Bool =
                known.payerDigest.isEmpty || digests.payer.isEmpty || known.payerDigest == digests.payer
            let mayBePurpose: Bool = known.purposeDigest.isEmpty || known.purposeDigest == digests.purpose
            let isNear: Bool = isOfPartner || known.sharesCaterer || school != nil && known.school == school
            return line.account.isEmpty && known.account.isEmpty && isNear && mayBePayer && mayBePurpose
        case .creditedByRegister:
            return line.account.isEmpty && !known.isOfStatement && isOfPartner
        }
    }

    /// Of a doubled document a credited copy comes first, so that a corrected statement does not release the other.
    private static func candidates(
        for lines: [BankStatement.Line], _ partner: UUID, _ school: UUID?, in tx: borrowing Transaction
    ) throws -> [Known] {
        let days: [Day] = Array(Set(lines.map(\.day)))
        guard let first = days.min(), let last = days.max() else { return [] }
        let documents: [String] = Array(Set(lines.map { ending(of: $0.number) }))
        let accounts: [String] = Array(Set(lines.map(\.account).filter { !$0.isEmpty }))
        let near: SQL = """
            day = any(\(days)) and (partner_id = \(partner) or school_id = \(school)::uuid
                or account_number = any(\(accounts)))
            """
        // A link that does not count is taken too: a payment that was credited under it must not be credited again.
        let sharers: SQL = """
            select unnest(array[c.school_id, c.caterer_id]) from supply_contract c
            where not c.is_cancelled and c.caterer_id in (
                select \(school)::uuid union select caterer_id from supply_contract where school_id = \(school)::uuid and not is_cancelled)
            """
        return try tx.records(
            """
            select partner_id, number, day, dated, account_number, amount, school_id, payer_digest, purpose_digest,
                true as is_of_statement, false as came_online, payer_number, payee_account, payee_inn,
                array[school_id, caterer_id] && array(\(sharers)) as shares_caterer,
                case when not is_repeat then 1
                    when exists (select from partner_payment p where p.partner_id = own.partner_id and p.number = own.number) then 0
                    else 2 end as precedence
            from statement_payment own
            where document = any(\(documents)) and day between \(first - daysOnTheWay) and \(last + daysOnTheWay)
            union all
            select o.partner_id, o.number, o.day, o.day, o.account_number, o.amount, o.school_id, '', '', false,
                o.came_online, '', '', '', false, 1
            from (
                select partner_id, number, day, account_number, amount, school_id, false as came_online
                from register_decision where \(near)
                union all
                select partner_id, number, day, account_number, amount, school_id, false
                from register_line where \(near)
                union all
                select partner_id, number, partner_day, account_number, amount, null, dated <> partner_day::text
                from partner_payment
                where (partner_id = \(partner) or account_number = any(\(accounts)))
                    and partner_day between \(first - daysToBook) and \(last)
            ) o
            where not exists (select from statement_payment s where s.partner_id = o.partner_id and s.number = o.number)
            order by is_of_statement desc, precedence, partner_id, number
            """, as: Known.self)
    }
}
