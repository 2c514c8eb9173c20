import Directory
import Events
import Files
import Foundation
import Kernel
import Postgres
import Web

/// The diary, a copy of the paper one: a week with its lessons, marks and what is due for each (JR-01 to JR-03), remarks for the parents
/// alone (JR-15), comments (JR-16).
struct DiaryPage: Page {
    struct Mark: Encodable, Sendable, Equatable {
        /// Without a plus or a minus.
        let value: String
        /// As the teacher typed it: `5-`.
        let shown: String
        let previous: String?
        let previousShown: String?
        let isTwo: Bool
        let note: String?
        let noteID: String
        /// All that has happened to it (BY-14); nil for what is no mark yet.
        let history: String?
    }

    struct Row: Encodable, Sendable, Equatable {
        let number: Int
        let subject: String
        /// What was given in this lesson; the page shows ``due``.
        let homework: String
        /// What is to be ready for it.
        let due: [Task]
        let topic: String?
        let mark: Mark?
        /// For the lesson's other works.
        let others: [Mark]
        let absence: String?
        /// The same as a teacher writes it: н, б, у/п, оп.
        let absenceSign: String?
        let isNow: Bool
        let rowID: String
        /// What is otherwise on this day than usual.
        let change: ChangeNote?
    }

    struct DayPart: Encodable, Sendable, Equatable {
        let title: String
        let date: String
        let isToday: Bool
        let lessons: [Row]
        let hasLessons: Bool
        /// What rings on a short day, and when its lessons are over.
        let short: String?
        let remarks: [Said]
        let comments: [Said]
        /// Homework for a day on which its subject is not taught.
        let due: [Task]
        let absenceNotes: [NotesInShort.Line]
        /// Clubs, courses and programmes.
        let afterLessons: [DiaryClubs.Row]
    }

    /// What is due on the next school day, at one look.
    struct Next: Encodable, Sendable, Equatable {
        let title: String
        let tasks: [Task]
        let isEmpty: Bool
    }

    struct Said: Encodable, Sendable, Equatable {
        let text: String
        let by: String
    }

    static let template = "diary/show"
    let title: String
    let section = "diary"
    let name: String
    let className: String
    let accent: String
    let weeks: Pager
    let siblings: LinkRow?
    let left: [DayPart]
    let right: [DayPart]
    let isEmpty: Bool
    /// In the present week alone.
    let next: Next?
    /// Where a parent says that the child will not come.
    let absence: String?
    /// How he stands this term.
    let statistics: String?
    /// What he does after lessons, if anything.
    let clubs: String?
    /// Where the lessons are taken into one's own calendar.
    let calendar: String?
}

extension DiaryPage {
    /// Any day of the week that is shown.
    static let week = Input.day("week")

