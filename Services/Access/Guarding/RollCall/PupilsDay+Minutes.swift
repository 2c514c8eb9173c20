import Foundation
import Kernel

extension PupilsDay {
    /// How many minutes before the first lesson and after the last one somebody counts as being in the building.
    static let minutesAroundLessons: Int = 15

    /// Returns the minutes of the day in which the timetable places the pupil at school. A break goes with the lesson after it.
    ///
    /// - Parameter marks: whether a teacher has marked him absent, by the lesson's number. A lesson without a mark takes that of
    ///   the lesson before it, because teachers often mark a lesson at its end.
    func minutesAtSchool(marks: [Int: Bool] = [:]) -> [Range<Int>] {
        let ordered: [Lesson] = lessons.sorted { $0.starts < $1.starts }
        var spans: [Range<Int>] = []
        for (place, lesson) in ordered.enumerated() {
            let before: Lesson? = place > 0 ? ordered[place - 1] : nil
            let isAbsent: Bool = marks[lesson.number] ?? before.flatMap { marks[$0.number] } ?? false
            guard !isAbsent, !isExcused(from: lesson) else { continue }
            let from: Int = min(before?.ends.minutes ?? lesson.starts.minutes - Self.minutesAroundLessons, lesson.starts.minutes)
            let until: Int = max(from, lesson.ends.minutes + (place == ordered.count - 1 ? Self.minutesAroundLessons : 0))
            if let last = spans.last, from <= last.upperBound {
                spans[spans.count - 1] = last.lowerBound..<max(last.upperBound, until)
            } else {
                spans.append(from..<until)
            }
        }
        spans = Self.joined(spans + minutesInGroups(after: spans))
        for trip in trips { spans = Self.without(trip.leaves?.minutes ?? .min, trip.returns?.minutes ?? .max, in: spans) }
        return spans
    }

    /// Returns the minutes of his groups until he is released. A short wait after his lessons goes with the group.
    private func minutesInGroups(after lessons: [Range<Int>]) -> [Range<Int>] {
        meetings.compactMap { meeting in
            guard !isExcused(from: meeting) else { return nil }
            let begins: Int = meeting.starts.minutes - Self.minutesAroundLessons
            let waits: Int? = lessons.map(\.upperBound).last { $0 <= begins && begins - $0 <= Self.minutesBeforeLessons }
            let from: Int = waits ?? begins
            let until: Int = min(meeting.ends.minutes + Self.minutesAroundLessons, afternoon.release(from: meeting)?.minutes ?? .max)
            return from < until ? from..<until : nil
        }
    }

    /// Returns the spans in order, with those that touch made one.
    private static func joined(_ spans: [Range<Int>]) -> [Range<Int>] {
        spans.sorted { $0.lowerBound < $1.lowerBound }.reduce(into: []) { all, span in
            guard let last = all.last, span.lowerBound <= last.upperBound else { return all.append(span) }
            all[all.count - 1] = last.lowerBound..<max(last.upperBound, span.upperBound)
        }
    }

    /// Returns the spans without the minutes from `first` up to `end`.
    private static func without(_ first: Int, _ end: Int, in spans: [Range<Int>]) -> [Range<Int>] {
        guard first < end else { return spans }
        return spans.flatMap { [$0.clamped(to: Int.min..<first), $0.clamped(to: end..<Int.max)] }.filter { !$0.isEmpty }
    }
}
