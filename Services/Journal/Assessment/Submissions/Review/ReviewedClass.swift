import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The task that a request's path names, with its pupils and their work.
struct ReviewedClass: Sendable {
    let task: Assignment
    let deadline: Assignment.Deadline?
    /// Lists those for whom the task is due, and anybody else who has handed it in.
    let learners: Learners
    /// By pupil.
    let works: [UUID: Submission]
    private let takesWork: Bool
    private let today: Day

    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        guard let task = try Assignment.find(try visit.uuid("assignment"), in: tx) else { throw Problem.notFound }
        let all: Learners = try Learners(of: task.groupID, on: task.lesson.day, visit, in: tx)
        let timetable: SchoolTimetable = all.snapshot.timetable()
        self.task = task
        today = visit.today
        deadline = task.deadline(timetable, visit.zone)
        works = Dictionary(try Submission.all(where: "s.task_id = \(task.id)", in: tx).map { ($0.pupilID, $0) }) { $1 }
        let day: Day = deadline?.day ?? task.lesson.day
        let asked: Set<UUID> = all.roll.pupils(from: day, to: day).filter { task.concerns($0, dueOn: day, timetable) }
        learners = try all.listing(asked.union(works.keys), in: tx)
        let window: SubmissionWindow = try SubmissionWindow(for: [task], timetable, visit.zone, today: visit.today, in: tx)
        takesWork =
            task.isRequired && window.closedOn(task) == nil
            && !timetable.isDropped(task.lesson.lessonID, of: task.groupID, on: task.lesson.day)
    }

    /// The lesson for which the task is due, if there is one, and then the lesson that set it.
    var lessons: [LessonKey] { [deadline?.lesson, task.lesson].compactMap(\.self) }

    func pupil(_ id: UUID?) -> ChildRecord? { learners.pupils.first { $0.id == id } }

    func state(of pupil: UUID) -> Submission.State { works[pupil]?.state ?? .notHandedIn }

    /// Whether the pupil could hand his work in again.
    func mayReturn(to pupil: UUID) -> Bool {
        guard takesWork, works[pupil] != nil, let child = self.pupil(pupil), !child.hasLeft else { return false }
        return child.schoolID == task.schoolID || !learners.roll.hasGone(pupil, by: today)
    }

    /// Says where a pupil's work stands, whether it was late, and whether he has left.
    func status(of pupil: ChildRecord, _ visit: Visit) -> String {
        let stage: String =
            switch state(of: pupil.id) {
            case .notHandedIn: visit.tr("work not handed in")
            case .handedIn: visit.tr("work waits for review")
            case .returned: visit.tr("work returned")
            case .accepted: visit.tr("work accepted")
            }
        let late: String? = works[pupil.id]?.isLate(for: deadline) == true ? visit.tr("handed in after its time") : nil
        return [stage, late, learners.roll.departure(of: pupil, visit)].compactMap(\.self).joined(separator: ", ")
    }

    /// Returns the next pupil whose work waits, going round the list.
    func waiting(after pupil: UUID?) -> UUID? {
        let ids: [UUID] = learners.pupils.map(\.id)
        return (ids.drop { $0 != pupil } + ids).first { $0 != pupil && state(of: $0) == .handedIn }
    }

    /// - Parameter saved: the pupil whose review the page confirms.
    func address(of pupil: UUID? = nil, saved: UUID? = nil) -> String {
        Routes.address("/journal/reviews/{assignment}", task.id, query: ["pupil": pupil, "saved": saved])
    }
}
