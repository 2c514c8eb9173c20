import Events
import Foundation
import Kernel

@testable import Ledger

/// The rules of charging, told as slowly and plainly as possible, to hold the books against.
///
/// One child after the other, one command after the other, no database.
struct NaiveBooks {
    struct Purse: Equatable {
        var balance = Money.zero
        var limit: Money?
        var spent: [Day: Money] = [:]
        var isOpen = true
    }

    struct Known: Equatable {
        let charge: Charge?
        let attempt: Attempt
        var state: ChargeState
        var reason: DeclineReason?
        let day: Day
        /// What the budget and the family still have in it.
        var parts: [BudgetPart] = []
        var own = Money.zero
    }

    enum Answer: Equatable {
        case ended(ChargeState, DeclineReason?)
        case differs
        case early
    }

    var purses: [UUID: Purse] = [:]
    var known: [UUID: Known] = [:]

    mutating func charge(_ charge: Charge, at now: Date, today: Day) -> Answer {
        let attempt = Attempt(charge)
        if let before = known[charge.chargeID] {
            guard before.attempt == attempt else { return .differs }
            if let first = before.charge, first.amount != charge.amount || first.kind != charge.kind { return .differs }
            return .ended(before.state, before.reason)
        }
        let siblings = known.values.filter { $0.attempt.saleID == charge.saleID && $0.attempt.personID == charge.personID }
        if siblings.contains(where: { $0.state == .posted }) { return .early }

        let day = charge.offlineDay.map { min($0, today) } ?? today
        let parts = budgetParts(of: charge)
        let own = charge.amount - parts.amount
        let reason = refusal(of: charge, own, on: day, at: now)
        known[charge.chargeID] = Known(
            charge: charge, attempt: attempt, state: reason == nil ? .posted : .declined, reason: reason, day: day)
        if reason == nil {
            known[charge.chargeID]?.parts = parts
            known[charge.chargeID]?.own = own
            purses[charge.personID]?.balance -= own
            if charge.kind == .personal { purses[charge.personID]?.spent[day, default: .zero] += own }
        }
        return .ended(reason == nil ? .posted : .declined, reason)
    }

    /// A meal is paid once a day, by the category that can pay most; a category pays at most its rate a day.
    private func budgetParts(of charge: Charge) -> [BudgetPart] {
        let sameDay = known.values.filter { $0.state == .posted && $0.attempt.personID == charge.personID && $0.charge?.mealDay == charge.mealDay }
        var parts: [BudgetPart] = []
        for portion in charge.benefit?.portions ?? [] {
            let paid = sameDay.flatMap(\.parts) + parts
            guard !paid.contains(where: { $0.meal == portion.meal }) else { continue }
            var best: BudgetPart?
            for cover in portion.covers {
                let amount = min(portion.price, cover.rate - paid.filter { $0.categoryID == cover.categoryID }.amount)
                if amount > best?.amount ?? .zero { best = BudgetPart(categoryID: cover.categoryID, meal: portion.meal, amount: amount) }
            }
            if let best { parts.append(best) }
        }
        return parts
    }

    /// What can still be refunded.
    func left(of charge: Charge) -> Money { known[charge.chargeID].map { $0.own + $0.parts.amount } ?? .zero }

    /// The family gets its money back first, then the budget, for the meal that is last in the alphabet first.
    mutating func refund(_ amount: Money, of charge: Charge) {
        guard var before = known[charge.chargeID] else { return }
        let own = min(amount, before.own)
        var rest = amount - own
        before.own -= own
        before.parts = before.parts.sorted { $0.meal > $1.meal }.compactMap { part in
            let back = min(rest, part.amount)
            rest -= back
            return back == part.amount ? nil : BudgetPart(categoryID: part.categoryID, meal: part.meal, amount: part.amount - back)
        }
        known[charge.chargeID] = before
        purses[charge.personID]?.balance += own
        if charge.kind == .personal { purses[charge.personID]?.spent[before.day, default: .zero] -= own }
    }

    private func refusal(of charge: Charge, _ own: Money, on day: Day, at now: Date) -> DeclineReason? {
        if let expiry = charge.expiresAt, expiry < now { return .tooLate }
        guard let purse = purses[charge.personID] else { return .noAccount }
        if charge.offlineDay != nil || own == .zero { return nil }
        guard purse.isOpen else { return .accountClosed }
        let isConfirmedMeal: Bool = charge.kind == .collective && charge.tillID == nil && charge.expiresAt == nil
        if own > purse.balance, !isConfirmedMeal || budgetParts(of: charge).isEmpty { return .notEnoughMoney }
        let limit = DailyLimit(limit: purse.limit, spent: purse.spent[day] ?? .zero)
        return limit.forbids(own, charge.kind) ? .dailyLimit : nil
    }

    mutating func withdraw(_ withdrawal: WithdrawCharge, today: Day) -> Answer {
        let attempt = Attempt(withdrawal)
        guard let before = known[withdrawal.chargeID] else {
            known[withdrawal.chargeID] = Known(charge: nil, attempt: attempt, state: .withdrawn, day: today)
            return .ended(.withdrawn, nil)
        }
        guard before.attempt == attempt else { return .differs }
        if before.state == .posted, let charge = before.charge {
            known[withdrawal.chargeID]?.state = .reversed
            purses[charge.personID]?.balance += before.own
            if charge.kind == .personal { purses[charge.personID]?.spent[before.day, default: .zero] -= before.own }
            return .ended(.reversed, nil)
        }
        return .ended(before.state, before.reason)
    }
}

extension Attempt {
    init(_ charge: Charge) {
        self.init(
            chargeID: charge.chargeID, saleID: charge.saleID, number: charge.attempt, personID: charge.personID)
    }

    init(_ withdrawal: WithdrawCharge) {
        self.init(
            chargeID: withdrawal.chargeID, saleID: withdrawal.saleID, number: withdrawal.attempt,
            personID: withdrawal.personID)
    }
}
