import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The journal of a club, a course or a programme's group. Unlike a class, such a group may also meet outside its weekly hours.
struct GroupJournal: Sendable {
    /// How many days before or after today a meeting can be added, which catches a mistyped year.
    static let reach: Int = 400

    let group: ClubTimetable.Group
    let heading: String
    /// The meetings that are recorded or have homework, and the one that the request opens.
    private(set) var meetings: [LessonChange.Place]
    /// The records by which it is a subject of some pupils' own curricula.
    let ownSubjects: [OwnSubject]

    init(_ group: ClubTimetable.Group, _ timetable: SchoolTimetable, in tx: borrowing Transaction) throws {
        self.group = group
        heading = try GroupHeadings(timetable, in: tx) { $0 == group.id }.heading(of: group)
        ownSubjects = timetable.curricula.all.filter { $0.groupID == group.id }
        meetings = try tx.records(
            """
            select day, number from lesson where class_id = \(group.id)
            union select day, number from homework_task where class_id = \(group.id)
            """
        ) { try LessonChange.Place(day: $0["day"], number: $0["number"]) }
    }

    /// Returns the number that one more meeting would get on a day; nil if none can be added.
    func nextNumber(on day: Day, _ timetable: SchoolTimetable, today: Day) -> Int? {
        let taken: [Int] = timetable.plan(of: group.id, on: day).map(\.number) + meetings.filter { $0.day == day }.map(\.number)
        return abs(day.days(until: today)) <= Self.reach ? ClubLessons.numbers.first { !taken.contains($0) } : nil
    }

    /// Adds a meeting if it is the next one of its day. Nothing is stored until the teacher writes in it.
    mutating func open(_ number: Int, on day: Day, _ timetable: SchoolTimetable, today: Day) {
        if number == nextNumber(on: day, timetable, today: today) { meetings.append(LessonChange.Place(day: day, number: number)) }
    }

    /// Returns the class whose periods and closings hold for the journal: that of the pupils whose subject it is nearest to a day.
    func homeClass(on day: Day) -> UUID? {
        func distance(_ own: OwnSubject) -> Int { max(0, day.days(until: own.first), own.last.days(until: day)) }
        return ownSubjects.min { (distance($0), $0.classID) < (distance($1), $1.classID) }?.classID
    }
}

extension LessonKey {
    /// Returns `20 ноября, урок 3`. A group's meeting has its hours in place of a number.
    func dayAndHour(_ bell: SchoolTimetable.Bell?, _ visit: Visit) -> String {
        let date: String = visit.format.date(day)
        return isMeeting ? "\(date), \(meetingHours(bell, visit))" : visit.tr("%@, lesson %@", date, number)
    }

    /// Returns `15:00–15:45`, or without hours the meeting's place in its day.
    package func meetingHours(_ bell: SchoolTimetable.Bell?, _ visit: Visit) -> String {
        bell.map { "\($0.starts.text)–\($0.ends.text)" } ?? visit.tr("meeting %@", number - ClubLessons.number + 1)
    }
}

extension LessonCells {
    /// A pupil's marks for all works of a meeting, as in `5/4`; nil for none.
    var allMarks: String? { marks.isEmpty ? nil : marks.sorted { $0.key < $1.key }.map(\.value.value).joined(separator: "/") }
}
