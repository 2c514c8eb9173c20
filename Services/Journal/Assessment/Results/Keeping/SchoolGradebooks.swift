import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's gradebooks of a period, each with its responsible teachers and the progress of its period marks.
///
/// The head's first page, the page of periods and `KeepingReport` all take their counts from it.
struct SchoolGradebooks: Sendable {
    enum Progress: String, Sendable {
        case complete, partial, empty
        /// No period marks are expected: the first grade, a subject without marks, or a half-year that is not over.
        case unmarked
        /// The gradebook has no mark at all, although another class has marks in the subject.
        case blank

        var isAwaited: Bool { self != .unmarked }

        func words(_ visit: Visit) -> String {
            switch self {
            case .complete: visit.tr("period marks are set")
            case .partial: visit.tr("not set for everybody")
            case .empty: visit.tr("none set yet")
            case .unmarked: visit.tr("no marks for this period")
            case .blank: visit.tr("not a single mark yet")
            }
        }
    }

    /// A class with the period and the pupils for which its gradebooks are counted.
    struct Span: Sendable {
        let record: ClassRecord
        /// The part of the year whose marks are expected; nil if the class's own period ends after the school's.
        let part: ResultPart?
        let days: StudyPeriods.Period
        /// The class's pupils on the period's last day, or today while it lasts.
        let pupils: [UUID]

        /// Returns each class's span in a school's period; a class with its own periods gets the one ending in it.
        static func all(
            _ classes: [ClassRecord], in period: StudyPeriods.Period, _ calendar: SchoolCalendar, today: Day, in tx: borrowing Transaction
        ) throws -> [Span] {
            let stays = Dictionary(grouping: try Directory.stays(inClasses: classes.map(\.id), in: tx), by: \.classID)
            return classes.map { record in
                let own = StudyPeriods(calendar, grade: record.name.grade, today: today).all.last {
                    $0.year == period.year && $0.isYear == period.isYear && period.starts <= $0.lastDay && $0.lastDay <= period.ends
                }
                let days = own ?? period
                let pupils = (stays[record.id] ?? []).filter { $0.includes(days.countingDay(today: today)) }.map(\.personID)
                return Span(record: record, part: own?.part, days: days, pupils: pupils)
            }
        }
    }

    /// What one class or group learns in one subject.
    struct Gradebook: Sendable {
        let classes: [ClassRecord]
        /// Nil for a whole class.
        let part: SchoolTimetable.Part?
        let subject: String
        /// The teachers responsible for the gradebook's marks; empty if nobody teaches it.
        var teachers: Set<UUID>
        /// How many lines the gradebook has in the timetable.
        let lessons: Int
        /// The pupils who get marks in it, by class.
        var learners: [UUID: Set<UUID>] = [:]
        /// How many of `learners` should get a period mark.
        var expected = 0
        /// The pupils who have no period mark yet, by class.
        var lacking: [UUID: Set<UUID>] = [:]
        var hasMarks = true
        var isBlank = false
        /// Whether `part` is a course in which pupils of the class take a subject of their own curricula.
        var isCourse: Bool = false

        /// The identifier of the group, or of the class if it learns as a whole.
        var groupID: UUID { part?.id ?? classes[0].id }
        var missing: Int { lacking.values.reduce(0) { $0 + $1.count } }
        var progress: Progress { Self.progress(of: [self]) }
        var title: String { "\(Learners.title(classes.count == 1 ? classes[0].name : nil, part: part?.title)) \(subject)" }
        var address: String { TeacherAddress.gradebook(classes[0].id, subject, nil, nil, group: part?.id) }

        static func progress(of gradebooks: [Gradebook]) -> Progress {
            let (expected, missing) = gradebooks.reduce((0, 0)) { ($0.0 + $1.expected, $0.1 + $1.missing) }
            guard expected > 0 else { return .unmarked }
            if missing < expected { return missing == 0 ? .complete : .partial }
            return gradebooks.contains(where: \.isBlank) ? .blank : .empty
        }
    }

    let period: StudyPeriods.Period
    let classes: [ClassRecord]
    /// The span of each class, by the class's identifier.
    let spans: [UUID: Span]
    /// All gradebooks, sorted by class, subject and group.
    let all: [Gradebook]
    /// By class and subject, the pupils who lack a period mark and are in none of the subject's subgroups.
    let unplaced: [UUID: [String: Set<UUID>]]
    let subjects: SubjectSettings
    private let today: Day
    /// Today's teachers, who may write in the gradebook, by group and then by subject.
    private let appointed: [UUID: [String: Set<UUID>]]

