import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What several children's days are told from: the same few statements, however many children there are.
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

    /// A row of `class_day`: a whole day, or only its control works.
    private struct StoredDay {
        let place: UUID
        let school: UUID?
        let isWorks: Bool
        let day: ClassDay
    }

    /// What is known of one child beside his notices and his timetable.
    private struct Standing: Sendable {
        let account: Account?
        let purchases: [MoneyForecast.Purchase]
        let absences: [WhenAbsenceIsTold.Lessons]
        let comingAbsence: Day?
    }

    let day: Day
    /// By child, what his guardians wanted to be told of, where the account has fallen below it.
    let thresholds: [UUID: Money]
    /// Prolongations that can still be refused, splits that wait for a parent's yes, and documents that end.
    let waitingNotices: [Notice]
    /// Newest first.
    private let notices: [UUID: [Notice]]
    /// Remarks and unexplained absences of the days before, newest first.
    private let earlier: [UUID: [Notice]]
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
    /// By group, the day's meetings of clubs, courses and programmes, and the school or organisation that holds them.
    private let clubs: [UUID: (school: UUID?, meetings: [LessonSlot])]
    /// By child, his class on that day.
    private let homes: [UUID: UUID]
    private let standings: [UUID: Standing]
    private let zones: [UUID: SchoolZone]
    private let modules: [UUID: ConnectedModules]

    /// - Parameter lowSince: from which day on a low balance counts for `thresholds`, and a prolongation or document for `waitingNotices`;
    ///   from the day itself unless one is named.
    /// - Parameter looksBack: whether `earlier(of:)` is filled.
    /// - Parameter isPast: a child may have been in another class then, and his present one may have held other children.
    init(
        of children: [ChildRecord], on day: Day, lowSince: Day? = nil, looksBack: Bool = false, isPast: Bool = false,
        in tx: borrowing Transaction
    ) throws {
        let ids = Array(Set(children.map(\.id)))
        let places: [(UUID, UUID)] =
            try isPast
            ? Directory.stays(ofPupils: ids, in: tx).filter { $0.includes(day) }.map { ($0.personID, $0.classID) }
            : children.compactMap { child in child.classID.map { (child.id, $0) } }
        homes = Dictionary(places) { $1 }
        let classes = Array(Set(places.map(\.1)))
        self.day = day
        let told = try Notice.of(ids, on: day, lowSince: lowSince ?? day, looksBack: looksBack, in: tx)
        earlier = Dictionary(grouping: told.earlier, by: \.childID)
        notices = Dictionary(grouping: told.ofDay, by: \.childID)
        thresholds = told.thresholds
        waitingNotices = told.waiting
        standings = try Self.standings(of: ids, on: day, in: tx)
        groups = try Directory.groups(beside: ids, on: day, in: tx)
        let groupIDs = Set(groups.values.flatMap(\.keys))
        let stored = try Self.storedDays(of: classes, and: Array(groupIDs), on: day, in: tx)
        let whole = stored.filter { !$0.isWorks }
        days = Dictionary(grouping: whole.filter { !groupIDs.contains($0.place) }, by: \.place).mapValues { $0.map(\.day) }
        clubs = Dictionary(whole.filter { groupIDs.contains($0.place) }.map { ($0.place, (school: $0.school, meetings: $0.day.lessons)) }) { $1 }
        works = Dictionary(grouping: stored.filter(\.isWorks), by: \.place).mapValues { days in
            days.flatMap { one in one.day.lessons.sorted { $0.number < $1.number }.map { (day: one.day.day, lesson: $0) } }
        }
        let isTheirs: SQL = "(class_id = any(\(classes)) and group_id is null or group_id = any(\(Array(groupIDs))))"
        var homework: [UUID: [String: (day: Day, text: String?)]] = [:]
        for (group, subject, given, text) in try tx.rows(
            """
            select distinct on (coalesce(group_id, class_id), subject) coalesce(group_id, class_id), subject, day,
                case when due_on is null then homework end from lesson_record
            where \(isTheirs) and day <= \(day) and day > \(day.adding(days: -14))
            order by coalesce(group_id, class_id), subject, day desc, number desc
            """, as: UUID.self, String.self, Day.self, String?.self)
        {
            homework[group, default: [:]][subject] = (given, text)
        }
        self.homework = homework
        let isDue: SQL = "due_on > \(day) and due_on < \(day.adding(days: 15))"
        let isComing: SQL = "not ended and \(isDue)"
        // A lesson's homework for a named day is a task like those beside it.
        tasks = try tx.records(
            """
            select id, coalesce(group_id, class_id) as group_or_class, subject, body, due_on, is_for_all,
                array(select person_id from homework_task_pupil where task_id = id and person_id = any(\(ids))) as pupils, files
            from homework_task
            where \(isComing) and id = any(array(
                select id from homework_task where is_for_all and \(isTheirs) and \(isComing)
                union all
                select task_id from homework_task_pupil where person_id = any(\(ids))))
            union all
            select lesson_id, coalesce(group_id, class_id), subject, homework, due_on, true, '{}', '[]' from lesson_record
            where \(isTheirs) and \(isDue) and homework is not null
            order by id
            """
        ) { row in
            try Task(
                id: row["id"], group: row["group_or_class"], subject: row["subject"], text: row["body"], due: row["due_on"],
                isForAll: row["is_for_all"], pupils: row["pupils"], files: row["files", as: JSON<[HomeworkFile]>.self].value)
        }
        let schools = try Directory.schools(Array(Set(children.map(\.schoolID))), in: tx)
        zones = Dictionary(schools.map { ($0.id, $0.zone) }, uniquingKeysWith: { first, _ in first })
        modules = Dictionary(schools.map { ($0.id, ConnectedModules($0.modules)) }, uniquingKeysWith: { first, _ in first })
    }

    /// Oldest first: the day of each class and group, each class's next day with lessons, and its control works of the next seven days.
    private static func storedDays(of classes: [UUID], and groups: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [StoredDay] {
        let works: SQL = "'$[*] ? (@.work != null)'"
        return try tx.records(
            """
            select class_id, school_id, day, term_name, term_starts, lessons, false as is_works from class_day
            where class_id = any(\(classes + groups)) and day = \(day)
            union all
            select class_id, school_id, day, term_name, term_starts, lessons, false
            from unnest(\(classes)) as wanted (id) cross join lateral (
                select * from class_day where class_id = wanted.id and day > \(day) and exists (
                    select from jsonb_array_elements(lessons) as lesson
                    where not (lesson ->> 'isCancelled')::boolean and not (lesson ->> 'isClub')::boolean)
                order by day limit 1) as next
            union all
            select class_id, school_id, day, term_name, term_starts, jsonb_path_query_array(lessons, \(works)), true from class_day
            where class_id = any(\(classes)) and day > \(day) and day <= \(day + 7) and lessons @? \(works)
            order by day
            """
        ) { row in
            let day = try ClassDay(
                day: row["day"], lessons: row["lessons", as: JSON<[LessonSlot]>.self].value, termName: row["term_name"],
                termStarts: row["term_starts"])
            return try StoredDay(place: row["class_id"], school: row["school_id"], isWorks: row["is_works"], day: day)
        }
    }

    private static func standings(of children: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: Standing] {
        let rows = try tx.records(
            """
            select wanted.id, a.balance_kopecks, a.held_kopecks, a.daily_limit_kopecks, a.spent_kopecks, a.day,
                \(WhenAbsenceIsTold.noted(about: "wanted.id", on: day)) as absences,
                \(WhenAbsenceIsTold.firstNotedDay(about: "wanted.id", inWeekAfter: day)) as coming_absence,
                \(StoredFacts.recentPurchases(of: "wanted.id", upTo: day)) as purchases
            from unnest(\(children)) as wanted (id) left join child_account a on a.child_id = wanted.id
            """
        ) { row -> (UUID, Standing) in
            let account = try row["balance_kopecks", as: Money?.self].map { balance in
                try Account(
                    balance: balance, held: row["held_kopecks"], limit: row["daily_limit_kopecks"], spent: row["spent_kopecks"],
                    day: row["day"])
            }
            let absences = try row["absences", as: JSON<[WhenAbsenceIsTold.Lessons]>?.self]?.value ?? []
            let standing = try Standing(
                account: account, purchases: row["purchases", as: JSON<[MoneyForecast.Purchase]>.self].value,
                absences: absences, comingAbsence: row["coming_absence"])
            return try (row["id"], standing)
        }
        return Dictionary(rows, uniquingKeysWith: { first, _ in first })
    }

    func notices(of child: UUID) -> [Notice] { notices[child] ?? [] }
    func earlier(of child: UUID) -> [Notice] { earlier[child] ?? [] }
    func absences(of child: UUID) -> [WhenAbsenceIsTold.Lessons] { standings[child]?.absences ?? [] }
    func comingAbsence(of child: UUID) -> Day? { standings[child]?.comingAbsence }
    func days(of child: ChildRecord) -> [ClassDay] { homes[child.id].flatMap { days[$0] } ?? [] }
    /// What his class writes in the next days, as far as he learns there.
    func works(of child: ChildRecord) -> [(day: Day, lesson: LessonSlot)] {
        (homes[child.id].flatMap { works[$0] } ?? []).filter { !$0.lesson.isCancelled && !own([$0.lesson], of: child.id).isEmpty }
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
    ///
    /// - Parameter isTaughtToday: then what was set on an earlier day was for today, even if today's lesson is not written down.
    func homework(in subject: String, of child: ChildRecord, isTaughtToday: Bool) -> String? {
        let places = [homes[child.id]].compactMap(\.self) + (groups[child.id] ?? [:]).keys
        return places.compactMap { homework[$0]?[subject] }.filter { !isTaughtToday || $0.day == day }.max { $0.day < $1.day }?.text
    }

    /// What was set beside that for a day: to everybody who learns with him, or to him.
    func tasks(of child: ChildRecord, on due: Day) -> [Task] {
        let places = [homes[child.id]].compactMap(\.self) + (groups[child.id] ?? [:]).keys
        return tasks.filter { task in task.due == due && (task.isForAll ? places.contains(task.group) : task.pupils.contains(child.id)) }
    }

    func account(of child: UUID) -> Account? { standings[child]?.account }
    /// How long the money on his account lasts; nil where the family has lately paid nothing.
    func forecast(of child: UUID) -> MoneyForecast? {
        guard let standing = standings[child], let account = standing.account else { return nil }
        return MoneyForecast(free: account.balance - account.held, purchases: standing.purchases, today: day)
    }
    func zone(of school: UUID) -> SchoolZone { zones[school] ?? .moscow }
    func modules(of school: UUID) -> ConnectedModules { modules[school] ?? ConnectedModules([]) }
}
