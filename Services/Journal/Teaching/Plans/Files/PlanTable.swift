import Foundation
import Kernel
import Tables

/// Reads the rows of one sheet of a plan: lessons, sections and totals.
struct PlanTable {
    /// How many rows from the top are searched for the header.
    static let headWithin = 40

    var file: PlanFile
    /// The sheet's name; empty unless the file has several sheets.
    var name = ""
    var columns: PlanColumns = PlanColumns.bare
    var sections = PlanSections()
    /// The number of plan lines at the last total or term.
    private var partBegan = 0
    /// The numbers with which the next lesson may begin.
    var expected: [Int] = []
    /// How many lessons of the last topic still lack a row of their own: its hours may be merged across several rows.
    var open = 0
    /// Sample values of the columns that are not read, by column index.
    var unread: [Int: [String]] = [:]
    /// The last of the rows whose hours the open section's topic sums up.
    var lastSummed: Int?
    /// The last of the rows that divide the hours of the latest topic, and have no other topic.
    var lastOwnRow: Int = 0
    /// The totals above the heads of the sheets, each with the indices of its sheet's lessons.
    private var announced: [(row: Sheet.Row, sheet: String, hours: Int, lessons: Range<Int>)] = []
    /// The rows whose empty hours were taken as one lesson.
    var withoutHours: [String] = []
    /// The last row that the merged hours of the latest lesson cover.
    var lastSharing: Int = 0
    /// The rows whose hours may be those of the rows under them.
    var possibleSums: [PossibleSum] = []
    /// The last row of the current table that has a topic.
    private var lastTopic: Int = 0

    init(into file: PlanFile) { self.file = file }

    static func head(of sheet: Sheet, chosen: PlanColumns.Chosen) -> PlanColumns? {
        let rows = (try? PlanFile.bounded(sheet.rows.prefix(headWithin + 1))) ?? []
        return rows.indices.lazy.compactMap { head(at: $0, of: rows, chosen)?.columns }.first
    }

    private static func head(
        at index: Int, of rows: [Sheet.Row], _ chosen: PlanColumns.Chosen
    ) -> (columns: PlanColumns, height: Int)? {
        let namesTopic = { (cell: String) in PlanColumns.role(of: cell) == .topic || chosen[cell.oneLine] == "topic" }
        guard rows[index].cells.contains(where: namesTopic) else { return nil }
        let below = rows.dropFirst(index + 1).first.flatMap { PlanColumns.isSecondRow($0.cells) ? $0.cells : nil }
        return PlanColumns(rows[index].cells, below ?? [], chosen: chosen).map { ($0, below == nil ? 1 : 2) }
    }

    /// Reads a sheet's rows into ``file``.
    ///
    /// - Parameters:
    ///   - name: empty unless the file has several sheets.
    ///   - given: the columns of a table without a header.
    mutating func read(_ sheet: Sheet, name: String, columns given: PlanColumns?) throws(FileRefused) {
        if let damage = sheet.damage.first {
            throw FileRefused(
                Sentence("Row %@ cannot be read: a quotation mark is opened there and not closed.", "\(damage.row)"))
        }
        let rows: [Sheet.Row] = try PlanFile.bounded(sheet.rows)
        let merges: [Int: [Sheet.Merge]] = sheet.mergesByRow
        self.name = name
        lastSummed = nil
        lastSharing = 0
        lastOwnRow = 0
        let began: Int = file.lines.count
        var above: [(row: Sheet.Row, hours: Int)] = []
        columns = given ?? columns
        // The last row that a merged title of the head covers.
        var headEnd = -1
        var index = 0
        var hasHead = given != nil
        var closing: Set<Int> = hasHead ? findEnd(of: rows, from: 0, merges: merges) : []
        while index < rows.count {
            let row = rows[index]
            let isLesson = hasHead && (columns.roles.count == 1 || numbers(of: row) != nil)
            if !isLesson, let head = Self.head(at: index, of: rows, file.chosen),
                !hasHead || head.columns.roles.count(where: { $0 != nil }) > 1
            {
                if hasHead, head.columns != columns {
                    file.account.guess(Sentence("Another table begins in row %@. Its lessons follow those above it.", place(row)))
                    nameUnread()
                }
                (columns, hasHead) = (head.columns, true)
                headEnd = merges[index]?.first { $0.columns.lowerBound == columns[.topic] }?.rows.upperBound ?? -1
                index += head.height
                closing = findEnd(of: rows, from: index, merges: merges)
                if file.beginning.isEmpty {
                    let below = rows[index...].prefix(20).filter { $0.cells.count { !$0.isEmpty } > 1 }
                    file.beginning = [Sheet.Row(number: 0, cells: columns.titles)] + below
                }
                continue
            }
            if row.number <= headEnd {
                skip(row, Sentence("It belongs to the head of the table."))
            } else if closing.contains(index) {
                skip(row, ClosingRows.why)
            } else if hasHead {
                try read(row, merges: merges[index] ?? [], before: rows[(index + 1)...])
            } else if let hours = Self.announcedHours(in: row) {
                above.append((row, hours))
            } else {
                skip(row, Sentence("It stands above the head of the table."))
            }
            index += 1
        }
        announced += above.map { ($0.row, name, $0.hours, began..<max(began, file.lines.count)) }
        nameUnread()
    }

