import Foundation
import Kernel
import Postgres

/// The bank details that a payer of certificates keeps for its orders to one organisation.
struct RegisterDetails: Sendable {
    enum Side: String, CaseIterable, Sendable {
        case organisation, payer
    }

    let payer: BankParty?
    let organisation: BankParty?

    init(of parties: RegisterParties, in transaction: borrowing Transaction) throws {
        payer = try Self.newest("register_id = \(parties.payer) and organisation_id is null", in: transaction)
        organisation = try Self.newest(parties.condition, in: transaction)
    }

    private static func newest(_ condition: SQL, in transaction: borrowing Transaction) throws -> BankParty? {
        try transaction.record(
            """
            select name, inn, kpp, account, bank, city, bic, correspondent, kbk, oktmo from register_party
            where \(condition) order by number desc limit 1
            """, as: BankParty.self)
    }

    static func save(
        _ party: BankParty, as side: Side, of parties: RegisterParties, by person: UUID, at now: Date,
        in transaction: borrowing Transaction
    ) throws {
        let organisation: UUID? = side == .organisation ? parties.organisation : nil
        try transaction.execute(
            """
            insert into register_party (register_id, organisation_id, name, inn, kpp, account, bank, city, bic,
                correspondent, kbk, oktmo, changed_by, changed_at)
            values (\(parties.payer), \(organisation), \(party.name), \(party.inn), \(party.kpp), \(party.account),
                \(party.bank), \(party.city), \(party.bic), \(party.correspondent), \(party.kbk), \(party.oktmo),
                \(person), \(now))
            """)
    }

    /// Returns the order of a payment; nil while a side's details are missing, and for what is returned or reversed.
    func order(of payment: RegisterAccount.Payment) -> PaymentOrder? {
        guard let payer, let organisation, payment.amount > .zero, payment.reversal == nil else { return nil }
        let what: String = payment.isAdvance ? "Аванс за услуги" : "Оплата услуг"
        let month: Substring = payment.month.first.dotted.dropFirst(3)
        return PaymentOrder(
            number: payment.number, day: payment.paidOn, amount: payment.amount, payer: payer, payee: organisation,
            subject: "\(what) дополнительного образования по сертификатам, реестр договоров за \(month)")
    }
}
