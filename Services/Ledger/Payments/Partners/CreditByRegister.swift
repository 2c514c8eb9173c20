import Foundation
import Kernel
import Messaging
import Postgres

/// A payment of a register that never came: it is put on the account by the register's word, under the partner's own number,
/// so that it comes once even when the partner asks for it later (AC-03, AC-04).
struct CreditByRegister {
    let partner: String
    let number: String
    let schoolID: UUID

    /// - Throws: ``PartnerRefusal``; `paymentNotFound` when no such line with an account of the school's waits there,
    ///   and `DecidePayment.Refusal` when somebody has decided otherwise about it, or has to.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws -> PartnerAnswer.Credited {
        try transaction.lockRegisters()
        guard let payment = try ListedPayment.one(number, of: partner, at: schoolID, in: transaction),
            try transaction.payable([payment.account], at: schoolID).contains(payment.account)
        else { throw PartnerRefusal.paymentNotFound }
        guard payment.outcome == nil || payment.paidAccount == payment.account else {
            throw DecidePayment.Refusal.settledAlready
        }
        guard !payment.hasTwin, !payment.hasDoubtfulFormerNumber, payment.excess == nil else { throw DecidePayment.Refusal.maybeCredited }
        if payment.isByFormerNumber, payment.waits {
            // The line names another number than the payment gets, which would otherwise stand as a difference with the bank.
            try transaction.execute(
                """
                insert into register_decision (partner_id, number, day, account_number, amount, school_id, outcome, decided_at)
                values (\(payment.partnerID), \(number), \(payment.day), \(payment.account), \(payment.amount), \(schoolID),
                    'assigned', \(now))
                on conflict (partner_id, number) do update
                set day = excluded.day, amount = excluded.amount, outcome = excluded.outcome, decided_by = null,
                    decided_at = excluded.decided_at
                """)
        }
        return try transaction.credit(payment, to: payment.account, isDecided: false, outbox, at: now)
    }

    /// Credits one of many. One that was settled meanwhile is passed over, and one that cannot be credited waits on.
    ///
    /// - Returns: whether this call has credited it.
    func runUnlessRefused(in database: Database, _ outbox: Outbox, at now: Date) async throws -> Bool {
        do {
            return try await !database.transaction { try run(in: $0, outbox, at: now) }.isRepeat
        } catch where error is PartnerRefusal || error is DecidePayment.Refusal {
            return false
        }
    }
}

extension Transaction {
    /// Posts a listed payment under its partner and number. Its payer's words go at once,
    /// unless a person has decided by them.
    func credit(
        _ payment: ListedPayment, to account: String, part: Money? = nil, isDecided: Bool, _ outbox: Outbox, at now: Date
    ) throws -> PartnerAnswer.Credited {
        guard let partner = try anyPartner(named: payment.partnerName) else { throw PartnerRefusal.paymentNotFound }
        // A payment of a caterer's statement lies with the holder of the school that credits it. The posting's trigger reads this.
        try execute(
            """
            update statement_payment set school_id = \(payment.school)
            where partner_id = \(partner.id) and number = \(payment.number) and caterer_id is not null and school_id is null
            """)
        // The money is there already, however little or much it is.
        let credited = try TakePartnerPayment(
            partner: partner.taking(atLeast: Money(kopecks: 1), atMost: payment.amount),
            payment: PartnerPay(
                number: payment.number, account: account, amount: payment.amount,
                dated: payment.day.description, day: payment.day),
            isDecided: isDecided, part: part
        ).run(in: self, outbox, at: now)
        guard !credited.isRepeat else { return credited }
        let erasing: SQL = isDecided ? "" : ", payer = null, purpose = null, words_until = null"
        try execute(
            """
            update statement_payment
            set person_id = (select person_id from meals_account where number = \(account)) \(erasing)
            where partner_id = \(partner.id) and number = \(payment.number)
            """)
        return credited
    }
}

/// How much both sides count for a partner's day.
struct RegisterDay: Equatable, Sendable {
    let partner: String
    let day: Day
    let file: String
    let ours: Money
    let ourCount: Int
    let theirs: Money
    let theirCount: Int

