import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The lessons in which a test may have been taken; the teacher puts its marks into one of them (TS-05).
struct LessonForMarks: Sendable {
    /// The class or group whose gradebook has the lessons.
    let learners: Learners
    /// The lessons to choose from, newest first.
    let lessons: [LessonKey]

    /// How long before the test began, in days, and how many are offered.
    private static let daysBefore = 14
    private static let maximumLessons = 12

    /// Finds the lessons; nil for a group or class that is gone.
    init?(_ assigned: AssignedQuiz, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let group = try Directory.group(assigned.groupID, in: tx),
            try ClubLessons.kinds.contains(group.kind) || Directory.schoolClass(group.classIDs.first ?? group.id, in: tx) != nil
        else { return nil }
        let learners: Learners = try Learners(of: group.id, on: visit.today, visit, in: tx)
        let begin = max(visit.zone.day(of: assigned.opens), visit.today - 120) - Self.daysBefore
        var lessons: [LessonKey] = []
        var day = visit.today
        while day >= begin, lessons.count < Self.maximumLessons {
            lessons += learners.timetable.slots(of: learners.classID, on: day)
                .filter { $0.subject == assigned.subject && $0.part?.id == learners.part }
                .map { $0.key(in: learners.classID, on: day) }.reversed()
            day = day - 1
        }
        self.learners = learners
        self.lessons = lessons
    }

    /// Returns `20 ноября, пятница, урок 3`. A group's meeting has its hours in place of a number.
    func title(of key: LessonKey, _ visit: Visit) -> String {
        let hour: String =
            learners.purpose == nil
            ? "\(visit.tr("lesson")) \(key.number)"
            : key.meetingHours(learners.timetable.bell(key.number, of: learners.classID, on: key.day), visit)
        return "\(visit.format.date(key.day)), \(visit.format.weekday(key.day)), \(hour)"
    }
}
