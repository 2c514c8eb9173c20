import Events
import Foundation
import JournalCore
import Kernel
import Postgres

/// Ends a contract before its last day, together with the contracts that prolong it.
/// The family or the organisation may end it, or it may fail.
struct CloseContract {
    private let id: UUID
    private var by: UUID?
    private var isByFamily = false
    private var reason: String?
    private var failure: ContractFailure?

    init(contract: StudyContract, by: UUID, isByFamily: Bool, reason: String? = nil) {
        (id, self.by, self.isByFamily, self.reason) = (contract.id, by, isByFamily, reason)
    }

    init(_ contract: UUID, because failure: ContractFailure) { (id, self.failure) = (contract, failure) }

    /// Closes the contract and returns its new state; nil when there was nothing left to end.
    @discardableResult
    func run(on today: Day, at now: Date, in transaction: borrowing Transaction) throws -> StudyTerm.State? {
        // Somebody else may have ended it while this one waited.
        guard let held = try StudyContract.locked(id, in: transaction) else { return nil }
        let end: StudyTerm.End? =
            if failure == .unanswered { held.term.isUnanswered(on: today) ? .refused : nil } else { held.term.end(on: today) }
        guard let end else { return nil }
        let lastOn = held.lastDay(ifEndedOn: today)
        let closed = try transaction.rows(
            """
            with recursive chain as (
                select id from study_contract where id = \(id)
                union all select later.id from study_contract later join chain on later.follows = chain.id)
            update study_contract c
            set closed_on = \(today), closed_as = case when c.id = \(id) then \(end.rawValue) else 'refused' end,
                last_on = case when c.id = \(id) then \(lastOn)::date end, closed_by = \(by), closed_by_family = \(isByFamily),
                closed_at = \(now), reason = \(reason), failure = \(failure?.rawValue), version = version + 1
            from chain where chain.id = c.id and c.closed_on is null
            returning c.id
            """, as: UUID.self)
        // Ledger holds nothing for what it has refused itself.
        if failure?.isLedgers != true {
            try transaction.execute("update contract_funding set version = version + 1 where contract_id = any(\(closed))")
        }
        let firstDayAway = lastOn.map { $0 + 1 } ?? max(held.term.starts, today)
        if held.term.waitsFor == nil, try GroupPeople.leave(held.childID, held.groupID, from: firstDayAway, in: transaction) {
            try GroupStates.changed([held.groupID], in: transaction)
        }
        return end == .refused ? .refused : lastOn == nil ? .terminated : .ending
    }
}