    /// Reads the gradebooks of `classes` for the current period.
    init(_ timetable: SchoolTimetable, _ classes: [ClassRecord], today: Day, in tx: borrowing Transaction) throws {
        let period = StudyPeriods(timetable.calendar, grade: nil, today: today).period(on: today)
        try self.init(timetable, Span.all(classes, in: period, timetable.calendar, today: today, in: tx), in: period, today: today, in: tx)
    }

    init(_ timetable: SchoolTimetable, _ spans: [Span], in period: StudyPeriods.Period, today: Day, in tx: borrowing Transaction) throws {
        let questions = spans.compactMap { span in
            span.part.map {
                MissingResults.Question(
                    plan: ClassPlan(span.record, timetable, today: today), pupils: span.pupils, part: $0, days: span.days)
            }
        }
        let results = try MissingResults.of(questions, today: today, in: tx)
        let classes = spans.map(\.record)
        let parts = Set(classes.flatMap { timetable.partIDs(of: $0.id) }).sorted()
        let members = Dictionary(grouping: try GroupPeople.learners(of: parts, in: tx), by: \.groupID)
        let courses: [UUID] = Set(classes.flatMap { timetable.ownCourseIDs(of: $0.id) }).sorted()
        let subjects: SubjectSettings = try SubjectSettings.of(school: timetable.school, in: tx)
        let appointed = try Directory.teachers(of: classes.map(\.id) + parts + courses, on: today, in: tx).mapValues { teachers in
            Dictionary(grouping: teachers, by: \.subject).mapValues { Set($0.map(\.personID)) }
        }
        var books = Self.taught(timetable, classes, in: period, on: period.countingDay(today: today))
        for span in spans where span.record.name.grade != 1 {
            let own: OwnResults = OwnResults(of: span.pupils, in: span.record.id, span.days, timetable, today: today)
            Self.count(span, results[span.record.id], members, own, subjects, on: span.days.countingDay(today: today), into: &books)
            books += Self.ofCourses(span, results[span.record.id], own, subjects, timetable)
        }
        let markedSubjects = Set(results.values.flatMap { Set($0.lacking.keys).subtracting($0.blank) })
        func order(_ one: Gradebook) -> (ClassName, String, String) { (one.classes[0].name, one.subject, one.part?.title ?? "") }
        all = books.map { book in
            var settled = book
            settled.isBlank = !book.hasMarks && markedSubjects.contains(book.subject)
            // What a teacher who has gone left undone is for whoever teaches there now.
            let now = appointed[book.groupID]?[book.subject] ?? []
            if !book.teachers.isDisjoint(with: now) {
                settled.teachers.formIntersection(now)
            } else if book.missing > 0 || book.teachers.isEmpty {
                settled.teachers = now
            }
            return settled
        }.sorted { order($0) < order($1) }
        unplaced = results.mapValues(\.unplaced)
        self.period = period
        self.subjects = subjects
        self.classes = classes
        self.spans = Dictionary(spans.map { ($0.record.id, $0) }) { $1 }
        self.today = today
        self.appointed = appointed
    }

    /// Gives each pupil of a class one gradebook in each subject: that of his group, else that of the class.
    private static func count(
        _ span: Span, _ results: MissingResults?, _ members: [UUID: [GroupPeople.Learner]], _ curricula: OwnResults,
        _ subjects: SubjectSettings, on day: Day, into books: inout [Gradebook]
    ) {
        let id = span.record.id
        let own = Dictionary(grouping: books.indices.filter { books[$0].classes.contains(span.record) }) { books[$0].subject }
        for subject in Set(own.keys).union(results?.lacking.keys.map(\.self) ?? []) {
            let lacking = results?.lacking[subject]
            let kind: SubjectKind = subjects.kind(of: subject, grade: span.record.name.grade, year: span.days.year)
            guard kind.awaitsResult else { continue }
            var rest = Set(span.pupils).subtracting(curricula.apart(in: subject))
            func order(_ index: Int) -> (Int, String) { (books[index].part?.isWhole == false ? 0 : 1, books[index].part?.title ?? "") }
            for index in (own[subject] ?? []).sorted(by: { order($0) < order($1) }) {
                var learners = rest
                if let part = books[index].part, !part.isWhole {
                    // The group that a pupil has got only later answers for the result that he still lacks.
                    let late: Set<UUID> = results?.groupless[subject] ?? []
                    let stays: [GroupPeople.Learner] = (members[part.id] ?? []).filter {
                        $0.isThere(on: day) || late.contains($0.personID) && day <= ($0.until ?? day)
                    }
                    learners.formIntersection(stays.map(\.personID))
                }
                rest.subtract(learners)
                if kind.hasAverage { books[index].learners[id] = learners }
                guard let lacking else { continue }
                books[index].expected += learners.count
                books[index].lacking[id] = learners.intersection(lacking)
                if results?.blank.contains(subject) == true { books[index].hasMarks = false }
            }
            // The timetable has the subject no more, or these pupils are in none of its groups.
            guard let unplaced = lacking?.intersection(rest), !unplaced.isEmpty else { continue }
            books.append(
                Gradebook(
                    classes: [span.record], part: nil, subject: subject, teachers: [], lessons: 0, learners: [id: unplaced],
                    expected: unplaced.count, lacking: [id: unplaced]))
        }
    }

