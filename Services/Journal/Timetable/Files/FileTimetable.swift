import Foundation
import Kernel
import Tables

/// A week's lessons as parsed from a file, before its names are matched to the school's classes and teachers.
struct FileTimetable: Codable, Sendable, Equatable {
    struct Lesson: Codable, Sendable, Hashable {
        /// Where it stands in the file: a line, or the ordinal number of the lesson.
        let place: Int
        var classes: [String]
        /// The part of the class that learns there; nil for all of it, empty where a part has no name.
        var group: String?
        /// 1 for Monday.
        let weekday: Int
        let number: Int
        let subject: String
        let teachers: [String]
        let rooms: [String]
        /// The weeks in which the lesson is held, as the text of a ``WeekMask``.
        var weeks = WeekMask.everyWeek.text
    }

    /// An entry of the file that was left out, and why.
    struct Left: Codable, Sendable, Hashable, Error {
        enum Reason: String, Codable, Sendable {
            case noClass, noDay, noHour, noSubject, notPlaced, partOfYear, noWeeks, damaged, twice
        }

        let place: Int
        let reason: Reason
        /// What it is about: `7Б Алгебра`.
        let what: String
        /// The sheet and the row of a list that has several sheets.
        var sheetRow: Sentence?
    }

    var lessons: [Lesson] = []
    var left: [Left] = []
    /// Whether a list has columns that can be read in two ways. Its account names them.
    var hasDoubts: Bool?
    /// The lines of a draft, which stand in place of ``lessons``; nil for a file.
    var composed: ComposedTimetable?
    /// The storage of ``account``; nil in uploads that were stored without one.
    private var keptAccount: CellAccount?

    /// What else the file has that is not used, and what was guessed.
    var account: CellAccount {
        get { keptAccount ?? CellAccount() }
        set { keptAccount = newValue }
    }

    /// The maximum number of lessons in a file. A school of a hundred classes has about 5,000.
    static let maximumLessons = 50_000

    /// Returns the memory that names take. The XML parsers count it, since a few bytes of XML can repeat many names.
    static func bytes(of names: [String]) -> Int { names.reduce(0) { $0 + MemoryLayout<String>.size + $1.utf8.count } }

    enum Refused: Error, Equatable {
        /// It is neither a list nor a grid.
        case unknownKind
        case notXML(line: Int)
        case missing(columns: [String])
        case noSolution
        /// The file is not a readable table; carries the reason.
        case foreign(Sentence)

        static let tooManyLessons = foreign(Sentence("The file has more lessons than any school's week."))
    }

    static let timesOfBells = Sentence("The times of lessons come from the school's bells.")

    /// Parses a timetable: aSc Timetables' XML, an XHSTT archive, Untis' GPU001, a list of lessons, or a wall grid.
    ///
    /// It blocks its thread; in a request handler use ``read(_:name:columns:bells:)``.
    /// - Parameter columns: what the school calls the columns of a list.
    init(_ data: Data, name: String = "", columns: TableKind = LessonList.kind, bells: FoundLesson.Bells = { _, _, _ in nil })
        throws(Refused)
    {
        guard data.count <= TableLimits.bytes else { throw .foreign(TableLimits.tooLarge.sentence) }
        let head = String(decoding: data.prefix(4000), as: UTF8.self)
        if head.contains("<timetable") {
            self = try AscFile.read(data)
        } else if head.contains("<HighSchoolTimetable") {
            self = try Self(archive: data)
        } else {
            let file: TableFile
            do { file = try TableFile(data, name: name) } catch { throw .foreign(error.sentence) }
            self = try Self(table: file, columns: columns, bells: bells)
        }
        leaveOutWhatFitsNoWeek()
    }

    /// Reads a file on a background thread.
    ///
    /// - Throws: ``Refused``.
    static func read(
        _ data: Data, name: String, columns: TableKind = LessonList.kind, bells: @escaping FoundLesson.Bells = { _, _, _ in nil }
    ) async throws -> FileTimetable {
        try await BackgroundThread.run { try FileTimetable(data, name: name, columns: columns, bells: bells) }
    }

