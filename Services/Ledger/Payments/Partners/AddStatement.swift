import Foundation
import Kernel
import Postgres

/// Adds the payments of a bank's statement to the lines of registers. It replaces only ``HeldPayments``: a statement of the morning
/// or of another bank account takes no payment of its day away.
struct AddStatement {
    let statement: BankStatement
    let partner: Partner
    let file: String
    let bringer: RegisterBringer

    private var lines: [BankStatement.Line] { statement.lines }

    /// - Returns: how many of its payments no statement has had before.
    func run(in tx: borrowing Transaction, at now: Date) throws -> Int {
        let keys: [StatementNumbers.Key] = try StatementNumbers(lines, of: partner, at: bringer.school, in: tx).keys()
        let owners: [String: UUID] = try bringer.owners(of: lines.map(\.account), in: tx)
        let payees: [String] = try payeeSchools(in: tx).map { $0?.text ?? "" }
        let brought: SQL = """
            select new.*, coalesce(own.school_id, \(bringer.school)::uuid) as school_id,
                coalesce(nullif(new.payee_school, '')::uuid, own.school_id, \(bringer.school)::uuid) as receiver_id,
                own.school_id is not null as is_of_account, p.account_number as paid_account, p.account_id as paid_id
            from unnest(\(keys.map(\.partnerID)), \(keys.map(\.number)), \(lines.map(\.day)),
                \(lines.map { $0.dated ?? $0.day }), \(lines.map(\.account)), \(lines.map(\.amount)),
                \(lines.map(\.words.payer)), \(lines.map(\.words.purpose)), \(lines.map(\.words.payerDigest)),
                \(lines.map(\.words.purposeDigest)), \(lines.map(\.payee.account)), \(lines.map(\.payee.inn)),
                \(lines.map(\.words.payerNumber)), \(lines.map(\.payerINN)), \(payees))
                as new(partner_id, number, day, dated, account, amount, payer, purpose, payer_digest, purpose_digest,
                    payee_account, payee_inn, payer_number, payer_inn, payee_school)
            left join unnest(\(owners.map(\.key)), \(owners.map(\.value))) as own(number, school_id)
                on own.number = new.account
            left join partner_payment p on p.partner_id = new.partner_id and p.number = new.number
            """
        let unplaced: Set<StatementNumbers.Key> = try unplaced(among: keys, in: tx)
        try withdrawGuesses(brought, in: tx)
        let added: Set<StatementNumbers.Key> = try remember(brought, in: tx, at: now)
        // A line that had no school could not be set aside when it first came.
        let new: Set<StatementNumbers.Key> = added.union(unplaced)
        try list(brought, in: tx, at: now)
        try keepWords(brought, in: tx, at: now)
        try HeldPayments.follow(statement, keys: keys, in: tx, at: now)
        try HeldPayments.withdraw(lackedBy: statement, of: partner, by: bringer, in: tx)
        try OwnTransfers(lines: lines, keys: keys, added: new, bringer: bringer).claim(in: tx, at: now)
        // Only when it first comes: an accountant may have let it wait again since.
        for (line, key) in zip(lines, keys) where new.contains(key) && AcquirerTransfer.matches(line.words) {
            try setAside(key, in: tx, at: now)
        }
        try claimDeposits(among: new, in: tx, at: now)
        return added.count
    }

    /// Returns for each line the school whose own bank account it has reached, if the bringer loads for several schools.
    /// That school owes the payment when another school's pupil gets it.
    private func payeeSchools(in tx: borrowing Transaction) throws -> [UUID?] {
        if let desks = bringer.desks, desks.count <= 1 { return lines.map { _ in nil } }
        let schools: PayeeSchools = try PayeeSchools(of: lines, in: tx)
        return lines.map { schools.owner(of: $0.payee) }
    }

    /// Returns the payments whose stored lines have no school.
    private func unplaced(among keys: [StatementNumbers.Key], in tx: borrowing Transaction) throws -> Set<StatementNumbers.Key> {
        let found: [(UUID, String)] = try tx.rows(
            """
            select partner_id, number from unnest(\(keys.map(\.partnerID)), \(keys.map(\.number))) as known(partner_id, number)
            join register_line l using (partner_id, number) where l.school_id is null
            """, as: UUID.self, String.self)
        return Set(found.map { StatementNumbers.Key(partnerID: $0.0, number: $0.1) })
    }

