import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What several children's days are told from: one statement for each kind of thing, however many children there are.
struct DayMaterial: Sendable {
    struct Account: Sendable { let balance: Money; let held: Money; let limit: Money?; let spent: Money; let day: Day }
    struct ClassDay: Sendable { let day: Day; let lessons: [LessonSlot]; let termName: String?; let termStarts: Day? }

    struct Task: Sendable {
        let id: UUID
        /// The group for which it is; a whole class is one.
        let group: UUID
        let subject: String
        let text: String
        let due: Day
        let isForAll: Bool
        /// Those of the children for whom it is, where it is not for all.
        let pupils: [UUID]
        let files: [HomeworkFile]
    }

    let day: Day
    /// Newest first.
    private let notices: [UUID: [Notice]]
    /// By class: the day itself, then the next one with lessons.
    private let days: [UUID: [ClassDay]]
    /// By class: what is written in the next seven days, in their order.
    private let works: [UUID: [(day: Day, lesson: LessonSlot)]]
    /// By group (a whole class is one) and subject, what was set last, and when.
    private let homework: [UUID: [String: (day: Day, text: String?)]]
    /// What was set beside that for the days to come.
    private let tasks: [Task]
    /// The groups of each child beside his class, with what is learned there.
    private let groups: [UUID: [UUID: String]]
    private let absences: [UUID: [WhenAbsenceIsTold.Lessons]]
    /// By group, the day's meetings of clubs, courses and programmes, and the school or organisation that holds them.
    private let clubs: [UUID: (school: UUID?, meetings: [LessonSlot])]
    private let accounts: [UUID: Account]
    private let meals: [UUID: Money]
    private let zones: [UUID: SchoolZone]
    private let modules: [UUID: ConnectedModules]

    init(of children: [ChildRecord], on day: Day, in tx: borrowing Transaction) throws {
        let ids = Array(Set(children.map(\.id)))
        let classes = Array(Set(children.compactMap(\.classID)))
        self.day = day
        notices = Dictionary(grouping: try Notice.of(ids, on: day, in: tx), by: \.childID)
        absences = try WhenAbsenceIsTold.noted(ids, on: day, in: tx)
        let classDays = try tx.records(
            """
            select k.class_id, k.day, k.lessons, k.term_name, k.term_starts
            from unnest(\(classes)) as wanted (id) cross join lateral (
                (select * from class_day where class_id = wanted.id and day = \(day))
                union all
                (select * from class_day where class_id = wanted.id and day > \(day) and exists (
                    select from jsonb_array_elements(lessons) as lesson
                    where not (lesson ->> 'isCancelled')::boolean and not (lesson ->> 'isClub')::boolean)
                order by day limit 1)) as k
            order by k.class_id, k.day
            """
        ) { row -> (classID: UUID, day: ClassDay) in
            let day = try ClassDay(
                day: row["day"], lessons: row["lessons", as: JSON<[LessonSlot]>.self].value, termName: row["term_name"],
                termStarts: row["term_starts"])
            return (try row["class_id"], day)
        }
        days = Dictionary(grouping: classDays, by: \.classID).mapValues { $0.map(\.day) }
        let planned = try tx.rows(
            """
            select k.class_id, k.day, lesson.value from class_day k cross join lateral jsonb_array_elements(k.lessons) as lesson
            where k.class_id = any(\(classes)) and k.day > \(day) and k.day <= \(day + 7) and lesson.value ->> 'work' is not null
            order by k.day, (lesson.value ->> 'number')::integer
            """, as: UUID.self, Day.self, JSON<LessonSlot>.self)
        works = Dictionary(grouping: planned, by: { classID, _, _ in classID })
            .mapValues { $0.map { _, day, lesson in (day: day, lesson: lesson.value) } }
        groups = try Directory.groups(beside: ids, on: day, in: tx)
        let groupIDs = Array(Set(groups.values.flatMap(\.keys)))
        let clubDays = try groupIDs.isEmpty ? [] : tx.rows(
            "select class_id, school_id, lessons from class_day where class_id = any(\(groupIDs)) and day = \(day)",
            as: UUID.self, UUID?.self, JSON<[LessonSlot]>.self)
        clubs = Dictionary(clubDays.map { group, school, lessons in (group, (school: school, meetings: lessons.value)) }) { $1 }
        var homework: [UUID: [String: (day: Day, text: String?)]] = [:]
        for (group, subject, given, text) in try tx.rows(
            """
            select distinct on (coalesce(group_id, class_id), subject) coalesce(group_id, class_id), subject, day, homework from lesson_record
            where (class_id = any(\(classes)) and group_id is null or group_id = any(\(Array(Set(groups.values.flatMap(\.keys))))))
                and day <= \(day) and day > \(day.adding(days: -14))
            order by coalesce(group_id, class_id), subject, day desc, number desc
            """, as: UUID.self, String.self, Day.self, String?.self)
        {
            homework[group, default: [:]][subject] = (given, text)
        }
        self.homework = homework
        tasks = try tx.records(
            """
            select id, coalesce(group_id, class_id) as group_or_class, subject, body, due_on, is_for_all,
                array(select person_id from homework_task_pupil where task_id = id and person_id = any(\(ids))) as pupils, files
            from homework_task
            where not ended and due_on > \(day) and due_on < \(day.adding(days: 15)) and (
                is_for_all and (class_id = any(\(classes)) and group_id is null
                    or group_id = any(\(Array(Set(groups.values.flatMap(\.keys))))))
                or exists (select from homework_task_pupil where task_id = id and person_id = any(\(ids))))
            order by id
            """
        ) { row in
            try Task(
                id: row["id"], group: row["group_or_class"], subject: row["subject"], text: row["body"], due: row["due_on"],
                isForAll: row["is_for_all"], pupils: row["pupils"], files: row["files", as: JSON<[HomeworkFile]>.self].value)
        }
        accounts = Dictionary(
            try tx.records(
                """
                select child_id, balance_kopecks, held_kopecks, daily_limit_kopecks, spent_kopecks, day from child_account
                where child_id = any(\(ids))
                """
            ) { row -> (UUID, Account) in
                let account = try Account(
                    balance: row["balance_kopecks"], held: row["held_kopecks"], limit: row["daily_limit_kopecks"],
                    spent: row["spent_kopecks"], day: row["day"])
                return (try row["child_id"], account)
            }, uniquingKeysWith: { first, _ in first })
        meals = Dictionary(
            try tx.rows(
                """
                select wanted.id, (
                    select sum(\(StoredFacts.purchaseKopecks))::bigint from notice n
                    where n.child_id = wanted.id and not n.ended and n.day = last.day and \(StoredFacts.isClassMeal))
                from unnest(\(ids)) as wanted (id) cross join lateral (
                    select n.day from notice n where n.child_id = wanted.id and not n.ended
                        and \(StoredFacts.isClassMeal) and n.day > \(day.adding(days: -30))
                    order by n.day desc limit 1) as last
                """, as: UUID.self, Money?.self
            ).compactMap { id, sum in sum.map { (id, $0) } }, uniquingKeysWith: { first, _ in first })
        let schools = try Directory.schools(Array(Set(children.map(\.schoolID))), in: tx)
        zones = Dictionary(schools.map { ($0.id, $0.zone) }, uniquingKeysWith: { first, _ in first })
        modules = Dictionary(schools.map { ($0.id, ConnectedModules($0.modules)) }, uniquingKeysWith: { first, _ in first })
    }

