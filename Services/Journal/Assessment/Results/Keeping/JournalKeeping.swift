import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// How complete the gradebooks of some classes and groups are in a period, for each teacher.
struct JournalKeeping: Sendable {
    /// Pupils with few marks are counted from so many days before a period ends.
    static let daysForFewMarks = 14
    /// Period marks are due from so many days before it ends, unless the school opens their entry later.
    static let daysForResults = 7

    /// What a gradebook can lack.
    enum Gap: String, CaseIterable, Sendable {
        case results, marks, topics, homework

        func words(_ count: Int, _ visit: Visit) -> String {
            switch self {
            case .results: visit.trn(count, "%d period mark is not set", "%d period marks are not set")
            case .marks: visit.trn(count, "too few marks for %d period mark", "too few marks for %d period marks")
            case .topics: visit.trn(count, "%d lesson without a topic", "%d lessons without a topic")
            case .homework: visit.trn(count, "%d lesson without homework", "%d lessons without homework")
            }
        }
    }

    /// The counts of missing entries that a teacher has to write now and is still allowed to.
    struct Due: Sendable, Equatable {
        var results = 0
        var marks = 0
        var topics = 0
        var homework = 0
        /// How many of `topics` are extended days without a record.
        var careDays: Int = 0

        var total: Int { results + marks + topics + homework }
        var isEmpty: Bool { total == 0 }

        subscript(gap: Gap) -> Int {
            switch gap {
            case .results: results
            case .marks: marks
            case .topics: topics
            case .homework: homework
            }
        }

        /// Returns a link to the list of each kind of gap that is due.
        func links(_ visit: Visit, address: (KeepingList) -> String) -> [ReportLink] {
            Gap.allCases.filter { self[$0] > 0 }.map { ReportLink(words($0, visit), address(KeepingList(due: $0))) }
        }

        private func words(_ gap: Gap, _ visit: Visit) -> String {
            guard gap == .topics, careDays > 0 else { return gap.words(self[gap], visit) }
            let care: String = visit.trn(careDays, "%d extended day without a record", "%d extended days without a record")
            return topics == careDays ? care : "\(gap.words(topics - careDays, visit)), \(care)"
        }
    }

    struct FewMarks: Sendable {
        let gradebook: SchoolGradebooks.Gradebook
        let pupil: UUID
        let count: Int
    }

    /// The lessons, gradebooks and gaps of one teacher, or those that have no teacher.
    struct Account: Sendable {
        var lessons: [KeptLesson] = []
        var gradebooks: [(book: SchoolGradebooks.Gradebook, pupils: Int, marks: Int)] = []
        var fewMarks: [FewMarks] = []
        var due = Due()

        /// The average number of marks per pupil, in hundredths; nil without pupils who get marks.
        var marksPerPupil: Int? {
            JournalKeeping.perPupil(gradebooks.reduce(0) { $0 + $1.marks }, gradebooks.reduce(0) { $0 + $1.pupils })
        }

        func count(_ gap: Gap) -> Int {
            switch gap {
            case .results: gradebooks.reduce(0) { $0 + $1.book.missing }
            case .marks: fewMarks.count
            case .topics: lessons.count(where: \.lacksTopic)
            case .homework: lessons.count(where: \.lacksHomework)
            }
        }
    }

    let gradebooks: SchoolGradebooks
    let rules: AssessmentRules
    private let school: UUID
    private let today: Day
    private(set) var teachers: [UUID: Account] = [:]
    /// Each teacher's account reduced to the entries that his ``Due`` counts.
    private(set) var undone: [UUID: Account] = [:]
    /// When the period was closed for the last of these classes; nil while it is open for one.
    private(set) var closedAt: Date?
    private(set) var nobody = Account()
    /// The account of all lessons and gradebooks, counting shared ones once; its `due` is empty.
    private(set) var whole = Account()

    static func perPupil(_ marks: Int, _ pupils: Int) -> Int? { pupils == 0 ? nil : (marks * 200 + pupils) / (2 * pupils) }

