import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Imports the topics and homework of lessons.
///
/// The columns are `class,date,number,subject,topic,homework,due`, and `group` where a class is divided. An empty cell
/// leaves the stored value. A past lesson is accepted as listed, whatever today's timetable has; a lesson of today or
/// later must be in the timetable.
package struct ImportLessons {
    let table: NamedRows

    package init(table: NamedRows) { self.table = table }

    /// The maximum length of a topic or homework, in characters, as on the gradebook's page.
    private static let longest = 500

    /// The reason why a line is refused.
    private struct Refused: Error {
        let reason: String
        init(_ reason: String) { self.reason = reason }
    }

    /// A line whose class and day are known.
    private struct Line {
        let row: Table.Row
        let schoolClass: ClassRecord
        let day: Day
    }

    package func run(school: UUID, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> ImportReport {
        var report = ImportReport(table, columns: ["class", "date"])
        let timetable = try SchoolTimetable.of(school: school, in: transaction)
        let names = try TeacherNames(of: timetable, in: transaction)
        let time = try ListedTime(now, timetable, in: transaction)
        let classes = Dictionary(
            try Directory.classes(ofSchool: school, in: transaction).map { ($0.name, $0) }, uniquingKeysWith: { $1 })
        var lines: [Line] = []
        for row in table.rows {
            do throws(Refused) { lines.append(try Self.read(row, classes)) } catch { report.refuse(row.line, error.reason) }
        }
        let held = try HeldLessons(timetable, lines.map { ($0.schoolClass.id, $0.day) }, in: transaction)
        var lessons: [LessonKey: WriteLessons.Lesson] = [:]
        var taken: Set<LessonKey> = []
        var written: [LessonKey: Table.Row] = [:]
        var changed = 0
        for line in lines {
            do throws(Refused) {
                let slot = try Self.slot(line, held, time, taken: taken)
                let classID = line.schoolClass.id
                let day = line.day
                taken.insert(LessonKey(classID: classID, day: day, number: slot.number))
                // What a divided class was taught at one hour is one line, unless it names the group.
                let twins = held.slots(of: classID, on: day).filter { other in
                    other.part != nil && (other.number, other.subject) == (slot.number, slot.subject)
                        && (line.row["group"].isEmpty || other.part?.title == line.row["group"])
                }
                for slot in twins.isEmpty ? [slot] : twins {
                    let key = slot.key(in: classID, on: day)
                    var lesson = WriteLessons.Lesson(
                        key, subject: slot.subject, teachers: held.teachers(of: slot, to: classID), names: names.byID)
                    lesson.topic = try Self.text(line.row, "topic")
                    lesson.homework = try Self.text(line.row, "homework")
                    lesson.due = try Self.due(line)
                    lessons[key] = lesson
                    if let other = written.updateValue(line.row, forKey: key) {
                        let why = Sentence("Row %@ names the same lesson and replaces it.", "\(line.row.line)")
                        report.account.skip(row: other.line, cells: other.cells, why: why)
                    }
                }
                if twins.isEmpty {
                    report.account.skip(row: line.row.line, cells: [line.row["group"]], why: Sentence("The lesson has no such group."))
                }
                if !timetable.slots(of: classID, on: day).contains(where: { $0.number == slot.number && $0.subject == slot.subject }) {
                    changed += 1
                }
                report.taken += 1
            } catch {
                report.refuse(line.row.line, error.reason)
            }
        }
        try WriteLessons(school: school, lessons: Array(lessons.values), time: time).run(in: transaction, outbox: outbox)
        if changed > 0 { report.notes.append("\(changed) earlier lessons stand otherwise in today's timetable: they are taken as listed") }
        return report
    }

    private static func read(_ row: Table.Row, _ classes: [ClassName: ClassRecord]) throws(Refused) -> Line {
        guard let name = ClassName(row["class"]), let schoolClass = classes[name] else {
            throw Refused("there is no class «\(row["class"])»")
        }
        guard let day = Day(row["date"]) else { throw Refused("«\(row["date"])» is no day like 2026-11-20") }
        return Line(row: row, schoolClass: schoolClass, day: day)
    }

    /// Returns the lesson that a line refers to: by its number, or else the day's next unused lesson of its subject.
    private static func slot(
        _ line: Line, _ held: HeldLessons, _ time: ListedTime, taken: Set<LessonKey>
    ) throws(Refused) -> SchoolTimetable.Slot {
        let row = line.row
        let day = line.day
        let schoolClass = line.schoolClass
        let slots = held.slots(of: schoolClass.id, on: day)
        func isTaken(_ number: Int) -> Bool {
            row["group"].isEmpty && taken.contains(LessonKey(classID: schoolClass.id, day: day, number: number))
        }
        func isSubject(_ subject: String) -> Bool { subject.lowercased() == row["subject"].lowercased() }
        guard !row["number"].isEmpty else {
            guard !row["subject"].isEmpty else { throw Refused("neither number nor subject tells which lesson is meant") }
            guard let slot = slots.first(where: { isSubject($0.subject) && !isTaken($0.number) }) else {
                throw Refused("class \(schoolClass.name.compact) has no further \(row["subject"]) on \(day)")
            }
            return slot
        }
        guard let number = Int(row["number"]), (0...14).contains(number) else {
            throw Refused("«\(row["number"])» is no number of a lesson (0 to 14)")
        }
        guard !isTaken(number) else { throw Refused("lesson \(number) of class \(schoolClass.name.compact) on \(day) has a line already") }
        let slot = slots.first { $0.number == number }
        if let slot, row["subject"].isEmpty || isSubject(slot.subject) { return slot }
        guard time.isHistory(day) else {
            throw Refused(
                slot.map { "lesson \(number) on \(day) is \($0.subject), not \(row["subject"])" }
                    ?? "class \(schoolClass.name.compact) has no lesson \(number) on \(day)")
        }
        guard held.timetable.calendar.weekday(followedOn: day) != nil else { throw Refused("\(day) is no school day by the calendar") }
        guard !row["subject"].isEmpty else { throw Refused("the timetable does not say which subject lesson \(number) on \(day) was") }
        if let slot, held.isWritten(number, of: schoolClass.id, on: day) {
            throw Refused("lesson \(number) on \(day) is written down as \(slot.subject), not \(row["subject"])")
        }
        return SchoolTimetable.Slot(number: number, subject: row["subject"], rooms: [], teachers: [])
    }

    private static func text(_ row: Table.Row, _ column: String) throws(Refused) -> String? {
        let text = row[column]
        guard text.count <= longest else { throw Refused("the \(column) has more than \(longest) characters") }
        return text.isEmpty ? nil : text
    }

    private static func due(_ line: Line) throws(Refused) -> Day? {
        let text = line.row["due"]
        guard !text.isEmpty else { return nil }
        guard let day = Day(text) else { throw Refused("«\(text)» is no day like 2026-11-20") }
        guard day >= line.day else { throw Refused("the homework is for \(day), before the lesson") }
        return day
    }
}
