import Directory
import Foundation
import Kernel
import Web

/// The whole school's lessons for the partial `timetable/grid`: a column for each class, teacher or room, and a row for each hour.
struct SchoolGrid: Encodable, Sendable {
    struct Lesson: Encodable, Sendable {
        /// The fragment that leads to it; nil where it stands again, in another column or hour.
        let anchor: String?
        let subject: String
        let detail: String
        let link: String?
        let note: String?
        let clash: String?
        let isOff: Bool
        let isChosen: Bool
    }

    struct Cell: Encodable, Sendable {
        let lessons: [Lesson]
        let target: PlacedLessons.Target?
    }

    struct Row: Encodable, Sendable {
        let number: Int
        /// The name of the shift that begins with this row, in a day that has a second one.
        let shift: String?
        let cells: [Cell]
    }

    struct Weekday: Encodable, Sendable {
        let name: String
        /// The number of its rows, with the one that holds its name.
        let span: Int
        let rows: [Row]
    }

    struct Column: Encodable, Sendable {
        let title: String
        /// The page with this column's week alone.
        let link: String?
        /// Names a class's shift, unless that is always the first.
        let shift: String?
    }

    /// The whole grid on the screen, or the columns of one printed sheet.
    struct Sheet: Encodable, Sendable {
        let columns: [Column]
        let weekdays: [Weekday]
        /// The number of its columns, with those of the day and the hour.
        let span: Int
    }

    /// The school's name, for the title of each printed page.
    let schoolName: String?
    let caption: String
    let axis: String
    let axes: LinkRow
    /// The links to the sheets for printing, or back from them.
    let papers: LinkRow
    /// `a3` or `a4` if the grid is cut into sheets.
    let paper: String?
    let file: String
    /// Whether a lesson is chosen, so that Tab stops only at it and at its free hours.
    let isMoving: Bool
    /// Empty if there is no lesson.
    let sheets: [Sheet]

    static func anchor(_ lesson: UUID) -> String { "at-" + lesson.text }