    /// Counts the lessons, marks and gaps of the gradebooks.
    ///
    /// - Parameters:
    ///   - clubs: the groups with journals of their own whose meetings count too.
    ///   - only: the teachers of interest, nil for all; the accounts of others are then incomplete.
    init(
        _ gradebooks: SchoolGradebooks, clubs: [ClubTimetable.Group] = [], only: Set<UUID>? = nil, _ timetable: SchoolTimetable, today: Day,
        in tx: borrowing Transaction
    ) throws {
        let school = timetable.school
        let spans = gradebooks.classes.compactMap { gradebooks.spans[$0.id] }
        self.gradebooks = gradebooks
        self.school = school
        self.today = today
        rules = try AssessmentRules.of(school: school, in: tx)
        let periods: [StudyPeriods.Period] = spans.map(\.days) + (clubs.isEmpty ? [] : [gradebooks.period])
        guard let from = periods.map(\.starts).min(), let to = periods.map(\.ends).max() else { return }
        let subjects = only.map { asked in
            let own = gradebooks.all.filter { !$0.teachers.isDisjoint(with: asked) }.map(\.subject)
            return Set(own + clubs.map(\.subject) + asked.flatMap { timetable.lessons(of: $0, from: from, to: to).map(\.subject) }).sorted()
        }
        let writings = try LessonWritings(spans, clubs: clubs.map(\.id), from: from, to: to, subjects: subjects, timetable, in: tx)
        let locks = try OpenParts(
            SchoolLocks(of: school, years: [gradebooks.period.year], today: today, in: tx), spans, rules, timetable.calendar, today: today)
        let absences: [AbsentTeacher] = try AbsentTeacher.of(school: school, from: from, to: to, in: tx)
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        var lessons = writings.lessons(
            of: gradebooks, subjects: subjects, timetable, absences, zone, today: today, isOpen: locks.isOpen(_:on:))
        let members: [UUID: [GroupPeople.Learner]] = Dictionary(
            grouping: try GroupPeople.learners(of: clubs.map(\.id), in: tx), by: \.groupID)
        for club in clubs {
            // A course has the periods and the closings of the class whose subject it is.
            let own: [OwnSubject] = timetable.curricula.all.filter { $0.groupID == club.id && $0.first <= to && from <= $0.last }
            let period: StudyPeriods.Period = own.compactMap { gradebooks.spans[$0.classID] }.first?.days ?? gradebooks.period
            lessons += writings.meetings(of: club, members: members[club.id] ?? [], in: period, timetable, absences, zone, today: today) {
                day in
                own.first { $0.holds(on: day) }.flatMap { gradebooks.spans[$0.classID] }.map { locks.isOpen($0.record, on: day) } ?? true
            }
        }
        closedAt = locks.closedAt
        whole.lessons = lessons
        for lesson in lessons { add(lesson) }
        var held: [UUID: [String: [[KeptLesson]]]] = [:]
        for alike in Dictionary(grouping: lessons, by: { ObjectIdentifier($0.planned) }).values {
            held[alike[0].groupID, default: [:]][alike[0].slot.subject, default: []].append(alike)
        }
        let books: [SchoolGradebooks.Gradebook] = gradebooks.all.filter { subjects?.contains($0.subject) ?? true }
        let former: [[UUID: Set<UUID>]] = books.map { Self.formerLessons(of: $0, among: held[$0.groupID]?[$0.subject] ?? []) }
        let counts = try MarkCounts(spans, subjects: subjects, lessons: former.flatMap(\.keys), today: today, in: tx)
        for (book, earlier) in zip(books, former) {
            let count: Int = (held[book.groupID]?[book.subject] ?? []).reduce(0) { $0 + $1.count }
            add(book, counts, held: count, former: earlier, locks, today: today)
        }
    }

    /// Returns the lessons that a gradebook had under its former teachers, each with those teachers.
    ///
    /// - Parameter held: the gradebook's lessons, grouped by their lesson of the timetable.
    private static func formerLessons(of book: SchoolGradebooks.Gradebook, among held: [[KeptLesson]]) -> [UUID: Set<UUID>] {
        var found: [UUID: Set<UUID>] = [:]
        for alike in held {
            let slot: SchoolTimetable.Slot = alike[0].slot
            // An added lesson, or one in the hour of another subject, tells nothing of who had the gradebook.
            if let change = slot.change, change.was?.subject != slot.subject { continue }
            let own: [UUID] = slot.change?.was?.teachers ?? slot.teachers
            guard !own.isEmpty, book.teachers.isDisjoint(with: own) else { continue }
            for lesson in alike where book.teachers.isDisjoint(with: lesson.teachers) {
                found[lesson.key.lessonID] = Set(own)
            }
        }
        return found
    }

