import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's subjects and their settings in a year for which they can still be changed.
struct SchoolSubjects: Sendable {
    let school: UUID
    /// The present school year, unless it is closed, and the next one.
    let years: [Int]
    let year: Int
    /// The grades in which each subject is taught.
    let grades: [String: Set<Int>]
    let settings: SubjectSettings

    /// Reads the subjects of the school that the request's path names.
    ///
    /// - Parameter asked: nil, or a year that is not among ``years``, means the year of the next lessons.
    init(year asked: Int?, _ visit: Visit, in tx: borrowing Transaction) throws {
        school = try visit.uuid("school")
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        let timetable: SchoolTimetable = snapshot.timetable()
        let begin: Day = timetable.calendar.firstDay(ofYearBegunBy: visit.today)
        let present: Int = begin.year
        let isClosed: Bool = try ClosedYears.of(school, in: tx)[present] != nil
        let isOver: Bool = visit.today.year > present && visit.today.month >= 6 && timetable.calendar.term(on: visit.today) == nil
        years = isClosed ? [present + 1] : [present, present + 1]
        year = years.first { $0 == asked } ?? (isClosed || isOver ? present + 1 : present)
        var grades: [String: Set<Int>] = [:]
        for line in timetable.lines(inYearWith: begin) {
            grades[line.subject, default: []].formUnion(timetable.classes(of: line.group).compactMap { timetable.grades[$0] })
        }
        for own in timetable.curricula.all where own.last >= begin {
            if let grade = timetable.grades[own.classID] { grades[own.subject, default: []].insert(grade) }
        }
        let planned: [(String, UUID)] = try tx.rows(
            "select distinct subject, unnest(class_ids) from curriculum_item where school_id = \(school) and year = \(year)",
            as: String.self, UUID.self)
        for (subject, schoolClass) in planned {
            if let grade = timetable.grades[schoolClass] { grades[subject, default: []].insert(grade) }
        }
        self.grades = grades.filter { !$0.value.isEmpty }
        settings = snapshot.subjects
    }

    /// Returns the address of a school's list of subjects, or of the form for one of them.
    static func address(_ school: UUID, year: Int? = nil, subject: String? = nil, isSaved: Bool = false) -> String {
        Routes.address("/journal/schools/{school}/subjects", school, query: ["year": year, "subject": subject, "saved": isSaved ? 1 : nil])
    }
}