    /// Returns the hours of «Всего часов: 68» above the head; nil for those of a week, a term or a kind of work.
    private static func announcedHours(in row: Sheet.Row) -> Int? {
        guard let total = StatedTotal(row.cells) else { return nil }
        let label: String = row[total.label]
        let words: [String] = String(label.prefix { !$0.isNumber }).foldedWords
        let unit: String = row.cells.joined(separator: " ").folded
        guard unit.contains("час") || unit.contains("урок"), !words.contains(where: { $0.hasPrefix("недел") }),
            !unit.contains(/^\D*\d+ ?[а-я.]* в неделю/), !PlanWords.namesPart(label), !PlanWords.countsWorks(label)
        else { return nil }
        return total.count
    }

    /// Notes the last topic of the table whose lessons begin at an index, and returns the indices of its closing rows.
    private mutating func findEnd(of rows: [Sheet.Row], from start: Int, merges: [Int: [Sheet.Merge]]) -> Set<Int> {
        let own: Range<Int> = rows.indices.dropFirst(start).prefix { index in
            columns.roles.count == 1 || numbers(of: rows[index]) != nil || Self.head(at: index, of: rows, file.chosen) == nil
        }
        let listed: [Int] = own.suffix(100).filter { index in
            let row: Sheet.Row = rows[index]
            let label: String = row.cells.first { $0.contains(where: \.isLetter) } ?? ""
            guard !label.isEmpty, numbers(of: row) == nil else { return !label.isEmpty }
            return side(row) == nil && !PlanWords.isTotal(label) && !PlanWords.namesPeriod(label) && !PlanWords.namesHolidays(label)
                && !PlanWords.namesSection(label) && PlanWords.titleAndHours(label).hours == nil && !Self.namesLesson(label)
        }
        let closing: Set<Int> = ClosingRows.find(among: listed, of: rows, merges: merges, content: .things)
        lastTopic = rows.indices.last { !closing.contains($0) && !cell(.topic, of: rows[$0]).isEmpty }.map { rows[$0].number } ?? 0
        return closing
    }

    /// Whether a topic is one of those that teachers add at the end of a plan without a number or hours.
    private static func namesLesson(_ topic: String) -> Bool {
        let words: Set<String> = ["повторение", "обобщение", "урок", "контрольная", "зачет", "диктант", "аттестация", "экскурсия"]
        return topic.folded.hasPrefix("резерв") || topic.foldedWords.prefix(2).contains(where: words.contains)
    }

    /// Ends the open sections, after the last sheet.
    mutating func finish() throws(FileRefused) {
        try endSections(keepingOuter: false)
        for total in announced {
            let read: [Int] = announced.count == 1 ? [file.lines.count, total.lessons.count] : [total.lessons.count, file.lines.count]
            file.account.skipTotal(
                row: total.row.number, of: total.sheet, cells: total.row.cells, stated: Decimal(total.hours), read: read.map { Decimal($0) }
            )
        }
        if announced.count == 1, let total = announced.first, [total.hours, total.lessons.count].contains(file.lines.count) {
            file.totals.whole = file.totals.whole ?? total.hours
        }
        if file.totals.whole != file.lines.count, file.totals.parts == 0 || file.totals.differing > 0 { file.possibleSums = possibleSums }
        guard !withoutHours.isEmpty else { return }
        let rows: String = withoutHours.prefix(12).joined(separator: ", ") + (withoutHours.count > 12 ? "…" : "")
        file.account.guess(Sentence("Where the hours are empty, one lesson is taken. Rows: %@.", rows))
    }

