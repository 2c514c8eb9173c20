import Foundation
import Kernel
import Postgres

/// A side of the contract for meals, as acts and payment orders name it.
struct SupplyParty: Sendable, Equatable {
    enum Side: String, CaseIterable, Sendable {
        case supplier, payer
    }

    let side: Side
    let name: String
    let inn: String
    /// Empty for a sole trader.
    let kpp: String
    let account: String
    let bank: String
    let city: String
    let bic: String
    /// Empty for an account at the Bank of Russia.
    let correspondent: String
    /// The supplier's alone, as are `contract` and `vatPercent`.
    var signer: String = ""
    /// «№ 12 от 28.08.2026».
    var contract: String = ""
    /// Nil: without VAT.
    var vatPercent: Int?

    /// What decides whose account a bank credits or debits.
    var destination: [String] { [name, inn, account, bic, correspondent] }

    /// The VAT that a sum includes, to the nearest kopeck.
    func vat(in sum: Money) -> Money? {
        vatPercent.map { percent in
            let vat = Money(kopecks: ((sum.absolute * percent) + Money(kopecks: Int64(100 + percent) / 2)).kopecks / Int64(100 + percent))
            return sum < .zero ? -vat : vat
        }
    }
}

extension SupplyParty: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            side: Side(rawValue: row["side"]) ?? .supplier, name: row["name"], inn: row["inn"], kpp: row["kpp"], account: row["account"],
            bank: row["bank"], city: row["city"], bic: row["bic"], correspondent: row["correspondent"], signer: row["signer"],
            contract: row["contract"], vatPercent: row["vat_percent"])
    }
}

/// The check digits of taxpayers' numbers and of bank accounts.
enum CheckDigits {
    static func isINN(_ number: String) -> Bool {
        let digits = number.compactMap(\.wholeNumberValue)
        let weights = [3, 7, 2, 4, 10, 3, 5, 9, 4, 6, 8]
        func holds(at place: Int) -> Bool { sum(digits, weights.suffix(place)) % 11 % 10 == digits[place] }
        guard digits.contains(where: { $0 > 0 }) else { return false }
        return digits.count == 10 ? holds(at: 9) : digits.count == 12 && holds(at: 10) && holds(at: 11)
    }

    /// Whether an account can be at the bank of this BIC. An account at the Treasury begins with 0 and has no check digit.
    static func isAccount(_ account: String, at bic: String) -> Bool {
        account.hasPrefix("0") || hasKey(account, prefix: isBankOfRussia(bic) ? division(of: bic) : String(bic.suffix(3)))
    }

    static func isCorrespondent(_ account: String, of bic: String) -> Bool {
        hasKey(account, prefix: division(of: bic)) && (!account.hasPrefix("30101") || account.suffix(3) == bic.suffix(3))
    }

    /// Its divisions have no correspondent account.
    static func isBankOfRussia(_ bic: String) -> Bool { ["000", "001", "002"].contains(bic.suffix(3)) }

    private static func division(of bic: String) -> String { "0" + bic.dropFirst(4).prefix(2) }

    private static func hasKey(_ account: String, prefix: String) -> Bool {
        sum((prefix + account).compactMap(\.wholeNumberValue), (0..<23).map { [7, 1, 3][$0 % 3] }) % 10 == 0
    }

    private static func sum(_ digits: [Int], _ weights: some Sequence<Int>) -> Int { zip(digits, weights).reduce(0) { $0 + $1.0 * $1.1 } }
}

extension Transaction {
    /// The sides whose details a school has entered.
    ///
    /// - Parameter moment: as they stood then, if they were entered by then; nil for today's.
    func supplyParties(of school: UUID, at moment: Date? = nil) throws -> [SupplyParty.Side: SupplyParty] {
        let parties = try records(
            """
            select distinct on (side) side, name, inn, kpp, account, bank, city, bic, correspondent, signer, contract, vat_percent
            from supply_party where school_id = \(school) order by side, changed_at > \(moment)::timestamptz, number desc
            """, as: SupplyParty.self)
        return Dictionary(parties.map { ($0.side, $0) }, uniquingKeysWith: { $1 })
    }

    func save(_ party: SupplyParty, of school: UUID, by person: UUID, at now: Date) throws {
        try execute(
            """
            insert into supply_party
                (school_id, side, name, inn, kpp, account, bank, city, bic, correspondent, signer, contract, vat_percent, changed_by, changed_at)
            values (\(school), \(party.side.rawValue), \(party.name), \(party.inn), \(party.kpp), \(party.account), \(party.bank),
                \(party.city), \(party.bic), \(party.correspondent), \(party.signer), \(party.contract), \(party.vatPercent), \(person), \(now))
            """)
    }
}
