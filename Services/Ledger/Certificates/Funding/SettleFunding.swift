import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Brings the books of a contract to what is owed today, and publishes its state.
///
/// It compares balances with what is owed and does not ask what has happened. So a run after weeks of downtime,
/// and a termination that arrives after its next month was paid, leave the same balances as if all had come in time.
struct SettleFunding {
    let contract: UUID

    /// The contract must be locked.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try transaction.execute("update funding set version = version + 1 where contract_id = \(contract)")
        try transaction.execute(
            """
            update funding_month m set delivered = 0 from funding f
            where f.contract_id = \(contract) and m.contract_id = \(contract) and m.first_on > f.ends_on and m.delivered > 0
            """)
        guard let before = try Funding.of(contract, in: transaction) else { return }
        guard let register = before.registerID else { return try outbox.publish(before.changed, in: transaction) }
        // The register that reserved the money, also when the child's school is in another by now.
        let terms = try CertificateTerms.locked(register, before.split.year, in: transaction)
        try CertificateAccount.lock(before.child, in: transaction)
        let today = try Directory.zone(of: register, in: transaction).day(of: now)
        let unpaid = before.standingMonths.filter { !$0.isPaid }
        let due = try before.dueMonths(on: today, in: transaction).map(\.month)
        let movements = before.months.flatMap { FundingMovement.settling($0, isDue: due.contains($0.month)) }
        try FundingMovement.post(movements, of: contract, register: register, year: before.split.year, on: today, at: now, in: transaction)
        try transaction.execute("update funding_month set is_paid = true where contract_id = \(contract) and month = any(\(due))")
        try transaction.execute(
            "update funding set next_on = \(unpaid.first { !due.contains($0.month) }?.firstDay) where contract_id = \(contract)")
        guard let after = try Funding.of(contract, in: transaction) else { return }
        try terms.review(in: transaction, outbox)
        try CertificateAccount.tell(after.child, in: transaction, outbox, at: now)
        try outbox.publish(after.changed, in: transaction)
        if after.split.parents > .zero { try ParentsPart(funding: after).settle(in: transaction, outbox, at: now) }
    }
}
