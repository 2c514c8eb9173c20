import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The subgroups with their pupils, teachers and lesson plans proposed for the classes of a new year (YR-2).
///
/// The proposal is computed from last year on every request, and never replaces what somebody has entered. While the
/// change of year is scheduled, the classes are taken with their coming pupils.
struct NewYearProposal: Sendable {
    /// A gradebook of the new year: a subject of a whole class or of one of its groups.
    struct Book: Sendable {
        /// Why a teacher is named.
        enum Reason: Sendable {
            /// The teacher is already appointed for the new year, or its timetable names him.
            case entered
            /// The teacher was accepted ahead of the change, and can be replaced until its day.
            case accepted
            case taughtPupils
            case taughtGrade
            /// The teacher taught last year's fourth grade, and now begins with the first.
            case finishedPrimary
            /// The teacher's pupils have gone, and he would have no gradebook otherwise.
            case wouldBeIdle
            /// The teacher of this grade would have too many lessons, and this one has room.
            case hasTime
        }

        let group: ClassGroup
        let subject: String
        /// Whether the group has to be made.
        var isNew = false
        /// Whether the class's week, entered or still to be kept, has lessons for it.
        var hasLessons = false
        /// The class's pupils who are in a subgroup already.
        var members: [UUID] = []
        /// The pupils proposed for a subgroup besides.
        var pupils: [UUID] = []
        var teacher: (id: UUID, reason: Reason)?
        /// Last year's plan of this grade.
        var plan: UUID?

        /// The identifier of the gradebook's row in a form, derived from its group and subject.
        var row: UUID { .derived(from: group.id, "book \(subject)") }

        /// Whether it is a subgroup of this class alone that has lessons and nobody to attend them.
        ///
        /// - Parameter isTaken: whether the class is accepted, so that proposed pupils do not count.
        func isEmpty(isTaken: Bool) -> Bool {
            group.kind == .subgroup && group.classIDs.count == 1 && hasLessons && members.isEmpty
                && (isTaken || pupils.isEmpty)
        }
    }

    struct NewClass: Sendable {
        let record: ClassRecord
        /// By surname.
        let pupils: [ChildRecord]
        /// The former classes of the class's pupils.
        let sources: [ClassRecord]
        let isTaken: Bool
        /// Whether the school divides the class anew, so that nobody is put into its subgroups automatically.
        let isWithoutGroups: Bool
        /// The lines that are entered for the new year.
        let newWeek: [TimetableLine]
        /// Whether the class has a timetable for the new year, with at least half as many lessons as last year.
        let hasWeek: Bool
        /// Last year's timetable lines whose weekday and lesson number are free in the new timetable.
        let oldWeek: [TimetableLine]
        /// The class whose week is offered to one that had none last year.
        let lender: ClassRecord?

        /// The lines that the class has once it keeps last year's week, if it needs to.
        var week: [TimetableLine] { hasWeek ? newWeek : newWeek + oldWeek }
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
    let staffIDs: Set<UUID>
    let timetable: SchoolTimetable
    let last: LastYear
    /// All classes of the school.
    let records: [ClassRecord]
    /// The whole classes and their groups, with those that a borrowed week needs.
    let groups: [UUID: ClassGroup]
    /// The groups that exist.
    let founded: Set<UUID>
    /// The timetable lines of the new year.
    let lines: [TimetableLine]
    /// The pupils of each subgroup in the new year.
    let members: [UUID: Set<UUID>]
    let plans: [UsedPlan]
    /// The teachers whom the new year's timetable names or who are appointed for it, by group and subject.
    private let appointed: [UUID: [String: [UUID]]]
    /// The teachers who were accepted ahead of the change, by group and subject.
    private let planned: [UUID: [String: UUID]]

    /// Whether the pupils are still in their old classes.
    var isAhead: Bool { change.applied == nil }

    struct UsedPlan: Sendable, Record {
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

