import Events
import Foundation
import Kernel
import Web

/// What waits for money on an account, as it stands under the balance.
struct OwedView: Encodable, Sendable, Equatable {
    struct Due: Encodable, Sendable, Equatable {
        let id: UUID
        let what: String
        let amount: Money
        let amountText: String
        let isAutomatic: Bool
    }

    let total: Money
    let heading: String
    let dues: [Due]
    /// The top-up that would pay all of it, and a balance below zero too.
    let lacking: Money
    let note: String

    /// Nil where nothing waits.
    init?(_ unpaid: [UnpaidDue], on account: Account, _ visit: Visit) {
        guard !unpaid.isEmpty else { return nil }
        total = unpaid.map(\.amount).total
        heading = visit.tr("Waiting to be paid: %@", visit.money(total))
        dues = unpaid.map {
            Due(
                id: $0.dueID, what: visit.format.dueTitle($0.what), amount: $0.amount, amountText: visit.money($0.amount),
                isAutomatic: $0.isAutomatic)
        }
        lacking = max(.zero, total - account.available)
        var sentences: [String] = lacking > .zero ? [visit.tr("The account lacks %@.", visit.money(lacking))] : []
        if unpaid.contains(where: \.isAutomatic) {
            sentences.append(
                lacking > .zero
                    ? visit.tr("It is charged as soon as the money is there.") : visit.tr("It will be charged within a few minutes."))
        }
        note = sentences.joined(separator: " ")
    }
}
