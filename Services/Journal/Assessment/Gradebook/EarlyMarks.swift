import Foundation
import Kernel
import Web

/// Asks a teacher before marks are saved for a lesson that has not begun: usually the wrong column is open.
///
/// Only a page sends the field `ask`, so a program's POST is saved in one step.
struct EarlyMarks: Encodable, Sendable, Equatable {
    struct Fields: Inputs {
        let ask = Input.yesWhenSent("ask", value: "1")
        /// The teacher's answer: the marks are meant for this lesson.
        let ahead = Input.yesWhenSent("ahead", value: "1")
    }

    static let inputs = Fields()

    /// Whether the form sends `ask`.
    /// It stops once the teacher has answered, even if the form comes back for another reason.
    let asks: Bool
    let question: String?

    /// - Parameter typed: the form that is shown again; nil on a fresh page.
    init(_ typed: FormReader?, _ errors: FieldErrors) {
        asks = typed.map(Self.isUnanswered) ?? true
        question = errors[Self.inputs.ahead]
    }

    private static func isUnanswered(_ reader: FormReader) -> Bool { reader[inputs.ask] == true && reader[inputs.ahead] != true }

    /// A day as it stands within the question: `среда, 25 ноября`.
    static func day(_ day: Day, _ visit: Visit) -> String { "\(visit.format.weekday(day)), \(visit.format.date(day))" }

    /// Returns «today at» and the time for a lesson of today, or else the lesson's weekday and date.
    static func when(_ begins: Date, _ visit: Visit) -> String {
        let day = visit.zone.day(of: begins)
        return day == visit.today ? visit.tr("today at %@", visit.format.time(begins)) : Self.day(day, visit)
    }

    static func question(when: String, _ visit: Visit) -> String {
        visit.tr("This lesson is still to come: %@. Nothing is saved yet. Are the marks meant for it?", when)
    }

    /// The question for a lesson that has not begun; nil if the form gives no new mark or the teacher has answered.
    ///
    /// - Parameter when: the lesson's day or hour, as the teacher reads it.
    static func question(_ reader: FormReader, _ typed: LessonEntries, known: [UUID: LessonCells], when: String) -> FieldErrors? {
        let givesMarks = typed.cells.contains { place, entries in
            entries.contains { pupil, entry in entry.mark != nil && entry.mark != known[pupil]?.marks[place]?.value }
        }
        guard givesMarks, isUnanswered(reader) else { return nil }
        return FieldErrors(inputs.ahead, question(when: when, reader.visit))
    }
}
