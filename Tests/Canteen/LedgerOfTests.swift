import Events
import Foundation
import Kernel
import Messaging
import Postgres

@testable import Canteen

/// Ledger as far as Canteen hears it: an attempt ends once, whatever is asked again, and nobody pays more than he has.
final class LedgerOfTests {
    var balances: [UUID: Money]
    private(set) var posted: [UUID: Charge] = [:]
    /// What a subsidy pays of each meal with the class.
    var classSubsidy = Money.zero
    /// What the budget paid of the posted charges; the first category of a meal pays it, once.
    private var parts: [UUID: [BudgetPart]] = [:]
    private var declined: Set<UUID> = []
    private let canteen: CanteenOfTests

    init(_ canteen: CanteenOfTests, _ balances: [UUID: Money]) {
        self.canteen = canteen
        self.balances = balances
    }

    /// Every charge that was ever asked for, in order.
    func asked() async throws -> [Charge] {
        struct Letter: Decodable { let data: Charge }
        return try await canteen.database.rows("select body from outbox where type = \(Charge.name) order by seq", as: Data.self)
            .map { try EventCoding.decoder.decode(Letter.self, from: $0).data }
    }

    /// Answers some of what was asked, also what was answered before.
    func answer(_ charges: [Charge]) async throws {
        for charge in charges {
            if posted[charge.chargeID] == nil, !declined.contains(charge.chargeID) {
                let isPaid = posted.values.contains { $0.saleID == charge.saleID }
                // Another attempt of the sale is paid: Ledger waits until that is withdrawn.
                if isPaid { continue }
                // What was eaten without the network is paid whatever there is.
                parts[charge.chargeID] = budgetParts(of: charge)
                if charge.offlineDay != nil || (balances[charge.personID] ?? .zero) >= own(charge) {
                    balances[charge.personID, default: .zero] -= own(charge)
                    posted[charge.chargeID] = charge
                } else {
                    declined.insert(charge.chargeID)
                }
            }
            try await tell(charge)
        }
    }

    /// Answers every charge and then every withdrawal that is still open.
    func answerAll() async throws {
        try await answer(asked().filter { posted[$0.chargeID] == nil && !declined.contains($0.chargeID) })
        let open = try await canteen.database.rows("select charge_id from attempt where state = 'withdrawing'", as: UUID.self)
        struct Letter: Decodable { let data: WithdrawCharge }
        let withdrawals = try await canteen.database.rows("select body from outbox where type = \(WithdrawCharge.name)", as: Data.self)
            .map { try EventCoding.decoder.decode(Letter.self, from: $0).data }
        for withdrawal in withdrawals where open.contains(withdrawal.chargeID) {
            let charge = posted.removeValue(forKey: withdrawal.chargeID)
            declined.insert(withdrawal.chargeID)
            balances[withdrawal.personID, default: .zero] += charge.map(own) ?? .zero
            let answer = Received(
                ChargeWithdrawn(
                    chargeID: withdrawal.chargeID, saleID: withdrawal.saleID, attempt: withdrawal.attempt, personID: withdrawal.personID,
                    wasPosted: charge != nil, amount: charge?.amount ?? .zero, at: canteen.now,
                    budget: charge.flatMap { parts[$0.chargeID] }))
            try await canteen.database.transaction { [outbox = canteen.outbox] in
                try WhenLedgerAnswers.withdrawn(answer, in: $0, outbox: outbox)
            }
        }
    }

    private func budgetParts(of charge: Charge) -> [BudgetPart]? {
        let paid = posted.values.filter { $0.personID == charge.personID }.flatMap { parts[$0.chargeID] ?? [] }.map(\.meal)
        return charge.benefit?.portions.filter { !paid.contains($0.meal) }.compactMap { portion in
            portion.covers.first.map { BudgetPart(categoryID: $0.categoryID, meal: portion.meal, amount: min($0.rate, portion.price)) }
        }
    }

    private func subsidised(_ charge: Charge) -> Money { charge.kind == .collective ? classSubsidy : .zero }

    private func own(_ charge: Charge) -> Money { charge.amount - (parts[charge.chargeID]?.amount ?? .zero) - subsidised(charge) }

    private func tell(_ charge: Charge) async throws {
        let now = canteen.now
        let outbox = canteen.outbox
        if posted[charge.chargeID] != nil {
            let accepted = Received(
                ChargeAccepted(
                    chargeID: charge.chargeID, saleID: charge.saleID, attempt: charge.attempt, personID: charge.personID,
                    amount: charge.amount,
                    kind: charge.kind, what: charge.what, day: canteen.today, postedAt: now, account: canteen.account(version: 1),
                    budget: parts[charge.chargeID], subsidised: subsidised(charge)))
            try await canteen.database.transaction { try WhenLedgerAnswers.accepted([accepted], in: $0, outbox: outbox) }
        } else {
            let refused = Received(
                ChargeDeclined(
                    chargeID: charge.chargeID, saleID: charge.saleID, attempt: charge.attempt, personID: charge.personID,
                    amount: charge.amount,
                    kind: charge.kind, reason: .notEnoughMoney, available: balances[charge.personID], at: now))
            try await canteen.database.transaction { try WhenLedgerAnswers.declined(refused, in: $0, outbox: outbox) }
        }
    }
}