    func cell(_ role: PlanColumns.Role, of row: Sheet.Row) -> String { columns[role].map { row[$0] } ?? "" }

    /// Returns a row's lesson numbers, from the number column («№ п/п», «№ урока») that names the most lessons.
    func numbers(of row: Sheet.Row) -> PlanWords.Numbers? {
        columns.roles.indices.filter { columns.roles[$0] == .number }.compactMap { PlanWords.numbers(row[$0]) }.max { $0.count < $1.count }
    }

    func place(_ row: Sheet.Row) -> String { name.isEmpty ? "\(row.number)" : "\(row.number) (\(name))" }

    mutating func skip(_ row: Sheet.Row, _ why: Sentence) {
        file.account.skip(row: row.number, of: name, cells: row.cells, why: why)
    }

    private mutating func nameUnread() {
        for (index, values) in unread.sorted(by: { $0.key < $1.key }) {
            let isDate = columns.roles.dropFirst(index).first == .date
            file.account.skip(
                column: columns.titles.dropFirst(index).first ?? "", at: index, values: values,
                why: isDate ? Sentence("Lessons get their days from the timetable.") : Sentence("A plan has no such column."))
        }
        unread = [:]
    }

    // MARK: - What a row is

    mutating func read(_ row: Sheet.Row, merges: [Sheet.Merge], before following: ArraySlice<Sheet.Row>) throws(FileRefused) {
        let filled = row.cells.indices.filter { !row[$0].isEmpty }
        guard !filled.isEmpty else { return }
        if let side = side(row) { return skip(row, side.why) }
        if Sheet.fault(of: cell(.topic, of: row)) != nil || Sheet.fault(of: cell(.hours, of: row)) != nil {
            throw FileRefused(Sentence("Row %@ shows an error in place of its topic or hours: put the value there.", place(row)))
        }
        if row.isHidden { file.account.guess(Sentence("Row %@ is hidden, and is read like the others.", place(row))) }
        let number = numbers(of: row)
        // The first cell with words that are no number, hours or date.
        let label = filled.first { index in
            row[index].contains(where: \.isLetter) && PlanWords.numbers(row[index]) == nil && PlanWords.hours(row[index]) == nil
                && !PlanWords.isRoman(row[index].foldedWords.joined()) && (filled.count == 1 || columns[.date] != index)
        }
        if let label, PlanWords.isTotal(row[label], isNumbered: number != nil) { return try total(row, label: label) }
        if let label, number == nil, PlanWords.namesPeriod(row[label]), label == columns[.topic] || cell(.topic, of: row).isEmpty {
            partBegan = file.lines.count
            return skip(row, Sentence("Lessons get their days from the timetable."))
        }
        if let label, number == nil, isHolidays(row, label: label, before: following) {
            return skip(row, Sentence("Lessons get their days from the timetable."))
        }
        if row.number <= max(lastSharing, lastOwnRow) { return try lesson(row, number: number, merges: merges) }
        let isShared: Bool = sharedHours(of: row, among: merges) != nil
        let isSummed: Bool = lastSummed.map { row.number <= $0 } ?? false
        if lastSummed != nil, !isSummed {
            lastSummed = nil
            try endSections(keepingOuter: sections.outer != nil)
        }
        if !isShared, let last = endOfOwnRows(of: row, number: number, among: following) {
            return try lessons(of: row, number: number, merges: merges, dividedUntil: last)
        }
        if let label, !isSummed,
            isSection(row, label: label, number: number, merges: merges, next: following.first)
                || label == columns[.topic] && !isShared && takeAsSum(row, number: number, of: following)
        {
            try begin(heading: row, label: label)
            let others = filled.filter { $0 > label && PlanWords.hours(row[$0]) == nil }.map { row[$0] }
            return file.account.skip(row: row.number, of: name, cells: others, why: Sentence("Of a section only its name is read."))
        }
        let isMerged = merges.contains { $0.rows.lowerBound < row.number && $0.columns.contains(columns[.topic] ?? 0) }
        if cell(.topic, of: row).isEmpty, !isMerged {
            guard number != nil, !file.lines.isEmpty, row.number < lastTopic || filled.count > 1 else {
                return skip(row, Sentence("It has no topic."))
            }
            file.account.guess(Sentence("Row %@ has no topic, and gets the one above it.", place(row)))
        }
        if filled == [columns[.topic]], let next = following.first, !cell(.hours, of: next).isEmpty {
            file.account.guess(Sentence("Row %@ has no hours and is taken as one lesson. If it is a section, delete the row.", place(row)))
        }
        if !isShared { doubtHours(of: row, before: following) }
        try lesson(row, number: number, merges: merges)
    }

