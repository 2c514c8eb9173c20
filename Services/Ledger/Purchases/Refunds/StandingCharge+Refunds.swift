import Events
import Kernel

/// A line of a charge that a refund can name: the portions of one meal, or all goods of the buffet.
struct ChargeLine: Sendable, Equatable {
    let index: Int
    /// Nil for the buffet's goods.
    let portions: SoldPortions?
    /// What no refund has named yet.
    let left: Money
}

extension StandingCharge {
    /// The lines of which something can still be given back.
    var lines: [ChargeLine] {
        let sums: [Money] = sale.portions.map { $0.price * $0.quantity }
        return (sums + [amount - sums.total]).enumerated().map { index, sum in
            let refunded: Money = sale.refunded.filter { $0.line == index }.map(\.amount).total
            return ChargeLine(index: index, portions: sale.portions.dropFirst(index).first, left: sum - refunded)
        }.filter { $0.left > .zero }
    }

    /// Returns the portions that no refund has named, as far as a sum pays for them. A part of a portion counts as a cheaper one.
    func portions(within sum: Money) -> [SoldPortions] {
        var rest: Money = sum
        return lines.flatMap { line -> [SoldPortions] in
            guard let sold = line.portions, sold.price > .zero else { return [] }
            let left: Money = min(line.left, rest)
            rest -= left
            let whole: Int = Int(left.kopecks / sold.price.kopecks)
            return [
                SoldPortions(meal: sold.meal, ration: sold.ration, price: sold.price, quantity: whole),
                SoldPortions(meal: sold.meal, ration: sold.ration, price: left - sold.price * whole, quantity: 1),
            ].filter { $0.quantity > 0 && $0.price > .zero }
        }
    }

    /// Returns what a refund gives back of each line that it names.
    ///
    /// - Parameter amount: a part of one line; nil gives the lines back whole.
    func refunded(_ amount: Money?, of named: Set<Int>) throws(RefundRefused) -> [RefundedLine] {
        let chosen: [ChargeLine] = lines.filter { named.contains($0.index) }
        guard chosen.count == named.count else { throw .noLine }
        let whole: Money = chosen.map(\.left).total
        guard let amount, amount != whole else { return chosen.map { RefundedLine(line: $0.index, amount: $0.left) } }
        guard amount < whole else { throw .moreThanLines(whole) }
        guard chosen.count == 1 else { throw .partOfSeveral }
        return chosen.map { RefundedLine(line: $0.index, amount: amount) }
    }

    /// Returns what the categories get back of a refund (AC-12, SM-5).
    ///
    /// The budget keeps no more than is left of the portion that it paid, and no more than is left of the charge.
    /// So of a refund without lines it gets its part last.
    func backToBudget(of amount: Money, lines: [RefundedLine]) -> [BudgetPart] {
        let after = BudgetDay.Sale(
            id: sale.id, soldAt: sale.soldAt, portions: sale.portions, left: sale.left - amount,
            refunded: sale.refunded + lines)
        var rest: Money = max(after.left, .zero)
        return parts.compactMap { part in
            let kept: Money = min(part.amount, rest, lines.isEmpty ? part.amount : after.price(of: part.meal))
            rest -= kept
            let back = BudgetPart(categoryID: part.categoryID, meal: part.meal, amount: part.amount - kept)
            return back.amount > .zero ? back : nil
        }
    }
}
