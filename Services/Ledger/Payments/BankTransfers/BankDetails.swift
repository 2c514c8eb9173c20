import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Where a bank sends money for a school's accounts.
struct BankDetails: Equatable, Sendable {
    let payee: String
    let account: String
    let bank: String
    let bic: String
    /// `0` where there is none.
    let correspondent: String
    let inn: String?
    let kpp: String?
    /// Of the payment codes.
    var encoding = PaymentCode.Encoding.utf8
    /// The budget classification code (КБК) of a payee at the Treasury, which goes with his municipality's code (ОКТМО).
    var kbk: String?
    var oktmo: String?

    /// Whether the account is at the Treasury and lacks the codes without which banks do not pay to it.
    var lacksTreasuryCodes: Bool { CheckDigits.isAtTreasury(account) && (kbk == nil || oktmo == nil) }

    /// Which numbers have a wrong check digit, a sentence each. Accounts at the Treasury are not checked.
    var doubts: [String] {
        var unfit: [String] = []
        if !CheckDigits.isAccount(account, at: bic) { unfit.append("account \(account)") }
        if correspondent != "0", !account.hasPrefix("0"), !CheckDigits.isCorrespondent(correspondent, of: bic) {
            unfit.append("correspondent account \(correspondent)")
        }
        var doubts: [String] = unfit.map {
            "the \($0) does not fit BIC \(bic) by its check digit, and banks will refuse payments to it. Check both."
        }
        if let inn, !CheckDigits.isINN(inn) { doubts.append("the check digit of INN \(inn) does not fit: one of its digits is mistyped.") }
        return doubts
    }

    /// What a bank's app reads for one child's account (ГОСТ Р 56042); the account number alone says whose it is (D-05).
    func code(for accountNumber: String, sum: Money? = nil) throws(PaymentCode.Refused) -> PaymentCode {
        try PaymentCode(
            payee: payee, account: account, bank: bank, bic: bic, correspondent: correspondent, inn: inn, kpp: kpp,
            purpose: "Питание, лицевой счёт \(accountNumber)", personalAccount: accountNumber, sum: sum, encoding: encoding,
            kbk: kbk, oktmo: oktmo)
    }
}

extension BankDetails: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            payee: row["payee"], account: row["account"], bank: row["bank"], bic: row["bic"], correspondent: row["correspondent"],
            inn: row["inn"], kpp: row["kpp"], encoding: PaymentCode.Encoding(rawValue: row["encoding"]) ?? .utf8, kbk: row["kbk"],
            oktmo: row["oktmo"])
    }
}

extension Transaction {
    /// A school's details; nil while it has told none.
    func bankDetails(of schoolID: UUID) throws -> BankDetails? {
        try record(
            """
            select payee, account, bank, bic, correspondent, inn, kpp, encoding, kbk, oktmo from bank_details
            where school_id = \(schoolID)
            """,
            as: BankDetails.self)
    }

    /// Keeps a school's details and tells the others.
    func set(_ details: BankDetails, of schoolID: UUID, by: UUID? = nil, _ outbox: Outbox, at now: Date) throws {
        try execute(
            """
            insert into bank_details (school_id, payee, account, bank, bic, correspondent, inn, kpp, encoding, changed_at, kbk, oktmo)
            values (\(schoolID), \(details.payee), \(details.account), \(details.bank), \(details.bic),
                \(details.correspondent), \(details.inn), \(details.kpp), \(details.encoding.rawValue), \(now),
                \(details.kbk), \(details.oktmo))
            on conflict (school_id) do update
            set payee = excluded.payee, account = excluded.account, bank = excluded.bank, bic = excluded.bic,
                correspondent = excluded.correspondent, inn = excluded.inn, kpp = excluded.kpp, encoding = excluded.encoding,
                kbk = excluded.kbk, oktmo = excluded.oktmo, changed_at = excluded.changed_at, version = bank_details.version + 1
            """)
        for var changed in try bankDetails("school_id = \(schoolID)") {
            changed.changedBy = by
            try outbox.publish(changed, in: self)
        }
    }

    /// As the others hear of them, in the order of schools, for republishing.
    func bankDetails(_ page: KeysetPage) throws -> [BankDetailsChanged] {
        try bankDetails(page.rows(by: "school_id"))
    }

    private func bankDetails(_ condition: SQL) throws -> [BankDetailsChanged] {
        try records(
            """
            select school_id, version, payee, account, bank, bic, correspondent, inn, kpp, encoding, kbk, oktmo
            from bank_details where \(condition)
            """
        ) { row in
            try BankDetailsChanged(
                schoolID: row["school_id"], version: row["version"], payee: row["payee"], account: row["account"], bank: row["bank"],
                bic: row["bic"], correspondent: row["correspondent"], inn: row["inn"], kpp: row["kpp"], encoding: row["encoding"],
                kbk: row["kbk"], oktmo: row["oktmo"])
        }
    }
}

/// A payment code as a page shows it: the drawing, and the same in words.
struct TransferCode: Encodable, Sendable, Equatable {
    struct Line: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    /// What the code says.
    let text: String
    let side: Int
    let path: String
    let lines: [Line]

    init(_ details: BankDetails, account: Account, sum: Money?, for visit: Visit) throws {
        let code = try details.code(for: account.number, sum: sum)
        let drawing = try QRCode(code)
        text = code.text
        side = drawing.side
        path = drawing.path
        var lines = [
            Line(name: visit.tr("Payee"), value: details.payee), Line(name: visit.tr("Payee's account"), value: details.account),
            Line(name: visit.tr("Bank"), value: details.bank), Line(name: visit.tr("BIC"), value: details.bic),
        ]
        if details.correspondent != "0" { lines.append(Line(name: visit.tr("Correspondent account"), value: details.correspondent)) }
        if let inn = details.inn { lines.append(Line(name: visit.tr("INN"), value: inn)) }
        if let kpp = details.kpp { lines.append(Line(name: visit.tr("KPP"), value: kpp)) }
        if let kbk = details.kbk { lines.append(Line(name: visit.tr("KBK"), value: kbk)) }
        if let oktmo = details.oktmo { lines.append(Line(name: visit.tr("OKTMO"), value: oktmo)) }
        lines.append(Line(name: visit.tr("Personal account"), value: account.number.spacedNumber))
        self.lines = lines
    }
}