    init(for visit: Visit, _ database: Database) async throws {
        let child = try visit.uuid("child")
        let today = visit.today
        let monday = (visit.query(Self.week) ?? today).monday
        let viewer = visit.viewer
        let link = { @Sendable (task: UUID, file: AttachedFile) in
            file.link(at: Routes.address("/journal/children/{child}/extra-homework/{task}/files/{file}", child, task, file.id), for: visit)
        }
        let read = try await database.read { tx -> Reading in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            let saturday = monday + 6
            // Remarks and absences are topics of their own: the one decision is asked anew for them.
            let powers = try Directory.powers(of: viewer, about: [child], at: visit.now, on: today, in: tx)
            let clubs = try DiaryClubs(of: child, from: monday, to: saturday, seesAbsence: powers.may(.seeAttendance, child), in: tx)
            guard let schoolClass = record.classID else {
                return Reading(
                    child: record, places: nil, timetables: [:], written: [:], cells: [:], remarks: [], siblings: [], due: [:], groups: nil,
                    next: nil, hasClubs: false, clubs: clubs, releases: .none, powers: powers)
            }
            // Old weeks of a pupil who has moved are those of his old class.
            let places = try PastPlaces.of(child, present: .init(schoolID: record.schoolID, classID: schoolClass), in: tx)
            let groups = try OwnGroups.of([child], in: tx)
            var timetables: [UUID: SchoolTimetable] = [:]
            var written: [UUID: [UUID: WrittenLesson]] = [:]
            var due: [UUID: DueHomework] = [:]
            for place in places.places(from: monday, to: saturday) {
                timetables[place.classID] = try SchoolTimetable.of(school: place.schoolID, only: place.classID, in: tx)
                written[place.classID] = try WrittenLesson.of(place.classID, from: monday, to: saturday, in: tx)
                due[place.classID] = try timetables[place.classID].map {
                    try DueHomework.of(child, in: place.classID, from: monday, to: saturday, $0, groups, in: tx, link: link)
                }
            }
            var next: (day: Day, tasks: [DueHomework.Task])?
            if today.monday == monday, let timetable = timetables[schoolClass], let day = timetable.schoolDay(of: schoolClass, after: today)
            {
                let due = try DueHomework.of(child, in: schoolClass, from: day, to: day, timetable, groups, in: tx, link: link)
                next = (day, due.tasks(on: day))
            }
            let cells = try LessonCells.of(written.values.flatMap(\.keys), in: tx)
            return Reading(
                child: record, places: places, timetables: timetables, written: written,
                cells: cells.compactMapValues { $0[child] },
                remarks: try Remark.of([child], from: monday, to: saturday, withRemarks: powers.may(.seeRemarks, child), in: tx),
                siblings: viewer.isPupil ? [] : try Directory.children(of: viewer, .seeDiary, at: visit.now, in: tx), due: due,
                groups: groups, next: next,
                hasClubs: try Directory.groups(of: child, on: today, in: tx).contains { ClubLessons.kinds.contains($0.kind) },
                clubs: clubs,
                releases: try Releases(of: [child], from: monday, to: saturday, in: tx), powers: powers,
                notes: try NotesInShort(of: record, monday...saturday, powers, today: today, in: tx))
        }
        let time = visit.zone.timeOfDay(of: visit.now)
        let homework = Tasks(
            child: child, today: today, monday: monday, isOwn: viewer.isPupil && viewer.personID == child, word: visit.tr("done"))
        let lastOfClubs = [7, 6].first { !read.clubs.rows(on: monday + ($0 - 1), visit).isEmpty }
        let last = lastOfClubs ?? (read.slots(on: monday + 5).isEmpty ? 5 : 6)
        let days = (0..<max(last, today.monday == monday && today.weekday > last ? today.weekday : last)).map { offset -> DayPart in
            let day = monday + offset
            let classID = read.places?.place(on: day).classID ?? child
            let rows = read.slots(on: day).map { slot -> Row in
                let key = slot.key(in: classID, on: day)
                let bell = read.timetables[classID]?.bell(slot.number, of: classID, on: day)
                let isNow = slot.isHeld && day == today && bell.map { $0.starts <= time && time < $0.ends } ?? false
                return read.row(slot, key, in: classID, isNow: isNow, homework, visit)
            }
            func said(_ isForParentsOnly: Bool) -> [Said] {
                read.remarks.filter { $0.day == day && $0.isForParentsOnly == isForParentsOnly }.map { Said(text: $0.text, by: $0.by) }
            }
            return DayPart(
                title: visit.format.weekdayTitle(day), date: visit.format.date(day), isToday: day == today, lessons: rows,
                hasLessons: !rows.isEmpty, short: read.short(on: day, in: classID, visit), remarks: said(true),
                comments: said(false), due: homework.shown(read.due[classID]?.loose(on: day) ?? [], for: day),
                absenceNotes: rows.isEmpty ? [] : read.notes.lines(day...day, visit),
                afterLessons: read.clubs.rows(on: day, visit))
        }
        let half = (days.count + 1) / 2
        title = visit.tr("Diary")
        name = read.child.name?.given ?? read.child.pupilCode
        className = read.child.className?.description ?? ""
        accent = read.child.accent.rawValue
        func address(_ child: UUID, _ week: Day?) -> String {
            Routes.address("/journal/children/{child}/diary", child, query: ["week": week])
        }
        weeks = Pager(
            visit.tr("Week"), visit.format.days(monday, monday + (days.count - 1)), before: address(child, monday - 7),
            visit.tr("The week before"), after: address(child, monday + 7), visit.tr("The week after"))
        // Where no week was asked for, the link names none: that is the address that a device keeps for use offline.
        siblings = ChildSwitch.row(read.siblings, current: child, visit) { address($0, visit.query(Self.week)?.monday) }
        left = Array(days.prefix(half))
        right = Array(days.dropFirst(half))
        isEmpty = days.allSatisfy { !$0.hasLessons && $0.afterLessons.isEmpty }
        let isParent = read.siblings.contains { $0.id == child }
        absence = read.powers.may(.sendAbsenceNotes, child) ? Routes.address("/journal/children/{child}/absence", child) : nil
        statistics = read.child.classID == nil ? nil : Routes.address("/journal/children/{child}/statistics", child)
        clubs = read.hasClubs ? Routes.address("/journal/children/{child}/clubs", child) : nil
        calendar = isParent || viewer.personID == child ? Routes.address("/journal/children/{child}/calendar", child) : nil
        next = read.next.map { day, tasks in
            Next(
                title: day == today + 1
                    ? visit.tr("For tomorrow") : visit.tr("For %@", "\(visit.format.date(day)), \(visit.format.weekday(day))"),
                tasks: homework.shown(tasks, for: day, at: "next"), isEmpty: tasks.isEmpty)
        }
    }