    func notices(of child: UUID) -> [Notice] { notices[child] ?? [] }
    func absences(of child: UUID) -> [WhenAbsenceIsTold.Lessons] { absences[child] ?? [] }
    func days(of schoolClass: UUID?) -> [ClassDay] { schoolClass.flatMap { days[$0] } ?? [] }
    /// What his class writes in the next days, as far as he learns there.
    func works(of child: ChildRecord) -> [(day: Day, lesson: LessonSlot)] {
        (child.classID.flatMap { works[$0] } ?? []).filter { !$0.lesson.isCancelled && !own([$0.lesson], of: child.id).isEmpty }
    }
    /// What of his class's lessons a child has: of a divided class those of his group, and of all groups where he is in none yet.
    func own(_ lessons: [LessonSlot], of child: UUID) -> [LessonSlot] {
        let own = groups[child] ?? [:]
        return lessons.filter { lesson in lesson.groupID.map { own[$0] != nil } ?? true || !own.values.contains(lesson.subject) }
    }

    /// The day's meetings of the groups to which a child belongs on that day, at his own school or elsewhere.
    func clubs(of child: ChildRecord, atSchool: Bool) -> [LessonSlot] {
        (groups[child.id] ?? [:]).keys.sorted().compactMap { clubs[$0] }.filter { ($0.school == child.schoolID) == atSchool }.flatMap(\.meetings)
    }

    /// What was set last for a child in a subject, be it by his class's teacher or by that of his group.
    func homework(in subject: String, of child: ChildRecord) -> String? {
        let places = [child.classID].compactMap(\.self) + (groups[child.id] ?? [:]).keys
        return places.compactMap { homework[$0]?[subject] }.max { $0.day < $1.day }?.text
    }

    /// What was set beside that in a subject for a day: to everybody who learns with him, or to him.
    func tasks(in subject: String, of child: ChildRecord, on due: Day) -> [Task] {
        let places = [child.classID].compactMap(\.self) + (groups[child.id] ?? [:]).keys
        return tasks.filter { task in
            task.subject == subject && task.due == due && (task.isForAll ? places.contains(task.group) : task.pupils.contains(child.id))
        }
    }

    func account(of child: UUID) -> Account? { accounts[child] }
    /// What the last school day's meals cost by the class's request; nil when none is known.
    func mealsOfDay(of child: UUID) -> Money? { meals[child] }
    func zone(of school: UUID) -> SchoolZone { zones[school] ?? .moscow }
    func modules(of school: UUID) -> ConnectedModules { modules[school] ?? ConnectedModules([]) }
}
