import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells what lessons the classes of a school have in the last and the next seven days; only what is new.
///
/// A class without lessons in the next seven days also has its first day back told, because homework is due on it.
package struct AnnounceClassDays {
    let school: UUID

    package init(school: UUID) { self.school = school }

    /// How many days ahead the first day after holidays is looked for.
    private static let longestBreak: Int = 21

    /// A day as it was last published.
    private struct Published {
        let version: Int64
        let lessons: [LessonSlot]
        let term: String?
        let moves: [LessonMove]?
    }

    /// - Returns: how many days of classes were told.
    @discardableResult
    package func run(at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        try Self.lock(school, in: transaction)
        let today = try Directory.zone(of: school, in: transaction).day(of: now)
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: transaction)
        let timetable = snapshot.timetable()
        let names = try TeacherNames(of: timetable, in: transaction).hidingFormer(from: today, in: transaction)
            .tellingNamesakesApart(at: school, in: transaction)
        let (from, to) = (today - 6, today + Self.longestBreak)
        let stored = try transaction.records(
            """
            select id, version, lessons, term_name, moves from class_day
            where school_id = \(school) and day between \(from) and \(to)
            """
        ) { row -> (UUID, Published) in
            let day = try Published(
                version: row["version"], lessons: row["lessons", as: JSON<[LessonSlot]>.self].value, term: row["term_name"],
                moves: row["moves", as: JSON<[LessonMove]>?.self]?.value)
            return (try row["id"], day)
        }
        let known = Dictionary(stored) { $1 }
        let works = Dictionary(grouping: try ControlWork.planned(at: school, from: from, to: to, in: transaction), by: \.day)
        var changed: [ClassDayChanged] = []
        for schoolClass in try Directory.classes(ofSchool: school, in: transaction) {
            // After a summer the class has other pupils.
            let next: Day? =
                (6...8).contains(today.month) ? nil : ((today + 1)...to).first { !timetable.slots(of: schoolClass.id, on: $0).isEmpty }
            let expectation: HomeworkExpectation = HomeworkExpectation(of: schoolClass.id, snapshot)
            for day in from...to {
                let id = UUID.derived(from: schoolClass.id, "day \(day)")
                guard day <= today + 7 || day == next || known[id] != nil else { continue }
                let held: [UUID: HomeworkExpectation.Lesson] = Dictionary(
                    expectation.lessons(on: day).map { ($0.slot.key(in: schoolClass.id, on: day).lessonID, $0) }) { $1 }
                let lessons = timetable.lessons(of: schoolClass.id, on: day, names).map { lesson in
                    let work: ControlWork? = works[day]?.first { $0.isPlanned(for: lesson, of: schoolClass.id, on: day) }
                    return lesson.with(work: work?.title, homework: held[lesson.lessonID])
                }
                let present = timetable.calendar.term(on: day, grade: schoolClass.name.grade)
                let (term, termStarts) = (present?.name, present?.starts)
                let moves = timetable.moves(of: schoolClass.id, on: day)
                if let old = known[id] {
                    guard old.lessons != lessons || old.term != term || old.moves != moves else { continue }
                } else if lessons.isEmpty, moves == nil {
                    continue
                }
                changed.append(
                    ClassDayChanged(
                        classDayID: id, classID: schoolClass.id, schoolID: school, day: day,
                        version: (known[id]?.version ?? 0) + 1, lessons: lessons, termName: term,
                        termStarts: termStarts, moves: moves, ended: false))
            }
        }
        try Self.store(changed, in: transaction)
        try outbox.publish(changed, in: transaction)
        try AnnounceClubDays(school: school).run(at: now, in: transaction, outbox: outbox)
        try PublishSchoolHours(school: school).run(timetable.ringing, timetable.calendar, on: today, in: transaction, outbox: outbox)
        try PublishSchoolDays(draft: snapshot.days).run(at: now, on: today, in: transaction, outbox: outbox)
        return changed.count
    }

    /// Makes others wait who publish a school's days, since two at once would give one version twice.
    static func lock(_ school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtext('class_day'), hashtext(\(school.uuidString)))")
    }

    /// Stores days of classes or clubs as they are published.
    static func store(_ days: [ClassDayChanged], in transaction: borrowing Transaction) throws {
        guard !days.isEmpty else { return }
        try transaction.execute(
            """
            insert into class_day (id, class_id, school_id, day, version, term_name, lessons, moves)
            select id, class_id, school_id, day, version, term_name, \(JSON(days.map(\.lessons)))::jsonb -> (place::integer - 1),
                nullif(\(JSON(days.map(\.moves)))::jsonb -> (place::integer - 1), 'null')
            from unnest(
                \(days.map(\.classDayID)), \(days.map(\.classID)), \(days.map(\.schoolID)), \(days.map(\.day)), \(days.map(\.version)),
                \(days.map(\.termName))
            ) with ordinality as d (id, class_id, school_id, day, version, term_name, place)
            on conflict (id) do update set version = excluded.version, lessons = excluded.lessons, term_name = excluded.term_name,
                moves = excluded.moves
            """)
    }
}

extension LessonSlot {
    /// The same with the control work that is planned for it, and with whether homework is expected for it.
    fileprivate func with(work: String?, homework: HomeworkExpectation.Lesson?) -> LessonSlot {
        LessonSlot(
            lessonID: lessonID, number: number, startsAt: startsAt, endsAt: endsAt, subject: subject, room: room, teacher: teacher,
            teacherIDs: teacherIDs, isCancelled: isCancelled, isClub: isClub, groupID: groupID, work: work, insteadOf: insteadOf,
            isAdded: isAdded, previousDay: homework?.previousDay, expectsHomework: homework?.isExpected)
    }
}