    /// - Parameters:
    ///   - file: the address of the XLSX.
    ///   - address: returns the address of the same lessons with other columns or paper.
    ///   - page: returns the address of one column's own page.
    init(
        _ source: PlacedLessons, of school: UUID, by axis: GridAxis, file: String, _ visit: Visit,
        address: (GridAxis, GridPaper?) -> String, page: (TimetableChoice) -> String?
    ) {
        let paper: GridPaper? = visit.query(GridInputs.paper)
        schoolName = visit.schools.first { $0.id == school }?.name
        caption = "\(source.heading). \(axis.title(visit))"
        self.axis = axis.rawValue
        axes = LinkRow(
            visit.tr("Columns of the grid"), GridAxis.allCases.map { .init($0.title(visit), address($0, paper), isCurrent: $0 == axis) })
        let sizes: [LinkRow.Link] = GridPaper.allCases.map {
            .init(visit.tr("%@ sheets", $0.rawValue.uppercased()), address(axis, $0), isCurrent: $0 == paper)
        }
        papers = LinkRow(visit.tr("Paper"), sizes + (paper == nil ? [] : [.init(visit.tr("One table"), address(axis, nil))]))
        self.paper = paper?.rawValue
        self.file = file
        isMoving = source.chosen != nil
        let cells: [PlacedLessons.Hour: [TimetableChoice: [PlacedLessons.Lesson]]] = source.cells(by: axis)
        let moving: [TimetableChoice] = source.chosen.map { source.owners(of: $0, by: axis) } ?? []
        let targets: [PlacedLessons.Hour: PlacedLessons.Target] = Dictionary(source.targets.map { (source.row($0, by: axis), $1) }) { $1 }
        var anchored: Set<UUID> = []
        func cell(_ hour: PlacedLessons.Hour, _ owner: TimetableChoice) -> Cell {
            let lessons: [Lesson] = (cells[hour]?[owner] ?? []).map { lesson in
                Lesson(
                    anchor: anchored.insert(lesson.id).inserted ? Self.anchor(lesson.id) : nil, subject: lesson.subject,
                    detail: source.details(of: lesson, by: axis, visit).joined(separator: " · "), link: lesson.link,
                    note: lesson.notes.isEmpty ? nil : lesson.notes.joined(separator: ", "), clash: lesson.clash, isOff: lesson.isOff,
                    isChosen: lesson.id == source.chosen?.id)
            }
            return Cell(lessons: lessons, target: moving.contains(owner) ? targets[hour] : nil)
        }
        let days: [(key: Int, value: [PlacedLessons.Hour])] = Dictionary(grouping: source.rows(by: axis), by: \.weekday)
            .sorted { $0.key < $1.key }
        let all: [PlacedLessons.Column] = days.isEmpty ? [] : source.columns(by: axis, visit)
        let limit: Int = paper?.columns ?? all.count
        let parts: [[PlacedLessons.Column]] =
            axis == .schoolClass ? Self.cut(all, atMost: limit, keepingTogether: \.grade) : Self.cut(all, atMost: limit)
        sheets = parts.map { columns in
            let weekdays: [Weekday] = days.compactMap { weekday, ofSchool -> Weekday? in
                let used: [PlacedLessons.Hour] = ofSchool.filter { hour in columns.contains { cells[hour]?[$0.owner] != nil } }
                // A printed sheet ends each shift of a day with the last lesson of its own columns.
                let isShortened: Bool = paper != nil && source.chosen == nil
                let hours: [PlacedLessons.Hour] = ofSchool.filter { hour in
                    !isShortened || used.contains { $0.shift == hour.shift && $0.number >= hour.number }
                }
                guard !hours.isEmpty else { return nil }
                let hasShifts: Bool = hours.contains { $0.shift > 1 }
                let rows: [Row] = hours.enumerated().map { index, hour in
                    let begins: Bool = hasShifts && (index == 0 || hours[index - 1].shift != hour.shift)
                    return Row(
                        number: hour.number, shift: begins ? visit.tr("Shift %@", hour.shift) : nil,
                        cells: columns.map { cell(hour, $0.owner) })
                }
                return Weekday(name: visit.format.weekday(number: weekday), span: rows.count + 1, rows: rows)
            }
            let titles: [Column] = columns.map { Column(title: $0.title, link: page($0.owner), shift: $0.shift) }
            return Sheet(columns: titles, weekdays: weekdays, span: columns.count + 2)
        }
    }

    /// Cuts columns into as few and as narrow sheets as possible. Neighbours with one key are parted only if no sheet holds them all.
    static func cut<Element>(_ columns: [Element], atMost limit: Int, keepingTogether key: (Element) -> Int?) -> [[Element]] {
        var runs: [[Element]] = []
        for column in columns {
            if let last = runs.last?.last, key(last) == key(column) { runs[runs.count - 1].append(column) } else { runs.append([column]) }
        }
        let blocks: [[Element]] = runs.flatMap { cut($0, atMost: limit) }
        func pack(_ width: Int) -> [[Element]] {
            blocks.reduce(into: []) { (sheets: inout [[Element]], block: [Element]) in
                if let last = sheets.last, last.count + block.count <= width {
                    sheets[sheets.count - 1] += block
                } else {
                    sheets.append(block)
                }
            }
        }
        let fewest: Int = pack(limit).count
        return pack(stride(from: 1, to: limit, by: 1).first { pack($0).count == fewest } ?? limit)
    }

    /// Cuts columns into as few sheets as possible, whose widths differ by at most one column.
    static func cut<Element>(_ columns: [Element], atMost limit: Int) -> [[Element]] {
        guard !columns.isEmpty, limit > 0 else { return [] }
        let count: Int = (columns.count + limit - 1) / limit
        return (0..<count).map { Array(columns[($0 * columns.count / count)..<(($0 + 1) * columns.count / count)]) }
    }
}
