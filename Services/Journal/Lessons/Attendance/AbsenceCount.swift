import Events
import Foundation
import Kernel
import Postgres

/// How much a pupil has missed: days and lessons, each in total and through illness; late lessons apart (AB-4).
struct AbsenceCount: Sendable, Equatable {
    var days = 0
    var illDays = 0
    var lessons = 0
    var illLessons = 0
    var withoutReason = 0
    /// Missed lessons that have no reason yet.
    var open = 0
    var late = 0

    /// What the register says of one lesson.
    struct Entry: Sendable, Equatable {
        let classID: UUID
        let day: Day
        let number: Int
        let state: AttendanceState
        let reason: AbsenceReason?
    }

    init() {}

    /// - Parameter held: the numbers of all lessons that a class had on a day. A day is missed only with every one of them (AB-3).
    init(_ entries: [Entry], held: (UUID, Day) -> Set<Int>) {
        late = entries.count { $0.state == .late }
        let missed = entries.filter { $0.state == .absent || $0.state == .excused }
        lessons = missed.count
        illLessons = missed.count { $0.reason == .illness }
        withoutReason = missed.count { $0.reason == .notValid }
        open = missed.count { $0.state == .absent && $0.reason == nil }
        for (day, entries) in Dictionary(grouping: missed, by: \.day) {
            let all = held(entries[0].classID, day)
            guard !all.isEmpty, all.isSubset(of: entries.map(\.number)) else { continue }
            days += 1
            if entries.allSatisfy({ $0.reason == .illness }) { illDays += 1 }
        }
    }

    /// The counts of several pupils between two days, by pupil.
    ///
    /// - Parameter lastDays: of those whose absences count until an earlier day.
    static func of(
        _ people: [UUID], _ schoolClass: UUID, from: Day, to: Day, lastDays: [UUID: Day] = [:], _ timetable: SchoolTimetable,
        in transaction: borrowing Transaction
    ) throws -> [UUID: AbsenceCount] {
        var entries: [UUID: [Entry]] = [:]
        let missed = try transaction.records(
            "select person_id, class_id, day, number, state, reason from \(PupilEntries.absences(of: people, from: from, to: to))"
        ) { try (person: $0["person_id", as: UUID.self], entry: Entry(row: $0)) }
        for (person, entry) in missed where entry.day <= lastDays[person] ?? to { entries[person, default: []].append(entry) }
        // Only the days on which somebody was away need their lessons.
        let days = entries.values.joined().filter { $0.classID == schoolClass && $0.state != .late }.map(\.day)
        guard let first = days.min(), let last = days.max() else { return entries.mapValues { AbsenceCount($0) { _, _ in [] } } }
        let written = Dictionary(grouping: try WrittenLesson.of(schoolClass, from: first, to: last, in: transaction).values, by: \.day)
        let groups = try OwnGroups.of(people, in: transaction)
        var held: [Day: [SchoolTimetable.Slot]] = [:]
        var found: [UUID: AbsenceCount] = [:]
        for (person, entries) in entries {
            found[person] = AbsenceCount(entries) { classID, day in
                // What another class had before he came is not known here: there only lessons are counted.
                guard classID == schoolClass else { return [] }
                let slots = held[day] ?? timetable.slots(of: schoolClass, on: day, written: written[day] ?? [])
                held[day] = slots
                return Set(groups.own(slots, of: person, in: schoolClass, on: day, by: timetable).map(\.number))
            }
        }
        return found
    }
}

extension AbsenceCount.Entry: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            classID: row["class_id"], day: row["day"], number: row["number"], state: AttendanceState(rawValue: row["state"]) ?? .present,
            reason: row["reason", as: String?.self].flatMap(AbsenceReason.init))
    }
}
