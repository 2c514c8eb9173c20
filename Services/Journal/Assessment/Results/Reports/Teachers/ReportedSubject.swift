import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A subject as a class, or a group of it, learned it in a period: with its teachers, its pupils and its lessons.
///
/// It is a class because a report names it beside each of its pupils, and copies of it are slow.
final class ReportedSubject: Sendable {
    private struct Key: Hashable {
        let subject: String
        let group: UUID?
    }

    /// A group, or nil for the whole class, with the pupils whose results stand in its row.
    private typealias Taught = (part: SchoolTimetable.Part?, pupils: [PeriodResults.Pupil])

    let schoolClass: ReportClass
    /// Nil for the whole class.
    let group: UUID?
    let subject: String
    /// The class or group with the subject: `7 «Б» Биология`; `7 «Б», 1 группа Английский язык`.
    let title: String
    /// Whoever taught it on a day of the period.
    let teachers: [UUID]
    /// The pupils who learn the subject in this class or group at the period's end.
    let pupils: [PeriodResults.Pupil]
    /// The number of timetabled lessons through today; `held` is the number of recorded ones.
    let scheduled: Int
    let held: Int
    /// Whether the user may open the subject's gradebook.
    let isOpen: Bool
    private let shares: LessonShares
    /// Those of ``teachers`` who taught it last in the period, and answer for its plan and its results.
    private let lastTeachers: Set<UUID>

    private init(
        schoolClass: ReportClass, group: UUID?, subject: String, title: String, teachers: [UUID], pupils: [PeriodResults.Pupil],
        scheduled: Int, held: Int, isOpen: Bool, shares: LessonShares, lastTeachers: Set<UUID>
    ) {
        self.shares = shares
        self.lastTeachers = lastTeachers
        (self.schoolClass, self.group, self.subject, self.title) = (schoolClass, group, subject, title)
        (self.teachers, self.pupils, self.scheduled, self.held, self.isOpen) = (teachers, pupils, scheduled, held, isOpen)
    }

    /// Returns the counts of the lessons that one of its teachers had; of all lessons for anybody else, and for nil.
    func lessons(of teacher: UUID?) -> (held: Int, scheduled: Int) {
        guard let teacher, teachers.contains(teacher) else { return (held, scheduled) }
        return (shares.held[teacher] ?? 0, shares.scheduled[teacher] ?? 0)
    }

    /// Whether its plan and its results stand in a teacher's row: not if he has handed the subject over.
    func counts(inRowOf teacher: UUID?) -> Bool { teacher.map { lastTeachers.contains($0) || !teachers.contains($0) } ?? true }

    /// The identifier of the group, or of the class if it learns as a whole.
    var learners: UUID { group ?? schoolClass.id }

    /// The filter that narrows a list to this subject and group.
    var filter: ReportFilter { ReportFilter(schoolClass: schoolClass.id, subject: subject, group: learners) }

    var resultsAddress: String? {
        let sheet: UUID? = schoolClass.plan.timetable.ownCourseIDs(of: schoolClass.id).contains(learners) ? schoolClass.id : nil
        return schoolClass.markedPart.flatMap { part in
            isOpen ? SubjectResultsPage.address(schoolClass.id, group: group, sheet: sheet, subject, schoolClass.days.year, part) : nil
        }
    }

