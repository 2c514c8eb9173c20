import Kernel
import Tables

/// Hours that stand for several rows of a plan count once.
///
/// The first row under a merged cell makes all its lessons. Each further topic takes over those that have no row yet.
extension PlanTable {
    /// Returns the merged cell of hours that begins in a row and reaches below it.
    func sharedHours(of row: Sheet.Row, among merges: [Sheet.Merge]) -> Sheet.Merge? {
        guard let column = columns[.hours], PlanWords.hours(row[column]) != nil else { return nil }
        return merges.first { $0.rows.lowerBound == row.number && $0.rows.count > 1 && $0.columns.contains(column) }
    }

    /// Removes the lessons that have no row yet, and returns their number. A work that ended their topic still ends it.
    mutating func releaseOpenLessons() -> Int {
        let count: Int = min(open, max(0, file.lines.count - 1))
        let work: String? = file.lines.last?.work
        file.lines.removeLast(count)
        if let last = file.lines.indices.last, file.lines[last].work == nil { file.lines[last].work = work }
        open = 0
        return count
    }

    /// Adds a row for which no hour is left to the last lesson.
    mutating func join(_ line: PlanLine, of row: Sheet.Row) {
        guard var last = file.lines.popLast() else { return }
        func joined(_ first: String?, _ second: String?) -> String? {
            guard let first, let second, first != second else { return first ?? second }
            let text: String = first + (".!?".contains(first.last ?? ".") ? " " : ". ") + second
            if text.count > PlanLine.longestText {
                file.account.guess(Sentence("A cell of row %@ is cut to %@ characters.", place(row), "\(PlanLine.longestText)"))
            }
            return String(text.prefix(PlanLine.longestText))
        }
        last.topic = joined(last.topic, line.topic) ?? last.topic
        last.homework = joined(last.homework, line.homework)
        last.work = last.work ?? line.work ?? PlanWords.work(inTopic: line.topic)
        last.minutes = last.minutes ?? line.minutes
        file.lines.append(last)
        expected = []
        file.account.guess(Sentence("Row %@ shares one lesson with the row above: their merged cell has no more hours.", place(row)))
    }

    /// Notes a topic of three hours or more that the next rows repeat or add up to, although nothing marks it as their sum.
    mutating func doubtHours(of row: Sheet.Row, before following: ArraySlice<Sheet.Row>) {
        guard let hours = PlanWords.hours(cell(.hours, of: row)), hours > 2, numbers(of: row)?.count ?? 1 == 1 else { return }
        // Lesson 4 below three hours that begin with lesson 1 is a further lesson.
        if let first = numbers(of: row)?.range?.lowerBound, following.first.flatMap(numbers)?.range?.lowerBound == first + hours { return }
        var sum: Int = 0
        var parts: [String] = []
        for next in following.prefix(min(hours, 40)) {
            let topic: String = cell(.topic, of: next)
            parts.append(topic)
            guard let own = PlanWords.hours(cell(.hours, of: next)), own < hours || topic.isEmpty, StatedTotal(next.cells) == nil
            else { return }
            sum += own
            if sum == hours { possibleSums.append(PossibleSum(row: place(row), topic: cell(.topic, of: row), hours: hours, parts: parts)) }
            if sum >= hours { return }
        }
    }
}
