import Foundation
import Kernel
import Postgres

/// A line of a register or a statement as its school's accountant settles it.
struct ListedPayment: Sendable, Equatable {
    /// What a person decided about a payment that could not be credited as it was written.
    enum Outcome: String, Sendable {
        case assigned, returned, notOurs
    }

    let school: UUID
    let partnerID: UUID
    let partnerName: String
    let partnerTitle: String
    /// The number under which it is stored.
    let number: String
    /// The number as its payer or partner knows it.
    let shownNumber: String
    let day: Day
    /// The account as it was written; empty where none was.
    let account: String
    let amount: Money
    let words: PayerWords
    let payerDigest: String
    /// The account that has got the money.
    let paidAccount: String?
    let outcome: Outcome?
    /// The number of the order by which it was returned.
    let paper: String?
    /// Whether it waits while its account has got the same sum for the same day from another source. Registers and
    /// statements number one payment differently, so only a person can tell whether it is the same money.
    let hasTwin: Bool

    var waits: Bool { paidAccount == nil && outcome == nil }

    /// Joins a line `l` to its decision `d`. A register that says another day or sum speaks of another payment.
    static let decision: SQL = """
        left join register_decision d
            on d.partner_id = l.partner_id and d.number = l.number and d.day = l.day and d.amount = l.amount
        """

    /// Returns a school's payments that wait, oldest first.
    static func waiting(at school: UUID, in tx: borrowing Transaction) throws -> [ListedPayment] {
        try all(at: school, "p.number is null and d.number is null order by l.day, l.number", in: tx)
    }

    /// Returns the payments that a school has decided about since a moment, the latest first.
    static func decided(at school: UUID, since: Date, in tx: borrowing Transaction) throws -> [ListedPayment] {
        try all(at: school, "d.school_id = \(school) and d.decided_at >= \(since) order by d.decided_at desc", in: tx)
    }

    /// Returns one payment; nil if it is not this school's.
    static func one(
        _ number: String, of partner: String, at school: UUID, in tx: borrowing Transaction
    ) throws -> ListedPayment? {
        try all(at: school, "partner.name = \(partner) and l.number = \(number)", in: tx).first
    }

    private static func all(at school: UUID, _ condition: SQL, in tx: borrowing Transaction) throws -> [ListedPayment] {
        try tx.records(
            """
            select l.school_id, l.partner_id, partner.name, partner.title, l.number, l.day, l.account_number, l.amount,
                case when s.number is not null and length(l.number) = 20 then s.document::integer::text
                    else l.number end as shown_number,
                coalesce(s.payer, '') as payer, coalesce(s.purpose, '') as purpose,
                coalesce(s.payer_digest, '') as payer_digest, p.account_number as paid_account, d.outcome, d.paper,
                p.number is null and exists (
                    select from partner_payment t
                    left join statement_payment ts on ts.partner_id = t.partner_id and ts.number = t.number
                    where t.account_number = l.account_number and t.partner_day = l.day and t.amount = l.amount
                        and case when ts.number is null then t.partner_id <> l.partner_id else s.number is null end
                        and not exists (
                            select from partner_cancel c where c.partner_id = t.partner_id and c.number = t.number)
                ) as has_twin
            from register_line l
            join partner on partner.id = l.partner_id
            left join partner_payment p on p.partner_id = l.partner_id and p.number = l.number
            left join statement_payment s on s.partner_id = l.partner_id and s.number = l.number and s.amount = l.amount
            \(decision)
            where l.school_id = \(school) and \(condition)
            """, as: ListedPayment.self)
    }
}

extension ListedPayment: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            school: row["school_id"], partnerID: row["partner_id"], partnerName: row["name"],
            partnerTitle: row["title"], number: row["number"], shownNumber: row["shown_number"], day: row["day"],
            account: row["account_number"], amount: row["amount"],
            words: PayerWords(payer: row["payer"], purpose: row["purpose"]), payerDigest: row["payer_digest"],
            paidAccount: row["paid_account"], outcome: row["outcome", as: String?.self].flatMap(Outcome.init),
            paper: row["paper"], hasTwin: row["has_twin"])
    }
}
