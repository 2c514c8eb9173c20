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

    init(_ lesson: KeypadLesson, _ releases: Releases, _ visit: Visit, in tx: borrowing Transaction) throws {
        let day = lesson.key.day
        let all = lesson.learners.pupils
        let school: UUID = lesson.learners.school
        var passed: [UUID] = []
        var gates: WatchingGates = WatchingGates()
        if day == visit.today, lesson.begins <= visit.now {
            let ends = lesson.bell.map { visit.zone.date(day, $0.ends) } ?? visit.now
            passed = try tx.rows(
                """
                select person_id from gate_passage
                where person_id = any(\(all.map(\.id))) and school_id = \(school) and day = \(day) and not ended and passed_at <= \(ends)
                """, as: UUID.self)
            gates = try WatchingGates(of: [school], over: all.map(\.id), on: day, in: tx)
        }
        func isWatched(_ pupil: UUID) -> Bool {
            lesson.home.days[pupil]?.isExpectedAtSchool == true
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

    /// The gate outranks a note, but not a trip: its pupils come to school and leave from there.
    private static func seemsAway(by note: AbsenceNote?, hasPassed: Bool?) -> Bool {
        guard note?.trip == nil, let hasPassed else { return note != nil }
        return !hasPassed
    }
}
