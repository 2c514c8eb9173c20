import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// How long homework is expected to take.
enum HomeworkMinutes {
    static let range = 1...300

    static let input = Input.line("minutes", .tr("Minutes for the homework"), maximumLength: 20).assisted(inputMode: "numeric")
        .explained(error).converted(error, read: { HomeworkMinutes.read($0) }, written: { "\($0)" }).optional
    private static let error = Phrase.tr("Minutes from 1 to 300, such as 20.")

    /// Parses a duration into minutes: «20», «20 мин.», «1 ч 10 мин», «1,5 часа». «15–20» gives the greater.
    static func read(_ text: String) -> Int? {
        var sum = 0
        var rest = Substring(text.foldedLine)
        if let half = rest.wholeMatch(of: /([0-4])[.,]5 ?ч[а-я.]*/), let hours = Int(half.1) { return hours * 60 + 30 }
        // A spreadsheet may write «20,0».
        if let point = rest.firstIndex(where: { $0 == "." || $0 == "," }), rest[point...].dropFirst().allSatisfy({ $0 == "0" }) {
            rest = rest[..<point]
        }
        while !rest.isEmpty {
            let digits = rest.prefix(while: \.isNumber)
            let unit = rest.dropFirst(digits.count).prefix { !$0.isNumber }
            rest = rest.dropFirst(digits.count + unit.count)
            guard digits.count <= 3, let number = Int(digits) else { return nil }
            let word = unit.filter { $0 != " " }
            if ["-", "–", "—"].contains(word), !rest.isEmpty { continue }
            let isHours = word.hasPrefix("ч")
            guard isHours || rest.isEmpty && (word.isEmpty || word.hasPrefix("м") || word.hasPrefix("min")) else { return nil }
            sum += isHours ? number * 60 : number
        }
        return range.contains(sum) ? sum : nil
    }
}

/// The norms of homework. They warn and never refuse.
enum HomeworkNorms {
    enum Rest: Sendable { case holidays, weekend }

    /// Returns a grade's daily limit of homework in all subjects, in minutes (KT-6).
    static func limit(grade: Int, firstGrade: Int) -> Int {
        switch grade {
        case ...1: firstGrade
        case 2...3: 90
        case 4...5: 120
        case 6...8: 150
        default: 210
        }
    }

    /// Returns the holidays or weekend that homework would fall on, or nil (KT-7).
    /// A weekend counts only if no school day lies between the day it is set and the day it is due.
    static func rest(given: Day, due: Day?, grade: Int, _ timetable: SchoolTimetable, of schoolClass: UUID) -> Rest? {
        let calendar = timetable.calendar
        let holidays = timetable.holidays(of: schoolClass, inYearWith: given).filter {
            $0.name == nil && given < $0.last && $0.first.days(until: $0.last) > 1
        }
        // Without a next lesson it is for the holidays that end the year.
        guard let due else { return holidays.contains { $0.first <= given + 14 } ? .holidays : nil }
        if holidays.contains(where: { $0.first <= due }) { return .holidays }
        func isSchoolDay(_ day: Day) -> Bool {
            guard timetable.closedDays.closure(of: schoolClass, on: day) != .holidays else { return false }
            return calendar.weekday(followedOn: day).map { $0 <= 5 } == true || !timetable.slots(of: schoolClass, on: day).isEmpty
        }
        guard given < due, let next = (1...SchoolTimetable.farthest).map({ given + $0 }).first(where: isSchoolDay), given + 1 < next
        else { return nil }
        // Days off that the calendar names one by one are holidays too, once they fill a week.
        if given.days(until: next) > 7 { return .holidays }
        return grade < HomeworkExpectation.firstGradeWithWeekends && due <= next ? .weekend : nil
    }
}

/// What the pupils of a lesson have to do for the day on which its homework is due, in all subjects.
struct HomeworkLoad: Sendable {
    /// The day the homework is due; nil if no day is named and no lesson follows.
    let due: Day?
    /// The total minutes of homework of the pupil who has the most.
    private(set) var minutes = 0
    /// The grade's daily limit in minutes; nil if the homework is not due on a later day.
    private(set) var limit: Int?
    private let grade: Int
    private let rest: HomeworkNorms.Rest?
    /// The query for the minutes; nil if there are none to add up.
    private(set) var query: SQL?

    /// - Parameter named: the day that the teacher has named; nil for the next lesson.
    init(_ key: LessonKey, _ subject: String, due named: Day?, _ learners: Learners, in tx: borrowing Transaction) throws {
        self.init(unread: key, subject, due: named, learners)
        try read(key, learners, in: tx)
    }

    /// Finds the due day. The minutes and their limit come with ``read(_:_:in:)``.
    init(unread key: LessonKey, _ subject: String, due named: Day?, _ learners: Learners) {
        let timetable = learners.snapshot.timetable()
        let next = timetable.dueLesson(after: key) { $0.subject == subject && (key.groupID == nil || $0.part?.id == key.groupID) }
        due = named ?? next?.day
        grade = learners.grade ?? 0
        // The norms are those of a class's lessons.
        rest = key.isMeeting ? nil : HomeworkNorms.rest(given: key.day, due: due, grade: grade, timetable, of: key.classID)
        guard let due, due > key.day, !key.isMeeting else { return }
        query = Self.query(key, due: due, learners, timetable)
    }

