import Events
import Foundation
import Kernel
import Postgres

/// The money of a contract that a certificate pays: what the family has agreed to, and what Ledger has answered (CE-7 to CE-10).
struct ContractFunding: Sendable, Equatable {
    /// The most that the family has agreed to pay.
    let agreedPart: Money
    /// Who agreed; nil where nobody was asked.
    let guardianID: UUID?
    /// Of a contract that ran before certificates paid: the first day that is paid for.
    let chargedFrom: Day?
    let undelivered: [UndeliveredShare]
    /// Ledger's last word, with the price, both parts and the months; nil until it has answered.
    let answer: FundingChanged?
    /// Whether that word answers the latest request. If not, a yes, an end or a share is still on its way.
    let isAnswered: Bool
    /// Whether Ledger has ever reserved money for it.
    let wasReserved: Bool

    /// No parents' part of such a contract is taken from the child's account.
    var isInherited: Bool { chargedFrom != nil }

    /// How much of a month the organisation has not delivered, in percent.
    func undelivered(in month: Day) -> Int { undelivered.first { $0.month == month }?.percent ?? 0 }

    /// The columns that ``init(joinedIn:)`` reads, of a table that the statement calls `f`.
    static let columns: SQL = """
        f.agreed_part, f.guardian_id, f.charged_from, f.undelivered, f.answer, f.answered_version >= f.version as is_answered,
        f.reserved is not null as was_reserved
        """
}

extension ContractFunding {
    /// Nil where the outer join has found no row.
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
    /// The parent has said neither yes nor no to a greater part in time.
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
