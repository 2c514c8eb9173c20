import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The pupils who seem to be absent from a lesson, judging by the turnstile and the parents' notes.
/// These are hints: no absence is recorded until the teacher confirms it.
struct AwayHints: Sendable {
    /// The pupils who seem absent, in the register's order, except those with an entry in the lesson or a release.
    let pupils: [ChildRecord]
    /// Whether the gates can speak of any of the lesson's pupils: only then does it mean something that a pupil has not passed.
    let isGateInUse: Bool
    /// Whether the gates have seen every pupil who has no entry in the lesson and no release.
    let haveAllEntered: Bool
    /// Since when the gates' data are missing; nil if they are not, or reach to the lesson's end.
    let dataMissingSince: Date?

    init(_ lesson: KeypadLesson, _ releases: Releases, _ visit: Visit, in tx: borrowing Transaction) throws {
        let day = lesson.key.day
        let all = lesson.learners.pupils
        let school: UUID = lesson.learners.school
        var passed: [UUID] = []
        var gates: WatchingGates = WatchingGates()
        let ends: Date = Self.end(of: lesson, visit)
        if day == visit.today, lesson.begins <= visit.now {
            passed = try tx.rows(Self.passedQuery(all, at: school, on: day, by: ends), as: UUID.self)
            gates = try WatchingGates(of: [school], over: all.map(\.id), on: day, in: tx)
        }
        func coverage(_ pupil: UUID) -> GateCoverage? {
            guard lesson.home.days[pupil]?.isExpectedAtSchool == true else { return nil }
            return gates.coverage(of: lesson.home.classes[pupil] ?? lesson.key.classID, at: school)
        }
        dataMissingSince = all.compactMap { coverage($0.id)?.missingSince(at: visit.now, upTo: ends) }.min()
        // The data always lag a little, so they need to reach only the day's first lesson, not the one that has just begun.
        let first: TimeOfDay? = lesson.timetable.slots(of: lesson.key.classID, on: day)
            .compactMap { lesson.timetable.bell($0.number, of: lesson.key.classID, on: day)?.starts }.min()
        let due: Date = first.map { visit.zone.date(day, $0) } ?? lesson.begins
        func isWatched(_ pupil: UUID) -> Bool {
            if let data = coverage(pupil), data.completeUntil < due || data.missingSince(at: visit.now, upTo: ends) != nil { return false }
            return lesson.home.days[pupil]?.isExpectedAtSchool == true
                && gates.watch(pupil, of: lesson.home.classes[pupil] ?? lesson.key.classID, at: school)
        }
        let open: [ChildRecord] = all.filter { pupil in
            lesson.filledPlaces(of: pupil.id).isEmpty && releases.release(of: pupil.id, from: lesson.slot.subject, on: day) == nil
        }
        isGateInUse = all.contains { isWatched($0.id) }
        haveAllEntered = isGateInUse && open.allSatisfy { passed.contains($0.id) }
        pupils = open.filter { pupil in
            let hasPassed: Bool? = passed.contains(pupil.id) ? true : isWatched(pupil.id) ? false : nil
            return Self.seemsAway(by: lesson.notes.byPupil[pupil.id], hasPassed: hasPassed)
        }
    }

    static func queries(_ lesson: KeypadLesson, _ visit: Visit) -> [SQL] {
        guard lesson.key.day == visit.today, lesson.begins <= visit.now else { return [] }
        let learners: Learners = lesson.learners
        return [
            passedQuery(learners.pupils, at: learners.school, on: visit.today, by: end(of: lesson, visit)),
            WatchingGates.query(of: [learners.school], over: learners.pupils.map(\.id), on: visit.today),
        ]
    }

    private static func end(of lesson: KeypadLesson, _ visit: Visit) -> Date {
        lesson.bell.map { visit.zone.date(lesson.key.day, $0.ends) } ?? visit.now
    }

    private static func passedQuery(_ all: [ChildRecord], at school: UUID, on day: Day, by ends: Date) -> SQL {
        """
        select person_id from gate_passage
        where person_id = any(\(all.map(\.id))) and school_id = \(school) and day = \(day) and not ended and passed_at <= \(ends)
        union all
        select person_id from sighting where school_id = \(school) and day = \(day) and cancelled_at is null
        """
    }

    /// The gate outranks a note, but not a trip: its pupils come to school and leave from there.
    private static func seemsAway(by note: AbsenceNote?, hasPassed: Bool?) -> Bool {
        guard note?.trip == nil, let hasPassed else { return note != nil }
        return !hasPassed
    }
}
