import Kernel
import Tables

/// Parses a timetable laid out as a wall chart.
/// It has a column per class and a block of rows per day, or a column per day below a class.
///
/// Beside each column may stand its rooms, its teachers or its second group, and a lesson may take several rows.
/// A merged cell holds for all classes and hours that it covers.
struct HallGrid {
    private(set) var lessons: [FoundLesson] = []
    private(set) var left: [FileTimetable.Left] = []
    private let grid: HallSheet
    /// Whether any row so far had the number or the time of its lesson.
    private var isNumbered = false
    private var cells: [[[String]]: HallCell?] = [:]
    /// The hours that the blocks above have filled.
    private var filled: Set<FoundLesson.Slot> = []

    /// The rows that make up one lesson hour, with the day, class, shift and weeks from their side columns.
    private struct Hour {
        var rows: [Int]
        var hour: LessonHour?
        var origin: Sheet.Place?
        var day: Int?
        var schoolClass: String?
        var shift: Int?
        var weeks: NamedWeeks?
    }

    var account: CellAccount { grid.wholeAccount }

    /// Nil where no row names classes or days above columns.
    ///
    /// - Parameter onlyClass: the class of a sheet that names none.
    init?(_ sheet: Sheet, onlyClass: String? = nil) throws(FileTimetable.Refused) {
        grid = HallSheet(sheet)
        var head = HallHead(grid, onlyClass: onlyClass)
        var start = 0
        for row in sheet.rows.indices where head.isHead(row, in: grid) {
            try read(start..<row, below: &head)
            head.read(row, in: grid)
            start = row + 1
        }
        try read(start..<sheet.rows.count, below: &head)
        if head.columns.isEmpty, lessons.isEmpty, left.isEmpty { return nil }
    }

    private mutating func read(_ rows: Range<Int>, below head: inout HallHead) throws(FileTimetable.Refused) {
        guard !rows.isEmpty, !head.columns.isEmpty else { return }
        let columns = HallColumns(&head, rows: rows, in: grid)
        isNumbered = isNumbered || rows.contains { row in columns.sides.contains { grid.words(row, $0).hour != nil } }
        let start = lessons.count
        let firstDay = head.day
        // A row without a subject in any column is no hour of a grid without numbers.
        let counted = isNumbered ? [] : Set(rows.filter { row in columns.lanes.contains { isSubject(grid.rows[row][$0.column]) } })
        for lane in columns.lanes {
            var day = firstDay
            var schoolClass = lane.schoolClass
            var shift = lane.shift
            let own = ownRows(of: lane, among: rows, columns.sides)
            for (index, run) in Self.runs(hours(of: lane, rows: own, columns.sides, head.labels)).enumerated() {
                // Where the numbers begin anew and nothing says why, the day or the class of the rows above no longer holds.
                let isExplained = index == 0 || run.contains { $0.schoolClass != nil || $0.shift != nil || $0.weeks != nil }
                day = run.lazy.compactMap(\.day).first ?? (isExplained ? day : nil)
                schoolClass = run.lazy.compactMap(\.schoolClass).first ?? (isExplained || lane.day == nil ? schoolClass : nil)
                var count = 0
                var isRepeated = false
                for var hour in run {
                    if counted.contains(hour.rows[0]) {
                        count += 1
                        hour.hour = .numbers(count...count)
                    }
                    (schoolClass, shift) = (hour.schoolClass ?? schoolClass, hour.shift ?? shift)
                    (hour.day, hour.schoolClass, hour.shift) = (lane.day ?? day, schoolClass, shift)
                    let slot = FoundLesson.Slot(
                        schoolClass: schoolClass, group: lane.group, weekday: hour.day, hour: hour.hour,
                        weeks: hour.weeks ?? lane.weeks ?? .mask(.everyWeek), shift: shift)
                    isRepeated = isRepeated || filled.contains(slot)
                    if isRepeated { skip(hour.rows, of: lane, why: Self.repeatedDay) } else { take(hour, of: lane, among: columns.lanes) }
                    guard lessons.count + left.count <= FileTimetable.maximumLessons else { throw .tooManyLessons }
                }
            }
            if lane.column == columns.lanes.first?.column { head.day = day }
        }
        lessons[start...] = ArraySlice(lessons[start...].sorted { $0.place < $1.place })
        filled.formUnion(lessons[start...].map(\.slot))
        if !isNumbered, lessons.count > start {
            grid.account.guess(Sentence("The rows have no numbers: each day's lessons are counted from 1."))
        }
        for column in columns.sides {
            let spare = rows.filter { grid.words($0, column).hour != nil && !grid.used.contains(grid.origin($0, column)) }
            let isTime = spare.first.map { grid.words($0, column).hour?.isTime == true } ?? false
            var account = CellAccount()
            account.skip(
                column: "", at: column, values: spare.map { grid.rows[$0][column] },
                why: isTime ? FileTimetable.timesOfBells : Sentence("Another column gives the number of the lesson."))
            grid.account.add(account)
            for row in spare { grid.use(row, column) }
        }
    }