    private init(table file: TableFile, columns: TableKind, bells: FoundLesson.Bells) throws(Refused) {
        var list: Table?
        do { list = try Table(file, as: [columns]) } catch {
            if error.isTooLarge { throw .foreign(error.sentence) }
        }
        if let list {
            self = try LessonList.read(list, bells: bells)
            return
        }
        let sheets: [Sheet]
        do { sheets = try file.grids() } catch { throw .foreign(error.sentence) }
        guard !sheets.contains(where: ExportedGrid.isForReading) else { throw .foreign(ExportedGrid.refusal) }
        if file.form == .text, let sheet = sheets.first, UntisFile.isOne(sheet) {
            self = try UntisFile.read(sheet)
            return
        }
        var grids: [(sheet: Sheet, grid: Grid?)] = []
        var count = 0
        let charts: [RowsBesideLessons] = sheets.map { RowsBesideLessons(ExportedGrid.withoutHeading($0)) }
        for sheet in charts.map(\.chart) {
            grids.append((sheet, try Self.grid(of: sheet)))
            count += grids.last?.grid?.lessons.count ?? 0
            guard count <= Self.maximumLessons else { throw .tooManyLessons }
        }
        var ofFile: CellAccount = file.accountOfGrids
        if count == 0, let week = try Self.weekOfOneClass(in: file, grids, noting: &ofFile) {
            grids = week
            count = week.reduce(0) { $0 + ($1.grid?.lessons.count ?? 0) }
        }
        guard count > 0 else {
            let found = FileColumns(of: file, as: columns)
            let missing = found?.missing ?? []
            let grid = grids.lazy.compactMap(\.grid).first { !$0.left.isEmpty } ?? grids.lazy.compactMap(\.grid).first
            if missing.count == 1 || missing.count == 2 && !missing.contains("предмет") { throw .missing(columns: missing) }
            if grid?.left.isEmpty ?? true, sheets.contains(where: Self.isByTeachers) { throw .foreign(Self.byTeachers) }
            if let found, !missing.isEmpty, Self.isList(found) { throw .missing(columns: missing) }
            guard let grid else { throw .unknownKind }
            self.init(left: grid.left)
            return
        }
        self.init()
        account = ofFile
        for (sheet, grid) in grids {
            guard let grid, !grid.lessons.isEmpty else {
                account.skip(sheet, why: grid.map { Self(left: $0.left).whyEmpty } ?? Self.noGrid)
                continue
            }
            account.add(grid.account)
            left += grid.left.map { Left(place: $0.place, reason: $0.reason, what: (grids.count > 1 ? "«\(sheet.name)» " : "") + $0.what) }
        }
        for (rows, read) in zip(charts, grids) { account.add(rows.account(lessons: read.grid?.lessons ?? [])) }
        noteOverlaps(of: grids.map { $0.grid?.lessons ?? [] })
        add(grids.flatMap { $0.grid?.lessons ?? [] }, bells: bells)
        joinWeeks()
        nameParts()
        for index in lessons.indices where lessons[index].group == HallCell.wholeClass { lessons[index].group = nil }
    }

    /// Reads a file whose lessons all lack a class as the week of one class; nil where it cannot be that.
    private static func weekOfOneClass(
        in file: TableFile, _ grids: [(sheet: Sheet, grid: Grid?)], noting account: inout CellAccount
    ) throws(Refused) -> [(sheet: Sheet, grid: Grid?)]? {
        guard grids.contains(where: { $0.grid?.left.contains { $0.reason == .noClass } == true }),
            !grids.contains(where: { speaksOfClasses($0.sheet) })
        else { return nil }
        let named: String? = ClassTitle.find(inFileName: file.name)?.compact
        let schoolClass: String = named ?? UnnamedClass.name(for: grids.map(\.sheet))
        var week: [(sheet: Sheet, grid: Grid?)] = []
        var filled: Set<FoundLesson.Slot> = []
        var count = 0
        for (sheet, _) in grids {
            let grid: HallGrid? = try HallGrid(sheet, onlyClass: schoolClass)
            let slots: [FoundLesson.Slot] = grid?.lessons.map(\.slot) ?? []
            // The same hours on another sheet are another class's.
            guard filled.isDisjoint(with: slots) else { return nil }
            filled.formUnion(slots)
            count += slots.count
            guard count <= maximumLessons else { throw .tooManyLessons }
            week.append((sheet, grid.map { ($0.lessons, $0.left, $0.account) }))
        }
        guard count > 0 else { return nil }
        if let named { account.guess(Sentence("The class %@ is taken from «%@».", named, file.name)) }
        return week
    }

