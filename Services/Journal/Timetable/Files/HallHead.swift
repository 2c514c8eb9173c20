import Tables

/// What the rows above a block of lessons say: classes, days, shifts and weeks, each from its column on, and the names
/// of columns.
struct HallHead {
    /// A column of lessons with the columns that belong to it.
    struct Lane {
        var column: Int
        var schoolClass: String?
        var group: String?
        var day: Int?
        var shift: Int?
        var weeks: NamedWeeks?
        var rooms: [Int] = []
        var teachers: [Int] = []
    }

    private typealias Across<Value> = [(column: Int, value: Value)]

    /// The weekday for lessons that have no day in their own row or column.
    var day: Int?
    private(set) var labels: [Int: HallWords.Label] = [:]
    /// Columns whose title was not understood.
    private(set) var foreign: Set<Int> = []
    /// The last column that a merged class or day covers.
    private(set) var lastColumn = 0
    private var classes: Across<(name: String, group: String?)> = []
    private var days: Across<Int> = []
    private var shifts: Across<Int> = []
    private var weeks: Across<NamedWeeks> = []
    private var title: (schoolClass: String, text: String, cell: (row: Int, column: Int)?)?
    private let onlyClass: String?
    private var areLanesDays = false
    /// Which kinds of heading have been read since the last block of lessons.
    private var fresh = (classes: false, days: false, title: false)

    /// Begins with what the name of the sheet says.
    ///
    /// - Parameter onlyClass: the class of a sheet that names none.
    init(_ grid: HallSheet, onlyClass: String? = nil) {
        self.onlyClass = onlyClass
        let words = HallWords(grid.sheet.name)
        (day, shifts, weeks) = (words.day, words.shift.map { [(0, $0)] } ?? [], words.weeks.map { [(0, $0)] } ?? [])
        title = (words.schoolClass?.name ?? words.titledClass).map { ($0, grid.sheet.name, nil) }
        grid.explain(words, grid.sheet.name)
    }

    private var subjects: [Int] { labels.compactMap { if case .subject = $0.value { $0.key } else { nil } }.sorted() }

    /// The columns in which subjects stand.
    var columns: [Int] {
        let heads = areLanesDays ? days.map(\.column) : classes.map(\.column)
        let subjects = subjects
        guard subjects.count < heads.count else { return subjects }
        let bare = heads.indices.filter { index in
            !subjects.contains { $0 >= heads[index] && $0 < heads.dropFirst(index + 1).first ?? .max }
        }
        return (subjects + bare.map { heads[$0] }).sorted()
    }

    /// Whether a row is a heading for the rows below it, rather than a row of lessons.
    func isHead(_ row: Int, in grid: HallSheet) -> Bool {
        let lanes = columns
        let said = grid.filled(row).map { (column: $0, words: grid.words(row, $0)) }
        let hasNumber = grid.rows[row].cells.indices.contains { grid.words(row, $0).hour != nil }
        let named = said.count { $0.words.schoolClass != nil || $0.words.label != nil || $0.words.isTitle && $0.words.isPlain }
        let others = said.filter { $0.words.schoolClass == nil && $0.words.label == nil && !$0.words.isTitle }
        guard let first = lanes.first else {
            return said.contains { $0.words.isTitle } || !hasNumber && named > 0 && others.count <= named
        }
        // A room such as `11а` below another is no class.
        let rooms = said.count { labels[$0.column] == .room && $0.words.schoolClass != nil }
        guard !hasNumber, rooms == 0 || rooms < named else { return false }
        let lessons = said.count { column, words in
            lanes.contains(column) && words.schoolClass == nil && words.label == nil
                && !(words.isTitle && (words.isPlain || words.isHeading || words.titledClass != nil))
        }
        if lessons == 0, said.contains(where: { $0.words.isTitle && ($0.column <= first || lanes.contains($0.column) || $0.words.isPlain) })
        {
            return true
        }
        return others.count + lessons < named
    }

