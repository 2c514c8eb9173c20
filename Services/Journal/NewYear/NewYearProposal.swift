import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The subgroups with their pupils, teachers and lesson plans proposed for the classes of a new year (YR-2).
///
/// The proposal is computed from last year on every request, and never replaces what somebody has entered.
struct NewYearProposal: Sendable {
    /// A gradebook of the new year: a subject of a whole class or of one of its groups.
    struct Book: Sendable {
        /// Why a teacher is named.
        enum Reason: Sendable {
            /// The teacher is already assigned to this gradebook for the new year.
            case entered
            case taughtPupils
            case taughtGrade
            /// The teacher taught last year's fourth grade, and now begins with the first.
            case finishedPrimary
        }

        let group: ClassGroup
        let subject: String
        /// Whether the group has to be made.
        var isNew = false
        /// The pupils proposed for a subgroup.
        var pupils: [UUID] = []
        var teacher: (id: UUID, reason: Reason)?
        /// Last year's plan of this grade.
        var plan: UUID?

        /// The identifier of the gradebook's row in a form, derived from its group and subject.
        var row: UUID { .derived(from: group.id, "book \(subject)") }
    }

    struct NewClass: Sendable {
        let record: ClassRecord
        let pupils: [UUID]
        /// The former classes of the class's pupils.
        let sources: [ClassRecord]
        let isTaken: Bool
        /// Whether the class has a timetable for the new year, with at least half as many lessons as last year.
        let hasWeek: Bool
        /// Last year's timetable lines whose weekday and lesson number are free in the new timetable.
        let oldWeek: [TimetableLine]
    }

    let change: FollowedChange
    /// The first day in the new classes, and the first day of lessons there.
    let day: Day
    let firstDay: Day
    let hasTerms: Bool
    /// The school's classes that have pupils, sorted by name.
    let classes: [NewClass]
    /// Who may be named as a teacher, by surname.
    let staff: [PersonRecord]
    private let last: LastYear
    private let staffIDs: Set<UUID>
    private let records: [ClassRecord]
    private let groups: [UUID: ClassGroup]
    private let lines: [TimetableLine]
    private let teachers: [GroupPeople.Teacher]
    private let learners: [GroupPeople.Learner]
    private let plans: [UsedPlan]

    private struct UsedPlan: Sendable, Record {
        let year: Int
        let group: UUID
        let subject: String
        /// Nil where a gradebook follows none.
        let plan: UUID?
        let grade: Int?

        init(row: DatabaseRow) throws {
            year = try row["year"]
            group = try row["group_id"]
            subject = try row["subject"]
            plan = try row["plan_id"]
            grade = try row["grade"]
        }
    }

