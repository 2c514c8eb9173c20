import Foundation
import Kernel

/// Two hours change places: whoever learns at the second comes to the first, and everything about his lesson but its hour stays.
struct Swap: Sendable, Equatable {
    /// What is held at the second hour by the same pupils.
    let others: [SchoolTimetable.Meeting]
    /// Who or what would be in two places then.
    let clashes: [SchoolDay.Clash]

    /// - Parameters:
    ///   - content: what the first lesson is to be at the second hour.
    ///   - own: the first lesson itself.
    init(
        _ meeting: SchoolTimetable.Meeting, of day: SchoolDay, to number: Int, of target: SchoolDay, _ content: LessonChange.Content,
        own: Set<UUID>
    ) {
        let proposal = SchoolDay.Proposal(meeting, at: number, content)
        let others = target.clashes(of: proposal, except: own).compactMap { clash -> SchoolTimetable.Meeting? in
            if case .pupils(let other) = clash { other } else { nil }
        }
        let moved = own.union(others.flatMap(\.lessons).map(\.key.lessonID))
        self.others = others
        clashes =
            target.clashes(of: proposal, except: moved)
            + others.flatMap { day.clashes(of: .init($0, at: meeting.slot.number, $0.content), except: moved) }
    }
}

extension SchoolDay {
    /// The hours of the day at which classes have bells.
    func hours(of classes: [UUID]) -> [Int] {
        let first = classes.first
        return timetable.bells.keys.filter { number in first.map { timetable.bell(number, of: $0, on: day) != nil } ?? true }.sorted()
    }

    /// Where else on this day a lesson could be: the hours at which nobody and nothing is in its way, and those whose lessons could come
    /// here instead.
    func otherHours(
        for meeting: SchoolTimetable.Meeting
    ) -> (free: [Int], swaps: [(number: Int, others: [SchoolTimetable.Meeting])]) {
        let own = Set(meeting.lessons.map(\.key.lessonID))
        var free: [Int] = []
        var swaps: [(number: Int, others: [SchoolTimetable.Meeting])] = []
        for number in hours(of: meeting.classes) where number != meeting.slot.number {
            let swap = Swap(meeting, of: self, to: number, of: self, meeting.content, own: own)
            guard swap.clashes.isEmpty else { continue }
            if swap.others.isEmpty { free.append(number) } else { swaps.append((number, swap.others)) }
        }
        return (free, swaps)
    }
}
