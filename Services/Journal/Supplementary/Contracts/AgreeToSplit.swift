import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A parent says yes to a greater part than the family had agreed to (CE-7). His no is ``RefuseContract``.
struct AgreeToSplit {
    /// The parents' part that the page showed. A yes to another sum than Ledger's last is no yes.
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

    /// Lets a locked contract wait for Ledger again. Its first day moves to today: the days of waiting are not paid for.
    ///
    /// - Returns: whether it waited for a yes to this sum.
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