    /// Returns the counts for the teachers `asked`, over all their classes and groups in a period; nil if they have none.
    static func of(
        _ asked: Set<UUID>, in period: StudyPeriods.Period, _ timetable: SchoolTimetable, today: Day, in tx: borrowing Transaction
    ) throws -> JournalKeeping? {
        let own = try classes(of: asked, in: period, timetable, today: today, in: tx)
        let classes = try Directory.classes(ofSchool: timetable.school, in: tx).filter { own.contains($0.id) }
        let clubs: [ClubTimetable.Group] = clubs(of: asked, in: period, timetable)
        guard !classes.isEmpty || !clubs.isEmpty else { return nil }
        let spans = try SchoolGradebooks.Span.all(classes, in: period, timetable.calendar, today: today, in: tx)
        return try JournalKeeping(
            SchoolGradebooks(timetable, spans, in: period, today: today, in: tx), clubs: clubs, only: asked, timetable, today: today, in: tx
        )
    }

    /// Returns the groups with own journals in which the teachers `asked` teach or substitute in a period; for nil, all that go on then.
    static func clubs(of asked: Set<UUID>?, in period: StudyPeriods.Period, _ timetable: SchoolTimetable) -> [ClubTimetable.Group] {
        let running: [ClubTimetable.Group] = timetable.clubs.groups.filter { !$0.isOver(on: period.starts) }
        guard let asked, !running.isEmpty else { return running }
        let taken: Set<UUID> = Set(asked.flatMap { timetable.lessons(of: $0, from: period.starts, to: period.ends).map(\.group) })
        return running.filter { club in
            taken.contains(club.id)
                || club.teachers.contains { asked.contains($0.personID) && period.starts <= ($0.until ?? period.starts) }
        }
    }

    /// Returns the classes in which the teachers `asked` have lessons in the year so far, or an appointment.
    static func classes(
        of asked: Set<UUID>, in period: StudyPeriods.Period, _ timetable: SchoolTimetable, today: Day, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        let appointed = try tx.rows(
            "select group_id from study_group_teacher where person_id = any(\(asked.sorted())) and (until_on is null or until_on >= \(today))",
            as: UUID.self)
        // A half-year begins before the quarter beside which it ends.
        let from = timetable.calendar.firstDay(ofYearWith: period.firstDay)
        let groups = asked.flatMap { timetable.lessons(of: $0, from: from, to: period.ends).map(\.group) } + appointed
        let courses: Set<UUID> = Set(clubs(of: asked, in: period, timetable).map(\.id))
        let own: [OwnSubject] = timetable.curricula.all.filter { from <= $0.last && $0.groupID.map(courses.contains) == true }
        return Set(groups.flatMap(timetable.classes(of:)) + own.map(\.classID))
    }

    /// Returns what is due, by teacher, for the school's current staff who are behind.
    func late(in tx: borrowing Transaction) throws -> [UUID: Due] {
        let behind = teachers.mapValues(\.due).filter { !$0.value.isEmpty }
        guard !behind.isEmpty else { return [:] }
        let staff = Set(try Self.staff(of: school, in: tx).map(\.id))
        return behind.filter { staff.contains($0.key) }
    }

