import Events
import Foundation
import Kernel
import Postgres

/// How much a pupil has missed: days and lessons, each in total and through illness; late lessons apart (AB-4).
package struct AbsenceCount: Sendable, Equatable {
    package var days = 0
    package var illDays = 0
    package var lessons = 0
    package var illLessons = 0
    package var withoutReason = 0
    /// Missed lessons that have no reason yet.
    package var open = 0
    package var late = 0

    /// The number of lessons missed for a valid reason, illness included.
    var excused: Int { lessons - withoutReason - open }

    /// What the register says of one lesson.
    struct Entry: Sendable, Equatable {
        let classID: UUID
        let day: Day
        let number: Int
        let state: AttendanceState
        let reason: AbsenceReason?
    }

    package init() {}

    /// - Parameter held: the numbers of all lessons that a class had on a day.
    /// A day is missed only with every one of them (AB-3).
    init(_ entries: [Entry], held: (UUID, Day) -> Set<Int>) {
        late = entries.count { $0.state == .late }
        let missed = entries.filter { $0.state == .absent || $0.state == .excused }
        lessons = missed.count
        illLessons = missed.count { $0.reason == .illness }
        withoutReason = missed.count { $0.reason == .notValid }
        open = missed.count { $0.state == .absent && $0.reason == nil }
        for (day, entries) in Dictionary(grouping: missed, by: \.day) {
            // On the day of a move, two classes may have noted him.
            let isWhole: Bool = Dictionary(grouping: entries, by: \.classID).contains { schoolClass, own in
                let all: Set<Int> = held(schoolClass, day)
                return !all.isEmpty && all.isSubset(of: own.map(\.number))
            }
            guard isWhole else { continue }
            days += 1
            if entries.allSatisfy({ $0.reason == .illness }) { illDays += 1 }
        }
    }

    package static func + (left: AbsenceCount, right: AbsenceCount) -> AbsenceCount {
        var sum = left
        sum.days += right.days
        sum.illDays += right.illDays
        sum.lessons += right.lessons
        sum.illLessons += right.illLessons
        sum.withoutReason += right.withoutReason
        sum.open += right.open
        sum.late += right.late
        return sum
    }
}

extension AbsenceCount {
    /// The lessons of a school that pupils missed or were late for, by pupil.
    static func entries(
        of people: [UUID], school: UUID, days: ClosedRange<Day>, in transaction: borrowing Transaction
    ) throws -> [UUID: [Entry]] {
        guard !people.isEmpty else { return [:] }
        let missed = try transaction.records(
            """
            select person_id, class_id, day, number, state, reason
            from \(PupilEntries.absences(of: people, from: days.lowerBound, to: days.upperBound)) where school_id = \(school)
            """
        ) { try (person: $0["person_id", as: UUID.self], entry: Entry(row: $0)) }
        var entries: [UUID: [Entry]] = [:]
        for (person, entry) in missed { entries[person, default: []].append(entry) }
        return entries
    }
}

extension AbsenceCount.Entry: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            classID: row["class_id"], day: row["day"], number: row["number"], state: AttendanceState(rawValue: row["state"]) ?? .present,
            reason: row["reason", as: String?.self].flatMap(AbsenceReason.init))
    }
}
