import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The lessons in which a test may have been taken; the teacher puts its marks into one of them (TS-05).
struct LessonForMarks: Sendable {
    let group: GroupRecord
    /// The class whose gradebook has the lessons.
    let home: ClassRecord
    let calendar: SchoolCalendar
    /// The lessons to choose from, newest first.
    let lessons: [LessonKey]

    /// How long before the test began, in days, and how many are offered.
    private static let daysBefore = 14
    private static let maximumLessons = 12

    /// Finds the lessons; nil for a group without a class's gradebook, such as a club.
    init?(_ assigned: AssignedQuiz, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let group = try Directory.group(assigned.groupID, in: tx), let first = group.classIDs.first,
            let home = try Directory.schoolClass(first, in: tx), !ClubLessons.kinds.contains(group.kind)
        else { return nil }
        let timetable = try SchoolTimetable.of(school: assigned.schoolID, only: home.id, in: tx).ofGradebooks
        let part = group.kind == .wholeClass ? nil : group.id
        let begin = max(visit.zone.day(of: assigned.opens), visit.today - 120) - Self.daysBefore
        var lessons: [LessonKey] = []
        var day = visit.today
        while day >= begin, lessons.count < Self.maximumLessons {
            lessons += timetable.slots(of: home.id, on: day).filter { $0.subject == assigned.subject && $0.part?.id == part }
                .map { $0.key(in: home.id, on: day) }.reversed()
            day = day - 1
        }
        self.group = group
        self.home = home
        calendar = timetable.calendar
        self.lessons = lessons
    }
}