    /// Whoever works at a school and may have lessons.
    static func staff(of school: UUID, in tx: borrowing Transaction) throws -> [PersonRecord] {
        try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles.union([.classTeacher]), in: tx)
    }

    /// Whether a teacher writes a lesson in a gradebook of his own, and not as a substitute.
    func isOwn(_ lesson: KeptLesson, of teacher: UUID) -> Bool {
        lesson.planned.club?.teacherIDs(on: today).contains(teacher)
            ?? gradebooks.teachers(of: lesson.slot.subject, to: lesson.groupID).contains(teacher)
    }

    private mutating func add(_ lesson: KeptLesson) {
        if lesson.teachers.isEmpty { nobody.lessons.append(lesson) }
        for teacher in lesson.teachers {
            teachers[teacher, default: Account()].lessons.append(lesson)
            guard lesson.lacksTopic || lesson.lacksHomework, lesson.isOpen else { continue }
            undone[teacher, default: Account()].lessons.append(lesson)
            if lesson.lacksTopic { teachers[teacher]?.due.topics += 1 }
            if lesson.isUnrecordedCare { teachers[teacher]?.due.careDays += 1 }
            if lesson.lacksHomework { teachers[teacher]?.due.homework += 1 }
        }
    }

    /// Adds a gradebook to the accounts of its teachers.
    ///
    /// - Parameters:
    ///   - held: how many lessons the gradebook has had.
    ///   - former: the former teachers of its earlier lessons, by lesson; the marks of those lessons count for them.
    private mutating func add(
        _ book: SchoolGradebooks.Gradebook, _ counts: MarkCounts, held: Int, former: [UUID: Set<UUID>], _ locks: OpenParts, today: Day
    ) {
        var counted: Set<UUID> = []
        var pupils = 0
        var marks = 0
        var few = [FewMarks]()
        var fewDue = [FewMarks]()
        var awaited = book
        awaited.lacking = [:]
        for record in book.classes {
            guard let span = gradebooks.spans[record.id], let learners = book.learners[record.id] else { continue }
            let lacking = book.lacking[record.id] ?? []
            let isTime = span.part != nil && !span.days.isYear && today + Self.daysForFewMarks >= span.days.lastDay
            for (pupil, count) in counts.of(learners, in: book.subject) {
                (pupils, marks) = (pupils + 1, marks + count)
                if !former.isEmpty { counted.insert(pupil) }
                guard isTime, held >= rules.fewestMarks, count < rules.fewestMarks else { continue }
                let one = FewMarks(gradebook: book, pupil: pupil, count: count)
                few.append(one)
                if lacking.contains(pupil), locks.isOpen(span) { fewDue.append(one) }
            }
            if locks.awaitsResults(span) { awaited.lacking[record.id] = lacking }
        }
        var ownMarks: Int = marks
        var formerMarks: [UUID: Int] = [:]
        for (lesson, holders) in former {
            let given: Int = (counts.marked[lesson] ?? []).count { counted.contains($0) }
            ownMarks -= given
            for teacher in holders { formerMarks[teacher, default: 0] += given }
        }
        var handed: SchoolGradebooks.Gradebook = book
        (handed.expected, handed.lacking) = (0, [:])
        for (teacher, given) in formerMarks { teachers[teacher, default: Account()].gradebooks.append((handed, pupils, given)) }
        func note(_ marks: Int, in account: inout Account) {
            account.gradebooks.append((book, pupils, marks))
            account.fewMarks += few
        }
        note(marks, in: &whole)
        if book.teachers.isEmpty { note(ownMarks, in: &nobody) }
        for teacher in book.teachers { note(ownMarks, in: &teachers[teacher, default: Account()]) }
        for teacher in book.teachers.intersection(gradebooks.teachers(of: book.subject, to: book.groupID)) {
            teachers[teacher]?.due.results += awaited.missing
            teachers[teacher]?.due.marks += fewDue.count
            undone[teacher, default: Account()].gradebooks.append((awaited, pupils, ownMarks))
            undone[teacher]?.fewMarks += fewDue
        }
    }
}

/// What teachers may still write, by the locks of closing, age and the window for period marks.
private struct OpenParts {
    private let locks: SchoolLocks
    private let spans: [UUID: SchoolGradebooks.Span]
    private let rules: AssessmentRules
    /// The study periods, by grade.
    private let periods: [Int: StudyPeriods]
    private let today: Day

    init(_ locks: SchoolLocks, _ spans: [SchoolGradebooks.Span], _ rules: AssessmentRules, _ calendar: SchoolCalendar, today: Day) {
        self.locks = locks
        self.spans = Dictionary(spans.map { ($0.record.id, $0) }) { $1 }
        self.rules = rules
        periods = Dictionary(
            uniqueKeysWithValues: Set(spans.map(\.record.name.grade)).map { ($0, StudyPeriods(calendar, grade: $0, today: today)) })
        self.today = today
    }

    var closedAt: Date? {
        let all = spans.values.compactMap { span in span.part.map { lock(span, $0) } }
        return all.allSatisfy(\.isShut) ? all.compactMap { $0.closed?.at }.max() : nil
    }

    func isOpen(_ span: SchoolGradebooks.Span) -> Bool { span.part.map { !lock(span, $0).isShut } ?? true }

    /// Returns whether teachers may edit a class's lessons of a day.
    func isOpen(_ record: ClassRecord, on day: Day) -> Bool {
        guard let span = spans[record.id], isOpen(span), let period = periods[record.name.grade]?.period(on: day),
            !lock(span, period.part).isShut
        else { return false }
        let hasAged = rules.lessonDays.map { LessonLock.hasAged(day, after: $0, today: today) } == true
        return !hasAged || locks.isOpened(record, year: period.year, period.part)
    }

    /// Returns whether a class's period marks are due and teachers may set them now.
    func awaitsResults(_ span: SchoolGradebooks.Span) -> Bool {
        guard let part = span.part, !part.isForHeads, isOpen(span), today + JournalKeeping.daysForResults >= span.days.lastDay
        else { return false }
        return lock(span, part).openUntil != nil || ResultWindow(rules, ofPeriodEnding: span.days.lastDay).isOpen(on: today)
    }

    private func lock(_ span: SchoolGradebooks.Span, _ part: ResultPart) -> PeriodLock {
        locks.lock(span.record, year: span.days.year, part.isForHeads ? .year : part)
    }
}