    /// Takes an unclear line from its school unless a statement has put it there, so that a guessed school does not get its payer.
    /// A known payment without a school gets this loading's.
    private func withdrawGuesses(_ brought: SQL, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update register_line l set school_id = null from (\(brought)) b
            where l.partner_id = b.partner_id and l.number = b.number and b.paid_id is null
                and not exists (select from meals_account m where m.number = l.account_number)
                and not exists (select from register_decision d where d.partner_id = l.partner_id and d.number = l.number)
                and not exists (
                    select from statement_payment s where s.partner_id = l.partner_id and s.number = l.number
                        and coalesce(s.school_id, s.caterer_id) is not null)
            """)
        try tx.execute(
            """
            update statement_payment s set school_id = b.receiver_id
            from (\(brought)) b join register_line l on l.partner_id = b.partner_id and l.number = b.number
            where s.partner_id = b.partner_id and s.number = b.number and b.paid_id is null
                and l.school_id is null and s.school_id is null and s.caterer_id is null
            """)
    }

    /// Sets aside the new lines that bring a desk's cash. The operator's statement concerns the schools that get its lines.
    private func claimDeposits(among added: Set<StatementNumbers.Key>, in tx: borrowing Transaction, at now: Date) throws {
        guard !added.isEmpty else { return }
        if bringer.school == nil { try TendRegisters.placeLines(in: tx) }
        let keys: [StatementNumbers.Key] = Array(added)
        let schools: [UUID] = try tx.rows(
            """
            select distinct l.school_id
            from unnest(\(keys.map(\.partnerID)), \(keys.map(\.number))) as new(partner_id, number)
            join register_line l using (partner_id, number)
            where exists (select from cash_deposit c where c.school_id = l.school_id and c.amount = l.amount and c.cancelled_at is null)
            """, as: UUID.self)
        for school in schools { try CashDeposit.claimLines(at: school, in: tx, at: now) { _, line in added.contains(line) } }
    }

    /// Sets the acquirer's transfer aside, unless it names somebody's account.
    private func setAside(_ key: StatementNumbers.Key, in tx: borrowing Transaction, at now: Date) throws {
        if bringer.school == nil { try TendRegisters.placeLines(in: tx) }
        try tx.execute(
            """
            insert into register_decision (partner_id, number, day, account_number, amount, school_id, outcome, is_of_acquirer, decided_at)
            select l.partner_id, l.number, l.day, l.account_number, l.amount, l.school_id, 'notOurs', true, \(now)
            from register_line l
            where l.partner_id = \(key.partnerID) and l.number = \(key.number) and l.school_id is not null
                and not exists (select from meals_account m where m.number = l.account_number)
            on conflict do nothing
            """)
    }

    private func remember(_ brought: SQL, in tx: borrowing Transaction, at now: Date) throws -> Set<StatementNumbers.Key> {
        let added: [(UUID, String)] = try tx.rows(
            """
            insert into statement_payment (partner_id, number, document, day, dated, account_number, amount, school_id,
                person_id, payer_digest, purpose_digest, brought_at, payee_account, payee_inn, payer_number)
            select b.partner_id, b.number, right('000000' || b.number, 6), b.day, b.dated, b.account, b.amount,
                b.receiver_id, (select m.person_id from meals_account m where m.id = b.paid_id), b.payer_digest,
                b.purpose_digest, \(now), b.payee_account, b.payee_inn, b.payer_number
            from (\(brought)) b
            on conflict do nothing
            returning partner_id, number
            """, as: UUID.self, String.self)
        return Set(added.map { StatementNumbers.Key(partnerID: $0.0, number: $0.1) })
    }

    /// A line stays with the school that has it, unless that school has disowned it or the account is the bringer's.
    /// What a caterer's accountant has decided stays with her.
    private func list(_ brought: SQL, in tx: borrowing Transaction, at now: Date) throws {
        // What another partner has paid in is none of this one's, and must not open a day of the other's to compare.
        let listed: SQL = "select * from (\(brought)) b where b.partner_id = \(partner.id) or b.paid_id is null"
        try tx.execute(
            """
            insert into register_day (partner_id, day, file, imported_at)
            select distinct b.partner_id, b.day, \(file)::text, \(now)::timestamptz from (\(listed)) b
            on conflict (partner_id, day) do update set file = excluded.file, imported_at = excluded.imported_at
            where excluded.partner_id = \(partner.id)
            """)
        try tx.execute(
            """
            with b as (\(listed)), of_caterer as (
                select partner_id, number from b
                join register_decision d using (partner_id, number) join statement_payment s using (partner_id, number)
                where d.school_id = s.caterer_id
            ), disowned as (
                delete from register_decision d using b
                where d.partner_id = b.partner_id and d.number = b.number and d.outcome = 'notOurs'
                    and d.school_id <> b.school_id and not d.is_of_acquirer and d.order_id is null and d.deposit_id is null
                    and (d.partner_id, d.number) not in (select * from of_caterer)
                returning d.partner_id, d.number
            )
            insert into register_line (partner_id, day, number, account_number, amount, school_id)
            select b.partner_id, coalesce(l.day, b.day), b.number,
                coalesce(nullif(b.account, ''), b.paid_account, l.account_number, ''), b.amount,
                case when (b.partner_id, b.number) in (select * from of_caterer) then coalesce(l.school_id, b.school_id)
                    when b.is_of_account or (b.partner_id, b.number) in (select * from disowned) then b.school_id
                    else coalesce(l.school_id, b.school_id) end
            from b left join register_line l on l.partner_id = b.partner_id and l.number = b.number
            on conflict (partner_id, number) do update
            set account_number = excluded.account_number, amount = excluded.amount, school_id = excluded.school_id
            """)
    }

    /// Only a payment that waits has its payer, his INN and its purpose stored.
    private func keepWords(_ brought: SQL, in tx: borrowing Transaction, at now: Date) throws {
        try tx.execute(
            """
            update statement_payment s
            set payer = b.payer, purpose = b.purpose, payer_inn = b.payer_inn, words_until = \(now + PayerWords.longestLife)
            from (\(brought)) b
            where s.partner_id = b.partner_id and s.number = b.number and b.paid_id is null
                and not exists (
                    select from register_decision d where d.partner_id = s.partner_id and d.number = s.number)
            """)
    }
}
