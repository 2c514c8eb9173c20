import Directory
import Foundation
import Kernel
import Web

/// One lesson of one day as a form describes it.
struct LessonWish: Sendable, Equatable {
    let content: LessonChange.Content
    let place: LessonChange.Place
    let remark: String?

    /// The longest name of a subject.
    static let longestSubject = 120
    /// The longest remark: it hangs in the hall, in one line.
    static let longestRemark = 100

    /// - Parameter present: who teaches the lesson already: he may stay in it, also when he has left the school.
    init(_ form: Form, _ planner: Planner, keeping present: [UUID] = [], _ visit: Visit) throws(FieldErrors) {
        var wrong = FieldErrors()
        func line(_ name: String) -> String { (form[name] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ") }
        let subject = line("subject")
        if subject.isEmpty || subject.count > Self.longestSubject {
            wrong["subject"] = visit.tr("Write up to %@ characters.", Self.longestSubject)
        }
        // A lesson may have several teachers: they are one choice.
        let teachers = line("teacher").split(separator: ",").map { UUID(uuidString: String($0)) }
        func isKnown(_ person: UUID) -> Bool { planner.mayTeach(person) || present.contains(person) }
        if teachers.contains(where: { $0.map(isKnown) != true }) { wrong["teacher"] = visit.tr("Choose the teacher.") }
        let day = Day(form["day"] ?? "").flatMap { abs($0.days(until: visit.today)) <= 400 ? $0 : nil }
        if day == nil { wrong["day"] = visit.tr("A day of this school year or the next.") }
        let number = Int(form["number"] ?? "").flatMap { (0...14).contains($0) ? $0 : nil }
        if number == nil { wrong["number"] = visit.tr("A lesson from 0 to 14.") }
        let remark = line("remark")
        if remark.count > Self.longestRemark { wrong["remark"] = visit.tr("Write up to %@ characters.", Self.longestRemark) }
        try wrong.throwIfAny()
        guard let day, let number else { throw wrong }
        let rooms = line("room").split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
        content = .init(subject: subject, teachers: teachers.compactMap(\.self), rooms: rooms)
        place = .init(day: day, number: number)
        self.remark = remark.isEmpty ? nil : remark
    }

    func apply(to change: inout LessonChange) {
        // Whoever gets another teacher, room or hour is with the other group no more.
        if change.now != content || change.held != place { change.joined = nil }
        (change.isCancelled, change.held, change.now, change.remark) = (false, place, content, remark)
    }
}
