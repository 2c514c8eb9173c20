import Foundation
import Kernel
import Postgres

/// The lessons of some classes' gradebooks in a school year and the plans that they follow.
struct PlanYear: Sendable {
    /// Identifies a gradebook: one subject of a class or of one of its groups.
    struct Book: Sendable, Hashable {
        /// The ID of the class under which the lessons are recorded.
        let classID: UUID
        /// Nil for the whole class.
        let groupID: UUID?
        let subject: String

        /// The group's identifier; a whole class is a group with its own.
        var id: UUID { groupID ?? classID }
        fileprivate var whole: Book { Book(classID: classID, groupID: nil, subject: subject) }
    }

    /// The calendar year in which the school year began.
    let year: Int
    /// Whether the school's terms reach into the spring. Until they do, nobody can say that lessons are lacking.
    let isComplete: Bool
    /// The clubs and courses without weekly hours, whose coming meetings nobody can count.
    let withoutHours: Set<UUID>
    /// How each gradebook follows its plan; the value is nil for one that has dropped its plan.
    private var uses: [Book: PlanUse?] = [:]
    private var own: [Book: [PlanLesson]] = [:]
    private var written: [Book: Set<PlanLesson>] = [:]
    /// Each gradebook's first lesson with a topic.
    private var firstTopics: [Book: PlanLesson] = [:]

    /// Reads the plans and lessons of the classes' gradebooks.
    ///
    /// - Parameters:
    ///   - day: any day of the school year.
    ///   - subject: the subject to read; nil for all.
    ///   - withUnplanned: whether the subject's lessons are also read for gradebooks that follow no plan.
    ///   - learners: the class whose cached schedule spares the walk through the year.
    init(
        of classes: [UUID], _ timetable: SchoolTimetable, with day: Day, subject: String? = nil, withUnplanned: Bool = false, today: Day,
        learners: Learners? = nil, in tx: borrowing Transaction
    ) throws {
        let (first, last, isAllYear) = Self.days(of: classes, timetable, with: day)
        year = first.year
        isComplete = isAllYear || timetable.calendar.terms.contains { $0.starts <= last && $0.ends >= last - 75 }
        withoutHours = Set(classes.filter { timetable.clubs.group($0) != nil && timetable.clubs.hours[$0] == nil })
        let unplanned = withUnplanned && subject != nil ? classes : []
        var uses: [Book: PlanUse?] = [:]
        var recorded: [Book: Set<PlanLesson>] = [:]
        var firstTopics: [Book: PlanLesson] = [:]
        // A lesson comes as its day of the year and its number in one integer.
        func lesson(_ code: Int) -> PlanLesson { PlanLesson(day: first + code / 100, number: code % 100) }
        _ = try tx.records(Self.query(of: classes, timetable, with: day, subject: subject, unplanned: unplanned)) { row in
            let book = try Book(classID: row["class_id"], groupID: row["group_id"], subject: row["subject"])
            let numbers = try row["numbers", as: [Int].self]
            guard let places = try row["places", as: JSON<[PlanUse.Place]>?.self]?.value else {
                recorded[book] = Set(numbers.map(lesson))
                firstTopics[book] = try row["first_topic", as: Int?.self].map(lesson)
                return
            }
            let use = try row["plan_id", as: UUID?.self].map {
                try PlanUse(plan: $0, count: row["lines"], joined: Set(numbers), places: places)
            }
            uses.updateValue(use, forKey: book)
        }
        self.uses = uses
        self.firstTopics = firstTopics
        let wanted = Set(uses.keys.map(\.whole) + unplanned.map { Book(classID: $0, groupID: nil, subject: subject ?? "") })
        let books: SchoolTimetable = timetable.ofGradebooks
        let clubs: [UUID] = Set(wanted.map(\.classID)).filter { timetable.clubs.group($0) != nil }.sorted()
        let members: [UUID: [GroupPeople.Learner]] = Dictionary(grouping: try GroupPeople.learners(of: clubs, in: tx), by: \.groupID)
        for schoolClass in Set(wanted.map(\.classID)) {
            if let learners, let subject, learners.journal == nil, learners.classID == schoolClass {
                let scheduled: [LessonKey] = learners.scheduled(subject, within: first...last).filter { $0.classID == schoolClass }
                for (group, lessons) in Dictionary(grouping: scheduled, by: \.groupID) {
                    let book: Book = Book(classID: schoolClass, groupID: group, subject: subject)
                    own[book] = lessons.map { PlanLesson(day: $0.day, number: $0.number) }
                }
                continue
            }
            let pupils: [GroupPeople.Learner]? = clubs.contains(schoolClass) ? members[schoolClass] ?? [] : nil
            for day in first...last {
                // A group did not meet while it had no pupils.
                if let pupils, day < today, !pupils.contains(where: { $0.isThere(on: day) }) { continue }
                for slot in books.slots(of: schoolClass, on: day) where subject == nil || slot.subject == subject {
                    let book = Book(classID: slot.part?.classIDs.first ?? schoolClass, groupID: slot.part?.id, subject: slot.subject)
                    guard book.classID == schoolClass, wanted.contains(book.whole) else { continue }
                    own[book, default: []].append(PlanLesson(day: day, number: slot.number))
                }
            }
        }
        for book in Set(own.keys).union(recorded.keys) { add(recorded[book] ?? [], to: book, timetable, today: today) }
    }

