import Foundation
import Kernel
import Tables

/// A table with a line for each lesson: ours, a spreadsheet's with Russian headings, or the one that FET exports.
enum LessonList {
    static let kind = TableKind(
        "lessons",
        [
            .init("class", "класс", "классы", "students sets", "groups", isRequired: true, isBlockwise: true),
            .init("group", "группа", "подгруппа", value: .label),
            .init("day", "день", "день недели", isRequired: true, isBlockwise: true),
            .init("number", "урок", "hour", "№ урока", "номер урока", "№", value: .label, isRequired: true),
            .init("start", "время", "начало", "время урока", "начало урока", "номер", gives: ["number"]),
            .init("subject", "предмет", value: .line, isRequired: true),
            .init("teacher", "учитель", "учителя", "преподаватель", "teachers"),
            .init("room", "кабинет", "каб", value: .label), .init("weeks", "недели", "неделя", "week", value: .label),
            .init("shift", "смена", value: .label, isBlockwise: true),
        ], takesEverySheet: true)

    static func read(_ table: Table, bells: FoundLesson.Bells = { _, _, _ in nil }) throws(FileTimetable.Refused) -> FileTimetable {
        guard table.rows.count + table.damage.count <= FileTimetable.maximumLessons else { throw .tooManyLessons }
        var timetable = FileTimetable(
            left: table.damage.map { .init(place: $0.line, reason: .damaged, what: table.subject(of: $0.cells)) })
        timetable.account = table.account
        let hourKey = try hourKey(of: table, &timetable.account)
        let homes = Learners.homes(table.rows.map { $0["class"] })
        let weeks = NamedWeeks.column(table.rows.map { $0["weeks"] })
        var found: [FoundLesson] = []
        for row in table.rows {
            func leave(_ reason: FileTimetable.Left.Reason) {
                timetable.left.append(.init(place: row.line, reason: reason, what: "\(row["class"]) \(row["subject"])"))
            }
            let learners = names(row["class"]).map { Learners($0, among: homes) }
            guard !learners.isEmpty else { leave(.noClass); continue }
            let dayWords = row["day"].foldedWords
            guard let weekday = WeekdayName.number(among: dayWords) ?? WeekdayName.number(beginning: row["day"])
            else { leave(.noDay); continue }
            guard let hour = LessonHour(row[hourKey]) else { leave(.noHour); continue }
            guard !row["subject"].isEmpty else { leave(.noSubject); continue }
            // «Понедельник 2», as FET names the days of a second week.
            let ofDay = NamedWeeks(among: dayWords) ?? (dayWords.count == 2 && dayWords[1].count == 1 ? NamedWeeks(cell: dayWords[1]) : nil)
            guard let held = row["weeks"].isEmpty ? ofDay ?? .mask(.everyWeek) : weeks[row["weeks"]] else { leave(.noWeeks); continue }
            let shift = row["shift"].foldedWords.lazy.compactMap(NamedWeeks.ordinal).first
            if shift == nil {
                timetable.account.skip(table.place(ofLine: row.line), cells: [row["shift"]], why: Sentence("It is no shift."))
            }
            // Whole classes learn together, parts of them each by itself.
            let whole = learners.filter { $0.part == nil }.map(\.schoolClass)
            let parts: [([String], String?)] =
                (whole.isEmpty ? [] : [(whole, row["group"].isEmpty ? nil : row["group"])])
                + learners.filter { $0.part != nil }.map { ([$0.schoolClass], $0.part) }
            if whole.isEmpty {
                timetable.account.skip(table.place(ofLine: row.line), cells: [row["group"]], why: Sentence("The class names its group."))
            }
            found += parts.map { classes, group in
                FoundLesson(
                    place: row.line, classes: classes, group: group, weekday: weekday, hour: hour, subject: row["subject"],
                    teachers: names(row["teacher"]), rooms: names(row["room"]), weeks: held, shift: shift)
            }
            guard found.count <= FileTimetable.maximumLessons else { throw .tooManyLessons }
        }
        timetable.add(found, bells: bells)
        timetable.hasDoubts = !table.doubts.isEmpty
        for (index, left) in timetable.left.enumerated() where table.place(ofLine: left.place).values.count > 1 {
            timetable.left[index].sheetRow = table.place(ofLine: left.place)
        }
        timetable.spreadGrades()
        timetable.joinWeeks()
        timetable.nameParts()
        return timetable
    }

    /// The column that gives the hours: the lesson's number, unless that only counts the rows; else the time.
    private static func hourKey(of table: Table, _ account: inout CellAccount) throws(FileTimetable.Refused) -> String {
        let counts = table.rows.enumerated().allSatisfy { $1["number"] == "\($0 + 1)" } && Set(table.rows.map { $0["day"] }).count > 1
        guard let place = table.places["number"] else { return "start" }
        guard counts, table.header[place] == "№" else {
            table.skip("start", why: Sentence("Another column gives the number of the lesson."), in: &account)
            return "number"
        }
        guard table.places["start"] != nil else { throw .missing(columns: ["урок"]) }
        table.skip("number", why: Sentence("It only counts the rows."), in: &account)
        return "start"
    }

    /// The names in a cell that may have several.
    private static func names(_ cell: String) -> [String] {
        cell.split(whereSeparator: { $0 == ";" || $0 == "+" || $0 == "," }).map { $0.trimmingCharacters(in: .whitespaces) }
            .filter { !$0.isEmpty }
    }

    /// A class and its optional subgroup, parsed from one name. FET writes a subgroup as `10A G1`; `7 Б` is a class.
    private struct Learners {
        let schoolClass: String
        let part: String?

        /// Returns the names that can be the class in a subgroup's name, as `ЛД101` is in `ЛД101-П1`.
        /// Bare grades are left out: they are divided into classes, not subgroups.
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
}

extension FileTimetable {
    /// Gives unnamed lessons of one class at the same hour a subgroup each: «1 группа», «2 группа» and so on.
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