    private static let repeatedDay = Sentence("A table above has this day of the class already, and only that one is read.")
    private static let shiftedTable = Sentence(
        "Another table begins here, and this column of it is not read. Put its title in one row with its neighbours' titles.")

    /// Returns a lane's rows down to the title of another table that begins in its column.
    /// The cells from that title on are reported as skipped.
    private func ownRows(of lane: HallHead.Lane, among rows: Range<Int>, _ sides: [Int]) -> Range<Int> {
        guard let side = sides.last(where: { $0 < lane.column }) else { return rows }
        for row in rows where grid.rows[row][side].isEmpty && sides.contains(where: { grid.words(row, $0).hour != nil }) {
            let words = grid.words(row, lane.column)
            // Right below a subject, `11а` is a room.
            let isBelowSubject = row > 0 && grid.rows[row - 1].number + 1 == grid.rows[row].number && beginsSubject(row - 1, lane.column)
            guard words.isHeading || words.schoolClass != nil && !isBelowSubject else { continue }
            skip(Array(row..<rows.upperBound), of: lane, why: Self.shiftedTable)
            return rows.lowerBound..<row
        }
        return rows
    }

    private func skip(_ rows: [Int], of lane: HallHead.Lane, why: Sentence) {
        var texts: [String] = []
        for row in rows {
            for column in [lane.column] + lane.rooms + lane.teachers where !grid.rows[row][column].isEmpty {
                texts.append(grid.rows[row][column])
                grid.use(row, column)
            }
        }
        if !texts.isEmpty { grid.account.skip(row: grid.rows[rows[0]].number, of: grid.sheet.name, cells: texts, why: why) }
    }

    private func isSubject(_ cell: String) -> Bool {
        cell.utf8.count > HallSheet.longestCell || !cell.isEmpty && HallCell.additions(cell) == nil
    }

    /// Whether a subject is written in this row: in the cell itself, or in one that is merged with it sideways.
    private func beginsSubject(_ row: Int, _ column: Int) -> Bool {
        grid.origin(row, column).row == grid.rows[row].number && isSubject(grid.rows[row][column])
    }

    /// Joins the rows of each hour: those beside one merged number, and those that only add a teacher or a room.
    private func hours(of lane: HallHead.Lane, rows: Range<Int>, _ sides: [Int], _ labels: [Int: HallWords.Label]) -> [Hour] {
        var hours: [Hour] = []
        for row in rows {
            let new = sidesOf(row, in: sides.filter { $0 < lane.column }, labels)
            guard let last = hours.last, let above = last.rows.last, new.day == nil || new.day == last.day,
                new.weeks == nil || new.weeks == last.weeks,
                new.hour == nil
                    ? grid.rows[above].number + 1 == grid.rows[row].number && isNumbered && !beginsSubject(row, lane.column)
                    : new.origin == last.origin
            else {
                hours.append(new)
                continue
            }
            hours[hours.count - 1].rows.append(row)
        }
        return hours
    }

    /// Reads a row's hour, day, class, shift and weeks from the side columns.
    /// The nearest column wins, and a lesson number wins over a time.
    private func sidesOf(_ row: Int, in sides: [Int], _ labels: [Int: HallWords.Label]) -> Hour {
        var found = Hour(rows: [row])
        var hourColumn: Int?
        for column in sides.reversed() where !grid.rows[row][column].isEmpty {
            let words = grid.words(row, column)
            let cell = grid.rows[row][column]
            let shift = words.shift ?? (labels[column] == .shift ? NamedWeeks.ordinal(cell.folded) : nil)
            let weeks = words.weeks ?? (labels[column] == .week ? NamedWeeks(cell: cell) : nil)
            let day =
                words.day ?? (labels[column] == .day && cell.count == 1 ? WeekdayName.number(beginning: cell) : nil)
            if shift != nil || weeks != nil || day != nil || words.schoolClass != nil {
                (found.day, found.schoolClass) = (found.day ?? day, found.schoolClass ?? words.schoolClass?.name)
                (found.shift, found.weeks) = (found.shift ?? shift, found.weeks ?? weeks)
                grid.use(row, column)
            } else if let hour = words.hour, found.hour == nil || found.hour?.isTime == true && !hour.isTime {
                (found.hour, found.origin, hourColumn) = (hour, grid.origin(row, column), column)
            }
        }
        if let hourColumn { grid.use(row, hourColumn) }
        return found
    }

