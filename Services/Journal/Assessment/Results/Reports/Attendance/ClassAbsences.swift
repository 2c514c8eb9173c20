import Directory
import Foundation
import Kernel
import Postgres

/// The absences in the lessons of some classes in a period (AB-3, AB-4).
///
/// Each absence counts once, in the class that ``AbsenceClass`` names. A class therefore has the same figures alone and
/// beside others, and classes add up to the school. A pupil who has moved stands in each of his classes.
struct ClassAbsences: Sendable {
    /// The pupils of each class: those who were in it during the period, and anybody else who has an absence in it.
    let pupils: [UUID: [UUID]]
    /// The absences by class, pupil and day; a day without absence or lateness has no entry.
    private let missed: [UUID: [UUID: [Day: AbsenceCount]]]
    /// The lessons that each class's pupils should have attended; empty unless `countingDue` was set.
    private let due: [UUID: [DueLessons.Alike]]
    /// The totals of the lessons in `due`, by class and pupil.
    private let dueInAll: [UUID: [UUID: Int]]

    /// Reads the absences of a report's classes, as far back as its reader may look.
    ///
    /// - Parameter days: the days to count, by class.
    init(_ scope: ReportScope, _ days: [UUID: CountedDays], countingDue: Bool = false, in tx: borrowing Transaction) throws {
        let enrolled: [UUID: [UUID]] = days.reduce(into: [:]) { found, counted in
            found[counted.key] = scope.stays.stays(in: counted.key).filter { $0.meets(counted.value.term) }.map(\.personID)
        }
        let lessons: [UUID: ClosedRange<Day>] = days.compactMapValues { counted in
            counted.lessons.flatMap { days in
                let first: Day = scope.timetable.calendar.notBeforeHorizon(days.lowerBound)
                return first <= days.upperBound ? first...days.upperBound : nil
            }
        }
        try self.init(
            school: scope.school.id, lessons, enrolled: enrolled, without: scope.strangers,
            dueBy: countingDue ? scope.stays : nil, in: tx)
    }

    /// Reads the absences of some classes of a school.
    ///
    /// - Parameters:
    ///   - days: the days whose lessons count, by class.
    ///   - enrolled: the pupils who are listed even without an absence, by class.
    ///   - strangers: the pupils who are not counted, because their class of that year is not known.
    ///   - stays: the pupils' stays, for a caller that needs the lessons which they should have attended.
    init(
        school: UUID, _ days: [UUID: ClosedRange<Day>], enrolled: [UUID: [UUID]] = [:], without strangers: Set<UUID> = [],
        dueBy stays: SchoolStays? = nil, in tx: borrowing Transaction
    ) throws {
        var pupils: [UUID: Set<UUID>] = enrolled.mapValues { Set($0) }
        var missed: [UUID: [UUID: [Day: AbsenceCount]]] = [:]
        var alike: [UUID: [DueLessons.Alike]] = [:]
        if let first = days.values.map(\.lowerBound).min(), let last = days.values.map(\.upperBound).max() {
            let classes: [UUID] = days.keys.sorted()
            let noted: [NotedDay] = try NotedDay.all(in: classes, days: first...last, in: tx)
                .filter { days[$0.classID]?.contains($0.day) == true && !strangers.contains($0.pupil) }
            for one in noted { pupils[one.classID, default: []].insert(one.pupil) }
            var due: DueLessons = try DueLessons(
                of: Set(pupils.values.joined()).sorted(), in: classes, school: school, days: first...last, in: tx)
            for one in noted {
                var count: AbsenceCount = one.count
                if count.lessons > 0,
                    due.isWholeDay(of: one.pupil, in: one.classID, on: one.day, missed: count.lessons, isMissed: one.isMissed)
                {
                    count.days = 1
                    count.illDays = count.illLessons == count.lessons ? 1 : 0
                }
                missed[one.classID, default: [:]][one.pupil, default: [:]][one.day] = count
                // A lesson that he missed is his, also when a move or his own period at home was dated back over it.
                if let stays, count.lessons > 0,
                    stays.stay(of: one.pupil, on: one.day)?.classID != one.classID || due.isFree(one.pupil, in: one.classID, on: one.day)
                {
                    // On the day of a move he had the former class's other lessons too.
                    let eve: ClassStay? = stays.stay(of: one.pupil, on: one.day - 1)
                    let isMoveDay: Bool = eve?.classID == one.classID && eve?.until == one.day - 1
                    let had: Int = max(count.lessons, isMoveDay ? due.numbers(of: one.pupil, in: one.classID, on: one.day).count : 0)
                    alike[one.classID, default: []].append(DueLessons.Alike(pupils: [one.pupil], lessons: [one.day: had]))
                }
            }
            if let stays {
                for (schoolClass, own) in days {
                    alike[schoolClass, default: []] += due.alike(among: Array(pupils[schoolClass] ?? []), in: schoolClass, stays, days: own)
                }
            }
        }
        self.pupils = pupils.filter { !$0.value.isEmpty }.mapValues { $0.sorted() }
        self.missed = missed
        due = alike
        dueInAll = alike.mapValues { all in
            all.reduce(into: [:]) { found, alike in
                let count: Int = alike.lessons.values.reduce(0, +)
                for pupil in alike.pupils { found[pupil, default: 0] += count }
            }
        }
    }

    /// What a class's register says of a pupil's day.
    private struct NotedDay: Record {
        let classID: UUID
        let pupil: UUID
        let day: Day
        /// A bit for the number of each missed lesson.
        let numbers: Int
        /// Without whole days.
        private(set) var count: AbsenceCount = AbsenceCount()