    /// Returns a gradebook for each course from which pupils of a class await results (HM-8).
    private static func ofCourses(
        _ span: Span, _ results: MissingResults?, _ own: OwnResults, _ subjects: SubjectSettings, _ timetable: SchoolTimetable
    ) -> [Gradebook] {
        let id: UUID = span.record.id
        return timetable.ownCourses(of: id, in: span.days).compactMap { part, subject in
            let kind: SubjectKind = subjects.kind(of: subject, grade: span.record.name.grade, year: span.days.year)
            guard kind.awaitsResult, let pupils = own.courses[part.id]?.awaited, !pupils.isEmpty else { return nil }
            let lacking: Set<UUID>? = results?.lacking[subject]
            return Gradebook(
                classes: [span.record], part: part, subject: subject, teachers: [], lessons: 0,
                learners: kind.hasAverage ? [id: pupils] : [:], expected: lacking == nil ? 0 : pupils.count,
                lacking: [id: pupils.intersection(lacking ?? [])], isCourse: true)
        }
    }

    /// Returns the gradebooks that have lessons in a period.
    ///
    /// One that has ended by `day` is left out if another continues its subject for the same class.
    private static func taught(_ timetable: SchoolTimetable, _ classes: [ClassRecord], in period: StudyPeriods.Period, on day: Day)
        -> [Gradebook]
    {
        let lines = timetable.lines(inYearWith: day).filter { line in
            (line.from.map { $0 <= period.ends } ?? true) && (line.until.map { $0 >= period.firstDay } ?? true)
        }
        return Dictionary(grouping: lines, by: \.subject).flatMap { subject, lines -> [Gradebook] in
            let holding = lines.filter { $0.holds(on: day) }
            let served = Set(holding.flatMap { timetable.classes(of: $0.group) })
            let others = lines.filter { served.isDisjoint(with: timetable.classes(of: $0.group)) }
            return Dictionary(grouping: holding + others, by: \.group).compactMap { group, lines in
                let homes = timetable.classes(of: group).compactMap { id in classes.first { $0.id == id } }
                guard !homes.isEmpty else { return nil }
                return Gradebook(
                    classes: homes, part: timetable.part(group), subject: subject, teachers: Set(lines.flatMap(\.teachers)),
                    lessons: lines.count)
            }
        }
    }

    /// Who teaches a subject to a class or group today.
    func teachers(of subject: String, to group: UUID) -> Set<UUID> { appointed[group]?[subject] ?? [] }

    /// Everybody who answers for one of the gradebooks.
    var teacherIDs: Set<UUID> { Set(all.flatMap(\.teachers)) }

    /// Returns the address of a gradebook, opened on the period's lessons.
    func lessons(of gradebook: Gradebook) -> String {
        TeacherAddress.gradebook(
            gradebook.classes[0].id, gradebook.subject, period.countingDay(today: today), nil, group: gradebook.part?.id)
    }

    /// Returns the address at which a gradebook's period marks are set, or that of its lessons if none are expected.
    func results(of gradebook: Gradebook) -> String {
        guard let span = spans[gradebook.classes[0].id], let part = span.part else { return gradebook.address }
        return SubjectResultsPage.address(
            span.record.id, group: gradebook.part?.id, sheet: gradebook.isCourse ? span.record.id : nil, gradebook.subject,
            span.days.year, part)
    }

    /// Returns a summary such as «2 четверть: оценки выставлены в 283 журналах из 348»; nil if no marks are expected.
    func summary(of gradebooks: [Gradebook], _ visit: Visit) -> String? {
        let awaited = gradebooks.count { $0.progress.isAwaited }
        guard awaited > 0 else { return nil }
        let done = visit.trn(gradebooks.count { $0.progress == .complete }, "in %d gradebook", "in %d gradebooks")
        return visit.tr("%@: marks are set %@ of %@", period.title(visit), done, awaited)
    }
}