    /// Splits consecutive hours into days. A day's name may stand beside any of its rows.
    private static func runs(_ hours: [Hour]) -> [[Hour]] {
        var runs: [[Hour]] = []
        var (day, last): (Int?, Int?)
        for hour in hours {
            let order = hour.hour?.order
            let isBack = order.flatMap { order in last.map { order < $0 } } ?? false
            let isNewDay = hour.day != nil && hour.day != day && (day != nil || order == nil || order == last)
            if runs.isEmpty || isBack || isNewDay {
                runs.append([])
                (day, last) = (nil, nil)
            }
            runs[runs.count - 1].append(hour)
            (day, last) = (day ?? hour.day, order ?? last)
        }
        return runs
    }

    /// A subject with the cells that belong to it.
    private struct Entry {
        let row: Int
        var text: String
        var rooms: [String] = []
        var teachers: [String] = []
        var cells: [(row: Int, column: Int)]
    }

    private func entries(_ hour: Hour, of lane: HallHead.Lane) -> [Entry] {
        var entries: [Entry] = []
        var seen: Set<Sheet.Place> = []
        for row in hour.rows {
            for column in [lane.column] + lane.rooms + lane.teachers {
                let cell = grid.rows[row][column]
                guard !cell.isEmpty, seen.insert(grid.origin(row, column)).inserted, grid.isReadable(row, column) else { continue }
                // A long name goes on in the next row with a small letter, and has no room of its own there.
                if column == lane.column, !entries.isEmpty, isSubject(cell), cell.first?.isLowercase == true,
                    entries[entries.count - 1].text.first?.isUppercase == true, entries[entries.count - 1].cells.count < 10,
                    lane.rooms.allSatisfy({ ["", grid.rows[hour.rows[0]][$0]].contains(grid.rows[row][$0]) })
                {
                    entries[entries.count - 1].text += " " + cell
                    entries[entries.count - 1].cells.append((row, column))
                } else if column == lane.column, entries.isEmpty || isSubject(cell) {
                    entries.append(Entry(row: row, text: cell, cells: [(row, column)]))
                } else if var entry = entries.popLast() {
                    let more = column == lane.column ? HallCell.additions(cell) : nil
                    entry.rooms += (lane.rooms.contains(column) ? HallCell.list(cell) : more?.rooms ?? []).filter {
                        !entry.rooms.contains($0)
                    }
                    entry.teachers += lane.teachers.contains(column) ? HallCell.list(cell) : more?.teachers ?? []
                    entry.cells.append((row, column))
                    entries.append(entry)
                }
            }
        }
        return entries
    }

    private mutating func take(_ hour: Hour, of lane: HallHead.Lane, among lanes: [HallHead.Lane]) {
        for entry in entries(hour, of: lane) {
            let text = entry.text
            let place = grid.rows[entry.row].number
            // A cell merged over all groups of a class is the whole class's.
            let covered = grid.merge(entry.row, lane.column).map { merge in
                lanes.filter { merge.columns.contains($0.column) && ($0.schoolClass, $0.day) == (lane.schoolClass, lane.day) }
            }
            guard covered?.first?.column ?? lane.column == lane.column, grid.words(entry.row, lane.column).schoolClass == nil else {
                continue
            }
            let key = [[text], entry.rooms, entry.teachers]
            let read = cells[key] ?? HallCell(text, rooms: entry.rooms, teachers: entry.teachers)
            cells[key] = .some(read)
            guard let cell = read, cell.hasSubjects else { continue }
            for (row, column) in entry.cells { grid.use(row, column) }
            guard let schoolClass = hour.schoolClass, let day = hour.day, let number = hour.hour else {
                let reason: FileTimetable.Left.Reason = hour.schoolClass == nil ? .noClass : hour.day == nil ? .noDay : .noHour
                left.append(.init(place: place, reason: reason, of: hour.schoolClass, text))
                continue
            }
            grid.explain(cell, text, entry.row, lane.column)
            for part in lane.group == nil ? cell.parts : cell.undivided {
                lessons.append(
                    FoundLesson(
                        place: place, classes: [schoolClass], group: part.group ?? (covered?.count ?? 1 > 1 ? nil : lane.group),
                        weekday: day,
                        hour: number, subject: part.subject, teachers: part.teachers, rooms: part.rooms,
                        weeks: part.weeks ?? hour.weeks ?? lane.weeks ?? .mask(.everyWeek), shift: hour.shift))
            }
        }
    }
}
