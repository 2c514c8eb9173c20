import Events
import Foundation
import Kernel
import Postgres

/// A guardian or a cashier says that a charge was a mistake (AC-12). Nothing moves until the staff have confirmed it.
///
/// The id is made by the form before it is sent, so a form sent twice asks once. The request goes to the school that was paid,
/// whose supplier or provider gives the money back, even if the pupil has changed school since.
struct AskRefund {
    let id: UUID
    let chargeID: UUID
    let child: UUID
    /// Nil gives back all that is left of the lines.
    let amount: Money?
    let reason: String
    let by: UUID
    /// The indexes of the charge's lines that it names.
    var lines: Set<Int> = []
    /// The accountant's decision that asks for it together with others.
    var group: UUID?

    static let longestReason = 300

    /// The SQL value of the school that decides about a charge `k` of an account `m`.
    static let decidingSchool: SQL = """
        coalesce((
            select a.school_id from leg l join account a on a.id = l.account_id
            where l.movement_id = k.id and a.kind in ('supplier', 'provider') limit 1), m.school_id)
        """

    /// - Throws: `RefundRefused`.
    func run(in transaction: borrowing Transaction, at now: Date) throws {
        guard !reason.isEmpty, reason.count <= Self.longestReason else { throw RefundRefused.noReason }
        guard amount.map({ $0 > .zero }) ?? !lines.isEmpty else { throw RefundRefused.notAnAmount }
        let accountID = Account.id(of: child)
        _ = try transaction.lock(accounts: [accountID])
        if let (charge, sum, who, words) = try transaction.first(
            "select charge_id, amount, asked_by, reason from refund_request where id = \(id)",
            as: UUID.self, Money.self, UUID.self, String.self)
        {
            let named = try transaction.first("select lines from refund_request where id = \(id)", as: JSON<[RefundedLine]>?.self)
            let isOfLines = Set(named??.value.map(\.line) ?? []) == lines
            guard charge == chargeID, sum == amount ?? sum, isOfLines, who == by, words == reason else {
                throw RefundRefused.repeatedWithOtherContents
            }
            return
        }
        guard
            let (left, school) = try transaction.first(
                """
                select k.amount - k.refunded, \(Self.decidingSchool)
                from charge k join meals_account m on m.id = k.account_id
                where k.id = \(chargeID) and k.account_id = \(accountID) and k.state = 'posted'
                """, as: Money.self, UUID.self)
        else { throw RefundRefused.noCharge }
        guard try !transaction.isOfContract(charge: chargeID) else { throw RefundRefused.ofContract }
        guard try !transaction.isOfTrip(charge: chargeID) else { throw RefundRefused.ofTrip }
        let standing = try StandingCharge.all(lines.isEmpty ? [] : [chargeID], in: transaction).first
        let named = try standing?.refunded(amount, of: lines)
        let amount = named?.map(\.amount).total ?? amount ?? .zero
        guard amount <= left else { throw RefundRefused.tooMuch(left) }
        guard try !transaction.isPosted(id) else { throw RefundRefused.repeatedWithOtherContents }
        guard
            try transaction.execute(
                """
                insert into refund_request (id, charge_id, account_id, school_id, amount, reason, asked_by, asked_at, lines, group_id)
                values (\(id), \(chargeID), \(accountID), \(school), \(amount), \(reason), \(by), \(now), \(named.map { JSON($0) }),
                    \(group))
                on conflict (charge_id) where state = 'asked' do nothing
                """) == 1
        else { throw RefundRefused.waitsAlready }
    }
}
