import Foundation
import Kernel
import Tables

/// A table with a line for each lesson: ours, a spreadsheet's with Russian headings, or the one that FET exports.
enum LessonList {
    private enum Column: CaseIterable {
        case schoolClass, group, day, number, subject, teacher, room, weeks

        /// How a secretary calls it.
        var title: String { names.first { ("а"..."я").contains($0.prefix(1)) } ?? names[0] }

        /// What it is called, in lower case.
        var names: [String] {
            switch self {
            // The first that a table has counts.
            case .schoolClass: ["class", "students sets", "класс", "классы", "groups"]
            case .group: ["group", "группа", "подгруппа"]
            case .day: ["day", "день", "день недели"]
            case .number: ["number", "hour", "урок", "номер", "№", "№ урока", "start"]
            case .subject: ["subject", "предмет"]
            case .teacher: ["teacher", "teachers", "учитель", "учителя", "преподаватель"]
            case .room: ["room", "кабинет", "каб", "каб."]
            case .weeks: ["weeks", "недели", "неделя", "week"]
            }
        }
    }

    private static let needed: [Column] = [.schoolClass, .day, .number, .subject]

    /// The same columns for the reader of workbooks.
    static let kind = TableKind(
        "lessons", Column.allCases.map { .init($0.names[0], titles: $0.names, isRequired: needed.contains($0)) })

    static func read(_ text: String) throws(FileTimetable.Refused) -> FileTimetable {
        let table: NamedRows
        do { table = try NamedRows(text: text) } catch { throw .foreign(error.sentence) }
        return try read(table)
    }

    static func read(_ table: NamedRows) throws(FileTimetable.Refused) -> FileTimetable {
        var columns: [Column: String] = [:]
        for column in Column.allCases { columns[column] = column.names.first(where: table.columns.contains) }
        guard needed.allSatisfy({ columns[$0] != nil }) else {
            throw .missing(columns: needed.filter { columns[$0] == nil }.map { $0.title })
        }
        var found = FileTimetable(left: table.damage.map { .init(place: $0.line, reason: .damaged, what: "") })
        var known: Set<FileTimetable.Lesson> = []
        let homes = Learners.homes(table.rows.map { $0[columns[.schoolClass] ?? ""] })
        let hours = hours(of: table.rows.map { $0[columns[.number] ?? ""] })
        for row in table.rows {
            func cell(_ column: Column) -> String { columns[column].map { row[$0] } ?? "" }
            func list(_ column: Column) -> [String] { names(cell(column)) }
            func leave(_ reason: FileTimetable.Left.Reason) {
                found.left.append(.init(place: row.line, reason: reason, what: "\(cell(.schoolClass)) \(cell(.subject))"))
            }
            let learners = list(.schoolClass).map { Learners($0, among: homes) }
            guard !learners.isEmpty else { leave(.noClass); continue }
            guard let weekday = DayName.number(cell(.day)) else { leave(.noDay); continue }
            guard let number = hours[cell(.number)] else { leave(.noHour); continue }
            guard !cell(.subject).isEmpty else { leave(.noSubject); continue }
            guard let weeks = weeks(cell(.weeks)) else { leave(.noWeeks); continue }
            let group = cell(.group).isEmpty ? nil : cell(.group)
            // Whole classes learn together, parts of them each by itself.
            let whole = learners.filter { $0.part == nil }.map(\.schoolClass)
            let parts: [([String], String?)] =
                (whole.isEmpty ? [] : [(whole, group)]) + learners.filter { $0.part != nil }.map { ([$0.schoolClass], $0.part) }
            for (classes, group) in parts {
                func lesson(_ place: Int) -> FileTimetable.Lesson {
                    .init(
                        place: place, classes: classes, group: group, weekday: weekday, number: number, subject: cell(.subject),
                        teachers: list(.teacher), rooms: list(.room), weeks: weeks.text)
                }
                if known.insert(lesson(0)).inserted { found.lessons.append(lesson(row.line)) } else { leave(.twice) }
            }
        }
        found.spreadGrades()
        found.joinWeeks()
        found.nameParts()
        return found
    }