    /// Takes in a row for which ``isHead(_:in:)`` holds.
    mutating func read(_ row: Int, in grid: HallSheet) {
        let said = grid.filled(row).map { (column: $0, words: grid.words(row, $0)) }
        func across<Value>(_ value: (HallWords) -> Value?) -> Across<Value> {
            said.compactMap { column, words in value(words).map { (column, $0) } }
        }
        let newClasses = across(\.schoolClass)
        let newDays = across(\.day)
        let newShifts = across(\.shift)
        let newWeeks = across(\.weeks)
        if !newShifts.isEmpty { (shifts, fresh.title) = (newShifts, true) }
        if !newWeeks.isEmpty { (weeks, fresh.title) = (newWeeks, true) }
        if let (column, name) = across(\.titledClass).first {
            (title, fresh.title) = ((name, grid.rows[row][column], (row, column)), true)
            if classes.count == 1, !fresh.classes, areLanesDays || !subjects.isEmpty { classes = [] }
        }
        if !newClasses.isEmpty { readClasses(newClasses, row, in: grid) }
        if !newDays.isEmpty { readDays(newDays) }
        let isOfColumns = !newClasses.isEmpty || newDays.count > 1 || said.contains { $0.words.label != nil }
        for (column, words) in said {
            if let label = words.label { labels[column] = label }
            if words.label != nil || words.schoolClass != nil || words.day != nil || words.shift != nil || words.weeks != nil {
                grid.use(row, column)
                foreign.remove(column)
                if isOfColumns { lastColumn = max(lastColumn, grid.merge(row, column)?.columns.upperBound ?? column) }
            } else if isOfColumns {
                foreign.insert(column)
            }
            if !words.isPlain { grid.explain(words, grid.rows[row][column]) }
        }
    }

    private mutating func readClasses(_ new: Across<(name: String, remark: String)>, _ row: Int, in grid: HallSheet) {
        let isTitle = new.count == 1 && (areLanesDays || subjects.count == 1)
        if !isTitle, !classes.isEmpty, new.map(\.column) != classes.map(\.column) { (labels, foreign, lastColumn) = ([:], [], 0) }
        if areLanesDays, !isTitle, !fresh.days { days = [] }
        // A remark tells the groups of a class apart; beside a class that stands once it is something else.
        classes = new.map { column, one in
            let isGroup = !one.remark.isEmpty && new.contains { $0.value.name == one.name && $0.value.remark != one.remark }
            if !isGroup { grid.skip(row, column, text: one.remark, why: HallSheet.remark) }
            return (column, (one.name, isGroup ? one.remark : nil))
        }
        fresh.classes = true
        areLanesDays = days.count > classes.count || areLanesDays && isTitle
    }

    private mutating func readDays(_ new: Across<Int>) {
        guard new.count > 1 || areLanesDays && days.contains(where: { $0.column == new[0].column }) else {
            (day, days, areLanesDays) = (new[0].value, [], false)
            return
        }
        // The same days again are another class's, whose title must not be replaced by the one before.
        if areLanesDays, !fresh.classes, !fresh.title, days.contains(where: { $0.value == new[0].value }) { (classes, title) = ([], nil) }
        (days, fresh.days) = (new, true)
        areLanesDays = days.count > classes.count || new.count == 1
    }

    /// The lanes of the block that begins now.
    mutating func lanes(in grid: HallSheet) -> [Lane] {
        fresh = (false, false, false)
        let columns = columns
        func value<Value>(_ across: Across<Value>, _ index: Int) -> Value? {
            across.count == columns.count ? across[index].value : (across.last { $0.column <= columns[index] } ?? across.first)?.value
        }
        var lanes = columns.indices.map { index in
            let schoolClass = value(classes, index)
            var lane = Lane(column: columns[index], schoolClass: schoolClass?.name ?? title?.schoolClass, group: schoolClass?.group)
            lane.schoolClass = lane.schoolClass ?? onlyClass
            if case .subject(let group?) = labels[columns[index]] { lane.group = group }
            (lane.day, lane.shift, lane.weeks) = (value(days, index), value(shifts, index), value(weeks, index))
            return lane
        }
        // A day may stand anywhere above its classes: the next day begins where the first class comes again.
        let starts = lanes.indices.filter { (lanes[$0].schoolClass, lanes[$0].group) == (lanes[0].schoolClass, lanes[0].group) }
        if days.count > 1, starts.count == days.count {
            for index in lanes.indices { lanes[index].day = days[starts.count { $0 <= index } - 1].value }
        }
        if classes.isEmpty, !lanes.isEmpty, let title {
            grid.account.guess(Sentence("The class %@ is taken from «%@».", title.schoolClass, String(title.text.prefix(100))))
            if let (row, column) = title.cell { grid.use(row, column) }
        }
        return lanes
    }
}
