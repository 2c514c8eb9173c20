import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The other classes and subgroups to which a teacher teaches a lesson's subject, with the lessons that could get its topic and homework.
struct OtherClasses: Sendable {
    struct Target: Sendable {
        /// The class or subgroup.
        let id: UUID
        let title: String
        /// Whether it is of the same grade.
        let isParallel: Bool
        /// In the order of time.
        var lessons: [LessonKey]
    }

    /// How many lessons are offered before the day of the source, and from that day on.
    private static let reach: (back: Int, ahead: Int) = (2, 5)

    let key: LessonKey
    let subject: String
    let learners: Learners
    private(set) var targets: [Target]
    private let tasks: [UUID: LessonTask]
    /// What is handed in for this lesson. It is read only for a substitute, who cannot open the lessons that set it.
    private(set) var dueWork: [Assignment] = []

    var source: LessonTask { task(of: key) }

    /// - Parameter known: the result of ``targets(_:_:_:_:)``, if the caller has it already.
    init(
        _ key: LessonKey, _ subject: String, _ learners: Learners, targets known: [Target]? = nil, _ visit: Visit,
        in tx: borrowing Transaction
    ) throws {
        self.key = key
        self.subject = subject
        self.learners = learners
        targets = known ?? Self.targets(key, subject, learners, visit)
        tasks = try LessonTask.around(key.lessonID, and: targets.flatMap(\.lessons).map(\.lessonID), at: learners.school, in: tx)
        // A lesson that got a copy may have been moved far away or cancelled since.
        for related in tasks.values.compactMap(\.key) {
            guard let place = targets.firstIndex(where: { $0.id == related.groupID ?? related.classID }),
                !targets[place].lessons.contains(where: { $0.lessonID == related.lessonID }),
                isHeld(related) || task(of: related).hasAnything(from: key.lessonID)
            else { continue }
            targets[place].lessons = (targets[place].lessons + [related]).sorted { ($0.day, $0.number) < ($1.day, $1.number) }
        }
        targets.removeAll { $0.lessons.isEmpty }
        guard learners.only != nil, source.schoolTakesWork else { return }
        let yearStarts: Day = learners.timetable.calendar.studyYear(with: key.day).lowerBound
        dueWork = try Assignment.all(
            where: "a.class_id = \(key.classID) and a.subject = \(subject) and a.day between \(yearStarts) and \(key.day)", in: tx
        ).filter { $0.dueLesson(coveredBy: visit.viewer.personID, learners.timetable, visit.zone)?.lessonID == key.lessonID }
    }

    func task(of lesson: LessonKey) -> LessonTask { tasks[lesson.lessonID] ?? LessonTask() }

    func isHeld(_ lesson: LessonKey) -> Bool { sameDay(as: lesson).contains(lesson.lessonID) }

    /// Returns the lesson that was chosen for a class at the last press, whether or not anything could be written there.
    func chosen(in target: Target) -> LessonKey? {
        target.lessons.first { task(of: $0).copies.contains { $0.source == key.lessonID } }
    }

    /// Returns the lesson that corresponds to the source: that of the same day, or else the next one.
    ///
    /// Lessons of one day are matched from the last, which sets the homework. Those that have another lesson's copy are passed over.
    func proposed(in target: Target) -> LessonKey? {
        let origins: [UUID] = source.copies.filter { $0.topic != nil || $0.homework != nil }.map(\.source)
        let relative: LessonKey? = target.lessons.first { lesson in
            origins.contains { $0 == lesson.lessonID || task(of: lesson).hasAnything(from: $0) }
        }
        if let known = chosen(in: target) ?? relative { return known }
        let free: [LessonKey] = target.lessons.filter { lesson in
            let there: LessonTask = task(of: lesson)
            return lesson.day >= key.day && !there.copies.contains { there.hasAnything(from: $0.source) }
        }
        let following: Int = sameDay(as: key).drop { $0 != key.lessonID }.dropFirst().count
        return free.filter { $0.day == free.first?.day }.dropLast(following).last ?? free.first
    }

    /// Returns the identifiers of the subject's lessons that the same pupils have on a lesson's day.
    private func sameDay(as lesson: LessonKey) -> [UUID] {
        learners.snapshot.timetable(only: lesson.classID).ofGradebooks.slots(of: lesson.classID, on: lesson.day)
            .filter { $0.subject == subject && $0.part?.id == lesson.groupID }.map { $0.key(in: lesson.classID, on: lesson.day).lessonID }
    }

    static func targets(_ key: LessonKey, _ subject: String, _ learners: Learners, _ visit: Visit) -> [Target] {
        guard learners.only == nil, learners.journal == nil, learners.snapshot.groupsByTeacher[visit.viewer.personID] != nil else {
            return []
        }
        let timetable: SchoolTimetable = learners.snapshot.timetable().ofGradebooks
        let year: Range<Day> = timetable.calendar.studyYear(with: key.day)
        let lines: [TimetableLine] = learners.snapshot.lines(since: key.day).filter {
            $0.teachers.contains(visit.viewer.personID) && $0.group != learners.id && $0.subject == subject
        }
        let own: [UUID] = timetable.classes(of: learners.id)
        let isWhole: Bool = timetable.part(learners.id)?.isWhole ?? true
        let found: [(grade: Int, target: Target)] = Set(lines.map(\.group)).compactMap { group in
            let part: SchoolTimetable.Part? = timetable.part(group)
            let classes: [UUID] = timetable.classes(of: group)
            // A class and a part of it have the same pupils.
            guard !classes.contains(where: own.contains) || !isWhole && part?.isWhole == false,
                learners.may.about(group).allows(subject: subject),
                let home = learners.snapshot.days.classes.first(where: { $0.id == classes.first })
            else { return nil }
            func walk(by direction: Int, count: Int) -> [LessonKey] {
                let steps: some Sequence<LessonKey> = sequence(first: LessonKey(classID: home.id, day: key.day, number: -1)) { lesson in
                    timetable.step(from: lesson, by: direction) { $0.part?.id == part?.id && $0.subject == subject }
                }
                return steps.dropFirst().prefix(count).filter {
                    year.contains($0.day) && !timetable.calendar.hasTurned(after: min($0.day, key.day), by: max($0.day, key.day))
                }
            }
            let target: Target = Target(
                id: group, title: Learners.title(classes.count == 1 ? home.name : nil, part: part?.title),
                isParallel: home.name.grade == learners.grade,
                lessons: walk(by: -1, count: reach.back).reversed() + walk(by: 1, count: reach.ahead))
            return (home.name.grade, target)
        }
        return found.sorted { ($0.grade, $0.target.title, $0.target.id) < ($1.grade, $1.target.title, $1.target.id) }.map(\.target)
    }
}
