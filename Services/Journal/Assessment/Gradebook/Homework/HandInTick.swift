import Directory
import Foundation
import Kernel
import Web

/// The tick by which a teacher asks for a task to be handed in through the diary, and its default (HW-1).
struct HandInTick: Sendable {
    struct Fields: Inputs {
        let isTicked: Input<Bool> = Input.tick("hand-in")
        /// What the page showed. A browser does not send an empty box, so this also says that the form has one.
        let was: Input<Bool> = Input.tick("was-hand-in")

        /// Returns the state of the box; nil if the form has none.
        func choice(in reader: FormReader) -> Bool? { reader.has(isTicked) || reader.has(was) ? reader[isTicked] : nil }

        /// Returns the state of the box unless it is as the page showed it.
        func change(in reader: FormReader) -> Bool? { reader.has(was) && reader[isTicked] == reader[was] ? nil : choice(in: reader) }
    }

    /// The box as the partial `homework/hand-in` shows it.
    struct Shown: Encodable, Sendable, Equatable {
        let isTicked: Bool
        let wasTicked: Bool
        let wrong: String?

        init(stored: Bool, _ form: FormRenderer) {
            isTicked = form.reader.flatMap(HandInTick.inputs.change) ?? stored
            wasTicked = stored
            wrong = form.errors[HandInTick.inputs.isTicked]
        }
    }

    static let inputs: Fields = Fields()

    /// False for a task over the summer, because no work is taken across the change of year.
    let isPossible: Bool
    /// The pupils who learn remotely or at home on the day of the lesson, or on the day when the task is due.
    let atHome: Set<UUID>
    private let everybody: [UUID]

    /// - Parameter named: the due day that the teacher has named; nil for the next lesson.
    init(_ key: LessonKey, _ subject: String, due named: Day?, _ learners: Learners) {
        let timetable: SchoolTimetable = learners.timetable
        let due: Day? =
            named ?? timetable.dueLesson(after: key) { $0.subject == subject && (key.groupID == nil || $0.part?.id == key.groupID) }?.day
        let isWithinYear: Bool? = due.map {
            timetable.calendar.studyYear(with: key.day).contains($0) && !timetable.calendar.hasTurned(after: key.day, by: $0)
        }
        isPossible = key.isMeeting || isWithinYear ?? !(5...6).contains(key.day.month)
        everybody = learners.pupils.map(\.id)
        let away: [ChildRecord] = learners.pupils.filter { pupil in
            let schoolClass: UUID = learners.isOfOneClass ? key.classID : pupil.classID ?? key.classID
            return [key.day, due ?? key.day].contains { day in
                let learning: LearningDay = timetable.schoolDays.learningDay(day, of: schoolClass, pupil: pupil.id)
                return learning.lessons == .remote || learning.lessons == .atHome
            }
        }
        atHome = isPossible ? Set(away.map(\.id)) : []
    }

    /// Whether a task for these pupils is ticked by default; no pupils means everybody.
    func isUsual(for named: [UUID] = []) -> Bool { !atHome.isEmpty && atHome.isSuperset(of: named.isEmpty ? everybody : named) }

    static func refusal(_ visit: Visit) -> FieldErrors {
        FieldErrors(inputs.isTicked, visit.tr("Homework for the next school year cannot be handed in through the diary."))
    }
}
