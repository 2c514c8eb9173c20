import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres

/// Stores Ledger's answer on a contract's funding, then enrols the child, asks the parent or frees the place (CE-7).
package enum WhenLedgerAnswers {
    package static let hearing = Hearing(
        queue: "journal.funding", [.each(FundingChanged.self) { try react(to: $0.event, version: $0.version, at: Date(), in: $1, $2) }])

    /// Stores the answer and acts on it.
    /// For a contract closed meanwhile it is only stored, since the request that closes it is on its way to Ledger.
    static func react(to answer: FundingChanged, version: Int64, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard let contract = try StudyContract.locked(answer.contractID, in: tx) else { return }
        let reserved = answer.state == .reserved ? answer.certificatePart : nil
        let isLatest = try tx.first(
            """
            update contract_funding
            set answer = \(JSON(answer)), answer_version = \(version), answered_version = \(answer.requestVersion),
                reserved = coalesce(\(reserved), reserved)
            where contract_id = \(contract.id) and answer_version < \(version)
            returning answered_version >= version
            """, as: Bool.self)
        if isLatest == true, answer.state == .reserved, contract.term.closedAs != nil {
            // Ledger had refused, and has decided the same request anew after a restore. It has to hear that the contract is closed.
            try tx.execute("update contract_funding set version = version + 1 where contract_id = \(contract.id)")
            return try FundingRequests.tell([contract.id], in: tx, outbox: outbox)
        }
        guard let isLatest, contract.term.closedAs == nil, let wait = contract.term.waitsFor else { return }
        let group = try AppliedGroup.one(contract.groupID, in: tx)
        let today = group.today(at: now)
        switch answer.state {
        case .reserved:
            // A family has its seven days from when it is told of the prolongation.
            let objection = contract.term.objectionUntil.map { max($0, StudyTerm.lastDayToObject(toldOn: today)) }
            try tx.execute(
                """
                update study_contract
                set waits_for = null, consent_until = null, admitted_at = \(now), objection_until = \(objection), version = version + 1
                where id = \(contract.id)
                """)
            try EnrolChild.seat(contract.childID, in: group, from: contract.term.starts, in: tx)
            if contract.isSuspended { try GroupStates.changed(try FollowStays.run(for: [contract.childID], at: now, in: tx), in: tx) }
        case .needsConsent where isLatest && wait == .ledger:
            let until = min(today.adding(workingDays: StudyTerm.workingDaysToConsent), contract.term.ends)
            try tx.execute("update study_contract set waits_for = 'parent', consent_until = \(until) where id = \(contract.id)")
        case .refused where isLatest, .ended where isLatest:
            try CloseContract(contract.id, because: ContractFailure(answer.refusal)).run(on: today, at: now, in: tx)
        case .needsConsent, .refused, .ended: return
        }
        try EnrolmentStates.tell(in: tx, outbox: outbox)
    }
}
