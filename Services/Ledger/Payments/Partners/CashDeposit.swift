import Foundation
import Kernel
import Postgres

/// Cash that was taken from a school's desk to the bank. It is on the accounts already, so its line of a statement credits nobody.
struct CashDeposit: Sendable, Equatable, Record {
    /// How many days a bank may take to book it, as over the New Year.
    static let daysToBook: Int = 14
    /// After how many days a statement should have shown it.
    private static let usualDays: Int = 3
    private static let cashStems: [String] = ["наличн", "выручк", "инкасс", "самоинкасс", "объявлени"].map(\.folded)
    private static let isUnmatched: SQL = "c.needs_line and not exists (select from register_decision d where d.deposit_id = c.id)"

    let id: UUID
    let school: UUID
    let day: Day
    let amount: Money
    let needsLine: Bool
    /// Nil if the cash went to its owner's account.
    let passage: CashPassage?
    /// The school's entries of whose the cash is, up to the deposit's day.
    let deskOwners: [DeskOwner]
    /// The day of its line in a statement; nil until one is found.
    let bookedOn: Day?

    init(row: DatabaseRow) throws {
        id = try row["id"]
        school = try row["school_id"]
        day = try row["day"]
        amount = try row["amount"]
        needsLine = try row["needs_line"]
        passage = try CashPassage.read(row)
        deskOwners = try row["desk_owners", as: JSON<[DeskOwner]>.self].value
        bookedOn = try row["booked_on"]
    }

    /// Returns a school's deposits of a period, and those of any day that wait for their line, the oldest first.
    static func all(at school: UUID, from: Day, before: Day, in tx: borrowing Transaction) throws -> [CashDeposit] {
        try read("c.school_id = \(school) and (c.day >= \(from) and c.day < \(before) or \(isUnmatched))", in: tx)
    }

    static func unmatched(at school: UUID, in tx: borrowing Transaction) throws -> [CashDeposit] {
        try read("c.school_id = \(school) and \(isUnmatched)", in: tx)
    }

    /// Returns these schools' deposits that wait for their line and may have gone to the account of a holder of the parents' money.
    static func unmatchedWithHolders(at schools: [UUID], in tx: borrowing Transaction) throws -> [CashDeposit] {
        try read("c.school_id = any(\(schools)) and \(isUnmatched) and not c.is_to_school", in: tx)
    }

    /// Returns a school's deposits that went to another account than that of the cash's owner, the oldest first.
    static func passed(at school: UUID, in tx: borrowing Transaction) throws -> [CashDeposit] {
        try read("c.school_id = \(school) and c.holder is not null", in: tx)
    }

    /// Returns SQL that counts the deposits without a line, although the school has loaded statements of later days.
    static func countOfMissing(at school: UUID) -> SQL {
        """
        (select count(*) from cash_deposit c
        where c.school_id = \(school) and c.cancelled_at is null and \(isUnmatched) and exists (
            select from register_line l
            cross join lateral (select from statement_payment where partner_id = l.partner_id and number = l.number offset 0) s
            where l.school_id = \(school) and l.day > c.day + \(usualDays)::integer offset 0))
        """
    }

    /// Returns the lines of statements that have the sum of one of these deposits, and are neither credited nor otherwise explained.
    ///
    /// - Parameter keeper: whose lines are read; nil for the deposits' school.
    static func lines(for deposits: [CashDeposit], keptBy keeper: UUID? = nil, in tx: borrowing Transaction) throws -> [ListedPayment] {
        guard let first = deposits.min(by: { $0.day < $1.day }) else { return [] }
        return try ListedPayment.unexplained(of: deposits.map(\.amount), since: first.day - daysToBook, at: keeper ?? first.school, in: tx)
    }

    /// Sets aside each of these lines that speaks of cash, names no account and fits a deposit. The caller holds `lockRegisters`.
    ///
    /// Where more lines fit than deposits wait, one of them is a parent's payment, so the accountant chooses.
    /// - Parameter isNew: whether a line and a deposit meet for the first time; the accountant may have parted those that have met.
    static func claimLines(
        at school: UUID, in tx: borrowing Transaction, at now: Date, isNew: (CashDeposit, StatementNumbers.Key) -> Bool
    ) throws {
        let deposits: [CashDeposit] = try unmatched(at: school, in: tx)
        guard !deposits.isEmpty else { return }
        let owners: CashOwners = try CashOwners(of: deposits, under: SupplyTerms(of: school, in: tx), in: tx)
        try claimLines(for: deposits, of: [owners], keptBy: school, in: tx, at: now, isNew: isNew)
    }

