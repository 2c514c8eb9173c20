import Foundation
import Kernel
import Postgres
import Web

/// How far a gradebook is with its plan within some days.
struct PlanProgress: Sendable, Equatable {
    let classID: UUID
    /// Nil for the whole class.
    let groupID: UUID?
    let subject: String
    /// The number of plan lines that fall within the days. Lines without a lesson count with the year's last one.
    let planned: Int
    /// The number of lessons recorded up to today.
    let held: Int
    /// The number of plan lines covered: those of recorded lessons, and those before the gradebook's beginning.
    let topics: Int
    /// The number of plan lines that were due before today and whose lesson is not recorded.
    let behind: Int
    /// How many lessons the year lacks.
    let shortage: Int

    /// The plan's page.
    var address: String { Self.address(groupID ?? classID, subject) }

    static func address(_ group: UUID, _ subject: String, line: Int? = nil, isSaved: Bool = false) -> String {
        Routes.address("/journal/groups/{group}/plan", group, query: ["subject": subject, "line": line, "saved": isSaved ? 1 : nil])
    }
}

extension PlanProgress {
    /// Returns the progress of each of the classes' gradebooks that follows a plan, read in one SQL statement.
    ///
    /// A class that was divided counts until then, and its groups count its lessons as their first ones.
    static func of(
        _ classes: [UUID], _ timetable: SchoolTimetable, days: ClosedRange<Day>, today: Day, in tx: borrowing Transaction
    ) throws -> [PlanProgress] {
        let homes = Set(classes + classes.flatMap(timetable.partIDs).compactMap { timetable.part($0)?.classIDs.first })
        let year = try PlanYear(of: homes.sorted(), timetable, with: days.lowerBound, today: today, in: tx)
        return year.planned.sorted { ($0.subject, $0.id) < ($1.subject, $1.id) }.flatMap { book in
            timetable.classes(of: book.id).filter(classes.contains).compactMap {
                PlanProgress(book, of: $0, year, days: days, today: today)
            }
        }
    }

    /// The progress of one gradebook; nil if it follows no plan.
    ///
    /// - Parameter days: the days to count; nil for the whole year.
    init?(_ book: PlanYear.Book, of schoolClass: UUID, _ year: PlanYear, days: ClosedRange<Day>? = nil, today: Day) {
        guard let course = year.course(of: book) else { return nil }
        func counts(_ lesson: PlanLesson) -> Bool { days?.contains(lesson.day) ?? true }
        let written = year.held(by: book)
        // A gradebook that is begun within the year has its earlier lessons on paper.
        let begin = year.beginning(of: book)
        func isCovered(_ lesson: PlanLesson) -> Bool { written.contains(lesson) || begin.map { lesson < $0 } == true }
        let lines = course.lessonOfLine.values.map { course.lessons[$0] }.filter(counts)
        let left = !year.isDivided(book) && course.lessons.last.map(counts) ?? true ? course.left.joined().count : 0
        self.init(
            classID: schoolClass, groupID: book.groupID, subject: book.subject, planned: lines.count + left,
            held: written.count(where: counts),
            topics: lines.count(where: isCovered), behind: lines.count { $0.day < today && !isCovered($0) },
            shortage: year.shortage(of: course, in: book))
    }
}