    /// Returns the subjects that pass the scope's filter, with the period's results.
    ///
    /// A teacher's own subjects are those that he taught then and may still write in today.
    static func all(in scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> (
        all: [ReportedSubject], results: PeriodResults
    ) {
        let staffing = try SubjectStaff(scope, visit, in: tx)
        let classes = scope.classes.filter(staffing.concerns)
        let results = try PeriodResults(classes, today: scope.today, in: tx)
        let held = try held(classes, scope, in: tx)
        let isDivided = classes.contains { !scope.timetable.partIDs(of: $0.id).isEmpty }
        let groups = isDivided ? try OwnGroups.of(classes.flatMap(\.pupils), in: tx) : OwnGroups([])
        var all: [ReportedSubject] = []
        for one in classes {
            var lessons = scheduled(of: one.id, one.days, scope.timetable, today: scope.today)
            for group in [one.id] + scope.timetable.partIDs(of: one.id) {
                for subject in (held[one.id]?[group] ?? [:]).keys {
                    lessons[Key(subject: subject, group: group == one.id ? nil : group), default: []] += []
                }
            }
            let everybody = results.pupils(of: [one])
            let own: OwnResults = OwnResults(of: one.pupils, in: one.id, one.days, scope.timetable, today: scope.today)
            let courses: [(part: SchoolTimetable.Part, subject: String)] = scope.timetable.ownCourses(of: one.id, in: one.days)
            for (part, subject) in courses {
                let planned: [Key: [LessonShares.Planned]] = scheduled(of: part.id, one.days, scope.timetable, today: scope.today)
                lessons[Key(subject: subject, group: part.id)] = Array(planned.values.joined())
            }
            for subject in Set(lessons.keys.map(\.subject)).union(everybody.flatMap(\.values.keys)).sorted() {
                guard (scope.filter.subject ?? subject) == subject else { continue }
                let ofCourses: [Taught] = courses.filter { $0.subject == subject }.map { part, _ in
                    (part, everybody.filter { own.courses[part.id]?.pupils.contains($0.id) == true })
                }
                let apart: Set<UUID> = Set(ofCourses.flatMap(\.pupils).map(\.id))
                let pupils = apart.isEmpty ? everybody : everybody.filter { !apart.contains($0.id) }
                let parts = lessons.keys.filter { $0.subject == subject }.compactMap { $0.group.flatMap(scope.timetable.part) }
                    .sorted { ($0.title, $0.id) < ($1.title, $1.id) }
                let members = Dictionary(grouping: pupils) { pupil in Self.part(of: pupil.id, among: parts, on: one.countingDay, groups) }
                // Results of pupils who are in no group, set or lacking, stand in a row of the whole class.
                let isWhole = lessons[Key(subject: subject, group: nil)] != nil
                let others: [PeriodResults.Pupil] =
                    isWhole
                    ? [] : (members[nil] ?? []).filter { $0.values[subject] != nil || results.lacks($0, subject) }
                let rows: [Taught] =
                    (isWhole ? [(nil, pupils)] : others.isEmpty ? [] : [(nil, others)]) + parts.map { ($0, members[$0.id] ?? []) }
                for (part, learners) in rows + ofCourses {
                    let id = part?.id ?? one.id
                    let teachers = staffing.teachers(of: id, subject, in: one)
                    guard (scope.filter.group ?? id) == id, staffing.isShown(id, subject, taughtBy: teachers, in: one) else { continue }
                    let planned: [LessonShares.Planned] = lessons[Key(subject: subject, group: part?.id)] ?? []
                    let recorded: [Int] = held[one.id]?[id]?[subject] ?? []
                    let appointed: [GroupPeople.Teacher] = staffing.appointments(of: id, subject, in: one)
                    all.append(
                        ReportedSubject(
                            schoolClass: one, group: part?.id, subject: subject,
                            title: "\(Learners.title(one.name, part: part?.title)) \(subject)",
                            teachers: teachers, pupils: learners, scheduled: planned.reduce(0) { $0 + $1.days.count },
                            held: recorded.count, isOpen: staffing.mayOpen(id, subject),
                            shares: LessonShares(planned, recorded: recorded, appointed: appointed, today: scope.today),
                            lastTeachers: SubjectStaff.last(of: appointed, by: one.countingDay)))
                }
            }
        }
        return (all, results)
    }

    /// Returns a pupil's group on a day, or his next one if he has none yet, because schools place pupils late.
    private static func part(of pupil: UUID, among parts: [SchoolTimetable.Part], on day: Day, _ groups: OwnGroups) -> UUID? {
        guard !parts.isEmpty else { return nil }
        let own = groups.stays(of: pupil).filter { stay in day <= (stay.until ?? day) && parts.contains { $0.id == stay.groupID } }
        return own.min { ($0.from ?? day) < ($1.from ?? day) }?.groupID ?? parts.first(where: \.isWhole)?.id
    }

    /// Returns the timetabled lessons through today for each subject and group of the period.
    private static func scheduled(
        of journal: UUID, _ days: StudyPeriods.Period, _ timetable: SchoolTimetable, today: Day
    ) -> [Key: [LessonShares.Planned]] {
        var lessons: [Key: [LessonShares.Planned]] = [:]
        for alike in timetable.ofGradebooks.alikeDays(of: journal, within: days.starts...days.ends) {
            let past: [Day] = alike.days.filter { $0 <= today }
            for slot in alike.slots {
                lessons[Key(subject: slot.subject, group: slot.part?.id), default: []]
                    .append(LessonShares.Planned(number: slot.number, teachers: slot.teachers, days: past))
            }
        }
        return lessons
    }

    /// Returns the hours of the recorded lessons by class, then by group (or the class itself), then by subject.
    ///
    /// A lesson that several classes share is stored in the journal of the first.
    private static func held(_ classes: [ReportClass], _ scope: ReportScope, in tx: borrowing Transaction) throws -> [UUID: [UUID: [String:
        [Int]]]]
    {
        let asked = classes.flatMap { one in
            let firsts = scope.timetable.partIDs(of: one.id).compactMap { scope.timetable.part($0)?.classIDs.first }
            return Set([one.id] + firsts + scope.timetable.ownCourseIDs(of: one.id)).sorted().map {
                (id: one.id, journal: $0, starts: one.days.starts, ends: min(one.days.ends, scope.today))
            }
        }
        var held: [UUID: [UUID: [String: [Int]]]] = [:]
        for (schoolClass, learners, subject, hours) in try tx.rows(
            """
            select asked.id, coalesce(group_id, asked.journal), subject, lessons
            from unnest(\(asked.map(\.id)), \(asked.map(\.journal)), \(asked.map(\.starts)), \(asked.map(\.ends))) as asked (id, journal, starts, ends)
            cross join lateral (
                select subject, group_id, array_agg((day - date '1970-01-01') * \(LessonShares.hours)::integer + number) as lessons
                from lesson
                where class_id = asked.journal and day between asked.starts and asked.ends
                group by subject, group_id) held
            """, as: UUID.self, UUID.self, String.self, [Int].self)
        {
            held[schoolClass, default: [:]][learners, default: [:]][subject] = hours
        }
        return held
    }
}

/// The teaching assignments of a scope's groups, which decide the subjects that the user is shown and may open.
private struct SubjectStaff {
    private let scope: ReportScope
    /// The teaching assignments with their dates, by group.
    private let spans: [UUID: [GroupPeople.Teacher]]
    /// The user's rights in groups; nil for a head, who may open every gradebook.
    private let powers: GroupPowers?
    /// The classes whose class teacher the user is; their subjects without a teacher count as his own.
    private let led: Set<UUID>