    private struct Reading {
        let child: ChildRecord
        /// None for a pupil without a class.
        let places: PastPlaces?
        /// By class.
        let timetables: [UUID: SchoolTimetable]
        /// By class and lesson.
        let written: [UUID: [UUID: WrittenLesson]]
        /// The child's own cells by lesson.
        let cells: [UUID: LessonCells]
        let remarks: [Remark]
        let siblings: [ChildRecord]
        /// By class.
        let due: [UUID: DueHomework]
        let groups: OwnGroups?
        let next: (day: Day, tasks: [DueHomework.Task])?
        let hasClubs: Bool
        let clubs: DiaryClubs
        let releases: Releases
        let powers: Powers
        var notes = NotesInShort()

        /// What his class of that day had: as it was written down, where the timetable has changed since.
        func slots(on day: Day) -> [SchoolTimetable.Slot] {
            guard let classID = places?.place(on: day).classID else { return [] }
            guard let timetable = timetables[classID], let groups else { return [] }
            let all = timetable.slots(of: classID, on: day, written: written[classID]?.values.filter { $0.day == day } ?? [], all: true)
            return groups.own(all, of: child.id, in: classID, on: day, by: timetable)
        }

        func short(on day: Day, in classID: UUID, _ visit: Visit) -> String? {
            guard let timetable = timetables[classID], let name = timetable.shortDay(day) else { return nil }
            let ends = slots(on: day).filter(\.isHeld).compactMap { timetable.bell($0.number, of: classID, on: day)?.ends }.max()
            return ends.map { visit.tr("%@, until %@", name, $0.text) }
        }

        func row(
            _ slot: SchoolTimetable.Slot, _ key: LessonKey, in classID: UUID, isNow: Bool, _ homework: Tasks, _ visit: Visit
        ) -> Row {
            let lesson = slot.isHeld ? written[classID]?[key.lessonID] : nil
            let cell = slot.isHeld ? cells[key.lessonID] : nil
            // Who has no place yet in a divided class has two lessons at one hour.
            let id = ["l-\(key.day)-\(key.number)", key.groupID?.text, slot.isHeld ? nil : "off"].compactMap(\.self).joined(separator: "-")
            let history = MarkStory.address(of: child.id, lesson: key.lessonID)
            let marks = cell.map { Mark.all($0, lesson, id: id, history: history, visit) } ?? []
            let seesAbsence = powers.may(.seeAttendance, child.id)
            let attendance = seesAbsence ? cell?.attendance : nil
            let isReleased =
                seesAbsence && slot.isHeld && marks.isEmpty && releases.release(of: child.id, from: slot.subject, on: key.day) != nil
            let sign = attendance.flatMap { RegisterSign.text($0.state, $0.reason) } ?? (isReleased ? Release.sign : nil)
            let absence: String? =
                switch attendance?.state {
                case .absent: visit.tr("absent")
                case .excused: attendance?.reason == .illness ? visit.tr("absent through illness") : visit.tr("absent with a reason")
                case .late: visit.tr("late")
                default: isReleased ? visit.tr("released") : nil
                }
            return Row(
                number: slot.number, subject: lesson?.subject ?? slot.subject, homework: lesson?.homework ?? "",
                due: homework.shown(due[classID]?.tasks(for: slot, on: key.day) ?? [], for: key.day), topic: lesson?.topic,
                mark: marks.first, others: Array(marks.dropFirst()), absence: absence,
                absenceSign: sign, isNow: isNow, rowID: id, change: ChangeNote(slot, on: key.day, visit))
        }
    }
}
