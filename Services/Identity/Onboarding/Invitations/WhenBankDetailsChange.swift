import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Ledger has said where banks send money for a school's accounts: sheets printed from now on have a payment code (AC-04).
struct WhenBankDetailsChange {
    static func hearing(_ letters: AccessLetters) -> Hearing {
        Hearing(
            queue: "identity.bank-details",
            [
                .each(BankDetailsChanged.self) { received, transaction, _ in
                    try BankDetailsChange(received.event, version: received.version, now: Date(), in: transaction)?.tell(letters, in: transaction)
                    try WhenBankDetailsChange(details: received.event, version: received.version, rule: VersionRule(for: [received]))
                        .react(in: transaction)
                }.needing(revision: 3),
                .each(SupplyAccountChanged.self) { received, transaction, _ in
                    try BankDetailsChange(received.event).tell(letters, in: transaction)
                },
            ])
    }

    let details: BankDetailsChanged
    /// With its owner's epoch.
    let version: Int64
    var rule: VersionRule = .newer

    func react(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into bank_details as known (school_id, version, payee, account, bank, bic, correspondent, inn, kpp, encoding, ended,
                kbk, oktmo)
            values (\(details.schoolID), \(version), \(details.payee), \(details.account), \(details.bank), \(details.bic),
                \(details.correspondent), \(details.inn), \(details.kpp),
                \(details.encoding ?? PaymentCode.Encoding.utf8.rawValue), \(details.ended), \(details.kbk), \(details.oktmo))
            on conflict (school_id) do update
            set version = excluded.version, payee = excluded.payee, account = excluded.account, bank = excluded.bank,
                bic = excluded.bic, correspondent = excluded.correspondent, inn = excluded.inn, kpp = excluded.kpp,
                encoding = excluded.encoding, ended = excluded.ended, kbk = excluded.kbk, oktmo = excluded.oktmo
            where excluded.version \(rule.comparison) known.version
            """)
    }
}

extension Transaction {
    /// What banks' apps read to pay onto the accounts of these children, by child (ГОСТ Р 56042); the account number alone says
    /// whose it is (D-05). Empty where the school's details are not known.
    func paymentCodes(of children: [UUID], school: UUID) throws -> [UUID: PaymentCode] {
        let numbers = try rows(
            "select person_id, account_number from pupil where person_id = any(\(children)) and not ended", as: UUID.self, String.self)
        let codes = try record(
            """
            select payee, account, bank, bic, correspondent, inn, kpp, encoding, kbk, oktmo from bank_details
            where school_id = \(school) and not ended
            """
        ) { row in
            var codes: [UUID: PaymentCode] = [:]
            for (child, number) in numbers {
                codes[child] = try PaymentCode(
                    payee: row["payee"], account: row["account"], bank: row["bank"], bic: row["bic"], correspondent: row["correspondent"],
                    inn: row["inn", as: String?.self], kpp: row["kpp", as: String?.self], purpose: "Питание, лицевой счёт \(number)",
                    personalAccount: number, encoding: PaymentCode.Encoding(rawValue: row["encoding"]) ?? .utf8,
                    kbk: row["kbk", as: String?.self], oktmo: row["oktmo", as: String?.self])
            }
            return codes
        }
        return codes ?? [:]
    }
}
