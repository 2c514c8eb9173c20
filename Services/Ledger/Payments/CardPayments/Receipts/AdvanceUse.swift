import Foundation
import Kernel

/// Follows an account's lines to say what was given for each top-up: the oldest money is spent first.
///
/// Money that is paid out or goes to another child is used up without anything being given for it.
struct AdvanceUse {
    /// One line of the account.
    struct Line: Equatable, Sendable {
        enum Kind: Equatable, Sendable {
            /// Meals or a service were given; with a sum above zero they were taken back.
            case meals, service
            /// Money of this top-up went back to its payer; with a sum above zero a chargeback was undone.
            case returned(UUID)
            case other
        }

        let id: UUID
        let kind: Kind
        /// Below zero when it left the account.
        let moved: Money
        let madeAt: Date
        /// Of a service: its charge, which its refunds name too.
        var charge: UUID?
        /// Of a service: when it begins. Until then its price is still an advance.
        var beginsAt: Date?
    }

    /// What one purchase took of one top-up.
    struct Use: Equatable {
        /// Nil while it is owed.
        var topUp: UUID?
        var amount: Money
        let kind: Line.Kind
        /// When it was both paid and given.
        let madeAt: Date
        let charge: UUID?
    }

    /// What is left of each sum that came, oldest first.
    private var lots: [(id: UUID, left: Money)] = []
    private var uses: [Use] = []
    /// For each line that took something back, the top-ups whose money it has freed.
    private(set) var freed: [UUID: Set<UUID>] = [:]

    /// - Parameter opening: the balance before the first line.
    init(opening: Money, lines: [Line]) {
        // A debt that the first top-up pays was run up by meals.
        let kind: Line.Kind = opening < .zero ? .meals : .other
        for line in [Line(id: UUID(), kind: kind, moved: opening, madeAt: .distantPast)] + lines {
            if line.moved < .zero { spend(line) } else { receive(line) }
            payDebts(at: line.madeAt)
        }
    }

    func left(of topUp: UUID) -> Money { lots.first { $0.id == topUp }?.left ?? .zero }

    /// The meals and services that a top-up has paid for.
    func given(for topUp: UUID) -> [Use] {
        uses.filter { $0.topUp == topUp && $0.amount > .zero && ($0.kind == .meals || $0.kind == .service) }
    }

    private mutating func spend(_ line: Line) {
        var rest: Money = -line.moved
        if case .returned(let topUp) = line.kind, let index = lots.firstIndex(where: { $0.id == topUp }) {
            let unspent: Money = min(rest, lots[index].left)
            lots[index].left -= unspent
            rest -= unspent
        }
        guard rest > .zero else { return }
        uses.append(Use(topUp: nil, amount: rest, kind: line.kind, madeAt: line.beginsAt ?? line.madeAt, charge: line.charge))
    }

    /// A service that is taken back frees the money that paid for it, and a meal that of the latest meals; anything else is new money.
    private mutating func receive(_ line: Line) {
        var rest: Money = line.moved
        for index in uses.indices.reversed() where line.kind != .other && uses[index].kind == line.kind && uses[index].charge == line.charge
        {
            guard rest > .zero else { break }
            let freed: Money = min(rest, uses[index].amount)
            uses[index].amount -= freed
            rest -= freed
            if let lot = lots.firstIndex(where: { $0.id == uses[index].topUp }) { refill(lot, with: freed, by: line) }
        }
        guard rest > .zero else { return }
        if case .returned(let topUp) = line.kind, let lot = lots.firstIndex(where: { $0.id == topUp }) {
            return refill(lot, with: rest, by: line)
        }
        // What a service or a chargeback took before the first line is older than all other money.
        lots.insert((line.id, rest), at: line.kind == .other || line.kind == .meals ? lots.endIndex : 0)
    }

    private mutating func refill(_ lot: Int, with amount: Money, by line: Line) {
        lots[lot].left += amount
        if amount > .zero { freed[line.id, default: []].insert(lots[lot].id) }
    }

    private mutating func payDebts(at moment: Date) {
        while let owed = uses.firstIndex(where: { $0.topUp == nil && $0.amount > .zero }),
            let lot = lots.firstIndex(where: { $0.left > .zero })
        {
            let paid: Money = min(uses[owed].amount, lots[lot].left)
            lots[lot].left -= paid
            let debt: Use = uses[owed]
            uses.append(Use(topUp: lots[lot].id, amount: paid, kind: debt.kind, madeAt: max(moment, debt.madeAt), charge: debt.charge))
            uses[owed].amount -= paid
            if uses[owed].amount == .zero { uses.remove(at: owed) }
        }
    }
}