    private static func days(of classes: [UUID], _ timetable: SchoolTimetable, with day: Day) -> (first: Day, last: Day, isAllYear: Bool) {
        // An organisation without terms teaches in summer too.
        let isAllYear: Bool = timetable.calendar.terms.isEmpty && classes.contains { timetable.clubs.group($0) != nil }
        let first = isAllYear ? timetable.calendar.firstDay(ofYearBegunBy: day) : timetable.calendar.firstDay(ofYearWith: day)
        let last = Day(year: first.year + 1, month: isAllYear ? 8 : 6, day: isAllYear ? 31 : 30) ?? first
        return (first, last, isAllYear)
    }

    static func query(of classes: [UUID], _ timetable: SchoolTimetable, with day: Day, subject: String?, unplanned: [UUID] = []) -> SQL {
        let (first, last, _) = days(of: classes, timetable, with: day)
        let ofSubject: SQL = subject.map { "subject = \($0)" } ?? "true"
        return """
            with used as (select * from plan_use where class_id = any(\(classes)) and year = \(first.year) and \(ofSubject))
            select class_id, nullif(group_id, class_id) as group_id, subject, plan_id, joined as numbers, places,
                (select lines from lesson_plan where id = plan_id) as lines, null::int as first_topic
            from used
            union all
            select asked.class_id, held.group_id, asked.subject, null, held.numbers, null, null,
                (select (day - \(first)::date) * 100 + number from lesson
                    where class_id = asked.class_id and subject = asked.subject and day between \(first) and \(last)
                        and group_id is not distinct from held.group_id and number between 0 and 99 and topic <> ''
                    order by day, number limit 1)
            from (select class_id, subject from used union select unnest(\(unplanned)), \(subject)::text) asked cross join lateral (
                select group_id, array_agg((day - \(first)::date) * 100 + number) as numbers from lesson
                where class_id = asked.class_id and subject = asked.subject and day between \(first) and \(last) and number between 0 and 99
                group by group_id) held
            """
    }

