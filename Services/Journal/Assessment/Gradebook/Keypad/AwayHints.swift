import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The pupils who seem to be absent from a lesson, judging by the turnstile, the parents' notes and the day's earlier lessons.
/// These are hints: no absence is recorded until the teacher confirms it.
struct AwayHints: Sendable {
    /// Why a pupil seems absent, in the order in which pages list the causes.
    enum Cause: Sendable, Hashable, Comparable {
        case noEntry
        case missedLesson(Int)
        case note
        case trip
    }

    struct Hint: Sendable {
        let pupil: ChildRecord
        let cause: Cause
        /// What the button writes into his cell.
        let sign: String
    }

    /// In the register's order. A pupil with an entry in the lesson or a release has none, and after «Все были» nobody has.
    let all: [Hint]
    /// The pupils whose parents' note covers the lesson, but who have come to school and missed no lesson.
    let cameDespiteNote: Set<UUID>
    /// Whether the gates are in use, and have seen every pupil who has no entry in the lesson and no release.
    let haveAllEntered: Bool
    /// Since when the gates' data are missing; nil if they are not, or reach to the lesson's end.
    let dataMissingSince: Date?

    /// - Parameter open: the lesson's pupils about whom nothing is recorded.
    init(
        _ key: LessonKey, _ learners: Learners, open: [ChildRecord], _ notes: NotesOfLesson, _ home: LessonAtHome, _ visit: Visit,
        in tx: borrowing Transaction
    ) throws {
        let day: Day = key.day
        let pupils: [ChildRecord] = learners.pupils
        let school: UUID = learners.school
        let timetable: SchoolTimetable = learners.timetable
        var passed: [UUID] = []
        var gates: WatchingGates = WatchingGates()
        let ends: Date = Self.end(of: key, learners, visit)
        if Self.hasBegunToday(key, learners, visit) {
            passed = try tx.rows(Self.passedQuery(pupils, at: school, on: day, by: ends), as: UUID.self)
            gates = try WatchingGates(of: [school], over: pupils.map(\.id), on: day, in: tx)
        }
        let missed: [UUID: EarlierAbsence] = try Self.earlierAbsences(key, learners, visit, in: tx)
        func coverage(_ pupil: UUID) -> GateCoverage? {
            guard home.days[pupil]?.isExpectedAtSchool == true else { return nil }
            return gates.coverage(of: home.classes[pupil] ?? key.classID, at: school)
        }
        dataMissingSince = pupils.compactMap { coverage($0.id)?.missingSince(at: visit.now, upTo: ends) }.min()
        // The data always lag a little, so they need to reach only the day's first lesson, not the one that has just begun.
        let first: TimeOfDay? = timetable.slots(of: key.classID, on: day)
            .compactMap { timetable.bell($0.number, of: key.classID, on: day)?.starts }.min()
        let due: Date = visit.zone.date(day, first ?? timetable.bell(key.number, of: key.classID, on: day)?.starts ?? .midnight)
        func isWatched(_ pupil: UUID) -> Bool {
            if let data = coverage(pupil), data.completeUntil < due || data.missingSince(at: visit.now, upTo: ends) != nil { return false }
            return home.days[pupil]?.isExpectedAtSchool == true && gates.watch(pupil, of: home.classes[pupil] ?? key.classID, at: school)
        }
        func cause(_ pupil: UUID) -> Cause? {
            let note: AbsenceNote? = notes.byPupil[pupil]
            // The gate outranks a note, but not a trip: its pupils come to school and leave from there.
            if note?.trip != nil { return .trip }
            if note != nil { return passed.contains(pupil) && missed[pupil] == nil ? nil : .note }
            if !passed.contains(pupil), isWatched(pupil) { return .noEntry }
            return missed[pupil].map { .missedLesson($0.number) }
        }
        cameDespiteNote = Set(notes.byPupil.keys.filter { cause($0) == nil })
        haveAllEntered = !open.isEmpty && pupils.contains { isWatched($0.id) } && open.allSatisfy { passed.contains($0.id) }
        all = open.compactMap { pupil -> Hint? in
            guard let cause = cause(pupil.id) else { return nil }
            return Hint(pupil: pupil, cause: cause, sign: Self.entry(notes.byPupil[pupil.id], missed[pupil.id]).text)
        }
    }

    /// Returns the absence to record: with the reason from the parents' note (AB-2), «б» after an earlier «б», and otherwise «н».
    static func entry(_ note: AbsenceNote?, _ earlier: EarlierAbsence?) -> CellEntry {
        let reason: AbsenceReason? = note?.registerReason ?? (earlier?.isIll == true ? .illness : nil)
        return CellEntry.empty.attending(reason.map(RegisterSign.state) ?? .absent, reason)
    }

    static func earlierAbsences(
        _ key: LessonKey, _ learners: Learners, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [UUID: EarlierAbsence] {
        guard hasBegunToday(key, learners, visit) else { return [:] }
        return try EarlierAbsence.of(learners, before: key, by: end(of: key, learners, visit), visit.zone, in: tx)
    }

    static func queries(_ key: LessonKey, _ learners: Learners, _ visit: Visit) -> [SQL] {
        guard hasBegunToday(key, learners, visit) else { return [] }
        let ends: Date = end(of: key, learners, visit)
        return [
            passedQuery(learners.pupils, at: learners.school, on: key.day, by: ends),
            WatchingGates.query(of: [learners.school], over: learners.pupils.map(\.id), on: key.day),
            EarlierAbsence.query(learners, before: key, by: ends, visit.zone),
        ]
    }

    /// Only today's lessons that have begun get hints from the gates and from earlier lessons.
    private static func hasBegunToday(_ key: LessonKey, _ learners: Learners, _ visit: Visit) -> Bool {
        key.day == visit.today && RollCall.hasBegun(key, learners.timetable, visit)
    }

    private static func end(of key: LessonKey, _ learners: Learners, _ visit: Visit) -> Date {
        learners.timetable.bell(key.number, of: key.classID, on: key.day).map { visit.zone.date(key.day, $0.ends) } ?? visit.now
    }

    private static func passedQuery(_ all: [ChildRecord], at school: UUID, on day: Day, by ends: Date) -> SQL {
        """
        select person_id from gate_passage
        where person_id = any(\(all.map(\.id))) and school_id = \(school) and day = \(day) and not ended and passed_at <= \(ends)
        union all
        select person_id from sighting where school_id = \(school) and day = \(day) and cancelled_at is null
        """
    }
}
