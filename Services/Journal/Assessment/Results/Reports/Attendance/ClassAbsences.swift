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
            let moves: [MoveDay] = try stays.map { try MoveDay.all(at: school, days, $0, in: tx) } ?? []
            var due: DueLessons = try DueLessons(
                of: Set(pupils.values.joined()).union(moves.map(\.pupil)).sorted(), in: classes, school: school, days: first...last, in: tx)
            for move in moves where days[move.former]?.contains(move.day) == true && !strangers.contains(move.pupil) {
                let had: Int = due.numbers(of: move.pupil, in: move.former, on: move.day).count
                // A morning with an absence is counted below.
                let isCounted: Bool = noted.contains {
                    ($0.pupil, $0.classID, $0.day) == (move.pupil, move.former, move.day) && $0.count.lessons > 0
                }
                guard had > 0, !isCounted, !due.isFree(move.pupil, in: move.former, on: move.day) else { continue }
                pupils[move.former, default: []].insert(move.pupil)
                alike[move.former, default: []].append(DueLessons.Alike(pupils: [move.pupil], lessons: [move.day: had]))
            }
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
                    let all: Set<UUID> = pupils[schoolClass] ?? []
                    let away: [MoveDay] = moves.filter { $0.next == schoolClass && !$0.isInBoth && all.contains($0.pupil) }
                    let others: [UUID] = Array(all.subtracting(away.map(\.pupil)))
                    alike[schoolClass, default: []] += due.alike(among: others, in: schoolClass, stays, days: own)
                    for (pupil, his) in Dictionary(grouping: away, by: \.pupil) {
                        var lessons: [Day: Int] = due.alike(among: [pupil], in: schoolClass, stays, days: own).first?.lessons ?? [:]
                        for move in his { lessons[move.day] = nil }
                        alike[schoolClass, default: []].append(DueLessons.Alike(pupils: [pupil], lessons: lessons))
                    }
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

    /// A day that a pupil began in one class of a school, and on which an order moved him to another.
    private struct MoveDay {
        let pupil: UUID
        let day: Day
        let former: UUID
        let next: UUID
        /// Whether the new class's lessons were his too: it learns in a later shift, or both registers name him.
        let isInBoth: Bool

        /// Returns the moves from or into some classes on their counted days, where the former class's lessons were the pupil's.
        static func all(
            at school: UUID, _ days: [UUID: ClosedRange<Day>], _ stays: SchoolStays, in tx: borrowing Transaction
        ) throws -> [MoveDay] {
            let moved: [ClassStay] = stays.byPupil.values.joined().filter { stay in
                guard let eve = stay.until, let next = stays.stay(of: stay.personID, on: eve + 1) else { return false }
                return [stay, next].contains { days[$0.classID]?.contains(eve + 1) == true }
            }
            let eves: [Day] = moved.compactMap(\.until)
            let moves: [DayPlaces] = try Directory.moves(
                of: moved.map(\.personID), during: DayRange(from: eves.min(), until: eves.max().map { $0 + 1 }), in: tx
            ).filter { places in
                places.classChange?.former.schoolID == school && places.classIDs.contains { days[$0]?.contains(places.day) == true }
            }
            guard !moves.isEmpty else { return [] }
            let entries: [(UUID, Day, UUID, UUID)] = try tx.rows(
                """
                select b.person_id, b.day, lesson.id, lesson.class_id
                from unnest(\(moves.map(\.pupilID))::uuid[], \(moves.map(\.day))::date[]) as b (person_id, day)
                join lesson on lesson.id = any(array(
                    select lesson_id from attendance a where a.person_id = b.person_id and a.lesson_day = b.day and a.state <> 'present'
                    union all
                    select lesson_id from mark m where m.person_id = b.person_id and m.lesson_day = b.day and not m.ended))
                """, as: UUID.self, Day.self, UUID.self, UUID.self)
            let timetable: SchoolTimetable = try TimetableSnapshot.of(school: school, in: tx).timetable()
            return moves.compactMap { (places: DayPlaces) -> MoveDay? in
                let day: Day = places.day
                let own: [(UUID, Day, UUID, UUID)] = entries.filter { $0.0 == places.pupilID && $0.1 == day }
                let spent = DayOfPupil<LessonOutline>(places, noted: Set(own.map(\.2))) { place, _ in
                    // A lesson with an entry counts even if the timetable has changed since.
                    let planned: [UUID] = timetable.slots(of: place.classID, on: day).map { $0.key(in: place.classID, on: day).lessonID }
                    let ids: [UUID] = planned + own.filter { $0.3 == place.classID }.map(\.2)
                    return .init(
                        lessons: ids.map { LessonOutline(id: $0, subject: nil, groupID: nil) }, groups: [UUID: String](),
                        calendar: timetable.schoolDays)
                }
                guard spent.former?.isOwn == true, let (former, next) = places.classChange else { return nil }
                return MoveDay(pupil: places.pupilID, day: day, former: former.classID, next: next.classID, isInBoth: spent.isInBoth)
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