    /// Merges a gradebook's recorded lessons into those of the timetable.
    ///
    /// A lesson recorded outside the timetable counts as held, unless it has since been cancelled, replaced or put on a
    /// day off. It replaces an unrecorded lesson of the same day.
    private mutating func add(_ recorded: Set<PlanLesson>, to book: Book, _ timetable: SchoolTimetable, today: Day) {
        var lessons = Set(own[book] ?? [])
        for lesson in recorded.subtracting(lessons).sorted() where lesson.day <= today {
            let isOff = timetable.calendar.unusual[lesson.day].map { $0.worksAs == nil } ?? false
            let isChanged = timetable.planWithoutHomePeriods(of: book.classID, on: lesson.day).contains {
                $0.number == lesson.number && $0.part?.id == book.groupID && $0.change != nil
            }
            let key: LessonKey = LessonKey(classID: book.classID, day: lesson.day, number: lesson.number, groupID: book.groupID)
            guard !isOff, !isChanged, !timetable.isDropped(key.lessonID, of: book.id, on: lesson.day) else { continue }
            let twin: PlanLesson? = lessons.filter { $0.day == lesson.day && !recorded.contains($0) }.min()
            if let twin, !key.isMeeting { lessons.remove(twin) }
            lessons.insert(lesson)
        }
        own[book] = lessons.sorted()
        written[book] = recorded.filter { $0.day <= today && lessons.contains($0) }
    }

    /// Whether a group's lessons begin where those of its whole class end: the class was divided within the year.
    private func continuesClass(_ book: Book) -> Bool {
        guard book.groupID != nil, let end = own[book.whole]?.last, let begin = own[book]?.first else { return false }
        return end < begin
    }

    /// Whether a class's lessons go on in its groups.
    func isDivided(_ book: Book) -> Bool { book.groupID == nil && own.keys.contains { $0.whole == book && continuesClass($0) } }

    /// The gradebooks that follow a plan.
    var planned: [Book] { Set(own.keys).union(uses.keys).filter { use(of: $0) != nil } }

    /// Returns how a gradebook follows its plan. A group of a divided class inherits the class's until it has its own.
    func use(of book: Book) -> PlanUse? { uses[book] ?? (continuesClass(book) ? uses[book.whole].flatMap(\.self) : nil) }

    /// Returns a gradebook's lessons in order; for a group of a class divided mid-year, the class's come first.
    func lessons(of book: Book) -> [PlanLesson] { (continuesClass(book) ? own[book.whole] ?? [] : []) + (own[book] ?? []) }

    /// Whether a lesson is the gradebook's own, and not one of its class before that was divided.
    func isOwn(_ lesson: PlanLesson, of book: Book) -> Bool { own[book]?.contains(lesson) == true }

    /// Returns a gradebook's recorded lessons up to today, including the class's before it was divided.
    func held(by book: Book) -> Set<PlanLesson> { (written[book] ?? []).union(continuesClass(book) ? written[book.whole] ?? [] : []) }

    /// Returns the lesson before which a gradebook was kept elsewhere: its first one with a topic, since marks may have
    /// been brought without theirs. Until there is a topic, it is the first recorded one.
    func beginning(of book: Book) -> PlanLesson? {
        let recorded: Set<PlanLesson> = held(by: book)
        let books: [Book] = continuesClass(book) ? [book.whole, book] : [book]
        return books.compactMap { firstTopics[$0] }.first(where: recorded.contains) ?? recorded.min()
    }

    func course(of book: Book) -> PlanCourse? { use(of: book).map { PlanCourse($0, lessons(of: book)) } }

    /// How many lessons a course lacks.
    func shortage(of course: PlanCourse, in book: Book) -> Int {
        isComplete && !isDivided(book) && !withoutHours.contains(book.id) ? course.left.count : 0
    }

    /// Stores how a gradebook follows a plan; nil for none.
    func save(_ use: PlanUse?, of book: Book, school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into plan_use (class_id, year, subject, group_id, school_id, plan_id, joined, places)
            values (\(book.classID), \(year), \(book.subject), \(book.id), \(school), \(use?.plan), \(use?.joined.sorted() ?? []),
                \(JSON(use?.places ?? [])))
            on conflict (class_id, year, subject, group_id) do update
                set plan_id = excluded.plan_id, joined = excluded.joined, places = excluded.places, taken_with_change = null
            """)
    }
}
