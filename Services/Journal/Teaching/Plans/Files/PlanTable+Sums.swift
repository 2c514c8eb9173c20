import Kernel
import Tables

/// Which topics are taken as the sum of the rows under them. Each case includes those before it.
enum PlanSums: Comparable, Sendable {
    /// A topic that looks like a heading, or has a number while the rows under it have none.
    case marked
    /// A topic whose further rows repeat it, or have no topic.
    case ownRows
    /// A topic of three hours or more, unless the rows under it are numbered as its equals.
    case likely
    case any
}

/// Hours that are the sum of the rows under them count once.
extension PlanTable {
    /// Whether a topic is the section of the rows under it, which is then said.
    mutating func takeAsSum(_ row: Sheet.Row, number: PlanWords.Numbers?, of following: ArraySlice<Sheet.Row>) -> Bool {
        guard let hours = PlanWords.hours(cell(.hours, of: row)), hours > 1 else { return false }
        let isHeading: Bool = PlanWords.looksLikeSection(cell(.topic, of: row))
        let isLikely: Bool = file.sums == .likely && hours > 2 && !isNumberedOn(from: number, in: following.first { !$0.isEmpty })
        let isChosen: Bool = file.chosenSums.contains(place(row))
        var below: [Int] = []
        var last: Int = row.number
        for next in following.lazy.filter({ !$0.isEmpty }).prefix(hours + 1) {
            let topic: String = cell(.topic, of: next)
            guard !topic.isEmpty, !PlanWords.isTotal(topic), !PlanWords.looksLikeSection(topic), side(next) == nil else { break }
            let isSubordinate: Bool = isHeading || number != nil && numbers(of: next) == nil
            guard isSubordinate || (isLikely || isChosen || file.sums == .any) && below.reduce(0, +) < hours else { break }
            below.append(PlanWords.hours(cell(.hours, of: next)) ?? 1)
            last = next.number
        }
        guard below.count > 1, below.reduce(0, +) == hours else { return false }
        lastSummed = last
        file.takenSums.insert(place(row))
        // A section that is numbered like its lessons leaves a gap in their numbers.
        if let own = number?.range?.upperBound, following.first.flatMap(numbers)?.range?.lowerBound == own + 1 { expected = [own + 1] }
        file.summedLessons += hours
        file.account.guess(Sentence("Row %@ is taken as a section: its hours are those of the rows under it.", place(row)))
        return true
    }

    /// Whether the next row has a number that does not begin anew.
    private func isNumberedOn(from number: PlanWords.Numbers?, in next: Sheet.Row?) -> Bool {
        guard let number, let other = next.flatMap(numbers) else { return false }
        guard let own = number.range, let start = other.range?.lowerBound else { return true }
        return start > own.upperBound
    }

    /// Returns the last of a topic's further rows if their hours add up to those of its first row.
    func endOfOwnRows(of row: Sheet.Row, number: PlanWords.Numbers?, among following: ArraySlice<Sheet.Row>) -> Int? {
        let topic: String = cell(.topic, of: row)
        guard file.sums >= .ownRows, !topic.isEmpty, let hours = PlanWords.hours(cell(.hours, of: row)), hours > 1,
            [1, hours].contains(number?.count ?? 1)
        else { return nil }
        // Lesson 4 below three hours that begin with lesson 1 is a further lesson.
        if let first = number?.range?.lowerBound, following.first.flatMap(numbers)?.range?.lowerBound == first + hours { return nil }
        var sum: Int = 0
        for next in following.prefix(hours) {
            let other: String = cell(.topic, of: next)
            guard other.isEmpty || other == topic && hours > 2, !next.cells.contains(where: { PlanWords.isTotal($0) }),
                cell(.section, of: next).isEmpty || cell(.section, of: next) == cell(.section, of: row),
                let own = PlanWords.hours(cell(.hours, of: next)), (1..<hours).contains(own)
            else { return nil }
            sum += own
            if sum >= hours { return sum == hours ? next.number : nil }
        }
        return nil
    }

    /// Makes the lessons of a topic's first row, and leaves them all open for its further rows.
    mutating func lessons(of row: Sheet.Row, number: PlanWords.Numbers?, merges: [Sheet.Merge], dividedUntil last: Int) throws(FileRefused)
    {
        try lesson(row, number: number, merges: merges)
        open = min(PlanWords.hours(cell(.hours, of: row)) ?? 0, file.lines.count)
        lastOwnRow = last
        file.summedLessons += open
        file.account.guess(Sentence("The hours of row %@ are those of the rows under it, and count once.", place(row)))
    }

    /// Gives as many open lessons as a further row has hours what that row says of them.
    mutating func fillOpenLessons(with line: PlanLine, of row: Sheet.Row) {
        let taken: Int = min(open, PlanWords.hours(cell(.hours, of: row)) ?? 1)
        for index in file.lines.indices.suffix(open).prefix(taken) {
            file.lines[index].work = line.work ?? file.lines[index].work
            file.lines[index].homework = line.homework ?? file.lines[index].homework
            file.lines[index].minutes = line.minutes ?? file.lines[index].minutes
        }
        open -= taken
        expected = []
    }
}
