import Directory
import Foundation
import Kernel
import Web

/// The content, time and note that the deputy head's form requests for one lesson on one day.
struct LessonEdit: Sendable, Equatable {
    let content: LessonChange.Content
    let place: LessonChange.Place
    let remark: String?

    struct Fields: Inputs {
        let teachers = Input.teachersOfLesson("teacher", .tr("Teacher"))
        let subject = Input.typedSubject
        /// The rooms, separated by commas.
        let rooms = Input.line("room", .tr("Room"), maximumLength: 500).or("")
        let day = Input.nearDay("day", .tr("Day"))
        let number = Input.numberOfLesson
        /// One line, shown in the public list of substitutions.
        let remark = Input.line("remark", .tr("Note for everybody"), maximumLength: 100).optional
        let anyway = Input.anyway
    }

    static let inputs = Fields()

    /// - Parameters:
    ///   - present: the lesson's current teachers, who may stay in it even if they have left the school.
    ///   - fixed: a group's meeting, which keeps its subject and its time whatever the form says.
    init(_ reader: FormReader, _ planner: Planner, keeping present: [UUID] = [], fixed: SchoolTimetable.Meeting? = nil) throws {
        let inputs = Self.inputs
        var errors = FieldErrors()
        if reader[inputs.teachers]?.allSatisfy({ planner.mayTeach($0) || present.contains($0) }) == false {
            errors[inputs.teachers] = reader.visit.tr("Choose the teacher.")
        }
        if let fixed {
            let (teachers, room, remark) = try reader.read(inputs.teachers, inputs.rooms, inputs.remark, besides: errors)
            content = .init(subject: fixed.slot.subject, teachers: teachers, rooms: room.isEmpty ? [] : [room])
            place = fixed.lessons[0].key.dayAndNumber
            self.remark = remark
            return
        }
        let (teachers, subject, room, day, number, remark) = try reader.read(
            inputs.teachers, inputs.subject, inputs.rooms, inputs.day, inputs.number, inputs.remark, besides: errors)
        try planner.checkSpelling(ofSubject: subject, on: day, reader)
        let rooms = room.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
        content = .init(subject: subject, teachers: teachers, rooms: rooms)
        place = .init(day: day, number: number)
        self.remark = remark
    }

    func apply(to change: inout LessonChange) {
        // Whoever gets another teacher, room or hour is with the other group no more.
        if change.now != content || change.held != place { change.joined = nil }
        (change.isCancelled, change.held, change.now, change.remark) = (false, place, content, remark)
    }
}
