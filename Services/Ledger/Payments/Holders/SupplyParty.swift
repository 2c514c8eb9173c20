import Foundation
import Kernel
import Postgres

/// A side of the contract for meals, as acts and payment orders name it.
struct SupplyParty: Codable, Sendable, Equatable {
    enum Side: String, Codable, CaseIterable, Sendable {
        case supplier, payer
    }

    let side: Side
    let details: BankParty
    /// Who signs for the supplier. Like `contract` and `vatPercent`, it is not used for the payer.
    var signer = ""
    /// The contract's number and date: «№ 12 от 28.08.2026».
    var contract = ""
    /// The VAT rate included in the prices; nil without VAT.
    var vatPercent: Int?
    /// The payer's budget classification codes (КБК), by the raw value of a source of money or by `compensationKey`.
    var expenseCodes: [String: String] = [:]
    /// The code of the payer's orders for meal compensation; nil where it has chosen none.
    var incomeCode: IncomeCode?

    static let compensationKey = "compensation"

    /// The contract for a line that has no label: a bare number gets its sign.
    var contractTitle: String { contract.first?.isNumber == true ? "№ \(contract)" : contract }

    /// The details that decide whose account a bank credits or debits.
    var destination: [String] { [details.name, details.inn, details.account, details.bic, details.correspondent] }

    /// The VAT that a sum includes, to the nearest kopeck.
    func vat(in sum: Money) -> Money? {
        vatPercent.map { IncludedVAT.amount(in: sum, percent: $0) }
    }
}

extension SupplyParty: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            side: Side(rawValue: row["side"]) ?? .supplier, details: BankParty(row: row), signer: row["signer"],
            contract: row["contract"], vatPercent: row["vat_percent"],
            expenseCodes: row["expense_codes", as: JSON<[String: String]>.self].value,
            incomeCode: row["income_code", as: Int?.self].flatMap(IncomeCode.init(rawValue:)))
    }
}

extension Transaction {
    /// - Parameter contract: the contract whose supplier this is; nil for the payer.
    func save(_ party: SupplyParty, of school: UUID, contract: UUID? = nil, by person: UUID, at now: Date) throws {
        let details: BankParty = party.details
        try execute(
            """
            insert into supply_party (school_id, side, name, inn, kpp, account, bank, city, bic, correspondent,
                kbk, oktmo, signer, contract, vat_percent, expense_codes, changed_by, changed_at, contract_id, income_code)
            values (\(school), \(party.side.rawValue), \(details.name), \(details.inn), \(details.kpp),
                \(details.account), \(details.bank), \(details.city), \(details.bic), \(details.correspondent),
                \(details.kbk), \(details.oktmo), \(party.signer), \(party.contract), \(party.vatPercent),
                \(JSON(party.expenseCodes)), \(person), \(now), \(contract), \(party.incomeCode?.rawValue))
            """)
    }
}