    /// Computes the proposal; returns nil while the change of year is not applied.
    init?(_ change: FollowedChange, in tx: borrowing Transaction) throws {
        guard let day = change.applied?.day else { return nil }
        let school = change.school
        let snapshot = try TimetableSnapshot.of(school: school, in: tx)
        let records = try Directory.classes(ofSchool: school, in: tx)
        let pupils = try Directory.pupils(ofClasses: records.map(\.id), in: tx).mapValues { $0.map(\.id) }
        let all = try Directory.groups(ofSchool: school, in: tx).compactMap { ClassGroup($0) }
        let groups = Dictionary(all.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let teachers = try GroupPeople.teachers(of: all.map(\.id), in: tx)
        let learners = try GroupPeople.learners(of: all.map(\.id), in: tx)
        let last = try LastYear(
            change, before: day, snapshot, groups: groups, teachers: teachers, learners: learners, pupils: Array(pupils.values.joined()),
            in: tx)
        let firstDay = max(day, snapshot.calendar.firstDay(ofYearWith: change.july))
        let lines = snapshot.lines.filter { ($0.until ?? firstDay) >= firstDay }
        let taken = try tx.rows("select class_id from new_class where change_id = \(change.id)", as: UUID.self)
        classes = records.compactMap { record in
            guard let own = pupils[record.id], !own.isEmpty else { return nil }
            func isOwn(_ line: TimetableLine) -> Bool { groups[line.group]?.classIDs.contains(record.id) == true }
            let old = last.week.filter(isOwn)
            let new = lines.filter(isOwn)
            return NewClass(
                record: record, pupils: own, sources: last.sources(of: own).compactMap { id in records.first { $0.id == id } },
                isTaken: taken.contains(record.id), hasWeek: !new.isEmpty && new.count * 2 >= old.count,
                oldWeek: old.filter { line in !new.contains { ($0.weekday, $0.number) == (line.weekday, line.number) } })
        }
        staff = try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles.union([.classTeacher]), in: tx)
        staffIDs = Set(staff.map(\.id))
        plans = try tx.records(
            """
            select u.year, u.group_id, u.subject, u.plan_id, p.grade from plan_use u left join lesson_plan p on p.id = u.plan_id
            where u.class_id = any(\(records.map(\.id))) and u.year in (\(change.year), \(change.year + 1))
            order by p.made_at desc, p.id, u.group_id
            """, as: UsedPlan.self)
        hasTerms = change.nextFirstDay(snapshot.calendar) != nil
        (self.change, self.day, self.firstDay, self.last, self.records) = (change, day, firstDay, last, records)
        (self.groups, self.lines) = (groups, lines)
        self.teachers = teachers.filter { ($0.until ?? firstDay) >= firstDay }
        self.learners = learners.filter { ($0.until ?? firstDay) >= firstDay }
    }

    /// Returns the proposal for the last change of year that a school has applied.
    static func latest(at school: UUID, in tx: borrowing Transaction) throws -> NewYearProposal? {
        guard let change = try FollowedChange.applied(at: school, in: tx) else { return nil }
        return try NewYearProposal(change, in: tx)
    }

    /// Returns the teachers already assigned to a group's subject for the new year.
    func entered(_ group: UUID, _ subject: String) -> [UUID] {
        teachers.filter { $0.groupID == group && $0.subject == subject }.map(\.personID)
    }

    /// The gradebooks of a class, by subject and group.
    func books(of one: NewClass) -> [Book] {
        var books = taught(in: one)
        for (book, former) in subgroups(of: one, subjects: Set(books.map(\.subject))) {
            books.removeAll { $0.row == book.row }
            var book = book
            book.teacher = first(last.teachers(of: book.subject, in: former), .taughtPupils)
            books.append(book)
        }
        return books.map { completed($0, of: one) }.sorted {
            ($0.subject, $0.group.kind == .wholeClass ? "" : $0.group.title, $0.group.id)
                < ($1.subject, $1.group.kind == .wholeClass ? "" : $1.group.title, $1.group.id)
        }
    }

    /// Returns a gradebook for each subject that a class learns.
    ///
    /// The subjects come from its new timetable, else from its last year, else from the other classes of its grade.
    private func taught(in one: NewClass) -> [Book] {
        let id = one.record.id
        var all = lines.compactMap { line in groups[line.group].map { Book(group: $0, subject: line.subject) } }
        if !one.hasWeek { all += last.teachings.map { Book(group: $0.group, subject: $0.subject) } }
        all = all.filter { $0.group.classIDs.contains(id) }
        if all.isEmpty, let whole = groups[id] {
            let others = parallel(of: one.record)
            all = last.teachings.filter { $0.group.classIDs.contains(where: others.contains) }.map {
                Book(group: whole, subject: $0.subject)
            }
        }
        var known: Set<UUID> = []
        return all.filter { known.insert($0.row).inserted }
    }

    private func parallel(of record: ClassRecord) -> [UUID] { records.filter { $0.name.grade == record.name.grade }.map(\.id) }

