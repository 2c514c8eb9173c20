import Foundation
import Kernel

/// The lessons of one gradebook in a period, divided among those who held them.
///
/// A lesson belongs to the teachers whom the timetable or a substitution names for it, and else to those who were
/// appointed on its day.
struct LessonShares: Sendable {
    /// One lesson of the timetable on all days that have it alike.
    struct Planned: Sendable {
        let number: Int
        let teachers: [UUID]
        let days: [Day]
    }

    /// The number of timetabled lessons through today, by teacher.
    private(set) var scheduled: [UUID: Int] = [:]
    /// The number of recorded lessons, by teacher.
    private(set) var held: [UUID: Int] = [:]

    /// More than a day has lessons, so that a day and a number fit into one integer.
    static let hours: Int = 100

    /// - Parameter recorded: the recorded lessons, each as its days since 1970 times ``hours``, plus its number.
    init(_ planned: [Planned], recorded: [Int], appointed: [GroupPeople.Teacher], today: Day) {
        func teachers(on day: Day) -> Set<UUID> {
            let present: [GroupPeople.Teacher] = appointed.filter { $0.isThere(on: day) }
            // What was imported for days before anybody's appointment is the first teacher's.
            let first: GroupPeople.Teacher? = appointed.min { ($0.from ?? day) < ($1.from ?? day) }
            return Set((present.isEmpty ? first.map { [$0] } ?? [] : present).map(\.personID))
        }
        var rest: Set<Int> = Set(recorded)
        for lesson in planned {
            for day in lesson.days where day <= today {
                let isHeld: Bool = rest.remove(day.daysSince1970 * Self.hours + lesson.number) != nil
                for teacher in lesson.teachers.isEmpty ? Array(teachers(on: day)) : lesson.teachers {
                    scheduled[teacher, default: 0] += 1
                    if isHeld { held[teacher, default: 0] += 1 }
                }
            }
        }
        for hour in rest {
            for teacher in teachers(on: today + (hour / Self.hours - today.daysSince1970)) { held[teacher, default: 0] += 1 }
        }
    }
}