    /// Whether any cell names a class, or is the title of classes. In a column of rooms «11а» is a room.
    private static func speaksOfClasses(_ sheet: Sheet) -> Bool {
        var rooms: Set<Int> = []
        for row in sheet.rows {
            for (column, cell) in row.cells.enumerated() where !rooms.contains(column) {
                let words = HallWords(cell)
                if words.label == .room { rooms.insert(column) }
                if words.schoolClass != nil || words.titledClass != nil || words.label == .schoolClass { return true }
            }
        }
        return false
    }

    private mutating func noteOverlaps(of sheets: [[FoundLesson]]) {
        var filled: Set<FoundLesson.Slot> = []
        for lessons in sheets {
            if let twice = lessons.first(where: { filled.contains($0.slot) }) {
                account.guess(
                    Sentence(
                        "%@ has lessons at the same hour on several sheets: they are read as groups. If a sheet is out of date, delete it.",
                        twice.classes.joined(separator: ", ")))
            }
            filled.formUnion(lessons.map(\.slot))
        }
    }

    static func differingHours(of lesson: String, stated: String, placed: Int) -> Sentence {
        Sentence("The file gives «%@» %@ h, and its timetable has %@.", String(lesson.prefix(100)), stated, "\(placed)")
    }

    private typealias Grid = (lessons: [FoundLesson], left: [Left], account: CellAccount)

    private static func grid(of sheet: Sheet) throws(Refused) -> Grid? {
        if let rows = try HallRows(sheet), !(rows.lessons.isEmpty && rows.left.isEmpty) { return (rows.lessons, rows.left, rows.account) }
        return try HallGrid(sheet).map { ($0.lessons, $0.left, $0.account) }
    }

    /// Whether a table has a lesson in each row, whatever its titles: classes or days run down a column, not across.
    private static func isList(_ table: FileColumns) -> Bool {
        func isClassOrDay(_ text: String) -> Bool {
            let words = HallWords(text)
            return words.schoolClass != nil || words.day != nil
        }
        let columns = table.columns
        return columns.count > 3 && !columns.contains { isClassOrDay($0.title) }
            && columns.contains { !$0.examples.isEmpty && $0.examples.allSatisfy(isClassOrDay) }
    }

    /// Whether a column names teachers, and classes stand in several columns beside them.
    private static func isByTeachers(_ sheet: Sheet) -> Bool {
        let top = sheet.rows.prefix(20)
        let titled = top.lazy.compactMap { row in row.cells.firstIndex { HallWords($0).label == .teacher }.map { (row.number, $0) } }
        guard let (header, column) = titled.first else { return false }
        let classes = top.filter { $0.number > header && !$0[column].isEmpty }.flatMap { row in
            row.cells.indices.filter { $0 > column && HallWords(row[$0]).schoolClass != nil }
        }
        return Set(classes).count > 1
    }

    static let byTeachers = Sentence(
        "This timetable has a row for each teacher. Bring the one by classes: a column for each class, with subjects in its cells.")

    static let noGrid = Sentence(
        "No row names classes (5А, 5Б) or days of the week above the lessons, and there are no columns «Класс», «День», «Урок», «Предмет».")

    /// A sentence on why the file gave no lessons, from the commonest fault and its first example.
    var whyEmpty: Sentence {
        let faults = Dictionary(grouping: left, by: \.reason).values
        guard let fault = faults.max(by: { ($0.count, $1[0].place) < ($1.count, $0[0].place) })?.first else {
            return Sentence("Classes, days or names of columns were found, but no subject stands with them.")
        }
        let what = String(fault.what.trimmingCharacters(in: .whitespaces).prefix(100))
        return switch fault.reason {
        case .noDay: Sentence("No day of the week was found for «%@»: write it beside the lessons or above them.", what)
        case .noClass: Sentence("No class was found for «%@»: write it like 7Б above the lessons or in a column «Класс».", what)
        case .noHour: Sentence("No hour was found for «%@»: write the lesson's number, 0 to 14, or its time.", what)
        case .noSubject: Sentence("No subject was found for «%@».", what)
        case .noWeeks: Sentence("The weeks of «%@» are not clear: write 1, 2, «чётная» or «нечётная».", what)
        case .notPlaced: Sentence("The lessons, such as «%@», have no places in the week: export the finished timetable.", what)
        case .partOfYear: Sentence("The lessons, such as «%@», hold for a part of the year only: export one term by itself.", what)
        case .damaged, .twice:
            Sentence("The entries cannot be read, the first of them at place %@.", fault.sheetRow.map(RowNames.name) ?? "\(fault.place)")
        }
    }

