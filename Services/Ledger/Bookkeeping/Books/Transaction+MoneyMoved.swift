import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension Transaction {
    /// Publishes `MoneyMoved` for a movement on a child's account; ``tell(_:_:at:)`` publishes the account's state.
    func say(
        _ kind: MovementKind, _ movement: UUID, of child: UUID, _ amount: Money, by: UUID?, isChargeback: Bool = false, _ outbox: Outbox,
        at now: Date
    ) throws {
        guard let account = try account(of: child, at: now) else { return }
        let moved: MoneyMoved = MoneyMoved(
            movementID: movement, personID: child, kind: kind, amount: amount, by: by, at: now, account: account.state,
            isChargeback: isChargeback ? true : nil)
        try outbox.publish(moved, in: self)
    }
}
