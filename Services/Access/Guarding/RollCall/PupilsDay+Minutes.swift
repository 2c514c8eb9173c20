import Directory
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
        return withoutTrips(Self.joined(spans + minutesInGroups(after: spans)))
    }

    /// Returns the minutes in which lessons that no timetable lists may place the pupil at school, until somebody picks him up (BS-3).
    ///
    /// A note for a part of the day takes out the hours that its form showed. If it showed none, he is expected all day.
    func minutesAtSchool(within hours: Range<TimeOfDay>, notes: [ExcusedHours.Note] = []) -> [Range<Int>] {
        guard !notes.contains(where: { $0.first == nil && $0.last == nil }) else { return [] }
        var spans: [Range<Int>] = [max(0, hours.lowerBound.minutes - Self.minutesAroundLessons)..<hours.upperBound.minutes]
        for note in notes {
            guard let missed = MissedHours(firstLesson: note.first, from: note.from, lastLesson: note.last, until: note.until) else {
                continue
            }
            spans = Self.without(missed.from?.minutes ?? .min, missed.until?.minutes ?? .max, in: spans)
        }
        // A group of the morning releases a pupil of the second shift to his lessons.
        if let pickup = afternoon.pickups.values.filter({ hours.lowerBound < $0 }).min() {
            spans = Self.without(pickup.minutes, .max, in: spans)
        }
        return withoutTrips(spans)
    }

    private func withoutTrips(_ spans: [Range<Int>]) -> [Range<Int>] {
        trips.reduce(spans) { Self.without($1.leaves?.minutes ?? .min, $1.returns?.minutes ?? .max, in: $0) }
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