    /// Moves the lessons that cannot be stored, with a weekday outside 1–7 or a number outside 0–14, to `left`.
    private mutating func leaveOutWhatFitsNoWeek() {
        func fault(_ lesson: Lesson) -> Left.Reason? {
            !(1...7).contains(lesson.weekday) ? .noDay : !(0...14).contains(lesson.number) ? .noHour : nil
        }
        left += lessons.compactMap { lesson in
            fault(lesson).map { Left(place: lesson.place, reason: $0, what: (lesson.classes + [lesson.subject]).joined(separator: " ")) }
        }
        lessons.removeAll { fault($0) != nil }
    }

    init(lessons: [Lesson] = [], left: [Left] = []) {
        self.lessons = lessons
        self.left = left
    }

    /// The first solution of an archive; day 1 is Monday.
    private init(archive data: Data) throws(Refused) {
        let archive: XHSTTTimetable
        do throws(XHSTTTimetable.Refused) { archive = try XHSTTTimetable(data) } catch {
            switch error {
            case .notXML(let line): throw .notXML(line: line)
            case .tooLarge: throw .tooManyLessons
            case .noSolution, .unknown: throw .noSolution
            }
        }
        for (index, placement) in archive.placements.enumerated() {
            func resources(_ type: String) -> [String] { placement.resources.filter { archive.resourceTypes[$0] == type } }
            let classes = resources("Class")
            if classes.isEmpty {
                left.append(Left(place: index + 1, reason: .noClass, what: placement.course))
                continue
            }
            lessons.append(
                Lesson(
                    place: index + 1, classes: classes, group: nil, weekday: placement.dayNumber, number: placement.number,
                    subject: placement.course, teachers: resources("Teacher"), rooms: resources("Room"), weeks: placement.weeks.text))
        }
        left += archive.unplaced.map { Left(place: 0, reason: .notPlaced, what: $0) }
        for difference in archive.differences { account.guess(difference) }
        if archive.weeks > 1 { account.guess(Self.numberedWeeks(archive.weeks)) }
    }
}

extension FileTimetable.Left {
    /// Names a cell of a grid by its class and its text.
    init(place: Int, reason: Reason, of schoolClass: String?, _ text: String) {
        let named: String = schoolClass.flatMap { UnnamedClass.isOne($0) ? nil : $0 } ?? ""
        let words = [named, text].flatMap { $0.split(whereSeparator: \.isWhitespace) }
        self.init(place: place, reason: reason, what: words.joined(separator: " "))
    }
}

extension FileTimetable {
    /// Replaces a bare grade by all its lettered classes in the file: `9` becomes `9А` and `9Б`.
    mutating func spreadGrades() {
        let names = Set(lessons.flatMap(\.classes)).compactMap { text in ClassName(text).map { (text: text, name: $0) } }
        let grades = Dictionary(grouping: names.filter { !$0.name.letter.isEmpty }, by: \.name.grade)
        let whole = Dictionary(
            names.filter { $0.name.letter.isEmpty }.compactMap { one in grades[one.name.grade].map { (one.text, $0.map(\.text).sorted()) }
            },
            uniquingKeysWith: { $1 })
        guard !whole.isEmpty else { return }
        for index in lessons.indices { lessons[index].classes = lessons[index].classes.flatMap { whole[$0] ?? [$0] } }
    }

    /// Merges lessons that differ only in their weeks of the cycle into one lesson.
    mutating func joinWeeks() {
        var known: [Lesson: Int] = [:]
        var joined: [Lesson] = []
        for lesson in lessons {
            let hour = Lesson(
                place: 0, classes: lesson.classes, group: lesson.group, weekday: lesson.weekday, number: lesson.number,
                subject: lesson.subject,
                teachers: lesson.teachers, rooms: lesson.rooms, weeks: "")
            let present = known[hour].flatMap { WeekMask(joined[$0].weeks) }
            let more = WeekMask(lesson.weeks)
            // Two groups without names may have the same lesson in the same week.
            if let index = known[hour], let present, let more, present.text.count == more.text.count, !present.meets(more) {
                let both = zip(present.text, more.text).map { $0 == "1" || $1 == "1" ? "1" : "0" }.joined()
                joined[index].weeks = WeekMask(both)?.text ?? both
            } else {
                known[hour] = joined.count
                joined.append(lesson)
            }
        }
        lessons = joined
    }
}