    var isEven: Bool { ours == theirs && ourCount == theirCount }

    /// SQL that tells whether a `register_day d` has these schools' lines or payments, or was entered by them.
    /// An empty day that the operator has loaded concerns every school that its partner serves.
    static func concerns(_ schools: [UUID]) -> SQL {
        let lines: SQL = "select from register_line x where x.partner_id = d.partner_id"
        return """
            (exists (\(lines) and x.day = d.day and x.school_id = any(\(schools)))
                or exists (
                    select from partner_payment x join meals_account own on own.id = x.account_id
                    where x.partner_id = d.partner_id and x.partner_day = d.day and own.school_id = any(\(schools)))
                or d.school_id = any(\(schools))
                or d.school_id is null and not exists (\(lines) and x.day = d.day)
                    and exists (\(lines) and x.school_id = any(\(schools))))
            """
    }
}

extension RegisterDay: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            partner: row["title"], day: row["day"], file: row["file"], ours: row["our_sum"], ourCount: row["our_count"],
            theirs: row["their_sum"], theirCount: row["their_count"])
    }
}

extension Transaction {
    /// The latest days of registers, newest first, both sides counted for these schools;
    /// what they have set aside counts on neither.
    func registerDays(schools: [UUID]) throws -> [RegisterDay] {
        try records(
            """
            select partner.title, d.day, d.file, ours.sum as our_sum, ours.count as our_count, theirs.sum as their_sum,
                theirs.count as their_count
            from register_day d
            join partner on partner.id = d.partner_id
            cross join lateral (
                select coalesce(sum(p.amount), 0)::bigint as sum, count(*) as count
                from partner_payment p join meals_account m on m.id = p.account_id
                left join register_line l on l.partner_id = p.partner_id and l.number = p.number
                where p.partner_id = d.partner_id and p.partner_day = d.day
                    and coalesce(l.school_id, m.school_id) = any(\(schools))
                    and not exists (select from partner_cancel c where c.partner_id = p.partner_id and c.number = p.number)
            ) ours
            cross join lateral (
                select coalesce(sum(l.amount), 0)::bigint as sum, count(*) as count
                from register_line l
                where l.partner_id = d.partner_id and l.day = d.day and l.school_id = any(\(schools)) and not exists (
                    select from register_decision a
                    where (a.partner_id, a.number, a.day, a.amount) = (l.partner_id, l.number, l.day, l.amount)
                        and a.outcome <> 'assigned')
            ) theirs
            where (partner.school_id is null or partner.school_id = any(\(schools)))
                and \(RegisterDay.concerns(schools))
            order by d.day desc, partner.name limit 31
            """, as: RegisterDay.self)
    }

    /// Payments of registers that never came, name an account and are not set aside, of all schools.
    func creditableByRegister(of partner: Partner) throws -> [(number: String, schoolID: UUID)] {
        try records(
            """
            select l.number, l.school_id
            from register_line l join meals_account m on m.number = l.account_number
            \(ListedPayment.decision)
            left join partner_payment p on p.partner_id = l.partner_id and p.number = l.number
            where l.partner_id = \(partner.id) and p.number is null and d.number is null and l.school_id is not null
            order by l.day, l.number
            """
        ) { row in
            try (number: row["number"], schoolID: row["school_id"])
        }
    }

    /// Whether a register names pupils who were never at these schools, or would replace another school's lines.
    func speaksOfOthers(_ register: PartnerRegister, of partner: Partner, days: [Day], than schools: [UUID]) throws -> Bool {
        try lockRegisters()
        let lines = try register.numbered(of: partner, replacing: days, in: self)
        let reached = try RegisterBringer(desks: schools).owners(of: lines.map(\.account), in: self)
        return try first(
            """
            select exists (
                    select from meals_account where number = any(\(lines.map(\.account).filter { reached[$0] == nil })))
                or exists (
                    select from register_line l left join meals_account m on m.number = l.account_number
                    where l.partner_id = \(partner.id)
                        and (l.day = any(\(days)) or l.number = any(\(lines.map(\.number))))
                        and coalesce(l.school_id, m.school_id) <> all(\(schools)))
            """, as: Bool.self) ?? false
    }
}