    init(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws {
        let groups = Set(scope.classes.flatMap { Self.groups(of: $0.id, scope.timetable) }).sorted()
        let all = try tx.records(
            "select group_id, person_id, subject, from_on, until_on, by_timetable from study_group_teacher where group_id = any(\(groups))"
        ) {
            try GroupPeople.Teacher(
                groupID: $0["group_id"], personID: $0["person_id"], subject: $0["subject"], from: $0["from_on"], until: $0["until_on"],
                isByTimetable: $0["by_timetable"])
        }
        self.scope = scope
        spans = Dictionary(grouping: all, by: \.groupID)
        powers = scope.isHead ? nil : try Directory.groupPowers(of: visit.viewer, on: scope.today, in: tx)
        let roles = scope.level == .own ? try Directory.roles(of: visit.viewer.personID, in: tx) : []
        led = Set(roles.filter { $0.role == .classTeacher }.compactMap(\.classID))
    }

    private static func groups(of schoolClass: UUID, _ timetable: SchoolTimetable) -> [UUID] {
        [schoolClass] + timetable.partIDs(of: schoolClass) + timetable.ownCourseIDs(of: schoolClass)
    }

    func concerns(_ one: ReportClass) -> Bool {
        guard let teacher = scope.filter.teacher, !led.contains(one.id) else { return true }
        return Self.groups(of: one.id, scope.timetable).contains { spans[$0]?.contains { $0.personID == teacher } == true }
    }

    func teachers(of learners: UUID, _ subject: String, in one: ReportClass) -> [UUID] {
        Set(appointments(of: learners, subject, in: one).map(\.personID)).sorted()
    }

    /// Returns those whose appointments reach furthest towards a day.
    static func last(of appointed: [GroupPeople.Teacher], by day: Day) -> Set<UUID> {
        let end: Day? = appointed.map { min($0.until ?? day, day) }.max()
        return Set(appointed.filter { min($0.until ?? day, day) == end }.map(\.personID))
    }

    func appointments(of learners: UUID, _ subject: String, in one: ReportClass) -> [GroupPeople.Teacher] {
        let first = one.days.firstDay
        let last = max(one.days.firstDay, one.countingDay)
        return (spans[learners] ?? []).filter { $0.subject == subject && ($0.from ?? last) <= last && first <= ($0.until ?? first) }
    }

    func mayOpen(_ learners: UUID, _ subject: String) -> Bool { powers?.may(.enterLessons, learners, teaching: subject) ?? true }

    func isShown(_ learners: UUID, _ subject: String, taughtBy teachers: [UUID], in one: ReportClass) -> Bool {
        guard let teacher = scope.filter.teacher else { return true }
        let isHis = teachers.contains(teacher) || (teachers.isEmpty && led.contains(one.id))
        return isHis && (scope.level != .own || mayOpen(learners, subject))
    }
}
