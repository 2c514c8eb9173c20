import Foundation
import Messaging
import Postgres

extension Transaction {
    /// Pays a leaver's unpaid contracts and trips from what was just put on his locked account, oldest first.
    ///
    /// Until the next round the money would otherwise be listed as his to take out.
    func payMonths(ofLeaver account: Account, _ outbox: Outbox, at now: Date) throws {
        guard !account.isOpen else { return }
        let dues: [UUID] = try rows(
            """
            select d.id from service_due d join paid_service s on s.id = d.service_id
            where d.account_id = \(account.id) and d.state = 'due' and not \(PaidService.inCatalogue)
            order by d.first_on, d.id
            """, as: UUID.self)
        for due in dues { _ = try ChargeDue(due: due, by: nil, notesRefusal: false).run(in: self, outbox, at: now) }
    }
}
