import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Whose results a page sets: a class, a part of it, or the pupils of one class who take a subject in a course.
///
/// A course has a sheet for each class, because periods and their closings belong to classes.
struct ResultPlace: Sendable {
    /// The class or group that the request's path names.
    let group: GroupRecord
    let record: ClassRecord
    let title: String
    let timetable: SchoolTimetable
    let may: MayWrite
    /// Nil for a course.
    let learners: Learners?
    /// The links to a course's sheets; nil if it has only one.
    let sheets: LinkRow?
    let purpose: GroupPurpose?

    /// The classes and courses in whose journals its own lessons stand. A lesson that classes share stands in that of the first.
    var journals: Set<UUID> {
        let shared: [UUID] = timetable.partIDs(of: record.id).compactMap { timetable.part($0)?.classIDs.first }
        return Set(shared + [record.id, group.id, learners?.classID ?? record.id])
    }

    /// Returns the place that a request names; nil for the sheet of a course's ``CoursePasses``.
    ///
    /// - Parameter sheet: one of a course's classes, or the course itself for its passes; nil for the first sheet.
    static func find(sheet: UUID?, year: Int?, _ visit: Visit, in tx: borrowing Transaction) throws -> ResultPlace? {
        let id: UUID = try (try? visit.uuid("class")) ?? visit.uuid("group")
        guard let group = try Directory.group(id, in: tx) else { throw Problem.notFound }
        let may: MayWrite = try MayWrite(visit.viewer, id, on: visit.today, in: tx)
        guard ClubLessons.kinds.contains(group.kind) else {
            let learners: Learners = try Learners(visit, in: tx)
            let record: ClassRecord = try learners.schoolClass()
            return ResultPlace(
                group: group, record: record, title: learners.title, timetable: learners.timetable, may: may,
                learners: learners, sheets: nil, purpose: nil)
        }
        let course: CourseSheets = try CourseSheets(group, year: year, today: visit.today, in: tx)
        guard sheet != id, let record = course.classes.first(where: { $0.id == sheet }) ?? course.classes.first else { return nil }
        return ResultPlace(
            group: group, record: record, title: record.name.text,
            timetable: try SchoolTimetable.of(school: group.schoolID, only: record.id, in: tx).ofGradebooks.seen { may.isHead }, may: may,
            learners: nil, sheets: course.links(current: record.id, visit), purpose: course.purpose)
    }

    /// Returns the pupils whom the sheet of a period lists, with their marks in a subject.
    func pupils(
        in subject: String, _ period: StudyPeriods.Period, of year: StudyPeriods.Period, today: Day, in tx: borrowing Transaction
    ) throws -> (pupils: [ChildRecord], marks: [UUID: [WorkMark]]) {
        if let learners {
            let assessed: Learners = try learners.assessed(for: period, of: year, today: today, in: tx)
            return (assessed.pupils, try assessed.marks(in: subject, of: period, today: today, in: tx))
        }
        let day: Day = period.countingDay(today: today)
        let classmates: Set<UUID> = try Roll(ofClass: record.id, in: tx).pupils(from: day, to: day)
        let course: OwnResults.Course? = OwnResults(of: Array(classmates), in: record.id, period, timetable, today: today).courses[group.id]
        guard let course, course.subject == subject else { return ([], [:]) }
        let pupils: [ChildRecord] = try Directory.childrenBySurname(Array(course.pupils), in: tx)
        let marks: [WorkMark] = try WorkMark.of(pupils, subject: subject, from: period.starts, to: period.ends, today: today, in: tx)
        return (pupils, Dictionary(grouping: marks, by: \.personID))
    }
}