    /// Computes the proposal; returns nil while the change of year is neither scheduled nor applied.
    init?(_ change: FollowedChange, in tx: borrowing Transaction) throws {
        guard let day = change.applied?.day ?? change.scheduled else { return nil }
        let school = change.school
        let snapshot = try TimetableSnapshot.of(school: school, in: tx)
        let records = try Directory.classes(ofSchool: school, in: tx)
        let pupils = try Self.pupils(of: records, change, in: tx)
        let all = try Directory.groups(ofSchool: school, in: tx).compactMap { ClassGroup($0) }
        var groups = Dictionary(all.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        let teachers = try GroupPeople.teachers(of: all.map(\.id), in: tx)
        let learners = try GroupPeople.learners(of: all.map(\.id), in: tx)
        let last = try LastYear(
            change, before: day, snapshot, groups: groups, teachers: teachers, learners: learners,
            pupils: pupils.values.joined().map(\.id), in: tx)
        let firstDay = change.firstLessons(from: day, snapshot.calendar)
        let lines = snapshot.lines.filter { ($0.until ?? firstDay) >= firstDay }
        let taken = try tx.rows(
            "select class_id, without_groups from new_class where change_id = \(change.id)", as: UUID.self, Bool.self)
        let full = FullWeek(after: change.year, before: day, snapshot)
        classes = records.compactMap { record in
            guard let own = pupils[record.id], !own.isEmpty else { return nil }
            let sources = last.sources(of: own.map(\.id)).compactMap { id in records.first { $0.id == id } }
            let new = lines.filter { groups[$0.group]?.classIDs.contains(record.id) == true }
            let old = OfferedWeek(to: record, from: sources, among: records, last, groups, change: change.id)
            let hasWeek = full.isReached(by: new, of: record.id)
            if !hasWeek { for group in old.newGroups { groups[group.id] = group } }
            return NewClass(
                record: record, pupils: own, sources: sources, isTaken: taken.contains { $0.0 == record.id },
                isWithoutGroups: taken.contains { $0 == (record.id, true) }, newWeek: new, hasWeek: hasWeek,
                oldWeek: old.lines.filter { line in
                    !new.contains { ($0.weekday, $0.number) == (line.weekday, line.number) }
                },
                lender: old.lender)
        }
        staff = try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles.union([.classTeacher]), in: tx)
        staffIDs = Set(staff.map(\.id))
        plans = try tx.records(
            """
            select u.year, u.group_id, u.subject, u.plan_id, p.grade from plan_use u left join lesson_plan p on p.id = u.plan_id
            where u.class_id = any(\(records.map(\.id))) and u.year in (\(change.year), \(change.year + 1))
            order by p.made_at desc, p.id, u.group_id
            """, as: UsedPlan.self)
        planned = try tx.rows(
            "select group_id, subject, person_id from planned_teacher where change_id = \(change.id)",
            as: UUID.self, String.self, UUID.self
        ).reduce(into: [:]) { $0[$1.0, default: [:]][$1.1] = $1.2 }
        appointed = Self.appointed(teachers, lines, from: firstDay, change)
        members = Dictionary(grouping: learners.filter { ($0.until ?? firstDay) >= firstDay }, by: \.groupID)
            .mapValues { Set($0.map(\.personID)) }
        hasTerms = change.nextFirstDay(snapshot.calendar) != nil
        timetable = snapshot.timetable()
        founded = Set(all.map(\.id))
        (self.change, self.day, self.firstDay, self.last, self.records) = (change, day, firstDay, last, records)
        (self.groups, self.lines) = (groups, lines)
    }

    /// Returns the proposal for the last change of year that a school has scheduled or applied.
    static func latest(at school: UUID, in tx: borrowing Transaction) throws -> NewYearProposal? {
        guard let change = try FollowedChange.confirmed(at: school, in: tx) else { return nil }
        return try NewYearProposal(change, in: tx)
    }

    /// Returns each class's pupils in the new year, by surname. A newcomer who is not known here yet is passed over.
    private static func pupils(
        of classes: [ClassRecord], _ change: FollowedChange, in tx: borrowing Transaction
    ) throws -> [UUID: [ChildRecord]] {
        guard change.applied == nil else { return try Directory.pupils(ofClasses: classes.map(\.id), in: tx) }
        guard let coming = try Directory.comingYear(at: change.school, in: tx) else { return [:] }
        return try Directory.childrenBySurname(coming.classOfPupil.keys.sorted(), in: tx).reduce(into: [:]) {
            found, pupil in
            if let home = coming.classID(of: pupil.id) { found[home, default: []].append(pupil) }
        }
    }

    private static func appointed(
        _ teachers: [GroupPeople.Teacher], _ lines: [TimetableLine], from first: Day, _ change: FollowedChange
    ) -> [UUID: [String: [UUID]]] {
        var found: [UUID: [String: [UUID]]] = [:]
        for line in lines { found[line.group, default: [:]][line.subject, default: []] += line.teachers }
        for one in teachers where (one.until ?? first) >= first {
            // Before its day, the change has yet to end last year's appointments.
            let goesOn = change.applied != nil || !one.isByTimetable && one.from.map { $0 >= change.july } ?? false
            if goesOn { found[one.groupID, default: [:]][one.subject, default: []].append(one.personID) }
        }
        return found.mapValues { $0.mapValues(\.withoutRepeats) }
    }

    /// Returns the teachers whom a group's subject has for the new year, and whether they can still be replaced here.
    func entered(_ group: UUID, _ subject: String) -> (teachers: [UUID], reason: Book.Reason) {
        let named: [UUID] = appointed[group]?[subject] ?? []
        guard let accepted = planned[group]?[subject], named.allSatisfy({ $0 == accepted }) else {
            return (named, .entered)
        }
        return (staffIDs.contains(accepted) ? [accepted] : [], .accepted)
    }

    /// Whether a class's proposal can be accepted: once, and again and again until the day of the change.
    func isOpen(_ one: NewClass) -> Bool { !one.isTaken || isAhead }

    /// Returns the gradebooks of each class, by subject and group.
    func books() -> [UUID: [Book]] {
        let bare: [[Book]] = classes.map { ProposedSubgroups(proposal: self, one: $0).books() }
        return Dictionary(zip(classes.map(\.record.id), ProposedTeachers(proposal: self).named(bare))) { $1 }
    }

    func parallel(of record: ClassRecord) -> [UUID] { records.filter { $0.name.grade == record.name.grade }.map(\.id) }
}
