import Foundation
import Kernel
import Postgres
import Web

/// The notice on an organisation's first page that contracts end, or have ended, and are not prolonged (SE-14).
struct EndingContracts: Encodable, Sendable, Equatable {
    let count: Int
    let sentence: String
    /// The URL of the form that prolongs them all.
    let prolongation: String
    let button: String
    /// The URL of the list, where each can be prolonged alone.
    let contracts: String

    /// Returns the last days of the contracts that can be prolonged now.
    static func lastDays(
        at organisation: UUID, groups: [AppliedGroup], _ visit: Visit, in transaction: borrowing Transaction
    ) throws -> [Day] {
        let known: [UUID: AppliedGroup] = Dictionary(groups.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let near: [StudyContract] = try StudyContract.found(
            """
            c.organisation_id = \(organisation) and c.closed_on is null
                and c.ends_on between \(visit.today - StudyTerm.daysAfter) and \(visit.today + StudyTerm.daysBefore)
            """, in: transaction)
        return near.filter { contract in
            guard !contract.isProlonged, !contract.isSuspended, let group = known[contract.groupID] else { return false }
            return contract.term.prolonged(groupEnds: group.ends, on: group.today(at: visit.now)) != nil
        }.map(\.term.ends)
    }

    /// Fails when no contract ends.
    init?(lastDays: [Day], at organisation: UUID, _ visit: Visit) {
        guard let first = lastDays.min() else { return nil }
        let left: Int = visit.today.days(until: first)
        let day: String = visit.format.date(first)
        let when: String =
            switch left {
            case ..<0: visit.tr("Contracts ended on %@.", day)
            case 0: visit.tr("Contracts end today.")
            default: visit.tr("Contracts end on %@, %@.", day, visit.trn(left, "in %d day", "in %d days"))
            }
        count = lastDays.count
        sentence = when + " " + visit.tr("Not renewed yet: %@.", lastDays.count)
        prolongation = Routes.address("/journal/schools/{school}/study-contracts/prolongation", organisation)
        button = visit.trn(lastDays.count, "Prolong %d contract", "Prolong %d contracts")
        contracts = Routes.address("/journal/schools/{school}/study-contracts", organisation)
    }
}
