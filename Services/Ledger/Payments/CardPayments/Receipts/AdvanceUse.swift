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
            /// Money of this top-up went back to its payer.
            case returned(UUID)
            case other
        }

        let id: UUID
        let kind: Kind
        /// Below zero when it left the account.
        let moved: Money
        let madeAt: Date
    }

    /// What one purchase took of one top-up.
    struct Use: Equatable {
        /// Nil while it is owed.
        var topUp: UUID?
        var amount: Money
        let kind: Line.Kind
        let madeAt: Date
    }

    /// What is left of each sum that came, oldest first.
    private var lots: [(id: UUID, left: Money)] = []
    private var uses: [Use] = []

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
        if rest > .zero { uses.append(Use(topUp: nil, amount: rest, kind: line.kind, madeAt: line.madeAt)) }
    }

    /// A purchase that is taken back frees the money of the latest ones; anything else is new money.
    private mutating func receive(_ line: Line) {
        var rest: Money = line.moved
        for index in uses.indices.reversed() where line.kind != .other && uses[index].kind == line.kind {
            guard rest > .zero else { break }
            let freed: Money = min(rest, uses[index].amount)
            uses[index].amount -= freed
            rest -= freed
            if let lot = lots.firstIndex(where: { $0.id == uses[index].topUp }) { lots[lot].left += freed }
        }
        if rest > .zero { lots.append((line.id, rest)) }
    }

    private mutating func payDebts(at moment: Date) {
        while let owed = uses.firstIndex(where: { $0.topUp == nil && $0.amount > .zero }),
            let lot = lots.firstIndex(where: { $0.left > .zero })
        {
            let paid: Money = min(uses[owed].amount, lots[lot].left)
            lots[lot].left -= paid
            uses.append(Use(topUp: lots[lot].id, amount: paid, kind: uses[owed].kind, madeAt: moment))
            uses[owed].amount -= paid
            if uses[owed].amount == .zero { uses.remove(at: owed) }
        }
    }
}
