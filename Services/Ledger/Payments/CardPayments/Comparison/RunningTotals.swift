import Kernel

/// Compares the running total of what a shop has earned with that of the acquirer's transfers to its bank account.
///
/// On each working day ЮKassa transfers what was paid before that day, less commission and refunds:
/// yookassa.ru/docs/support/payments/conditions.
struct RunningTotals {
    /// A difference that has stayed open.
    struct Gap: Equatable {
        /// What the bank has not received; below zero if it has received too much.
        let amount: Money
        let since: Day
    }

    /// For how many working days a difference is not reported.
    static let patience: Int = 5

    /// Each day's payments less commission and refunds.
    let earned: [Day: Money]
    let transferred: [Day: Money]
    /// The sum of the differences that an accountant has marked as settled.
    var settled: Money = .zero

    private struct Totals {
        let day: Day
        let due: Money
        let received: Money

        var open: Money { due - received }
    }

    /// Returns what has stayed open, given the first and the last day on which both sides are known.
    func gap(from first: Day, through last: Day) -> Gap? {
        let days: [Totals] = totals(from: first, through: last)
        let recent: ArraySlice<Totals> = days.suffix(Self.patience + 1)
        guard recent.count > Self.patience, let latest = recent.last else { return nil }
        // Transfers that add up to what was due a few days earlier are only late.
        let agrees: Bool = recent.contains { later in recent.contains { $0.day <= later.day && $0.due == later.received } }
        let open: [Totals] = days.reversed().prefix { $0.open != .zero && ($0.open > .zero) == (latest.open > .zero) }
        guard !agrees, open.count > Self.patience, let oldest = open.last else { return nil }
        return recent.map(\.open).min { $0.absolute < $1.absolute }.map { Gap(amount: $0, since: oldest.day) }
    }

    /// Returns the totals of each working day after the first, whose own transfer pays for days that are not known.
    private func totals(from first: Day, through last: Day) -> [Totals] {
        var day: Day = (first - 1).adding(workingDays: 1)
        var income: Money = .zero
        var due: Money = .zero
        var received: Money = settled
        var totals: [Totals] = []
        while day < last {
            income += earned[day] ?? .zero
            day = day + 1
            received += transferred[day] ?? .zero
            guard day.isWorkingDay else { continue }
            // Refunds that exceed a day's payments are withheld from later transfers.
            due = max(due, income)
            totals.append(Totals(day: day, due: due, received: received))
        }
        return totals
    }
}
