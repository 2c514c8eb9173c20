import Directory
import Foundation
import Kernel
import Postgres
import Tables

/// One lesson of a class in the week, as a list or an archive names it.
struct ListedLesson: Sendable, Equatable {
    let line: Int
    let className: String
    let weekday: Int
    let number: Int
    let subject: String
    /// Roster numbers of staff.
    let teachers: [String]
    let room: String?
    /// The part of the class that learns there; nil for all of it, or where the list does not say.
    var group: String?
    var weeks = WeekMask.everyWeek

    /// `214; 215`.
    var rooms: [String] {
        (room ?? "").split(separator: ";").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }
}

/// The timetable of a week: `class,day,number,subject,teacher,room`, and `group` and `weeks` where a class is divided or its weeks differ.
///
/// A class that the list names has from then on what the list says and nothing else, unless one of its lines was bad.
package struct ImportTimetable {
    let lines: [ListedLesson]
    let start: ImportReport
    private var lacksTeachers: Bool = false
    private var lacksRooms: Bool = false

    package init(table: NamedRows) {
        var report = ImportReport(table, columns: ["class", "day", "number", "subject"])
        let named = NamedWeeks.column(table.rows.map { $0["weeks"] })
        let cycle = NamedWeeks.cycle(of: named.values)
        if named.values.contains(where: { $0.last > 0 }) { report.account.guess(FileTimetable.numberedWeeks(cycle)) }
        lines = table.rows.compactMap { row in
            guard let weekday = WeekdayName.number(row["day"]) else {
                report.refuse(row.line, "«\(row["day"])» is none of mon … sun")
                return nil
            }
            guard let number = Int(row["number"]), (0...14).contains(number) else {
                report.refuse(row.line, "«\(row["number"])» is no number of a lesson (0 to 14)")
                return nil
            }
            guard !row["subject"].isEmpty else {
                report.refuse(row.line, "the subject is missing")
                return nil
            }
            guard row["subject"].count <= 200 else {
                report.refuse(row.line, Sentence("A name may have up to 200 letters."))
                return nil
            }
            guard let weeks = named[row["weeks"]]?.mask(inCycleOf: cycle) else {
                report.refuse(row.line, "«\(row["weeks"])» is no cycle of weeks like 10")
                return nil
            }
            let teachers = row["teacher"].split(separator: ";").map { $0.trimmingCharacters(in: .whitespaces) }
            return ListedLesson(
                line: row.line, className: row["class"], weekday: weekday, number: number, subject: row["subject"],
                teachers: teachers, room: row["room"].isEmpty ? nil : row["room"], group: row["group"].isEmpty ? nil : row["group"],
                weeks: weeks)
        }
        start = report
        lacksTeachers = table.rows.allSatisfy { $0.lacks("teacher") }
        lacksRooms = table.rows.allSatisfy { $0.lacks("room") }
    }

    /// - Parameters:
    ///   - archive: placements of an XHSTT solution; day 1 is Monday.
    ///   - map: `kind,reference,name`: the archive's names of classes, teachers, courses and rooms, and ours.
    package init(archive: XHSTTTimetable, map table: NamedRows) {
        var report = ImportReport(table, columns: ["kind", "reference", "name"])
        var names: [String: [String: String]] = [:]
        for row in table.rows {
            if let earlier = names[row["kind"], default: [:]].updateValue(row["name"], forKey: row["reference"]), earlier != row["name"] {
                report.account.guess(Sentence("The map names %@ twice; %@ replaces %@.", row["reference"], row["name"], earlier))
            }
            if !["class", "teacher", "room", "course"].contains(row["kind"]) {
                report.account.skip(row: row.line, cells: row.cells, why: Sentence("Its kind is none of class, teacher, room and course."))
            }
        }
        for difference in archive.differences { report.account.guess(difference) }
        report.account.skip(Sentence("Events: %@", "\(archive.unplaced.count)"), cells: archive.unplaced, why: Sentence("They have no time."))
        if archive.weeks > 1 { report.account.guess(FileTimetable.numberedWeeks(archive.weeks)) }
        // In an archive there are no lines: a placement's place is counted.
        var lines: [ListedLesson] = []
        for (index, placement) in archive.placements.enumerated() {
            let classes = placement.resources.compactMap { names["class"]?[$0] }
            let teachers = placement.resources.compactMap { names["teacher"]?[$0] }
            let rooms = placement.resources.compactMap { names["room"]?[$0] }
            guard (1...7).contains(placement.dayNumber), (0...14).contains(placement.number) else {
                report.refuse(index + 1, "day \(placement.dayNumber), lesson \(placement.number) lies outside the week")
                continue
            }
            let room = rooms.isEmpty ? nil : Set(rooms).sorted().joined(separator: ";")
            let nameless = placement.resources.filter { resource in !names.values.contains { $0[resource] != nil } }
            if !nameless.isEmpty {
                report.refuse(index + 1, "the map does not name \(Set(nameless).sorted().joined(separator: ", "))")
                if classes.isEmpty { continue }
            }
            let subject = names["course"]?[placement.course] ?? placement.course
            for className in Set(classes).sorted() {
                lines.append(
                    ListedLesson(
                        line: index + 1, className: className, weekday: placement.dayNumber, number: placement.number,
                        subject: subject, teachers: Array(Set(teachers)).sorted(), room: room, weeks: placement.weeks))
            }
        }
        self.lines = lines
        start = report
    }

    /// - Parameter from: the first day on which it holds; nil for today, and for a class that had no lessons yet for the first day of the
    ///   school year. What was before stays as it was.
    package func run(school: UUID, from: Day? = nil, at now: Date = Date(), in transaction: borrowing Transaction) throws -> ImportReport {
        var report = start
        let classes = Dictionary(
            try Directory.classes(ofSchool: school, in: transaction).map { ($0.name, $0.id) }, uniquingKeysWith: { $1 })
        var teachers: [String: UUID?] = [:]
        for number in Set(lines.flatMap(\.teachers)) {
            teachers[number] = try ListedStaff.find(number, at: school, in: transaction)?.id
        }
        var good: [UUID: [ListedLesson]] = [:]
        var spoilt: Set<UUID> = []
        for line in lines {
            guard let name = ClassName(line.className), let schoolClass = classes[name] else {
                report.refuse(line.line, "there is no class «\(line.className)»")
                continue
            }
            let isTwice = good[schoolClass]?.contains { other in
                (other.weekday, other.number, other.subject) == (line.weekday, line.number, line.subject)
                    && (other.teachers, other.group, other.weeks) == (line.teachers, line.group, line.weeks)
            }
            if isTwice == true {
                report.refuse(line.line, "class \(name.compact) has \(line.subject) at that time already")
                continue
            }
            let unknown = line.teachers.filter { (teachers[$0] ?? nil) == nil }
            if !unknown.isEmpty {
                report.refuse(line.line, "nobody on the staff has the number \(unknown.joined(separator: ", "))")
                spoilt.insert(schoolClass)
                continue
            }
            good[schoolClass, default: []].append(line)
        }
        let today = try Directory.zone(of: school, in: transaction).day(of: now)
        var groups = try NeededGroups(school, in: transaction)
        var homes: [UUID: [UUID]] = [:]
        let wishes = good.flatMap { schoolClass, lines in
            Self.divided(lines).map { line in
                let group = line.group.map { groups.find($0, of: schoolClass, learning: line.subject) } ?? schoolClass
                if homes[group]?.contains(schoolClass) != true { homes[group, default: []].append(schoolClass) }
                return ReplaceLines.NewLine(
                    group: group, weekday: line.weekday, number: line.number, subject: line.subject,
                    rooms: line.rooms, teachers: line.teachers.compactMap { teachers[$0] ?? nil }, weeks: line.weeks)
            }
        }
        try groups.make(school: school, from: from ?? today, in: transaction)
        if !groups.new.isEmpty { report.notes.append("\(groups.new.count) groups are new: place their pupils on the pages of the classes") }
        var replacement: ReplaceLines = ReplaceLines(school: school, homes: homes, newLines: wishes, incomplete: spoilt, from: from)
        replacement.keepsTeachers = lacksTeachers
        replacement.keepsRooms = lacksRooms
        try replacement.run(at: today, in: transaction)
        report.taken = wishes.count
        try FollowTimetable(school: school).run(at: now, in: transaction)
        let bells = try transaction.rows("select number from bell where school_id = \(school)", as: Int.self)
        let silent = Set(wishes.map(\.number)).subtracting(bells).sorted()
        if !silent.isEmpty {
            report.notes.append(
                "no bell rings for lessons \(silent.map(String.init).joined(separator: ", ")): they are announced once it does")
        }
        return report
    }

    /// Lessons of a class at one hour are those of its parts, whether the list says so or not: the first has «1 группа».
    private static func divided(_ lines: [ListedLesson]) -> [ListedLesson] {
        lines.enumerated().map { index, line in
            let others = lines.indices.filter { other in
                other != index && (lines[other].weekday, lines[other].number) == (line.weekday, line.number)
                    && lines[other].weeks.meets(line.weeks)
            }
            guard line.group == nil, !others.isEmpty else { return line }
            var named = line
            named.group = "\(others.count { $0 < index } + 1) группа"
            return named
        }
    }
}