    /// The same for the lines of a caterer. Where fewer of them fit than deposits of several schools wait, their school is unknown.
    static func claimLines(
        for deposits: [CashDeposit], of owners: [CashOwners], keptBy keeper: UUID, in tx: borrowing Transaction, at now: Date,
        isNew: (CashDeposit, StatementNumbers.Key) -> Bool
    ) throws {
        func fits(_ deposit: CashDeposit) -> (ListedPayment) -> Bool {
            let own: CashOwners? = owners.first { $0.terms.school == deposit.school }
            return { line in deposit.fits(line) && own.map { deposit.contradicts(line, among: $0) } != true }
        }
        var waiting: [CashDeposit] = deposits
        var unclaimed: [CashDeposit] = deposits
        var free: [ListedPayment] = try lines(for: waiting, keptBy: keeper, in: tx).filter { $0.account.isEmpty && speaksOfCash($0.words) }
        while let deposit = waiting.first {
            let fitting: [ListedPayment] = free.filter(fits(deposit))
            let rivals: Int = waiting.count { fitting.contains(where: fits($0)) }
            waiting.removeFirst()
            let line: ListedPayment? = fitting.first { isNew(deposit, StatementNumbers.Key(partnerID: $0.partnerID, number: $0.number)) }
            let claimants: [CashDeposit] = unclaimed.filter { fitting.contains(where: fits($0)) }
            let isOfKnownSchool: Bool = fitting.count >= claimants.count || claimants.allSatisfy { $0.school == deposit.school }
            guard let line, fitting.count <= rivals, isOfKnownSchool else { continue }
            unclaimed.removeAll { $0.id == deposit.id }
            try deposit.claim(line, by: nil, in: tx, at: now)
            free.removeAll { $0 == line }
        }
    }

    /// Whether a line has this sum and a near day. An earlier line counts too, since the accountant may have recorded a later day.
    func mayBe(_ line: ListedPayment) -> Bool { line.amount == amount && abs(day.days(until: line.day)) <= Self.daysToBook }

    /// Whether a line has reached another organisation than the record says. Matching them would hide a wrong debt.
    func contradicts(_ line: ListedPayment, among owners: CashOwners) -> Bool {
        owners.receivers(of: self).allSatisfy { Self.hasMissed(line, $0, under: owners.terms) }
    }

    /// The INN counts before the account, because organisations share accounts at the Treasury.
    private static func hasMissed(_ line: ListedPayment, _ receiver: MoneyHolder, under terms: SupplyTerms) -> Bool {
        let contract: MealContract? = line.caterer.flatMap { caterer in terms.contracts.last { $0.caterer == caterer } }
        let inn: String? = line.payee.inn.isEmpty ? contract?.supplier?.details.inn : line.payee.inn
        let known: [MoneyHolder] = [receiver, terms.itself] + ([SupplyTerms.beginning] + terms.changes).map { terms.holder(on: $0) }
        let byINN: MoneyHolder? = known.first { inn != nil && $0.inn == inn }
        let byAccount: MoneyHolder? = known.first { !line.payee.account.isEmpty && $0.details?.account == line.payee.account }
        if let payee = byINN ?? byAccount { return payee.organisation != receiver.organisation }
        // An unknown INN may be that of the office that keeps the school's account, but is not a caterer's or an agent's own.
        return receiver.kind != .school && receiver.inn != nil && inn != nil
    }

    private func fits(_ line: ListedPayment) -> Bool { mayBe(line) && line.day >= day }

    /// Sets a line aside as this deposit. The caller holds `lockRegisters`, and has the line from `lines(for:keptBy:in:)`.
    func claim(_ line: ListedPayment, by person: UUID?, in tx: borrowing Transaction, at now: Date) throws {
        let key: SQL = "partner_id = \(line.partnerID) and number = \(line.number)"
        try tx.execute("delete from register_decision where \(key)")
        try tx.execute(
            """
            insert into register_decision
                (partner_id, number, day, account_number, amount, school_id, outcome, deposit_id, decided_by, decided_at)
            values (\(line.partnerID), \(line.number), \(line.day), \(line.account), \(line.amount), \(line.school), 'notOurs', \(id),
                \(person), \(now))
            """)
        try tx.execute(
            "update statement_payment set words_until = \(now + PayerWords.lifeAfterDecision) where \(key) and words_until is not null")
    }

    /// Puts a deposit's sum back into the desk, and lets its line wait again.
    ///
    /// - Returns: false if the school has no such deposit.
    static func cancel(_ id: UUID, at school: UUID, by person: UUID, in tx: borrowing Transaction, at now: Date) throws -> Bool {
        try tx.lockRegisters()
        let found: Int = try tx.execute(
            """
            update cash_deposit set cancelled_by = coalesce(cancelled_by, \(person)), cancelled_at = coalesce(cancelled_at, \(now))
            where id = \(id) and school_id = \(school)
            """)
        guard found == 1 else { return false }
        try tx.execute(
            """
            with freed as (delete from register_decision where deposit_id = \(id) returning partner_id, number)
            update statement_payment s set words_until = \(now + PayerWords.longestLife) from freed
            where s.partner_id = freed.partner_id and s.number = freed.number and s.words_until is not null
            """)
        return true
    }

    static func speaksOfCash(_ words: PayerWords) -> Bool {
        words.purpose.foldedWords.contains { word in cashStems.contains { word.hasPrefix($0) } }
    }

    private static func read(_ condition: SQL, in tx: borrowing Transaction) throws -> [CashDeposit] {
        try tx.records(
            """
            select c.id, c.school_id, c.day, c.amount, c.needs_line, c.holder, c.is_to_school,
                (select coalesce(jsonb_agg(jsonb_build_object(
                    'startsOn', o.starts_on, 'kind', case when o.is_school then 'school' else 'holder' end)
                    order by o.starts_on, o.number), '[]')
                from desk_owner o where o.school_id = c.school_id and o.starts_on <= c.day) as desk_owners,
                (select d.day from register_decision d where d.deposit_id = c.id) as booked_on
            from cash_deposit c where c.cancelled_at is null and \(condition) order by c.day, c.made_at, c.id
            """, as: CashDeposit.self)
    }
}