    /// The names in a cell that may have several.
    private static func names(_ cell: String) -> [String] {
        cell.split(whereSeparator: { $0 == ";" || $0 == "+" || $0 == "," }).map { $0.trimmingCharacters(in: .whitespaces) }
            .filter { !$0.isEmpty }
    }

    /// `10A G1`, as FET names a part of a class; `7 Б` is a class.
    private struct Learners {
        let schoolClass: String
        let part: String?

        /// The names that others may begin with: `ЛД101` beside `ЛД101-П1`. A grade alone has classes, not parts.
        static func homes(_ cells: [String]) -> Set<String> {
            Set(Set(cells).flatMap(names)).filter { !$0.allSatisfy(\.isNumber) }
        }

        /// - Parameter homes: what a part's name may begin with.
        init(_ text: String, among homes: Set<String>) {
            let ends = text.indices.filter { " -–/.".contains(text[$0]) }
            if let end = ends.first(where: { homes.contains(String(text[..<$0])) }) {
                schoolClass = String(text[..<end])
                part = text[end...].trimmingCharacters(in: CharacterSet(charactersIn: " -–/."))
                return
            }
            let words = text.split(separator: " ").map(String.init)
            let isSplit = words.count > 1 && words[0].allSatisfy(\.isNumber) && words[1].count <= 2 && words[1].allSatisfy(\.isLetter)
            let length = isSplit ? 2 : 1
            schoolClass = words.prefix(length).joined(separator: " ")
            part = words.count > length ? words.dropFirst(length).joined(separator: " ") : nil
        }
    }

    /// Numbers as they are; hours by the clock are counted from the first of the day.
    private static func hours(of texts: [String]) -> [String: Int] {
        let times = Set(texts).compactMap { text in TimeOfDay(text).map { (text: text, time: $0) } }.sorted { $0.time < $1.time }
        let counted = Dictionary(times.enumerated().map { ($1.text, $0 + 1) }, uniquingKeysWith: { $1 })
        return counted.merging(
            Set(texts).compactMap { text in
                Int(text.prefix(while: \.isNumber)).flatMap { (0...14).contains($0) && TimeOfDay(text) == nil ? (text, $0) : nil }
            }, uniquingKeysWith: { first, _ in first })
    }

    /// `10`, or in words; nothing is every week.
    private static func weeks(_ text: String) -> WeekMask? {
        switch text.lowercased() {
        case "": .everyWeek
        case let word where word.hasPrefix("неч") || ["odd", "a", "а"].contains(word): WeekMask("10")
        case let word where word.hasPrefix("чет") || word.hasPrefix("чёт") || ["even", "b", "б"].contains(word): WeekMask("01")
        default: WeekMask(text)
        }
    }
}

extension FileTimetable {
    /// Two lessons of a class at one hour are those of its parts, whether the list says so or not: the first has «1 группа».
    mutating func nameParts() {
        struct Hour: Hashable {
            let schoolClass: String
            let weekday: Int
            let number: Int
        }
        var hours: [Hour: [Int]] = [:]
        for (index, lesson) in lessons.enumerated() where lesson.classes.count == 1 {
            hours[Hour(schoolClass: lesson.classes[0].lowercased(), weekday: lesson.weekday, number: lesson.number), default: []].append(
                index)
        }
        for places in hours.values {
            let present = places.filter { place in
                places.contains { other in
                    other != place && WeekMask(lessons[place].weeks)?.meets(WeekMask(lessons[other].weeks) ?? .everyWeek) == true
                }
            }
            for (count, place) in present.enumerated() where (lessons[place].group ?? "").isEmpty {
                lessons[place].group = "\(count + 1) группа"
            }
        }
    }
}
