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
    /// Whether anybody has passed the school's gate today: only then does it mean something that a pupil has not.
    let isGateInUse: Bool

    init(_ lesson: KeypadLesson, _ releases: Releases, _ visit: Visit, in tx: borrowing Transaction) throws {
        let day = lesson.key.day
        let all = lesson.learners.pupils
        var passed: [UUID]?
        if day == visit.today, lesson.begins <= visit.now {
            let ends = lesson.bell.map { visit.zone.date(day, $0.ends) } ?? visit.now
            passed = try tx.first(
                """
                select array(
                    select person_id from gate_passage
                    where person_id = any(\(all.map(\.id))) and school_id = \(lesson.learners.school) and day = \(day) and not ended
                        and passed_at <= \(ends))
                where (select max(day) from gate_passage where school_id = \(lesson.learners.school) and day <= \(day) and not ended) = \(day)
                """, as: [UUID].self)
        }
        isGateInUse = passed != nil
        pupils = all.filter { pupil in
            lesson.filledPlaces(of: pupil.id).isEmpty && releases.release(of: pupil.id, from: lesson.slot.subject, on: day) == nil
                && Self.seemsAway(by: lesson.notes.byPupil[pupil.id], hasPassed: passed?.contains(pupil.id))
        }
    }

    /// The gate outranks a note, but not a trip: its pupils come to school and leave from there.
    private static func seemsAway(by note: AbsenceNote?, hasPassed: Bool?) -> Bool {
        guard note?.trip == nil, let hasPassed else { return note != nil }
        return !hasPassed
    }
}