    /// Returns what a row is if it numbers the columns, or is a signature or a footer. A topic may read like either.
    func side(_ row: Sheet.Row) -> SideRow? {
        let topic: String = cell(.topic, of: row)
        if topic == "2", row.cells.filter({ !$0.isEmpty }) == ["1", "2"] { return .numbering }
        guard let side = SideRow(row.cells) else { return nil }
        if side == .numbering { return topic.isEmpty ? nil : side }
        return numbers(of: row) == nil && PlanWords.hours(cell(.hours, of: row)) == nil ? side : nil
    }

    /// Whether a row without a number marks a break between lessons. Holidays are also a topic, in languages above all.
    private func isHolidays(_ row: Sheet.Row, label: Int, before following: ArraySlice<Sheet.Row>) -> Bool {
        guard PlanWords.namesHolidays(row[label]) else { return false }
        let roles: [PlanColumns.Role] = [.number, .topic, .homework, .work]
        let hasContent = roles.contains { role in columns[role] != label && cell(role, of: row).contains(where: \.isLetter) }
        let hours: [Int] = row.cells.compactMap(PlanWords.hours)
        guard !hasContent, hours.allSatisfy({ $0 == 0 }) else { return false }
        let words: [String] = row[label].foldedWords
        let figures: Int = words.count(where: { $0.first?.isNumber == true })
        if figures > 1 { return true }
        // Without dates: no break comes before the first lesson, nor the summer's before the last, and «3. Каникулы» is counted.
        guard !file.lines.isEmpty, words.first?.first?.isNumber != true else { return false }
        let lessonsFollow = following.contains { next in numbers(of: next) != nil || PlanWords.hours(cell(.hours, of: next)) != nil }
        return lessonsFollow ? !words.contains("летние") : !expected.isEmpty
    }

    private mutating func isSection(_ row: Sheet.Row, label: Int, number: PlanWords.Numbers?, merges: [Sheet.Merge], next: Sheet.Row?)
        -> Bool
    {
        let text = row[label]
        let topic = columns[.topic] ?? 0
        if label != topic {
            return row[topic].isEmpty && label < topic && (number == nil || label == columns[.section])
                || row[topic].isEmpty && number == nil && PlanWords.looksLikeSection(text)
                || PlanWords.hours(row[topic]) != nil && number == nil
        }
        let own = cell(.number, of: row).foldedWords
        let nextNumber = next.map { cell(.number, of: $0).foldedWords } ?? []
        // «II», or «2» above «2.1».
        if own.count == 1,
            PlanWords.isRoman(own[0]) || nextNumber.count == 2 && nextNumber[0] == own[0] && next.flatMap(numbers)?.count == 1
        {
            return true
        }
        let hours = PlanWords.hours(cell(.hours, of: row))
        if number != nil { return PlanWords.namesSection(text) && hours != 1 && (nextNumber == ["1"] || nextNumber == own) }
        let hasTask = !cell(.homework, of: row).isEmpty || !cell(.work, of: row).isEmpty
        let isWide = merges.contains { merge in
            merge.columns.contains(topic) && merge.columns.count(where: { columns.roles.dropFirst($0).first.flatMap(\.self) != nil }) > 1
        }
        if isWide || PlanWords.namesSection(text) && !hasTask && (hours != 1 || next.flatMap(numbers) != nil) {
            return true
        }
        let sharesNumber = merges.contains {
            $0.rows.lowerBound < row.number && $0.columns.lowerBound == columns[.number]
        }
        guard !hasTask, !sharesNumber, hours != 1, let next, !text.folded.hasPrefix("резерв") else { return false }
        let lacksHours = hours == nil && PlanWords.hours(cell(.hours, of: next)) != nil
        guard numbers(of: next) != nil || lacksHours && PlanWords.looksLikeSection(text) else { return false }
        if !PlanWords.looksLikeSection(text) { file.account.guess(Self.takenAsSection(row: place(row), text)) }
        return true
    }

    static func takenAsSection(row: String, _ text: String) -> Sentence {
        Sentence("Row %@, «%@», has no number and is taken as a section.", row, String(text.oneLine.prefix(60)))
    }

    // MARK: - Sections and totals

