import Kernel
import Tables

/// A grid whose hours run from left to right: a row for each day of a class, or a row for each class with the days
/// above the hours.
struct HallRows {
    private(set) var lessons: [FoundLesson] = []
    private(set) var left: [FileTimetable.Left] = []
    private let grid: HallSheet

    private typealias Hours = [(column: Int, hour: LessonHour)]

    /// What titles and the cells in front of the hours have said so far.
    private struct Context {
        var schoolClass: String?
        var day: Int?
        var shift: Int?
        var weeks: NamedWeeks?
        /// The days that stand side by side above the hours.
        var days: [Int] = []
        /// The columns in which rows name their class and their day.
        var classColumn: Int?
        var dayColumn: Int?
    }

    var account: CellAccount { grid.wholeAccount }

    /// Nil unless a row of hours comes before any row that names several classes.
    init?(_ sheet: Sheet) throws(FileTimetable.Refused) {
        let grid = HallSheet(sheet)
        let top = sheet.rows.indices.prefix(20).prefix { row in grid.filled(row).count { grid.words(row, $0).schoolClass != nil } < 2 }
        guard top.contains(where: { Self.hours($0, in: grid) != nil }) else { return nil }
        self.grid = grid
        let name = HallWords(sheet.name)
        var context = Context(schoolClass: name.schoolClass?.name ?? name.titledClass, day: name.day, shift: name.shift, weeks: name.weeks)
        if let schoolClass = context.schoolClass {
            grid.account.guess(Sentence("The class %@ is taken from «%@».", schoolClass, sheet.name))
        }
        grid.explain(name, sheet.name)
        var head: (row: Int, hours: Hours)?
        var row = 0
        var isBelowLessons = false
        while row < sheet.rows.count {
            var end = row + 1
            if let hours = Self.hours(row, in: grid) {
                // A further block without a title of its own is not the same class again.
                if isBelowLessons { context.schoolClass = nil }
                if head?.row != row - 1 || !hours[0].hour.isTime { head = (row, hours) }
                readTitles(row, grid.filled(row).filter { $0 < hours[0].column }, into: &context)
                isBelowLessons = false
            } else if let head, hasLessons(row, head.hours) {
                end = lastRow(from: row, head.hours) + 1
                if readSides(row, before: head.hours[0].column, into: &context) { take(row..<end, head.hours, context) }
                for (column, _) in head.hours { grid.use(head.row, column) }
                guard lessons.count + left.count <= FileTimetable.maximumLessons else { throw .tooManyLessons }
                isBelowLessons = true
            } else if namesClassesAsLessons(row) {
                context.schoolClass = nil
            } else if readTitles(row, grid.filled(row), into: &context) {
                isBelowLessons = false
            }
            row = end
        }
    }

    /// Returns the lesson hours of a header row with their columns; nil unless it has times, or numbers from 0 or 1 on.
    private static func hours(_ row: Int, in grid: HallSheet) -> Hours? {
        let hours = grid.filled(row).compactMap { column in grid.words(row, column).hour.map { (column: column, hour: $0) } }
        guard hours.count >= 3, hours[0].column > 0, hours[0].hour.isTime || hours[0].hour.order <= 1,
            grid.filled(row).count(where: { (hours[0].column...hours[2].column).contains($0) }) == 3,
            (1...2).allSatisfy({
                hours[0].hour.isTime ? hours[$0].hour.order > hours[$0 - 1].hour.order : hours[$0].hour.order == hours[0].hour.order + $0
            })
        else { return nil }
        return hours
    }

    private func hasLessons(_ row: Int, _ hours: Hours) -> Bool {
        hours.contains { column, _ in
            let words = grid.words(row, column)
            let isTitle =
                words.label != nil || words.schoolClass != nil || words.titledClass != nil
                || words.isTitle && (words.isPlain || words.isHeading)
            return !grid.sheet.rows[row][column].isEmpty && !isTitle
        }
    }

    /// Whether it is a row of a teacher or a room, whose hours hold classes.
    private func namesClassesAsLessons(_ row: Int) -> Bool {
        let cells = grid.filled(row).map { grid.words(row, $0) }.filter { !$0.isTitle && $0.label == nil }
        return cells.count > 1 && cells.dropFirst().contains { $0.schoolClass != nil }
    }

