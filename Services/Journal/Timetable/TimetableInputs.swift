import Foundation
import Kernel
import Web

// The kinds of input that name days, lessons and subjects of a timetable.

extension Input<Day> {
    /// Returns an input for a day at most 400 days from today, which catches a mistyped year.
    package static func nearDay(_ name: String, _ label: Phrase, hint: Phrase? = nil) -> Input {
        day(name, label, hint: hint).within(days: -400...400).explained(.tr("A day of this school year or the next."))
    }

    /// The first day on which a changed timetable holds.
    package static var holdsFrom: Input { nearDay("from", .tr("Holds from"), hint: .tr("Days before stay as they were.")) }
}

extension Input<Int> {
    /// Which lesson of the day.
    static var numberOfLesson: Input { whole("number", .tr("Lesson"), in: 0...14).explained(.tr("A lesson from 0 to 14.")) }
}

extension Input<String> {
    /// A subject that is typed into the timetable.
    static var typedSubject: Input { line("subject", .tr("Subject"), maximumLength: 120).assisted(suggestions: Planner.subjects) }
}

extension Input<[UUID]> {
    /// Returns an input for a lesson's teachers, sent as one value of comma-separated IDs.
    static func teachersOfLesson(_ name: String, _ label: Phrase) -> Input {
        Input<String>.line(name, label, maximumLength: 1000).converted(
            .tr("Choose the teacher."),
            read: { text -> [UUID]? in
                let parts = text.split { ",; ".contains($0) }
                let teachers = parts.compactMap { UUID(uuidString: String($0)) }
                return teachers.count == parts.count ? teachers : nil
            },
            written: { $0.map(\.text).joined(separator: ",") }
        ).or([])
    }
}

extension Input<LessonChange.Place> {
    /// A lesson by its day and number: `2026-11-20/3`.
    package static func dayAndNumber(_ name: String, _ label: Phrase) -> Input {
        Input<String>.line(name, label, maximumLength: 20).ifEmpty(.tr("Choose one.")).converted(
            .tr("Choose one."),
            read: { text -> LessonChange.Place? in
                let parts = text.split(separator: "/")
                guard parts.count == 2, let day = Day(String(parts[0])), let number = Int(parts[1]) else { return nil }
                return LessonChange.Place(day: day, number: number)
            },
            written: { "\($0.day)/\($0.number)" })
    }
}

extension Input<Bool> {
    /// Saves a lesson although it clashes with another.
    package static var anyway: Input { yesWhenSent("anyway") }

    /// A button or box that means yes by being sent, whatever its value: it is read with `FormReader.has`.
    package static func yesWhenSent(_ name: String, value: String = "yes") -> Input { choice(name, among: [(value, true, nil)]).or(false) }
}

/// The fields that choose the class or group of a new lesson, one-off or weekly.
struct AddedLessonInputs: Inputs {
    /// The form's idempotency token, from which `Form.newID` derives the lesson's ID.
    let token = Input.identifier("id").optional
    let group = Input.identifier("group", .tr("Who learns"))
}