    /// Returns the subgroups proposed for a new class, each with the former subgroup whose pupils it takes.
    ///
    /// The class's own subgroups of last year are reused where it has some.
    private func subgroups(of one: NewClass, subjects: Set<String>) -> [(book: Book, former: UUID)] {
        let sources = one.sources.map(\.id)
        let former = groups.values.filter { $0.kind == .subgroup && $0.classIDs.contains(where: sources.contains) }
            .sorted { ($0.title, $0.id) < ($1.title, $1.id) }
        var found: [(book: Book, former: UUID)] = []
        for old in former {
            guard let subject = old.subject, subjects.isEmpty || subjects.contains(subject) else { continue }
            guard (last.members[old.id] ?? []).contains(where: one.pupils.contains) else { continue }
            let homes =
                old.classIDs.count == 1
                ? [one.record.id] : classes.filter { $0.sources.contains { old.classIDs.contains($0.id) } }.map(\.record.id)
            let own = groups.values.filter { $0.kind == .subgroup && $0.subject == subject && Set($0.classIDs) == Set(homes) }
                .sorted { ($0.title, $0.id) < ($1.title, $1.id) }
            let titles = former.filter { $0.subject == subject }.map { $0.title.lowercased() }
            let title = old.title.lowercased()
            // Without a group of its title it takes the first whose title nobody brings along, in the order of both.
            let place = Set(titles).sorted().filter { title in !own.contains { $0.title.lowercased() == title } }.firstIndex(of: title)
            let spare = own.filter { !titles.contains($0.title.lowercased()) }
            let kept = own.first { $0.title.lowercased() == title } ?? place.flatMap { spare.dropFirst($0).first }
            let group =
                kept
                ?? ClassGroup(
                    id: .derived(from: change.id, "group \(homes.map(\.text)) \(subject) \(title)"), kind: .subgroup,
                    title: old.title, subject: subject, classIDs: homes)
            let placed = learners.filter { groups[$0.groupID]?.subject == subject }.map(\.personID)
            let taken = Set(placed + found.filter { $0.book.subject == subject }.flatMap(\.book.pupils))
            let pupils = (last.members[old.id] ?? []).filter { one.pupils.contains($0) && !taken.contains($0) }
            if let index = found.firstIndex(where: { $0.book.group.id == group.id }) {
                found[index].book.pupils += pupils
            } else {
                found.append((Book(group: group, subject: subject, isNew: kept == nil, pupils: pupils), old.id))
            }
        }
        return found
    }

    private func first(_ people: [UUID], _ reason: Book.Reason) -> (id: UUID, reason: Book.Reason)? {
        people.first(where: staffIDs.contains).map { ($0, reason) }
    }

    /// Returns the gradebook with its proposed teacher and lesson plan filled in.
    ///
    /// Teachers of the primary school do not follow their pupils into the fifth grade.
    private func completed(_ book: Book, of one: NewClass) -> Book {
        var book = book
        let subject = book.subject
        let name = one.record.name
        func named(_ places: [UUID], _ reason: Book.Reason) -> (id: UUID, reason: Book.Reason)? {
            first(places.flatMap { last.teachers(of: subject, in: $0) }, reason)
        }
        let ofPupils = book.teacher ?? named(one.sources.map(\.id), .taughtPupils)
        let ofGrade = named([book.group.id, one.record.id] + parallel(of: one.record), .taughtGrade)
        let fourth = records.filter { $0.name.grade == 4 && $0.name.letter == name.letter }.map(\.id)
        if let teacher = entered(book.group.id, subject).first {
            book.teacher = (teacher, .entered)
        } else if name.grade == 1 {
            book.teacher = named(fourth, .finishedPrimary) ?? ofGrade
        } else {
            book.teacher = name.grade == 5 && book.teacher == nil ? ofGrade ?? ofPupils : ofPupils ?? ofGrade
        }
        let used = plans.filter { $0.subject == subject }
        if !used.contains(where: { $0.year > change.year && $0.group == book.group.id }) {
            let old = used.filter { $0.year == change.year && $0.grade == name.grade }
            book.plan = (old.first { $0.group == book.group.id } ?? old.first)?.plan
        }
        return book
    }
}