    /// Returns the last row of the lessons that begin in row `first`.
    /// Rows directly below with nothing before the hours belong to them: they add teachers, rooms or a second group.
    private func lastRow(from first: Int, _ hours: Hours) -> Int {
        var last = first
        while last + 1 < min(grid.rows.count, first + 6), grid.rows[last + 1].number == grid.rows[last].number + 1,
            grid.filled(last + 1).allSatisfy({ $0 >= hours[0].column }), hasLessons(last + 1, hours), Self.hours(last + 1, in: grid) == nil
        {
            last += 1
        }
        return last
    }

    /// Reads the class, day, shift and weeks in a row's titles into `context`.
    /// - Returns: whether the row had any such title.
    @discardableResult
    private func readTitles(_ row: Int, _ columns: [Int], into context: inout Context) -> Bool {
        let titles = columns.filter { grid.words(row, $0).isTitle || grid.words(row, $0).schoolClass != nil }
        let days = titles.compactMap { grid.words(row, $0).day }
        if !days.isEmpty { (context.day, context.days) = days.count > 1 ? (nil, days) : (days[0], []) }
        for column in titles {
            let words = grid.words(row, column)
            let text = String(grid.rows[row][column].prefix(100))
            if let name = words.titledClass { grid.account.guess(Sentence("The class %@ is taken from «%@».", name, text)) }
            if !words.isPlain { grid.explain(words, text) }
            note(words, row, column, in: &context)
        }
        for column in columns where grid.words(row, column).label != nil { grid.use(row, column) }
        return !titles.isEmpty
    }

    /// Reads the cells before a row's lessons into `context`.
    /// - Returns: whether any of those cells is filled.
    private func readSides(_ row: Int, before first: Int, into context: inout Context) -> Bool {
        let columns = (0..<first).filter { !grid.rows[row][$0].isEmpty }
        for column in columns {
            let words = grid.words(row, column)
            // A name that is not understood does not pass its lessons to the one above it.
            if column == context.classColumn { context.schoolClass = nil }
            if column == context.dayColumn { context.day = nil }
            if words.schoolClass != nil { context.classColumn = column }
            if let day = words.day { (context.day, context.dayColumn) = (day, column) }
            if words.isTitle || words.schoolClass != nil { note(words, row, column, in: &context) }
        }
        return !columns.isEmpty
    }

    private func note(_ words: HallWords, _ row: Int, _ column: Int, in context: inout Context) {
        context.schoolClass = words.schoolClass?.name ?? words.titledClass ?? context.schoolClass
        (context.shift, context.weeks) = (words.shift ?? context.shift, words.weeks ?? context.weeks)
        grid.skip(row, column, text: words.schoolClass?.remark ?? "", why: HallSheet.remark)
    }

    private mutating func take(_ rows: Range<Int>, _ hours: Hours, _ context: Context) {
        let starts = hours.indices.filter { $0 == 0 || hours[$0].hour.order <= hours[$0 - 1].hour.order }
        let days: [Int] = starts.count == 1 ? context.day.map { [$0] } ?? [] : context.days
        let place = grid.rows[rows.lowerBound].number
        for (index, (column, hour)) in hours.enumerated() {
            let own = rows.filter { row in
                (row == rows.lowerBound || grid.origin(row, column) != grid.origin(row - 1, column)) && grid.isReadable(row, column)
            }
            let text = own.map { grid.rows[$0][column] }.joined(separator: "\n")
            guard let cell = HallCell(text), cell.hasSubjects, !own.contains(where: { grid.words($0, column).schoolClass != nil }) else {
                continue
            }
            for row in own { grid.use(row, column) }
            guard let schoolClass = context.schoolClass, days.count == starts.count else {
                left.append(.init(place: place, reason: context.schoolClass == nil ? .noClass : .noDay, of: context.schoolClass, text))
                continue
            }
            grid.explain(cell, text, own[0], column)
            lessons += cell.parts.map { part in
                FoundLesson(
                    place: place, classes: [schoolClass], group: part.group, weekday: days[starts.count { $0 <= index } - 1], hour: hour,
                    subject: part.subject, teachers: part.teachers, rooms: part.rooms,
                    weeks: part.weeks ?? context.weeks ?? .mask(.everyWeek), shift: context.shift)
            }
        }
    }
}
