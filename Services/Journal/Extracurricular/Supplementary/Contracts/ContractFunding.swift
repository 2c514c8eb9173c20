import Events
import Foundation
import Kernel
import Postgres

/// A contract's funding by a certificate: what the family agreed to, and what Ledger answered (CE-7 to CE-10).
struct ContractFunding: Sendable, Equatable {
    /// The maximum that the family has agreed to pay.
    let agreedPart: Money
    /// The guardian who agreed; nil when no guardian was asked.
    let guardianID: UUID?
    /// The first day that the certificate pays for; set only if the contract predates payment by certificates.
    let chargedFrom: Day?
    let undelivered: [UndeliveredShare]
    /// Ledger's latest answer, with the price, both parts and the months; nil until it has answered.
    let answer: FundingChanged?
    /// Whether `answer` replies to the latest request; if not, a consent, an end or an undelivered share is pending.
    let isAnswered: Bool
    /// Whether Ledger has ever reserved money for it.
    let wasReserved: Bool

    /// Whether the contract predates payment by certificates; no parents' part is then taken from the account.
    var isInherited: Bool { chargedFrom != nil }

    /// How much of a month the organisation has not delivered, in percent.
    func undelivered(in month: Day) -> Int { undelivered.first { $0.month == month }?.percent ?? 0 }

    /// The SQL columns that ``init(joinedIn:)`` reads, from `contract_funding` aliased as `f`.
    static let columns: SQL = """
        f.agreed_part, f.guardian_id, f.charged_from, f.undelivered, f.answer, f.answered_version >= f.version as is_answered,
        f.reserved is not null as was_reserved
        """
}

extension ContractFunding {
    /// Reads the funding from a row with ``columns``; nil when the outer join found none.
    init?(joinedIn row: DatabaseRow) throws {
        guard let agreed = try row["agreed_part", as: Money?.self] else { return nil }
        try self.init(
            agreedPart: agreed, guardianID: row["guardian_id"], chargedFrom: row["charged_from"],
            undelivered: row["undelivered", as: JSON<[UndeliveredShare]>.self].value,
            answer: row["answer", as: JSON<FundingChanged>?.self]?.value, isAnswered: row["is_answered"], wasReserved: row["was_reserved"])
    }
}

/// Why a contract was closed although no person closed it.
enum ContractFailure: String, Sendable, CaseIterable {
    /// Ledger's refusals.
    case notActive, noNominal, cap, noDays
    /// The parent did not answer in time the request to pay a greater part.
    case unanswered
    /// The pupil has left his school, and with it all his groups.
    case pupilLeft

    /// Whether Ledger has refused.
    var isLedgers: Bool { self != .unanswered && self != .pupilLeft }

    init(_ refusal: FundingRefusal?) {
        switch refusal {
        case .notActive: self = .notActive
        case .noNominal: self = .noNominal
        case .cap: self = .cap
        case .noDays, nil: self = .noDays
        }
    }
}
