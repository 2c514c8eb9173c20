import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The lessons of the teachers who do not come on a day, with what is decided about each.
struct DayCover: Sendable {
    struct Lesson: Sendable {
        let absence: AbsentTeacher
        let meeting: SchoolTimetable.Meeting
        let bell: SchoolTimetable.Bell?
        let decision: Decision
        /// The titles of the groups whose meeting it is; empty for a class's lesson.
        let clubs: [String]
    }

    let day: Day
    let school: UUID
    /// The lessons, sorted by start time.
    let lessons: [Lesson]
    /// How many hours the lessons take, and how many of those are undecided. The lessons of a класс-комплект share an hour.
    let hourCount: Int
    let openCount: Int

    var open: [Lesson] { lessons.filter { $0.decision == .none } }
    var address: String { Routes.address("/journal/schools/{school}/substitutions", school, query: ["day": day]) }

    init(_ day: SchoolDay, _ absences: [AbsentTeacher]) {
        self.day = day.day
        school = day.timetable.school
        var seen: Set<UUID> = []
        let lessons = absences.filter { $0.from <= day.day && day.day <= $0.until && seen.insert($0.person).inserted }.flatMap { absence in
            // A lesson that an absent substitute has passed on counts only for its own teacher.
            day.lessons(of: absence.person).filter { $0.slot.change?.successor(of: absence.person) == nil }.map { meeting in
                Lesson(
                    absence: absence, meeting: meeting, bell: day.timetable.bell(meeting.slot.number, of: meeting.classes[0], on: day.day),
                    decision: Decision(of: meeting, without: absence.person, on: day),
                    clubs: meeting.classes.compactMap { day.timetable.clubs.group($0)?.title })
            }
        }
        self.lessons = lessons.sorted { $0.hour < $1.hour }
        hourCount = day.countHours(of: lessons.map(\.meeting))
        openCount = day.countHours(of: lessons.filter { $0.decision == .none }.map(\.meeting))
    }

    /// Returns the address of the page where a substitute for the lesson is chosen.
    func address(of lesson: Lesson) -> String {
        Routes.address("/journal/schools/{school}/absent-teachers/{absence}", school, lesson.absence.id, fragment: "day-\(day)")
    }
}

extension DayCover.Lesson {
    /// The lesson's sort key: start time, then number. Two shifts have lessons of one number at different times.
    var hour: (minutes: Int, number: Int) { (bell?.starts.minutes ?? 0, meeting.slot.number) }

    func classNames(among classes: [ClassRecord]) -> String {
        (classes.filter { meeting.classes.contains($0.id) }.map(\.name.text) + clubs).joined(separator: ", ")
    }
}

/// Today's substitutions as a table: a row for each absent teacher, a column for each hour.
struct CoverTable: Encodable, Sendable, Equatable {
    struct Hour: Encodable, Sendable, Equatable {
        let title: String
        let isNow: Bool
    }

    struct Lesson: Encodable, Sendable, Equatable {
        let hour: String
        let who: String
        let decision: String
        let isOpen: Bool
        let address: String
    }

    struct Cell: Encodable, Sendable, Equatable { let lessons: [Lesson] }

    struct Row: Encodable, Sendable, Equatable {
        let name: String
        /// The teacher's page; nil for somebody whose name is gone.
        let teacherPage: String?
        let subjects: String
        let cells: [Cell]
    }

    let heading: String
    let note: String
    let address: String
    let hours: [Hour]
    let rows: [Row]

    /// The maximum number of teachers in the table; the others are on the page of substitutions.
    private static let maximumTeachers = 4

    /// Nil when no absent teacher has a lesson today.
    init?(_ cover: DayCover, next: DayCover?, _ classes: [ClassRecord], _ people: [UUID: PersonRecord], _ visit: Visit) {
        guard !cover.lessons.isEmpty else { return nil }
        let open = cover.openCount
        let time = visit.zone.timeOfDay(of: visit.now)
        let teachers = Dictionary(grouping: cover.lessons, by: \.absence.person).map { id, lessons in
            (name: people[id]?.name, lessons: lessons, order: (-lessons.count { $0.decision == .none }, people[id]?.name.full ?? id.text))
        }.sorted { $0.order < $1.order }
        let shown = teachers.prefix(Self.maximumTeachers)
        heading = open == 0 ? visit.tr("All substitutions are arranged") : Self.words(open: open, visit)
        note = [
            open == 0 || open == cover.hourCount ? nil : visit.tr("arranged already: %@", cover.hourCount - open),
            next.flatMap { $0.open.isEmpty ? nil : visit.tr("left for %@: %@", visit.format.date($0.day), $0.openCount) },
            teachers.count == shown.count ? nil : visit.tr("teachers absent in all: %@", teachers.count),
        ].compactMap(\.self).joined(separator: "; ")
        address = cover.address
        var columns: [DayCover.Lesson] = []
        for lesson in shown.flatMap(\.lessons).sorted(by: { $0.hour < $1.hour }) where !columns.contains(where: { $0.hour == lesson.hour })
        {
            columns.append(lesson)
        }
        func title(_ lesson: DayCover.Lesson) -> String {
            let number: String? = lesson.meeting.isOfClub ? nil : visit.tr("No. %@", lesson.hour.number)
            return [number, lesson.bell?.starts.text].compactMap(\.self).joined(separator: ", ")
        }
        hours = columns.map { Hour(title: title($0), isNow: $0.bell.map { $0.starts <= time && time < $0.ends } ?? false) }
        rows = shown.map { teacher in
            Row(
                name: teacher.name?.initials ?? "…",
                teacherPage: teacher.name == nil ? nil : TeacherPageAddress.of(teacher.lessons[0].absence.person, at: cover.school),
                subjects: Set(teacher.lessons.map(\.meeting.slot.subject)).sorted().joined(separator: ", "),
                cells: columns.map { column in
                    Cell(
                        lessons: teacher.lessons.filter { $0.hour == column.hour }.map {
                            Lesson(
                                hour: title($0), who: $0.classNames(among: classes), decision: Self.words($0.decision, people, visit),
                                isOpen: $0.decision == .none, address: cover.address(of: $0))
                        })
                })
        }
    }

    static func words(open count: Int, _ visit: Visit) -> String {
        visit.trn(count, "%d lesson without a substitute", "%d lessons without a substitute")
    }

    private static func words(_ decision: Decision, _ people: [UUID: PersonRecord], _ visit: Visit) -> String {
        switch decision {
        case .none: visit.tr("assign")
        case .teacher(let id): people[id]?.name.surname ?? "…"
        case .others: visit.tr("colleagues")
        case .together: visit.tr("groups together")
        case .cancelled: visit.tr("cancelled")
        case .otherwise: visit.tr("changed")
        }
    }
}
