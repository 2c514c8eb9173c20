import Directory
import Foundation
import Kernel
import Postgres

/// The absences of the pupils of some classes in a period (AB-3, AB-4).
///
/// A pupil counts once, with all that he missed at this school: in the class where he is at the period's end, or where
/// he was last.
struct ClassAbsences: Sendable {
    /// The pupils counted in each class.
    let pupils: [UUID: [UUID]]
    /// The absences by pupil and day; a day without absence or lateness has no entry.
    let missed: [UUID: [Day: AbsenceCount]]
    /// The lessons that each class's pupils should have attended; empty unless `countingDue` was set.
    private let due: [UUID: [DueLessons.Alike]]
    /// Each pupil's total of the lessons in `due`.
    private let dueInAll: [UUID: Int]

    /// - Parameter days: the days to count, by class.
    init(_ stays: SchoolStays, _ days: [UUID: CountedDays], countingDue: Bool = false, in transaction: borrowing Transaction) throws {
        let pupils = Self.pupils(stays, days)
        var missed: [UUID: [Day: AbsenceCount]] = [:]
        var counts: [UUID: [DueLessons.Alike]] = [:]
        let spans = days.values.compactMap(\.lessons)
        if let first = spans.map(\.lowerBound).min(), let last = spans.map(\.upperBound).max() {
            let everybody = Set(pupils.values.joined()).sorted()
            var due = try DueLessons(of: everybody, stays, days: first...last, in: transaction)
            let noted: [UUID: [NotedDay]] = try Self.noted(
                of: everybody, school: stays.school, journals: due.journals, days: first...last, in: transaction)
            for (schoolClass, own) in pupils {
                guard let lessons = days[schoolClass]?.lessons else { continue }
                for pupil in own {
                    // What a teacher wrote about him before the school named his last day does not count.
                    let lastDay = stays.byPupil[pupil]?.last { $0.schoolID == stays.school }?.until ?? lessons.upperBound
                    var byDay: [Day: AbsenceCount] = [:]
                    for one in noted[pupil] ?? [] where lessons.contains(one.day) && one.day <= lastDay {
                        var count: AbsenceCount = one.count
                        if count.lessons > 0, due.isWholeDay(of: pupil, on: one.day, isMissed: one.isMissed) {
                            count.days = 1
                            count.illDays = count.illLessons == count.lessons ? 1 : 0
                        }
                        byDay[one.day] = count
                    }
                    missed[pupil] = byDay
                }
                if countingDue { counts[schoolClass] = due.alike(among: own, days: lessons) }
            }
        }
        self.pupils = pupils
        self.missed = missed
        due = counts
        dueInAll = counts.values.joined().reduce(into: [:]) { found, alike in
            let count = alike.lessons.values.reduce(0, +)
            for pupil in alike.pupils { found[pupil] = count }
        }
    }

    /// What the register says of a pupil's day.
    private struct NotedDay {
        let day: Day
        /// A bit for the number of each missed lesson.
        let numbers: Int
        /// Without whole days.
        let count: AbsenceCount

        func isMissed(_ number: Int) -> Bool { (numbers >> number) & 1 == 1 }
    }

    /// Returns the days on which pupils missed lessons of a school or were late, as ``AbsenceCount`` counts them.
    ///
    /// - Parameter journals: the classes that have nearly all of these lessons.
    private static func noted(
        of pupils: [UUID], school: UUID, journals: [UUID], days: ClosedRange<Day>, in transaction: borrowing Transaction
    ) throws -> [UUID: [NotedDay]] {
        guard !pupils.isEmpty else { return [:] }
        // A school has too many absences to look up the lesson of each. No plan makes a full join by a nested loop.
        let rows: [(pupil: UUID, noted: NotedDay)] = try transaction.records(
            """
            select person_id, day, coalesce(bit_or(1 << number) filter (where state <> 'late'), 0) as numbers,
                count(*) filter (where state <> 'late') as lessons,
                count(*) filter (where state <> 'late' and reason = 'illness') as ill,
                count(*) filter (where state <> 'late' and reason = 'notValid') as without_reason,
                count(*) filter (where state = 'absent' and reason is null) as open,
                count(*) filter (where state = 'late') as late
            from (
                select person_id, lesson_day as day, state, reason, coalesce(known.number, (
                    select number from lesson where id = noted.lesson_id and school_id = \(school))) as number
                from (
                    select person_id, lesson_id, lesson_day, state, reason from attendance
                    where person_id = any(\(pupils)) and lesson_day between \(days.lowerBound) and \(days.upperBound)
                        and state <> 'present') noted
                full join (
                    select id, number from lesson
                    where class_id = any(\(journals)) and day between \(days.lowerBound) and \(days.upperBound)
                ) known on known.id = noted.lesson_id offset 0) entry
            where person_id is not null and number <> \(ClubLessons.number) group by person_id, day
            """
        ) { row in
            var count = AbsenceCount()
            count.lessons = try row["lessons"]
            count.illLessons = try row["ill"]
            count.withoutReason = try row["without_reason"]
            count.open = try row["open"]
            count.late = try row["late"]
            return try (row["person_id"], NotedDay(day: row["day"], numbers: row["numbers"], count: count))
        }
        var found: [UUID: [NotedDay]] = [:]
        for (pupil, noted) in rows { found[pupil, default: []].append(noted) }
        return found
    }

    private static func pupils(_ stays: SchoolStays, _ days: [UUID: CountedDays]) -> [UUID: [UUID]] {
        var pupils: [UUID: [UUID]] = [:]
        for (pupil, own) in stays.byPupil {
            let here = own.filter { $0.schoolID == stays.school }
            // Of two classes with periods of different length, the later has him.
            let home = here.last { stay in days[stay.classID].map { counted in here.last { $0.meets(counted.term) } == stay } ?? false }
            if let home { pupils[home.classID, default: []].append(pupil) }
        }
        return pupils
    }

    func count(of pupil: UUID) -> AbsenceCount { missed[pupil]?.values.reduce(AbsenceCount(), +) ?? AbsenceCount() }

    func count(ofClasses classes: [UUID]) -> AbsenceCount {
        classes.flatMap { pupils[$0] ?? [] }.reduce(AbsenceCount()) { $0 + count(of: $1) }
    }

    func tally(of pupil: UUID) -> AttendanceTally { AttendanceTally(missed: count(of: pupil), due: dueInAll[pupil] ?? 0) }

    /// Returns the classes' combined tally for each day on which they had lessons or absences.
    func byDay(ofClasses classes: [UUID]) -> [Day: AttendanceTally] {
        var tallies: [Day: AttendanceTally] = [:]
        for alike in classes.flatMap({ due[$0] ?? [] }) {
            for (day, count) in alike.lessons { tallies[day, default: AttendanceTally()].due += count * alike.pupils.count }
        }
        for pupil in classes.flatMap({ pupils[$0] ?? [] }) {
            for (day, count) in missed[pupil] ?? [:] { tallies[day] = (tallies[day] ?? AttendanceTally()) + AttendanceTally(missed: count) }
        }
        return tallies
    }
}
