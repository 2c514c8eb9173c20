import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A school's classes, bells, subgroups and norms on a day, from which timetable lines become a ``SchoolWeek``.
struct WeekFrame: Sendable {
    let timetable: SchoolTimetable
    private(set) var day: Day
    let norms: WeekNorms
    /// The school's lines of any dates.
    let allLines: [TimetableLine]
    private let records: [ClassRecord]
    private let school: SchoolRecord?
    private let subjects: SubjectSettings
    private var pupilSets: [UUID: [Set<UUID>]]

    /// The lines that hold on the day.
    var lines: [TimetableLine] { allLines.filter { $0.holds(on: day) } }
    var hasBuildings: Bool { school?.buildings.isEmpty == false }

    /// Reads the frame with at most four statements.
    ///
    /// - Parameter classes: the school's present classes.
    init(school: UUID, classes: [ClassRecord], on day: Day, today: Day, in tx: borrowing Transaction) throws {
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        self.day = day
        self.school = try Directory.school(school, in: tx)
        timetable = snapshot.timetable()
        subjects = snapshot.subjects
        allLines = snapshot.lines
        records = classes
        norms = try WeekNorms.of(school: school, in: tx)
        let calendar: SchoolCalendar = snapshot.calendar
        let hasOtherPupils: Bool =
            calendar.hasTurned(after: today, by: day) || calendar.firstDay(ofYearWith: today) != calendar.firstDay(ofYearWith: day)
        pupilSets = hasOtherPupils ? [:] : try Self.pupilSets(of: classes.map(\.id), at: school, on: day, in: tx)
    }

    private static func pupilSets(
        of classes: [UUID], at school: UUID, on day: Day, in tx: borrowing Transaction
    ) throws -> [UUID: [Set<UUID>]] {
        let rows: [(UUID, [UUID])] = try tx.rows(
            """
            select distinct p.class_id, array(
                select m.group_id from study_group_member m join study_group g on g.id = m.group_id
                where m.person_id = p.person_id and g.school_id = \(school) and g.kind = \(GroupKind.subgroup.rawValue)
                    and p.class_id = any(g.class_ids) and coalesce(m.from_on <= \(day), true) and coalesce(m.until_on >= \(day), true)
                order by m.group_id)
            from \(Directory.allStays) p
            where p.class_id = any(\(classes)) and coalesce(p.from_on <= \(day), true) and coalesce(p.until_on >= \(day), true)
            order by 1, 2
            """, as: UUID.self, [UUID].self)
        return Dictionary(grouping: rows, by: \.0).mapValues { $0.map { Set($0.1) } }
    }

    /// Returns the frame with the lines and bells of another day, on which the subgroups' pupils count as unknown.
    func moved(to other: Day) -> WeekFrame {
        var moved: WeekFrame = self
        if other != day { (moved.day, moved.pupilSets) = (other, [:]) }
        return moved
    }

    /// Returns a lesson without a place, with the points and the kind that its subject has in the grade of its first class.
    func lesson(_ subject: String, of group: UUID, classes: [UUID], isWhole: Bool) -> SchoolWeek.Lesson {
        let grade: Int? = classes.first.flatMap { timetable.grades[$0] }
        let isExtracurricular: Bool = subjects.kind(of: subject, grade: grade, on: day).isExtracurricular
        return SchoolWeek.Lesson(
            group: group, classes: classes, division: isWhole ? nil : subject, subject: subject,
            points: norms.points(of: subject, grade: grade ?? 1), counts: !isExtracurricular, isSport: SubjectHabits.isSport(subject),
            core: CoreSubject(named: subject))
    }

    /// Returns the lessons of some lines at their present places, in their order. Lines of classes that have ended are left out.
    ///
    /// The subgroups of a class that learn at one hour are tied. Ties and meetings are numbered below the count of the lines.
    ///
    /// - Parameters:
    ///   - homes: the classes of the subgroups that the timetable does not have yet.
    ///   - sharedRooms: the rooms with a stated capacity, in which each teacher's lesson takes a place.
    func lessons(of lines: [TimetableLine], homes: [UUID: [UUID]] = [:], sharedRooms: Set<String> = []) -> [SchoolWeek.Lesson] {
        let present: Set<UUID> = Set(records.map(\.id))
        // Reading a subject's name is slow, and a group has each subject several times.
        var known: [UUID: [String: SchoolWeek.Lesson]] = [:]
        var found: [SchoolWeek.Lesson] = []
        for line in lines {
            let part: SchoolTimetable.Part? = timetable.part(line.group)
            let classes: [UUID] = (part?.classIDs ?? homes[line.group] ?? [line.group]).filter(present.contains)
            guard !classes.isEmpty else { continue }
            var one: SchoolWeek.Lesson =
                known[line.group]?[line.subject]
                ?? lesson(line.subject, of: line.group, classes: classes, isWhole: part?.isWhole ?? present.contains(line.group))
            known[line.group, default: [:]][line.subject] = one
            (one.teachers, one.roomChoices, one.weeks, one.mayDouble) = (line.teachers, line.rooms, line.weeks, true)
            one.present = SchoolWeek.Place(hour: SchoolWeek.Hour(weekday: line.weekday, number: line.number), rooms: line.rooms)
            found.append(one)
        }
        for hour in Dictionary(grouping: found.indices, by: { found[$0].present?.hour }).values {
            link(hour.filter { found[$0].division != nil }, by: \.tie, in: &found) { $0.classes.contains(where: $1.classes.contains) }
            for room in Dictionary(grouping: hour, by: { found[$0].roomChoices }).values {
                link(room, by: \.meeting, in: &found) { one, other in
                    let sharesRoom: Bool = !one.roomChoices.isEmpty && sharedRooms.isDisjoint(with: one.roomChoices)
                    return (sharesRoom || one.teachers.contains(where: other.teachers.contains)) && sitTogether(one, other)
                }
            }
        }
        return found
    }