    /// Begins the section that a row of its own names. One cell may hold a «Раздел» and its first «Тема».
    mutating func begin(heading row: Sheet.Row, label: Int) throws(FileRefused) {
        var text: String = row[label]
        let lines: [String] = text.split(maxSplits: 1, whereSeparator: \.isNewline).map(String.init)
        if lines.count == 2, PlanWords.namesSection(lines[0]), PlanWords.titleAndHours(lines[0]).hours != nil,
            PlanWords.looksLikeSection(lines[1])
        {
            try begin(section: lines[0], in: row)
            text = lines[1]
        }
        let own: Int? = PlanWords.hours(cell(.hours, of: row))
        let beside: Int? = row.cells.dropFirst(label + 1).lazy.compactMap(PlanWords.hours).first
        let mayBeTopic: Bool = own != nil && (label == columns[.section] || !PlanWords.namesSection(text))
        try begin(
            section: text, in: row, hours: own ?? beside, mayBeTopic: mayBeTopic, mayNest: label != columns[.section])
    }

    /// - Parameter hours: the section's hours, if a cell beside its name states them.
    mutating func begin(
        section text: String, in row: Sheet.Row, hours: Int? = nil, mayBeTopic: Bool = false, mayNest: Bool = false
    ) throws(FileRefused) {
        let title = PlanWords.titleAndHours(text)
        let name = String(title.text.prefix(PlanLine.longestText))
        guard name != sections.inner?.name else { return }
        try endSections(keepingOuter: mayNest && sections.encloses(name, lessons: file.lines.count))
        sections.begin(
            .init(row: row, name: name, hours: title.hours ?? hours, began: file.lines.count, mayBeTopic: mayBeTopic))
    }

    private mutating func endSections(keepingOuter: Bool) throws(FileRefused) {
        try fillSection(unless: keepingOuter && sections.outer == nil)
        if let inner = sections.endInner(keepingOuter: keepingOuter) { compare(inner) }
        if !keepingOuter, let outer = sections.endOuter() { compare(outer) }
    }

    /// Makes lessons of a section that has hours and no rows.
    private mutating func fillSection(unless isDivided: Bool = false) throws(FileRefused) {
        guard !isDivided, let heading = sections.inner, heading.mayBeTopic, heading.began == file.lines.count,
            let hours = heading.hours, hours > 0, !heading.name.isEmpty
        else { return }
        guard file.lines.count + hours <= LessonPlan.longest else { throw PlanFile.tooLong }
        file.lines += Array(repeating: PlanLine(section: sections.name, topic: heading.name), count: hours)
        expected = []
        open = 0
        file.account.guess(
            Sentence("Row %@ has hours and no topics under it: its name is taken as their topic.", place(heading.row)))
    }

    private mutating func compare(_ heading: PlanSections.Heading) {
        let count: Int = file.lines.count - heading.began
        guard count > 0 else {
            return skip(heading.row, Sentence("It is taken as a section, and no lesson stands below it."))
        }
        guard let hours = heading.hours else { return }
        file.totals.notePart(agrees: hours == count)
        guard hours != count else { return }
        file.account.guess(
            Sentence(
                "The section in row %@ names %@ h, but its lessons come to %@.", place(heading.row), "\(hours)",
                "\(count)"))
    }

    mutating func total(_ row: Sheet.Row, label: Int) throws(FileRefused) {
        try fillSection()
        let count: Int = file.lines.count
        let named: Int? = StatedTotal(row.cells, label: label).count
        // Another column of hours may stand first; but in a pasted row the cells may have slipped.
        let agrees: Bool = PlanWords.hours(cell(.hours, of: row)) == count
        let stated: Int? = PlanWords.countsWorks(row[label]) ? nil : named.map { agrees ? count : $0 }
        let parts: [Int] = [sections.inner?.began, partBegan, sections.outer?.began].compactMap {
            $0.map { count - $0 }
        }
        let isOfPart: Bool = PlanWords.namesPart(row[label]) || stated != count && parts.contains { $0 == stated }
        let read: [Int] = isOfPart ? parts + [count] : [count]
        file.account.skipTotal(
            row: row.number, of: name, cells: row.cells, stated: stated.map { Decimal($0) },
            read: read.map { Decimal($0) })
        guard let stated else { return }
        if isOfPart { file.totals.notePart(agrees: read.contains(stated)) } else { file.totals.whole = stated }
        partBegan = count
    }
}