    mutating func read(_ key: LessonKey, _ learners: Learners, in tx: borrowing Transaction) throws {
        guard let query else { return }
        let timetable = learners.snapshot.timetable()
        let classes = timetable.classes(of: learners.id)
        let rows = try tx.records(query) { row in
            try (
                minutes: row["minutes", as: Int.self], classID: row["class_id", as: UUID?.self], groupID: row["group_id", as: UUID?.self],
                isForSome: row["is_for_some", as: Bool.self], pupils: Set(row["pupils", as: [UUID].self])
            )
        }
        limit = HomeworkNorms.limit(grade: grade, firstGrade: rows.first { $0.classID == nil }?.minutes ?? 0)
        let sums = learners.pupils.map { pupil in
            rows.filter { task in
                guard let schoolClass = task.classID else { return false }
                let part = task.groupID.flatMap(timetable.part)
                if task.isForSome || task.groupID != nil && part?.isWhole != true { return task.pupils.contains(pupil.id) }
                return (part?.classIDs ?? [schoolClass]).contains(classes.count == 1 ? key.classID : pupil.classID ?? key.classID)
            }.reduce(0) { $0 + $1.minutes }
        }
        minutes = sums.max() ?? 0
    }

    private static func query(_ key: LessonKey, due: Day, _ learners: Learners, _ timetable: SchoolTimetable) -> SQL {
        let classes = timetable.classes(of: learners.id)
        // Homework without a day of its own is due if it was set on the subject's last day before. A class may have been divided since.
        let before = classes.flatMap { schoolClass in
            timetable.slots(of: schoolClass, on: due).flatMap { slot -> [UUID] in
                func fits(_ other: SchoolTimetable.Slot) -> Bool {
                    other.subject == slot.subject && (other.part == nil || other.part?.id == slot.part?.id)
                }
                let morning = LessonKey(classID: schoolClass, day: due, number: -1)
                guard let day = timetable.step(from: morning, by: -1, where: fits)?.day else { return [] }
                return timetable.slots(of: schoolClass, on: day).filter(fits).map { $0.key(in: schoolClass, on: day).lessonID }
            }
        }
        let parts = classes.flatMap(timetable.partIDs)
        // Before the change of year the class had other pupils.
        let since: Day = timetable.calendar.turns.values.filter { $0 <= key.day }.max() ?? key.day - 365
        let isTheirs: SQL = "(class_id = any(\(classes)) or group_id = any(\(parts))) and day >= \(since)"
        return """
            with given as (
                select homework_minutes as minutes, class_id, group_id, null::uuid as task from lesson
                where id = any(\(before)) and due_on is null and homework is not null and day >= \(since)
                union all
                select homework_minutes, class_id, group_id, null from lesson where \(isTheirs) and due_on = \(due) and homework is not null
                union all
                select minutes, class_id, group_id, case when not is_for_all then id end from homework_task
                where \(isTheirs) and day between \(due - SchoolTimetable.farthest) and \(due)
                    and (due_on = \(due) or due_on is null and lesson_id = any(\(before))))
            select minutes, class_id, group_id, task is not null as is_for_some, case
                when task is not null then array(select person_id from homework_task_pupil where task_id = task)
                else array(
                    select person_id from study_group_member m where m.group_id = given.group_id
                        and \(due) between coalesce(from_on, \(due)) and coalesce(until_on, \(due))) end as pupils
            from given where minutes is not null
            union all
            select first_grade_minutes, null, null, false, '{}' from homework_limit where school_id = \(learners.school)
            """
    }

    /// Returns the day's total as a sentence, `На 23 ноября задано 80 мин из 150`; nil while no minutes are entered.
    func sum(_ visit: Visit) -> String? {
        guard let due, let limit, minutes > 0, limit > 0 else { return nil }
        return visit.tr("For %@ all subjects have given %@ min of %@.", visit.format.date(due), minutes, limit)
    }

    /// Returns warnings where the homework exceeds the daily limit, or falls on holidays or a weekend.
    func warnings(_ visit: Visit) -> [String] {
        var warnings: [String] = []
        if let due, let limit, limit == 0 || minutes > limit {
            warnings.append(
                limit == 0
                    ? visit.tr("The first grade gets no homework in this school.")
                    : visit.tr(
                        "For %@ pupils have up to %@ min of homework in all subjects. The norm of grade %@ is %@ min.",
                        visit.format.date(due), minutes, grade, limit))
        }
        switch rest {
        case .holidays: warnings.append(visit.tr("This homework falls on the holidays, for which none should be given."))
        case .weekend: warnings.append(visit.tr("This homework falls on days off. For them it should be given from grade 7 only."))
        case nil: break
        }
        return warnings
    }
}

/// The minutes of a lesson's homework with what they add up to, for the partial `plans/minutes`.
struct HomeworkTime: Encodable, Sendable, Equatable {
    let field: Field
    /// The name of the hidden field that holds the original value of ``field``.
    let wasField: String
    let was: String
    let sum: String?
    let warnings: [String]

    init(_ field: Field, was: (name: String, value: String), _ load: HomeworkLoad, homework: String?, _ visit: Visit) {
        (self.field, wasField, self.was) = (field, was.name, was.value)
        warnings = HomeworkText.isTask(homework) ? load.warnings(visit) : []
        sum = warnings.isEmpty ? load.sum(visit) : nil
    }
}
