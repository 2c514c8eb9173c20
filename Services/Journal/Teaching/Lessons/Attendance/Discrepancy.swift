import Directory
import Events
import Foundation
import Kernel

/// A contradiction between the gate, the register and the parents' notes in a pupil's day (BY-08).
/// A pupil has at most one at a time: the one that can be resolved first.
package struct Discrepancy: Sendable, Equatable {
    package let kind: DiscrepancyKind
    /// The numbers of the lessons concerned; empty when the pupil did not come at all.
    package let lessons: [Int]
    /// When the pupil entered or left the school.
    package var passedAt: TimeOfDay?
}

extension PupilDay {
    /// A discrepancy with the lessons that it concerns.
    private struct Finding {
        let found: Discrepancy
        let lessons: [PupilDay.Lesson]

        init(_ kind: DiscrepancyKind, _ lessons: [PupilDay.Lesson], passedAt: TimeOfDay? = nil) {
            self.found = Discrepancy(kind: kind, lessons: Set(lessons.map(\.number)).sorted(), passedAt: passedAt)
            self.lessons = lessons
        }

        /// He has not come at all, whichever lessons hold an «н».
        init(notCome lessons: [PupilDay.Lesson]) {
            self.found = Discrepancy(kind: .absentWithoutReason, lessons: [])
            self.lessons = lessons
        }
    }

    /// How long one may be on the way between the gate and a lesson, in minutes.
    static let onTheWay: Int = 10
    /// How long before a trip its pupils may go out, and after it come in, in minutes.
    private static let aroundTrip = 15

    /// Returns the pupil's discrepancy at a time of day, or nil. A pupil who is not expected at school has none.
    ///
    /// | Gate | Register, parents | Kind |
    /// |---|---|---|
    /// | inside during a lesson | absent from it, no confirmed note for that part of the day | `markedAbsent` |
    /// | went out, lessons are left | nobody has released him, no trip is on | `leftEarly` |
    /// | nobody came in with his card | nothing has seen him, a lesson without a note has begun | `absentWithoutReason`, no lessons |
    /// | not inside, or no gate | absent, no reason | `absentWithoutReason` |
    package func discrepancy(at time: TimeOfDay) -> Discrepancy? { finding(at: time)?.found }

    /// Returns the lessons that his discrepancy at a time concerns, in time order. On the day of a move its numbers do not identify them.
    package func lessonsConcerned(at time: TimeOfDay) -> [Lesson] { finding(at: time)?.lessons ?? [] }

    private func finding(at time: TimeOfDay) -> Finding? {
        guard isExpected else { return nil }
        let passages = passages.filter { $0.time <= time }
        let begun = lessons.filter { $0.starts <= time }
        let denied: [Lesson] = deniedLessons(at: time)
        if !denied.isEmpty { return Finding(.markedAbsent, denied, passedAt: passages.first(where: \.isEntering)?.knownTime) }
        if let last = passages.last, !last.isEntering {
            let trip: TripPlace.Hours? = trips.last { $0.takeIn(last.time, margin: Self.aroundTrip) }
            // Who has left with a trip is expected only when it is back.
            if trip?.takeIn(time, margin: Self.aroundTrip) == true { return nil }
            let out: TimeOfDay = max(last.time, trip?.returns ?? last.time)
            if let end = otherBells.map(\.ends).max(), end <= out.adding(minutes: Self.onTheWay) { return nil }
            let left = lessons.filter { out.adding(minutes: Self.onTheWay) < $0.ends }
            // He was seen later: he came back with somebody else.
            if isSeen(at: time), sightings.records.contains(where: { $0.isSighting && out <= $0.time && $0.time <= time }) { return nil }
            let open = left.filter { $0.isMissed != false && !isExplained($0) }
            return open.isEmpty ? nil : Finding(.leftEarly, open, passedAt: last.knownTime)
        }
        let open = begun.filter { $0.isMissed == true && !isExplained($0) }
        if passages.isEmpty, hasNotCome(to: begun, isMarked: !open.isEmpty, at: time) { return Finding(notCome: open) }
        return open.isEmpty ? nil : Finding(.absentWithoutReason, open)
    }

    /// Whether the gates show that he has not come, and neither a note nor a teacher has said why.
    ///
    /// - Parameter isMarked: whether he has an «н», after which he is given no time to be on his way.
    private func hasNotCome(to begun: [Lesson], isMarked: Bool, at time: TimeOfDay) -> Bool {
        guard isGateInUse, seenAt == nil, !hasCome(by: time), !begun.contains(where: { $0.hasMark || note(for: $0)?.trip != nil }) else {
            return false
        }
        if let usualStart {
            let hasTripBegun: Bool = trips.contains { ($0.leaves ?? .midnight) <= time }
            if hasTripBegun || isExcusedFromUnlistedLesson(at: usualStart) || isExcusedFromUnlistedLesson(at: time) { return false }
        }
        let owed: [Lesson] = begun.filter { note(for: $0) == nil }
        guard let due = owed.first?.starts ?? usualStart, !owed.contains(where: isExplained) else { return false }
        return gatesWouldTell(dueAt: isMarked ? due : due.adding(minutes: Self.onTheWay), at: time)
    }

    /// Returns the lessons so far from which he is marked absent, though the gate has him inside.
    private func deniedLessons(at time: TimeOfDay) -> [Lesson] {
        let known: [Passage] = passages.filter { $0.time <= time }
        // Who is at an olympiad in the school's own hall is absent for a good reason.
        return lessons.filter { $0.starts <= time && $0.isMissed == true && $0.reason != .valid && isInside(during: $0, known) }
            .filter { !isLetOff($0) }
            .filter { gateDataMissingSince(at: time) == nil || arePassagesComplete(until: $0.starts) }
    }

    /// Whether the passages show that an alert was false when it was sent. What the pupil did afterwards does not make it false.
    ///
    /// - Parameter lessonIDs: the lessons of the alert; nil if only their numbers are known.
    func refutes(_ told: Discrepancy, lessonIDs: [UUID]?, toldAt time: TimeOfDay) -> Bool {
        let earlier: [Passage] = passages.filter { $0.time < time || $0.time == time && !$0.isEntering }
        switch told.kind {
        case .absentWithoutReason: return told.lessons.isEmpty && !earlier.isEmpty
        case .leftEarly: return earlier.last?.isEntering == true
        case .markedAbsent:
            let named: [Lesson] = lessons.filter { lesson in
                guard let ids = lessonIDs, let id = lesson.key?.lessonID else { return told.lessons.contains(lesson.number) }
                return ids.contains(id)
            }
            return !named.isEmpty && !named.contains { isInside(during: $0, earlier) }
        }
    }

    /// Whether the gate says that he was at school from soon after a lesson's beginning to its end.
    private func isInside(during lesson: Lesson, _ passages: [Passage]) -> Bool {
        let begins = lesson.starts.adding(minutes: Self.onTheWay)
        guard passages.last(where: { $0.time <= begins })?.isEntering == true else { return false }
        return !passages.contains { !$0.isEntering && begins < $0.time && $0.time.adding(minutes: Self.onTheWay) < lesson.ends }
    }
}
