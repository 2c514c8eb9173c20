import Foundation
import Kernel
import Postgres
import Web

/// What the gradebook and the keypad show around a lesson's topic and homework.
struct LessonPlanning: Sendable {
    let offer: PlanOffer
    let load: HomeworkLoad
    /// What the pupils were set for this lesson before the change of year.
    let carried: [String]
    /// The homework that is due in this lesson; nil if there is none, and the subject has had none lately.
    let due: [String]?
    let classes: OtherClasses

    /// - Parameters:
    ///   - due: the day that the teacher has named for the homework.
    ///   - others: the page's other small queries, which are sent in the same statement.
    init(
        _ key: LessonKey, _ subject: String, due: Day?, _ learners: Learners, _ visit: Visit, prefetching others: [SQL],
        in tx: borrowing Transaction
    ) throws {
        var load: HomeworkLoad = HomeworkLoad(unread: key, subject, due: due, learners)
        let targets: [OtherClasses.Target] = OtherClasses.targets(key, subject, learners, visit)
        let homework: HomeworkForLesson = HomeworkForLesson(key, subject, learners.timetable)
        let own: [SQL?] = [
            load.query, PlanYear.query(of: [key.classID], learners.timetable, with: key.day, subject: subject),
            CarriedHomework.query(for: key, subject, learners), homework.query,
            LessonTask.query(around: key.lessonID, and: targets.flatMap(\.lessons).map(\.lessonID), at: learners.school),
        ]
        try tx.prefetch(own.compactMap(\.self) + DaysAtLesson.queries(key, learners, visit) + others)
        try load.read(key, learners, in: tx)
        self.load = load
        offer = try PlanOffer(key, subject, learners, today: visit.today, in: tx)
        carried = try CarriedHomework.notices(for: key, subject, learners, visit, in: tx)
        self.due = try homework.texts(in: tx)
        classes = try OtherClasses(key, subject, learners, targets: targets, visit, in: tx)
    }
}
