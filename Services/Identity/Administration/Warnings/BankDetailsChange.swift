import Events
import Foundation
import Kernel
import Postgres
import Web

/// A change of a school's bank details: a line in its log, and a letter to its directors.
struct BankDetailsChange: Sendable {
    /// The raw value stands in the log, and is shown through the catalogue.
    enum Account: String, CaseIterable, Sendable {
        case supplier = "account of the supplier"
        case payer = "account that pays the supplier"
        case topUps = "account for parents' payments"
        case shop = "shop for online payments"
    }

    /// The URL of the audit log, filtered to changes of bank details.
    static let logAddress = Routes.address("/identity/audit", query: ["kind": AuditKind.bankDetails.rawValue])

    let id: UUID
    let school: UUID
    let account: Account
    /// The last digits of the account number.
    let ending: String
    /// Who made the change; nil for the operator at the command line.
    let by: UUID?
    let at: Date

    func tell(_ letters: AccessLetters, in transaction: borrowing Transaction) throws {
        guard let name = try transaction.first("select name from school where id = \(school)", as: String.self) else { return }
        try Audit.note(
            .bankDetailsChanged, by: by, school: school, detail: [account.rawValue: "…" + ending], at: at, id: id, in: transaction)
        let directors = try transaction.rows(
            "select person_id from role_held where school_id = \(school) and role = \(Role.director.rawValue) and not ended", as: UUID.self)
        try StaffWarning(kind: .bankDetails, occasion: id.text, about: name, link: Self.logAddress, at: at)
            .send(to: directors, letters, in: transaction)
    }
}

extension BankDetailsChange {
    init(_ event: SupplyAccountChanged) {
        let account: Account = event.isShop == true ? .shop : event.isSupplier ? .supplier : .payer
        self.init(
            id: event.changeID, school: event.schoolID, account: account, ending: event.accountEnding,
            by: event.changedBy, at: event.at)
    }

    /// Creates the change if the details replace different stored ones, or are the first that somebody entered on a
    /// page; other first-seen details may be a mere republication.
    init?(_ details: BankDetailsChanged, version: Int64, now: Date, in transaction: borrowing Transaction) throws {
        let differs = try transaction.first(
            """
            select version < \(version) and (payee, inn, account, bic, correspondent)
                is distinct from (\(details.payee), \(details.inn), \(details.account), \(details.bic), \(details.correspondent))
            from bank_details where school_id = \(details.schoolID)
            """, as: Bool.self)
        guard differs ?? (details.changedBy != nil) else { return nil }
        self.init(
            id: .v7(at: now), school: details.schoolID, account: .topUps, ending: String(details.account.suffix(4)),
            by: details.changedBy, at: now)
    }
}
