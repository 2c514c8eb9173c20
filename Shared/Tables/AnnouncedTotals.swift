import Foundation

/// The totals that stand above their rows: over the header, directly below it, or in the title of a class.
///
/// Such a total may speak of the next part, the next class, its sheet or the rest of the file. It has to agree with one of them.
struct AnnouncedTotals {
    /// Where the rows that a total speaks of may end, from the nearest to the farthest.
    enum End: Int, CaseIterable {
        case part, block, sheet, file
    }

    typealias Comparison = (RunningTotals) -> [ComparedTotal]

    private struct Total {
        let row: Int
        let sheet: String
        let start: RunningTotals
        let compare: Comparison
        var agrees: Bool = false
        /// The smallest difference found so far.
        var nearest: ComparedTotal?
    }

    private var totals: [Total] = []
    /// For each kind of end, the index of the first total that has not met one yet.
    private var waiting: [End: Int] = [:]

    /// Notes a total of the rows that follow those in `running`.
    mutating func add(row: Int, of sheet: String, after running: RunningTotals, compare: @escaping Comparison) {
        guard totals.count < CellAccount.limit else { return }
        totals.append(Total(row: row, sheet: sheet, start: running.since(nil), compare: compare))
    }

    /// Compares the totals that wait for this end, or for a nearer one, with the rows read since.
    mutating func reach(_ end: End, with running: RunningTotals) {
        let first: Int = waiting[end] ?? 0
        // A total with no row below it yet waits for the next part or block; those after it have none either.
        let ready: Range<Int> = totals.indices.dropFirst(first).prefix { index in
            end == .sheet || end == .file || totals[index].start.rowCount < running.rowCount
        }
        for index in ready where !totals[index].agrees {
            let compared = totals[index].compare(running.since(totals[index].start)).filter { $0.stated != 0 }
            guard let new = compared.first(where: { $0.stated != $0.read }) else {
                totals[index].agrees = !compared.isEmpty
                continue
            }
            if let old = totals[index].nearest, abs(old.stated - old.read) <= abs(new.stated - new.read) { continue }
            totals[index].nearest = new
        }
        for nearer in End.allCases where nearer.rawValue <= end.rawValue {
            waiting[nearer] = max(waiting[nearer] ?? 0, first + ready.count)
        }
    }

    func noteDifferences(in account: inout CellAccount) {
        for total in totals where !total.agrees {
            if let nearest = total.nearest { account.compareTotal(row: total.row, of: total.sheet, nearest) }
        }
    }
}
