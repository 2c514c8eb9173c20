import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Spreadsheet
import Web

/// The whole school's grid as XLSX, with a row for each lesson of an hour.
enum GridSheet {
    /// Answers with the week in force, or with one day.
    static func file(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let axis: GridAxis = visit.query(GridInputs.axis) ?? .schoolClass
        let day: Day? = visit.query(GridInputs.day)
        let (source, names, first): (PlacedLessons, NameIndex, Day) = try await database.read { tx in
            let names: NameIndex = try NameIndex(school, in: tx)
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
            let first: Day = TimetableOverview.firstDay(timetable, visit)
            return (try PlacedLessons(timetable, names.classes, asOf: first, by: axis, visit, in: tx), names, first)
        }
        let name: String = "timetable-\(day == nil ? "week" : "day")-\((day ?? first).iso)"
        return try answer(source, by: axis, readableBy: day == nil ? names : nil, named: name, visit)
    }

    /// - Parameter names: the import's names, for a week; nil for a day, which is not meant to be imported.
    static func answer(_ source: PlacedLessons, by axis: GridAxis, readableBy names: NameIndex?, named name: String, _ visit: Visit) throws
        -> Answer
    {
        let sheet: Spreadsheet =
            if axis == .schoolClass, let names {
                week(source) { names.spelling(ofTeacher: $0, $1) }
            } else {
                forReading(source, by: axis, visit)
            }
        return .bytes(try sheet.xlsx(), type: Spreadsheet.type)
            .with(.contentDisposition, "attachment; filename=\"\(name)-\(axis.rawValue).xlsx\"")
    }

    /// Returns a week by classes as ``HallGrid`` reads it back. Its table is Russian in every language, as the parser's words are.
    static func week(_ source: PlacedLessons, teacher spelling: (UUID, PersonName) -> String) -> Spreadsheet {
        let columns: [PlacedLessons.Column] = source.classes.map { .init(owner: .schoolClass($0.id), title: HallWords.title(of: $0.name)) }
        var texts: [HallCell.Part: String] = [:]
        let rows: [TableRow] = rows(source, by: .schoolClass, columns, side: { [WeekdayName.of($0.weekday).russian, "\($0.number)"] }) {
            lesson, others in
            // The import takes unnamed lessons at one hour for subgroups.
            let isCrowded: Bool = others.count { $0.weeks.meets(lesson.weeks) } > 1
            let part: HallCell.Part = HallCell.Part(
                subject: lesson.subject, teachers: lesson.teachers.compactMap { id in source.names[id].map { spelling(id, $0) } },
                rooms: lesson.rooms, group: lesson.group ?? (isCrowded ? HallCell.wholeClass : nil),
                weeks: lesson.weeks == .everyWeek ? nil : .mask(lesson.weeks))
            let text: String = texts[part] ?? HallCell.text(of: part)
            texts[part] = text
            return text
        }
        return sheet(named: ExportedGrid.sheetName, heading: source.heading, sides: ExportedGrid.sides, columns, rows)
    }

    private static func forReading(_ source: PlacedLessons, by axis: GridAxis, _ visit: Visit) -> Spreadsheet {
        let columns: [PlacedLessons.Column] = source.columns(by: axis, visit)
        let hasShifts: Bool = axis != .schoolClass && source.lessons.contains { $0.hour.shift > 1 }
        func side(_ hour: PlacedLessons.Hour) -> [String] {
            [visit.format.weekday(number: hour.weekday)] + (hasShifts ? [visit.tr("Shift %@", hour.shift)] : []) + ["\(hour.number)"]
        }
        let rows: [TableRow] = rows(source, by: axis, columns, side: side) { lesson, _ in
            ([lesson.subject] + source.details(of: lesson, by: axis, visit) + lesson.notes).joined(separator: "\n")
        }
        let sides: [String] = [visit.tr("Day")] + (hasShifts ? [""] : []) + [visit.tr("Lesson")]
        let note: String = visit.format.language == .russian ? ExportedGrid.readingNote.russian : ExportedGrid.readingNote.english
        return sheet(named: visit.tr("Timetable"), heading: source.heading, note: note, sides: sides, columns, rows)
    }

    /// - Parameter text: returns the cell of a lesson, given all lessons of its column and hour.
    private static func rows(
        _ source: PlacedLessons, by axis: GridAxis, _ columns: [PlacedLessons.Column], side: (PlacedLessons.Hour) -> [String],
        text: (PlacedLessons.Lesson, [PlacedLessons.Lesson]) -> String
    ) -> [TableRow] {
        let cells: [PlacedLessons.Hour: [TimetableChoice: [PlacedLessons.Lesson]]] = source.cells(by: axis)
        var rows: [TableRow] = []
        for hour in source.rows(by: axis) {
            let stacks: [[PlacedLessons.Lesson]] = columns.map { cells[hour]?[$0.owner] ?? [] }
            for depth in 0..<stacks.map(\.count).reduce(1, max) {
                let lessons: [TableCell] = stacks.map { depth < $0.count ? .text(text($0[depth], $0)) : .empty }
                rows.append(TableRow(side(hour).map { Int($0).map(TableCell.number) ?? .text($0) } + lessons))
            }
        }
        return rows
    }

    private static func sheet(
        named name: String, heading: String, note: String? = nil, sides: [String], _ columns: [PlacedLessons.Column], _ rows: [TableRow]
    ) -> Spreadsheet {
        let titles: [TableColumn] = sides.map { TableColumn($0) } + columns.map { TableColumn($0.fullTitle, width: 24) }
        let facts: [(String, TableCell)] = note.map { [($0, .empty)] } ?? []
        var sheet: Spreadsheet = Spreadsheet(name: name, heading: heading, facts: facts, table: DataTable(columns: titles, rows: rows))
        sheet.frozenColumns = UInt16(clamping: sides.count)
        return sheet
    }
}