        init(row: DatabaseRow) throws {
            classID = try row["class_id"]
            pupil = try row["person_id"]
            day = try row["day"]
            numbers = try row["numbers"]
            count.lessons = try row["lessons"]
            count.illLessons = try row["ill"]
            count.withoutReason = try row["without_reason"]
            count.open = try row["open"]
            count.late = try row["late"]
        }

        func isMissed(_ number: Int) -> Bool { (numbers >> number) & 1 == 1 }

        /// Returns the days on which anybody missed lessons of these classes or was late, as ``AbsenceCount`` counts them.
        /// In a subject that a pupil takes apart, his own lessons count in place of the class's (HM-8).
        static func all(in classes: [UUID], days: ClosedRange<Day>, in tx: borrowing Transaction) throws -> [NotedDay] {
            let lessons: SQL = """
                select id, class_id, group_id, day, number, subject from lesson
                where day between \(days.lowerBound) and \(days.upperBound)
                """
            // What several classes have together stands in the journal of the first, which may not be asked for.
            return try tx.records(
                """
                with shared as materialized (
                    select id, class_ids from study_group
                    where kind <> 'wholeClass' and class_ids && \(classes)::uuid[] and cardinality(class_ids) > 1),
                    apart as materialized (select * from own_subject where class_id = any(\(classes)::uuid[]))
                select class_id, person_id, day, coalesce(bit_or(1 << number) filter (where state <> 'late'), 0) as numbers,
                    count(*) filter (where state <> 'late') as lessons,
                    count(*) filter (where state <> 'late' and reason = 'illness') as ill,
                    count(*) filter (where state <> 'late' and reason = 'notValid') as without_reason,
                    count(*) filter (where state = 'absent' and reason is null) as open,
                    count(*) filter (where state = 'late') as late
                from (
                    select apart.class_id, apart.person_id, day, number, state, reason from apart
                    cross join lateral (
                        \(lessons) and class_id = apart.group_id and day between apart.from_on and apart.until_on offset 0) lesson
                    cross join lateral (
                        select state, reason from attendance
                        where lesson_id = lesson.id and person_id = apart.person_id and state <> 'present' offset 0) attendance
                    union all
                    select \(AbsenceClass.expression(among: "shared.class_ids")) as class_id, person_id, day, number, state, reason
                    from (
                        select own.* from unnest(\(classes)::uuid[]) as journal (id)
                        cross join lateral (\(lessons) and class_id = journal.id offset 0) own
                        union all
                        select other.* from shared
                        cross join lateral (\(lessons) and group_id = shared.id and class_id <> all(\(classes)::uuid[]) offset 0) other
                    ) lesson
                    cross join lateral (
                        select person_id, state, reason from attendance where lesson_id = lesson.id and state <> 'present' offset 0
                    ) attendance
                    left join shared on shared.id = lesson.group_id
                    where not exists (
                        select from apart where apart.person_id = attendance.person_id and apart.subject = lesson.subject
                            and lesson.day between apart.from_on and apart.until_on)
                    offset 0) entry
                where class_id = any(\(classes)::uuid[]) group by class_id, person_id, day
                """, as: NotedDay.self)
        }
    }

    /// Returns what a pupil missed in some of the classes, by day.
    func days(of pupil: UUID, in classes: [UUID]) -> [Day: AbsenceCount] {
        classes.reduce(into: [:]) { $0.merge(missed[$1]?[pupil] ?? [:], uniquingKeysWith: +) }
    }

    func count(of pupil: UUID, in schoolClass: UUID) -> AbsenceCount {
        missed[schoolClass]?[pupil]?.values.reduce(AbsenceCount(), +) ?? AbsenceCount()
    }

    func count(ofClasses classes: [UUID]) -> AbsenceCount {
        classes.compactMap { missed[$0] }.flatMap(\.values).flatMap(\.values).reduce(AbsenceCount(), +)
    }

    func tally(of pupil: UUID, in schoolClass: UUID) -> AttendanceTally {
        AttendanceTally(missed: count(of: pupil, in: schoolClass), due: dueInAll[schoolClass]?[pupil] ?? 0)
    }

    func tally(ofClass schoolClass: UUID) -> AttendanceTally {
        AttendanceTally(missed: count(ofClasses: [schoolClass]), due: dueInAll[schoolClass]?.values.reduce(0, +) ?? 0)
    }

    /// Returns the classes' combined tally for each day on which they had lessons or absences.
    func byDay(ofClasses classes: [UUID]) -> [Day: AttendanceTally] {
        var tallies: [Day: AttendanceTally] = [:]
        for alike in classes.flatMap({ due[$0] ?? [] }) {
            for (day, count) in alike.lessons { tallies[day, default: AttendanceTally()].due += count * alike.pupils.count }
        }
        for days in classes.compactMap({ missed[$0] }).flatMap(\.values) {
            for (day, count) in days { tallies[day] = (tallies[day] ?? AttendanceTally()) + AttendanceTally(missed: count) }
        }
        return tallies
    }
}

extension AbsenceCount {
    /// Returns what each pupil missed in one class's lessons; those who missed nothing and were never late are left out.
    package static func byPupil(
        in record: ClassRecord, days: ClosedRange<Day>, in tx: borrowing Transaction
    ) throws -> [UUID: AbsenceCount] {
        let absences: ClassAbsences = try ClassAbsences(school: record.schoolID, [record.id: days], in: tx)
        return (absences.pupils[record.id] ?? []).reduce(into: [:]) { $0[$1] = absences.count(of: $1, in: record.id) }
    }
}
