import Foundation
import Kernel
import Postgres

/// What a timetable file does to the handovers that hold on its first day or later, gradebook by gradebook.
///
/// A handover stays if the file names its successor, or names its teacher while the first day or the return is still to come.
/// Otherwise it ends with the old timetable.
struct HandoversInImport: Sendable {
    struct Outcome: Sendable {
        let handover: LoadHandover
        var kept: Set<HandedGradebook> = []
        /// Those of the kept gradebooks that the teacher alone has after the last day.
        var returning: Set<HandedGradebook> = []
        var ended: Set<HandedGradebook> = []
    }

    let from: Day
    private(set) var outcomes: [Outcome] = []

    /// - Parameter earlier: the lines before the import.
    init(_ handovers: [LoadHandover], earlier: [TimetableLine], newLines: [ReplaceLines.NewLine], from: Day) {
        self.from = from
        var named: [HandedGradebook: Set<UUID>] = [:]
        for line in newLines { named[HandedGradebook(group: line.group, subject: line.subject), default: []].formUnion(line.teachers) }
        for handover in handovers.sorted(by: { $0.from < $1.from }) where from <= handover.until ?? from {
            let first: Day = max(from, handover.from)
            let days: Range<Day> = first..<((handover.until ?? first + 366) + 1)
            let isPending: Bool = handover.until != nil || from <= handover.from
            var outcome: Outcome = Outcome(handover: handover)
            for book in handover.gradebooks {
                let lines: [TimetableLine] = earlier.filter { $0.handedGradebook == book }
                guard let names = named[book], lines.contains(where: { $0.teachers.contains(handover.successor) && $0.holds(within: days) })
                else { continue }
                if isPending, names.contains(handover.teacher) || names.contains(handover.successor) {
                    outcome.kept.insert(book)
                    named[book] = names.union([handover.teacher, handover.successor])
                    let after: [UUID] = handover.until.map { last in lines.filter { $0.holds(on: last + 1) }.flatMap(\.teachers) } ?? []
                    if after.contains(handover.teacher), !after.contains(handover.successor) { outcome.returning.insert(book) }
                } else if !names.contains(handover.successor) {
                    outcome.ended.insert(book)
                }
            }
            if !outcome.kept.isEmpty || !outcome.ended.isEmpty { outcomes.append(outcome) }
        }
    }

    /// Cuts the new lines by the handovers that stay, and records the end of the others.
    func run(at now: Date, in tx: borrowing Transaction) throws {
        for outcome in outcomes {
            let handover: LoadHandover = outcome.handover
            try repeating(handover, in: outcome.kept, tx)
            if let last = handover.until { try repeating(handover.reversed(from: last + 1), in: outcome.returning, tx) }
            guard !outcome.ended.isEmpty else { continue }
            let record: LoadHandover = try outcome.ended == handover.gradebooks ? handover : handover.detach(outcome.ended, in: tx)
            if handover.from < from {
                try tx.execute("update load_handover set until_on = \(from - 1) where id = \(record.id)")
            } else {
                try record.markUndone(at: now, in: tx)
            }
        }
    }

    private func repeating(_ change: LoadHandover, in books: Set<HandedGradebook>, _ tx: borrowing Transaction) throws {
        guard !books.isEmpty else { return }
        let first: Day = max(from, change.from)
        let days: Range<Day> = first..<((change.until ?? first) + 1)
        let lines: [TimetableLine] = try TimetableLine.of(school: change.school, in: tx).filter {
            books.contains($0.handedGradebook) && $0.teachers.contains(change.teacher) && $0.holds(within: days)
        }
        try HandOverLoad.split(lines, by: change, in: tx)
    }
}
