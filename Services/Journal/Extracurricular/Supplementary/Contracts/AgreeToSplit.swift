import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles a parent's consent to pay a greater part than the family had agreed to (CE-7).
/// A refusal is handled by ``RefuseContract``.
struct AgreeToSplit {
    /// The parents' part that the page showed; consent counts only if it equals Ledger's latest sum.
    static let part = Input.sum("part", in: Money.zero...Money.mostWritten)

    let database: Database
    let outbox: Outbox

    func agree(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let id = try visit.uuid("contract")
        let part = try await visit.formReader()[Self.part]
        let done = try await database.transaction { [outbox] tx -> String in
            guard let contract = try StudyContract.locked(id, in: tx), contract.childID == child else { throw Problem.notFound }
            guard let part else { throw Problem.badRequest }
            let today = try Directory.zone(of: contract.organisationID, in: tx).day(of: visit.now)
            guard try Self.run(contract, part: part, by: visit.viewer.personID, on: today, in: tx) else {
                let isRepeat = contract.term.closedAs == nil && contract.term.waitsFor != .parent && contract.funding?.agreedPart == part
                return isRepeat ? "agreed" : "changed"
            }
            try FundingRequests.tell([id], in: tx, outbox: outbox)
            return "agreed"
        }
        return .seeOther(Routes.address("/journal/children/{child}/contracts/{contract}", child, id, query: ["done": done]))
    }

    /// Records the consent on a locked contract, which then waits for Ledger again.
    /// Its first day moves to today, so the days of waiting are not paid for.
    ///
    /// - Returns: false, with nothing changed, unless the contract was awaiting consent to this sum.
    static func run(
        _ contract: StudyContract, part: Money, by guardian: UUID, on today: Day, in transaction: borrowing Transaction
    ) throws -> Bool {
        guard contract.term.state(on: today) == .waitsForParent, contract.funding?.answer?.parentsPart == part else { return false }
        try transaction.execute(
            """
            update study_contract set waits_for = 'ledger', consent_until = null, starts_on = \(max(contract.term.starts, today))
            where id = \(contract.id)
            """)
        try transaction.execute(
            """
            update contract_funding set agreed_part = \(part), guardian_id = \(guardian), version = version + 1
            where contract_id = \(contract.id)
            """)
        return true
    }
}
