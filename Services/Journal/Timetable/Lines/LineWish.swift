import Directory
import Foundation
import Kernel
import Web

/// A lesson of the week as a form describes it.
struct LineWish: Sendable, Equatable {
    let weekday: Int
    let number: Int
    let subject: String
    let rooms: [String]
    let teachers: [UUID]
    let weeks: WeekMask
    /// The first day on which it is so.
    let from: Day

    /// - Parameter present: who teaches the lesson already: he may stay in it, also when he has left the school.
    init(_ form: Form, _ planner: Planner, keeping present: [UUID] = [], _ visit: Visit) throws(FieldErrors) {
        var wrong = FieldErrors()
        func line(_ name: String) -> String { (form[name] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ") }
        func list(_ text: String) -> [String] {
            text.split(whereSeparator: { $0 == "," || $0 == ";" }).map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
        }
        let subject = line("subject")
        if subject.isEmpty || subject.count > LessonWish.longestSubject {
            wrong["subject"] = visit.tr("Write up to %@ characters.", LessonWish.longestSubject)
        }
        let room = line("room")
        if room.count > 80 { wrong["room"] = visit.tr("Write up to %@ characters.", 80) }
        // Those who teach it together are one choice; one more may come.
        var teachers: [UUID] = []
        for field in ["teacher", "second"] {
            for text in list(line(field)) {
                guard let teacher = UUID(uuidString: text), planner.mayTeach(teacher) || present.contains(teacher) else {
                    wrong[field] = visit.tr("Choose the teacher.")
                    continue
                }
                if !teachers.contains(teacher) { teachers.append(teacher) }
            }
        }
        let weekday = Int(form["weekday"] ?? "").flatMap { (1...7).contains($0) ? $0 : nil }
        if weekday == nil { wrong["weekday"] = visit.tr("Choose a day of the week.") }
        let number = Int(form["number"] ?? "").flatMap { (0...14).contains($0) ? $0 : nil }
        if number == nil { wrong["number"] = visit.tr("A lesson from 0 to 14.") }
        let from = Day(form["from"] ?? "").flatMap { abs($0.days(until: visit.today)) <= 400 ? $0 : nil }
        if from == nil { wrong["from"] = visit.tr("A day of this school year or the next.") }
        try wrong.throwIfAny()
        guard let weekday, let number, let from else { throw wrong }
        self.weekday = weekday
        self.number = number
        self.subject = subject
        rooms = list(room)
        self.teachers = teachers
        weeks = WeekMask(form["weeks"] ?? "") ?? .everyWeek
        self.from = from
    }

    /// The line that it would be.
    func line(_ id: UUID, of group: UUID, until: Day?) -> TimetableLine {
        TimetableLine(
            id: id, group: group, weekday: weekday, number: number, subject: subject, rooms: rooms, teachers: teachers, weeks: weeks,
            from: from,
            until: until)
    }
}
