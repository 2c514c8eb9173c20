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
            let entries = try AbsenceCount.entries(of: everybody, school: stays.school, days: first...last, in: transaction)
            var due = try DueLessons(of: everybody, stays, days: first...last, in: transaction)
            for (schoolClass, own) in pupils {
                guard let lessons = days[schoolClass]?.lessons else { continue }
                for pupil in own {
                    // What a teacher wrote about him before the school named his last day does not count.
                    let lastDay = stays.byPupil[pupil]?.last { $0.schoolID == stays.school }?.until ?? lessons.upperBound
                    let counted = (entries[pupil] ?? []).filter { lessons.contains($0.day) && $0.day <= lastDay }
                    missed[pupil] = Dictionary(grouping: counted, by: \.day).mapValues { ofDay in
                        AbsenceCount(ofDay) { _, day in due.numbers(of: pupil, on: day) }
                    }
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
