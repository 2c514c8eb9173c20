import Foundation
import Kernel
import Postgres

/// Adds the incoming payments of a caterer's bank statement to those that wait with his accountant. It credits nothing.
struct LoadCatererStatement {
    struct Loaded: Sendable {
        /// The keys of its lines, in their order.
        let keys: [StatementNumbers.Key]
        /// How many payments nobody had loaded, or have come to her from a school.
        let gained: Int
        /// How many this loading has found to be the money of an order, has held, released or withdrawn.
        let changed: Int
        let creditedBefore: Int
        /// How many wait at a school.
        let elsewhere: Int
    }

    private struct Line: Record {
        let key: StatementNumbers.Key
        let keeper: UUID?
        let day: Day
        let account: String
        let isPaid: Bool
        let waits: Bool
        /// Whether a caterer's accountant has had it before.
        let wasKept: Bool
        let order: UUID?
        let isHeld: Bool

        init(row: DatabaseRow) throws {
            key = try StatementNumbers.Key(partnerID: row["partner_id"], number: row["number"])
            keeper = try row["school_id"]
            day = try row["day"]
            account = try row["account_number"]
            isPaid = try row["is_paid"]
            waits = try row["waits"]
            wasKept = try row["was_kept"]
            order = try row["order_id"]
            isHeld = try row["is_held"]
        }
    }

    /// As families read it in their statements.
    static let bankTitle: String = "Банк поставщика питания"

    let statement: BankStatement
    let schools: HeldSchools
    let by: UUID

    private var caterer: UUID { schools.caterer }
    private var lines: [BankStatement.Line] { statement.lines }

    func run(in tx: borrowing Transaction, at now: Date) throws -> Loaded {
        try tx.lockRegisters()
        guard let bank = try SchoolBank.open(caterer, title: Self.bankTitle, in: tx, at: now) else { throw PartnerRefusal.temporary }
        let keys: [StatementNumbers.Key] = try StatementNumbers(lines, of: bank, at: caterer, in: tx).keys()
        let before: [Line] = try stored(keys, in: tx)
        let heldBefore: Int = try HeldPayments.count(of: bank, in: tx)
        // Without desks, every new line becomes the caterer's.
        let bringer: RegisterBringer = RegisterBringer(school: caterer, desks: [], person: by)
        _ = try AddStatement(statement: statement, partner: bank, file: statement.fileName, bringer: bringer).run(in: tx, at: now)
        try takeOver(stored(keys, in: tx), in: tx)
        try tx.execute(
            """
            update statement_payment s set caterer_id = \(caterer), school_id = null
            from \(Self.table(of: keys)) join register_line l using (partner_id, number)
            where s.partner_id = k.partner_id and s.number = k.number and l.school_id = \(caterer)
                and not exists (select from partner_payment p where p.partner_id = k.partner_id and p.number = k.number)
            """)
        let added: Set<StatementNumbers.Key> = Set(keys).subtracting(before.map(\.key))
        let creditor = RegisterBringer(school: caterer, desks: schools.terms.map(\.school), person: by)
        try OwnTransfers(lines: lines, keys: keys, added: added, bringer: creditor).claim(in: tx, at: now)
        // The accountant may have let a deposit's line wait again, so only lines that are new to her are matched.
        let kept: Set<StatementNumbers.Key> = Set(before.filter(\.wasKept).map(\.key))
        let fresh: Set<StatementNumbers.Key> = Set(keys).subtracting(kept)
        try schools.claimDeposits(in: tx, at: now) { _, line in fresh.contains(line) }
        let after: [Line] = try stored(keys, in: tx)
        let ofOthers: Set<StatementNumbers.Key> = Set(before.filter { $0.keeper != caterer }.map(\.key))
        let orders: [StatementNumbers.Key: UUID] = before.reduce(into: [:]) { $0[$1.key] = $1.order }
        let held: Set<StatementNumbers.Key> = Set(before.filter(\.isHeld).map(\.key))
        let changed: Int = after.count { $0.order != nil && $0.order != orders[$0.key] || $0.isHeld != held.contains($0.key) }
        let freed: Int = try heldBefore - HeldPayments.count(of: bank, in: tx)
        return Loaded(
            keys: keys, gained: added.count + after.count { $0.keeper == caterer && ofOthers.contains($0.key) },
            changed: max(changed, freed), creditedBefore: after.count(where: \.isPaid),
            elsewhere: after.count { $0.waits && $0.keeper != caterer })
    }

    /// Takes the lines that a school has loaded first. One that she has had before stays where she or a later loading has put it.
    private func takeOver(_ stored: [Line], in tx: borrowing Transaction) throws {
        let waiting: [Line] = stored.filter { $0.waits && !$0.wasKept && $0.keeper != caterer }
        let accounts: [String: HeldSchools.Destination] = try schools.destinations(of: waiting.map(\.account), in: tx)
        let taken: [Line] = waiting.filter { line in
            let concerned: [UUID?] = [line.keeper, accounts[line.account]?.school]
            return concerned.compactMap(\.self).contains { schools.holds($0, on: line.day) }
        }
        try tx.execute(
            """
            update register_line l set school_id = \(caterer) from \(Self.table(of: taken.map(\.key)))
            where l.partner_id = k.partner_id and l.number = k.number
            """)
    }

    /// Returns those of the payments that a statement has had.
    private func stored(_ keys: [StatementNumbers.Key], in tx: borrowing Transaction) throws -> [Line] {
        try tx.records(
            """
            select k.partner_id, k.number, l.school_id, s.day, s.account_number, p.number is not null as is_paid,
                p.number is null and d.number is null as waits, s.caterer_id is not null as was_kept, d.order_id,
                \(HeldPayments.isHeld) as is_held
            from \(Self.table(of: keys))
            join statement_payment s on s.partner_id = k.partner_id and s.number = k.number
            left join register_line l on l.partner_id = k.partner_id and l.number = k.number
            left join partner_payment p on p.partner_id = k.partner_id and p.number = k.number
            \(ListedPayment.decision)
            """, as: Line.self)
    }

    private static func table(of keys: [StatementNumbers.Key]) -> SQL {
        "unnest(\(keys.map(\.partnerID)), \(keys.map(\.number))) as k(partner_id, number)"
    }
}
