import Tables

/// What the columns of a block of the grid hold, by their titles or else by their cells.
struct HallColumns {
    private(set) var lanes: [HallHead.Lane] = []
    /// The columns of days, hours, shifts, weeks and classes, from left to right.
    private(set) var sides: [Int] = []

    private enum Content { case side, rooms, teachers, subjects }

    init(_ head: inout HallHead, rows: Range<Int>, in grid: HallSheet) {
        var named = head.lanes(in: grid)
        // A class may stand above the numbers of its lessons, with the subjects in the next column.
        for (index, lane) in named.enumerated() where !named.contains(where: { $0.column == lane.column + 1 }) {
            guard (head.labels[lane.column + 1] ?? .subject(group: nil)) == .subject(group: nil), !head.foreign.contains(lane.column + 1),
                content(lane.column + 1, rows: rows, precedesLane: false, in: grid) == .subjects,
                content(lane.column, rows: rows, precedesLane: true, in: grid) == .side
            else { continue }
            named[index].column += 1
        }
        guard let first = named.first?.column, let last = named.last?.column else { return }
        let isSpaced = named.count == 1 || last - first >= named.count
        for column in 0..<(rows.map { grid.rows[$0].cells.count }.max() ?? 0) {
            if let lane = named.first(where: { $0.column == column }) {
                lanes.append(lane)
                continue
            }
            let content: Content?
            switch head.labels[column] {
            case .room: content = .rooms
            case .teacher: content = .teachers
            case .some: content = .side
            case nil where column < first: content = .side
            case nil where head.foreign.contains(column) || column > max(head.lastColumn, last + 2): content = nil
            case nil: content = self.content(column, rows: rows, precedesLane: column < last, in: grid)
            }
            if content == .side { sides.append(column) }
            guard var lane = lanes.last else { continue }
            let letter = Sheet.letters(ofColumn: column)
            switch content {
            case .rooms:
                lanes[lanes.count - 1].rooms.append(column)
                if head.labels[column] == nil { grid.account.guess(Sentence("Numbers beside the subjects are read as rooms.")) }
            case .teachers: lanes[lanes.count - 1].teachers.append(column)
            case .subjects where column < last || column <= head.lastColumn || isSpaced && column == last + 1:
                lane = HallHead.Lane(
                    column: column, schoolClass: lane.schoolClass, group: "2 группа", day: lane.day, shift: lane.shift, weeks: lane.weeks)
                lanes.append(lane)
                grid.account.guess(Sentence("Column %@ has no title and is read as the second group of the class on its left.", letter))
            default: break
            }
        }
    }

    /// Guesses what an untitled column holds from its cells; nil for a column without cells of its own.
    private func content(_ column: Int, rows: Range<Int>, precedesLane: Bool, in grid: HallSheet) -> Content? {
        let filled = rows.filter { !HallCell.isBlank(grid.sheet.rows[$0][column]) }.prefix(200)
        guard !filled.isEmpty else { return nil }
        func isMostly(_ holds: (Int) -> Bool) -> Bool { filled.count(where: holds) * 2 > filled.count }
        func hour(_ row: Int) -> LessonHour? { grid.words(row, column).hour }
        if isMostly({ grid.words($0, column).day != nil || hour($0)?.isTime == true }) { return .side }
        let steps = zip(filled, filled.dropFirst()).count { above, row in hour(above).map { $0.order + 1 } == hour(row)?.order ?? -1 }
        let isRepeated = isMostly { row in hour(row) != nil && sides.contains { grid.words(row, $0).hour == hour(row) } }
        if precedesLane, isRepeated || steps >= 2 && steps * 2 > filled.count { return .side }
        func additions(_ row: Int) -> HallCell.Part? { HallCell.additions(String(grid.rows[row][column].prefix(200))) }
        if isMostly({ additions($0)?.teachers.isEmpty == false }) { return .teachers }
        return isMostly({ grid.rows[$0][column].count(where: \.isLetter) > 2 && additions($0) == nil }) ? .subjects : .rooms
    }
}
