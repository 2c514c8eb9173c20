import Foundation
import Kernel

/// The effect of swapping a lesson with the same pupils' lessons at another hour. Only their hours change.
struct Swap: Sendable, Equatable {
    /// The lessons that the same pupils have at the target hour.
    let others: [SchoolTimetable.Meeting]
    /// The clashes of teachers, rooms or pupils that the swap would cause.
    let clashes: [SchoolDay.Clash]

    /// Computes the swap of `meeting` to lesson `number` of the day `target`.
    ///
    /// - Parameters:
    ///   - content: the lesson's subject, teachers and rooms at the new hour.
    ///   - own: the IDs of the lesson itself, which is no clash.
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
        return timetable.numbers.filter { number in first.map { timetable.bell(number, of: $0, on: day) != nil } ?? true }
    }

    /// Returns the day's other hours that a lesson could move to without a clash: free ones, and ones to swap with.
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
