import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The weekly hours at which a child is already busy with lessons, programmes, clubs and courses (DO-4).
struct BusyHours: Sendable {
    private struct Hour: Sendable {
        /// The study group that meets at this hour; nil for a lesson of the class.
        let group: UUID?
        let weekday: Int
        let starts: TimeOfDay
        let ends: TimeOfDay
        let what: String
        /// Whether the child's contract with the group still holds.
        var isOfContract = false
    }

    private let hours: [Hour]

    /// How many days ahead are examined: two weeks, because some lessons are held every other week.
    private static let days = 14

    static func of(_ child: UUID, for viewer: Viewer, on today: Day, in transaction: borrowing Transaction) throws -> BusyHours {
        var hours = try transaction.records(
            """
            select t.group_id, t.weekday, t.starts_at, t.ends_at, p.title, exists (
                select from study_contract c
                where c.group_id = g.id and c.person_id = \(child) and \(StudyContract.holdsUntil) >= \(today)) as is_of_contract
            from programme_time t join programme_group g on g.id = t.group_id join programme p on p.id = g.programme_id
            where g.ends_on >= \(today) and exists (
                select from study_group_member m
                where m.group_id = g.id and m.person_id = \(child) and (m.until_on is null or m.until_on >= \(today)))
            order by t.weekday, t.starts_at
            """
        ) { row in
            try Hour(
                group: row["group_id", as: UUID.self], weekday: row["weekday"], starts: row["starts_at"], ends: row["ends_at"],
                what: row["title"], isOfContract: row["is_of_contract"])
        }
        if let pupil = try Directory.child(child, in: transaction), let schoolClass = pupil.classID, !pupil.hasLeft {
            let timetable = try SchoolTimetable.of(school: pupil.schoolID, only: schoolClass, in: transaction)
            let own = try OwnGroups.of([child], in: transaction)
            for day in (0..<days).map({ today + $0 }) {
                let slots = own.own(timetable.slots(of: schoolClass, on: day), of: child, in: schoolClass, on: day, by: timetable)
                // What is otherwise on one day says nothing of the others.
                for slot in slots where slot.change == nil {
                    guard let bell = timetable.bell(slot.number, of: schoolClass, on: day) else { continue }
                    hours.append(Hour(group: nil, weekday: day.weekday, starts: bell.starts, ends: bell.ends, what: slot.subject))
                }
            }
        }
        if try Directory.decide(viewer, .seeDiary, about: .child(child), on: today, in: transaction) == .allowed {
            let clubs = try OwnClubs.of(child, from: today, to: today + days, in: transaction)
            for meeting in (0..<days).flatMap({ clubs.meetings(on: today + $0) }) where meeting.source != .programme {
                let time = meeting.time
                hours.append(
                    Hour(group: meeting.group.id, weekday: time.weekday, starts: time.starts, ends: time.ends, what: meeting.group.title))
            }
        }
        return BusyHours(hours: hours)
    }

    /// Whether the child is enrolled in a programme's group by a contract that holds.
    func isEnrolled(in group: UUID) -> Bool { hours.contains { $0.group == group && $0.isOfContract } }

    /// Returns a message naming what overlaps with the group's times, like `История (пятница)`; nil if nothing does.
    func clash(with group: ProgrammeGroup, _ visit: Visit) -> String? {
        var met: [String] = []
        for hour in hours where hour.group != group.id {
            let isMet = group.times.contains { $0.weekday == hour.weekday && $0.starts < hour.ends && hour.starts < $0.ends }
            let words = "\(hour.what) (\(visit.format.weekday(number: hour.weekday)))"
            if isMet, !met.contains(words) { met.append(words) }
        }
        return met.isEmpty ? nil : visit.tr("At that time there is already: %@", met.joined(separator: ", "))
    }
}
