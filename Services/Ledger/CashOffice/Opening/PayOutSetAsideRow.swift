import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// One step of paying a set-aside row out to its family: a head asks, and the accountant confirms or declines (IN-6).
///
/// Taking a step twice changes nothing.
struct PayOutSetAsideRow: Sendable {
    enum Step: Sendable {
        case ask
        case confirm(paper: String, isByOperator: Bool)
        case decline
    }

    enum Refusal: Error, Equatable {
        /// The row has no money to pay out, or no request that waits.
        case changed
        case ownRequest
    }

    let row: UUID
    let school: UUID
    let step: Step
    let by: UUID

    /// - Throws: ``Refusal``.
    func run(in tx: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        try tx.lock(.openingBalances, of: school)
        let money: SetAsideMoney = try SetAsideMoney(of: school, in: tx)
        let request: (payout: SetAsideMoney.RowPayout, row: SetAsideMoney.Row)? = money.asked.first { $0.row.id == row }
        let own: SQL = "school_id = \(school) and row_id = \(row)"
        switch step {
        case .ask:
            guard let found = money.rows.first(where: { $0.id == row }), found.amount > .zero else { throw Refusal.changed }
            guard request == nil else { return }
            try tx.execute("delete from set_aside_payout where \(own)")
            try tx.execute(
                """
                insert into set_aside_payout (school_id, row_id, list_id, amount, asked_by, asked_at)
                values (\(school), \(row), \(found.listID), \(found.amount), \(by), \(now))
                """)
        case .confirm(let paper, let isByOperator):
            if money.paid[row]?.isByOperator == isByOperator { return }
            guard let request else { throw Refusal.changed }
            guard request.payout.askedBy != by else { throw Refusal.ownRequest }
            let today: Day = try Directory.zone(of: school, in: tx).day(of: now)
            try tx.execute(
                """
                update set_aside_payout set list_id = \(request.row.listID), confirmed_by = \(by), confirmed_at = \(now),
                    paid_on = \(today), paper = \(paper), is_by_operator = \(isByOperator)
                where \(own)
                """)
            try OpeningList.publish(request.row.listID, in: tx, outbox)
        case .decline:
            guard money.paid[row] == nil else { throw Refusal.changed }
            try tx.execute("delete from set_aside_payout where \(own)")
        }
    }
}
