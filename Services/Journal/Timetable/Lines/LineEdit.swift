import Directory
import Foundation
import Kernel
import Web

/// The values of a weekly lesson, as read from the deputy head's form.
struct LineEdit: Sendable, Equatable {
    let weekday: Int
    let number: Int
    let subject: String
    let rooms: [String]
    let teachers: [UUID]
    let weeks: WeekMask
    /// The first day on which the edit applies.
    let from: Day

    struct Fields: Inputs {
        let from = Input.holdsFrom
        let weekday = Input.whole("weekday", .tr("Day"), in: 1...7).explained(.tr("Choose a day of the week."))
        let number = Input.numberOfLesson
        let subject = Input.typedSubject
        let teachers = Input.teachersOfLesson("teacher", .tr("Teacher"))
        let second = Input.teachersOfLesson("second", .tr("One more teacher"))
        let rooms = Input.line("room", .tr("Room"), maximumLength: 80).or("")
        let weeks = Input.line("weeks", .tr("Weeks"), maximumLength: 12)
            .converted(.tr("Choose one."), read: { WeekMask($0) }, written: \.text).or(.everyWeek)
        let anyway = Input.anyway
    }

    static let inputs = Fields()

    /// - Parameter present: the lesson's current teachers, who may stay in it even if they have left the school.
    init(_ reader: FormReader, _ planner: Planner, keeping present: [UUID] = []) throws {
        let inputs = Self.inputs
        var errors = FieldErrors()
        var teachers: [UUID] = []
        for input in [inputs.teachers, inputs.second] {
            for teacher in reader.read(input, noting: &errors) ?? [] {
                if !planner.mayTeach(teacher), !present.contains(teacher) { errors[input] = reader.visit.tr("Choose the teacher.") }
                if !teachers.contains(teacher) { teachers.append(teacher) }
            }
        }
        let room: String
        (from, weekday, number, subject, room) = try reader.read(
            inputs.from, inputs.weekday, inputs.number, inputs.subject, inputs.rooms, besides: errors)
        try planner.checkSpelling(ofSubject: subject, on: from, reader)
        rooms = room.split { $0 == "," || $0 == ";" }.map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
        self.teachers = teachers
        weeks = reader[inputs.weeks] ?? .everyWeek
    }

    /// Returns the timetable line that the edit describes.
    func line(_ id: UUID, of group: UUID, until: Day?) -> TimetableLine {
        TimetableLine(
            id: id, group: group, weekday: weekday, number: number, subject: subject, rooms: rooms, teachers: teachers, weeks: weeks,
            from: from,
            until: until)
    }
}