    /// Gives one number to those of some lessons that are related, directly or through others.
    private func link(
        _ indices: [Int], by number: WritableKeyPath<SchoolWeek.Lesson, Int?>, in lessons: inout [SchoolWeek.Lesson],
        where areRelated: (SchoolWeek.Lesson, SchoolWeek.Lesson) -> Bool
    ) {
        var left: [Int] = indices
        while let first = left.popLast() {
            var reached: [Int] = [first]
            while let next = reached.popLast() {
                let border: Int = left.partition { areRelated(lessons[next], lessons[$0]) }
                for index in left[border...] { lessons[index][keyPath: number] = first }
                if border < left.count { lessons[first][keyPath: number] = first }
                reached += left[border...]
                left.removeSubrange(border...)
            }
        }
    }

    /// Whether two lessons with one number and the same rooms are held together, by the rule of the timetable's editor.
    private func sitTogether(_ one: SchoolWeek.Lesson, _ other: SchoolWeek.Lesson) -> Bool {
        guard let hour = one.present?.hour else { return false }
        let contents: [LessonChange.Content] = [one, other].map { .init(subject: $0.subject, teachers: $0.teachers, rooms: $0.roomChoices) }
        return timetable.sitTogether(contents[0], of: one.classes, contents[1], of: other.classes)
            && timetable.overlap((hour.number, one.classes), (hour.number, other.classes), onEvery: hour.weekday, from: day, until: day + 6)
    }

    /// Returns the week of some lessons, without the curriculum's demands and the teachers' blocks.
    ///
    /// - Parameter weekdays: the days that the school has chosen for classes. Any other class learns from Monday to Friday. Every class
    ///   also has the days on which its lessons stand.
    func week(of lessons: [SchoolWeek.Lesson], weekdays: [UUID: [Int]] = [:]) -> SchoolWeek {
        var used: [UUID: [Int: Bool]] = [:]
        for lesson in lessons {
            guard let weekday = lesson.present?.hour.weekday else { continue }
            for id in lesson.classes where used[id]?[weekday] != true { used[id, default: [:]][weekday] = lesson.counts }
        }
        let classes: [SchoolWeek.SchoolClass] = records.map { record in
            let own: [Int: Bool] = used[record.id] ?? [:]
            let taught: Set<Int> = Set(weekdays[record.id] ?? Array(1...5)).union(own.filter(\.value).keys)
            func days(_ weekdays: Set<Int>) -> [SchoolWeek.StudyDay] {
                weekdays.sorted().map { SchoolWeek.StudyDay($0, of: record.id, timetable, from: day) }
            }
            return SchoolWeek.SchoolClass(
                id: record.id, name: record.name.text, grade: record.name.grade, days: days(taught),
                building: school?.buildingID(ofClass: record.id), pupilSets: pupilSets[record.id] ?? [],
                extraDays: days(Set(own.keys).subtracting(taught)))
        }
        return SchoolWeek(classes: classes, lessons: lessons, norms: norms)
    }
}

extension SchoolWeek.StudyDay {
    /// Takes the shift and the ordinary bells that a class has when a weekday is next taught, from a day on.
    init(_ weekday: Int, of schoolClass: UUID, _ timetable: SchoolTimetable, from first: Day) {
        let day: Day = timetable.taughtDay(weekday, from: first) ?? first
        let bells: [Int: SchoolTimetable.Bell] = timetable.ringing.ordinaryBells(of: schoolClass, on: day, following: weekday)
        self.init(
            weekday: weekday, shift: timetable.ringing.source(of: schoolClass, on: day, following: weekday).shift,
            bells: bells.sorted { $0.key < $1.key }.map { SchoolWeek.Bell(number: $0, starts: $1.starts.minutes, ends: $1.ends.minutes) })
    }
}
