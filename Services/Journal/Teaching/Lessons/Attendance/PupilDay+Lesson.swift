import Directory
import Events
import Foundation
import Kernel

/// What the teacher of a lesson or a meeting is told about a pupil.
extension PupilDay {
    /// Why a pupil seems absent from a lesson, in the order in which pages list the causes.
    enum Doubt: Sendable, Hashable, Comparable {
        case goneOut
        case noEntry
        case missedLesson(Int)
        case note
        case trip
    }

    /// Returns why he seems absent from a lesson in which he has no entry, at a time within it; nil if nothing suggests that.
    ///
    /// - Parameter note: the note or trip that covers the lesson.
    func doubt(during bell: SchoolTimetable.Bell, at time: TimeOfDay, note: AbsenceNote?) -> Doubt? {
        let isInLesson: Bool = sightings.records.contains { $0.kind == .lesson && bell.starts <= $0.time && $0.time <= time }
        let exit: TimeOfDay? = standingExit(at: time)
        if isInLesson, exit == nil { return nil }
        // A trip's pupils come to school and leave from there, so the gates say nothing against it.
        if note?.trip != nil { return .trip }
        if let exit, learning?.areMeetingsAtSchool != false { return exit.adding(minutes: Self.onTheWay) < bell.ends ? .goneOut : nil }
        let missed: Lesson? = missedLesson(before: bell.starts, by: time).flatMap { self.note(for: $0)?.state == .confirmed ? nil : $0 }
        if let note { return missed == nil && hasCome(despite: note, at: time) ? nil : .note }
        return hasNoEntry(dueAt: bell.starts, by: time, at: time) ? .noEntry : missed.map { .missedLesson($0.number) }
    }

    /// Returns the latest lesson with a word about him before a time, if he missed it and nothing has seen him since it began.
    func missedLesson(before starts: TimeOfDay, by time: TimeOfDay) -> Lesson? {
        guard let last = lessons.last(where: { $0.starts < starts && $0.state != nil }), last.isMissed == true else { return nil }
        return sightings.records.contains { $0.isSighting && last.starts <= $0.time && $0.time <= time } ? nil : last
    }

    /// Returns when he went out through a gate, if nothing has seen him since.
    package func standingExit(at time: TimeOfDay) -> TimeOfDay? { lastSeen(by: time).flatMap { $0.kind == .exit ? $0.time : nil } }

    /// Whether something has seen him, and he has not gone out since.
    func isSeen(at time: TimeOfDay) -> Bool { lastSeen(by: time)?.isSighting == true }

    /// Returns his latest entry during a lesson, unless he has gone out again or its time is unknown.
    func lateEntry(during bell: SchoolTimetable.Bell, at time: TimeOfDay) -> Passage? {
        guard let last = passages.last(where: { $0.time <= time }), last.isEntering, !last.isTimeUnknown else { return nil }
        return bell.starts <= last.time && last.time < bell.ends ? last : nil
    }

    /// Returns the note under which he went out: the one that covers the first lesson that was left.
    package func note(forExitAt exit: TimeOfDay) -> AbsenceNote? {
        lessons.first { exit.adding(minutes: Self.onTheWay) < $0.ends }.flatMap(note(for:))
    }

    /// Whether nothing has seen him by `last`, although the gates would have told at `time` if he had come.
    func hasNoEntry(dueAt starts: TimeOfDay, by last: TimeOfDay, at time: TimeOfDay) -> Bool {
        // The data always lag a little, so they need to reach only the day's first lesson, not the one that has just begun.
        let due: TimeOfDay = min(starts, lessons.first?.starts ?? starts)
        return isExpected && gatesWouldTell(dueAt: due, at: time) && !hasCome(by: last)
    }

    /// Whether the gate has him inside, or he himself has been seen since the first lesson that a note covers.
    private func hasCome(despite note: AbsenceNote, at time: TimeOfDay) -> Bool {
        if passages.last(where: { $0.time <= time })?.isEntering == true { return true }
        let first: Int? = lessons.firstIndex { self.note(for: $0)?.id == note.id }
        let since: TimeOfDay = first.flatMap { $0 > 0 ? lessons[$0].starts : nil } ?? .midnight
        return sightings.records.contains { $0.isSighting && $0.isFromEmptyCell != true && since <= $0.time && $0.time <= time }
    }

    private func lastSeen(by time: TimeOfDay) -> PresenceRecord? {
        sightings.records.last { $0.time <= time && ($0.isSighting || $0.kind == .exit) }
    }
}
