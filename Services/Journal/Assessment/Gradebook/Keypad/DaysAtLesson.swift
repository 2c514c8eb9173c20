import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The days of a lesson's pupils, as they are now or were at the lesson's end. Only today's lessons that have begun have them.
struct DaysAtLesson: Sendable {
    private let days: [UUID: PupilDay]
    private let bell: SchoolTimetable.Bell
    private let time: TimeOfDay
    /// Since when the gates' data are missing; nil if they are not, or reach to the lesson's end.
    let dataMissingSince: Date?

    init(_ key: LessonKey, _ learners: Learners, _ visit: Visit, in tx: borrowing Transaction) throws {
        let days: [UUID: PupilDay] = try Self.source(key, learners, visit)?.read(in: tx) ?? [:]
        self.init(days, at: learners.timetable.bell(key.number, of: key.classID, on: key.day), on: key.day, visit)
    }

    init(_ days: [UUID: PupilDay], at rung: SchoolTimetable.Bell?, on day: Day, _ visit: Visit) {
        let now: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        let night: TimeOfDay = .midnight.adding(minutes: 24 * 60)
        bell = rung ?? SchoolTimetable.Bell(starts: now, ends: night)
        time = min(now, bell.ends.adding(minutes: -1))
        self.days = days
        let ends: Date = visit.zone.date(day, bell.ends)
        dataMissingSince = days.values.filter(\.isExpected).compactMap { $0.coverage?.missingSince(at: visit.now, upTo: ends) }.min()
    }

    static func queries(_ key: LessonKey, _ learners: Learners, _ visit: Visit) -> [SQL] { source(key, learners, visit)?.queries ?? [] }

    private static func source(_ key: LessonKey, _ learners: Learners, _ visit: Visit) -> PupilDays? {
        guard key.day == visit.today, RollCall.hasBegun(key, learners.timetable, visit) else { return nil }
        return PupilDays(of: learners.pupils, learners.snapshot, on: key.day, visit.zone)
    }

    /// Returns those of some named pupils who are in the lesson's list and have not gone out. No word about several brings one back.
    static func notGoneOut(_ named: [UUID], _ key: LessonKey, _ learners: Learners, _ visit: Visit, in tx: borrowing Transaction) throws
        -> [UUID]
    {
        let listed: [UUID] = learners.pupils.map(\.id).filter(Set(named).contains)
        guard !listed.isEmpty else { return [] }
        let days: DaysAtLesson = try DaysAtLesson(key, learners, visit, in: tx)
        return listed.filter { days.exit(of: $0) == nil }
    }

    var areWatched: Bool { days.values.contains { $0.isExpected && $0.isGateInUse } }

    func isSeen(_ pupil: UUID) -> Bool { days[pupil]?.isSeen(at: time) == true }

    func exit(of pupil: UUID) -> TimeOfDay? { days[pupil]?.standingExit(at: time) }

    /// Returns the time of that exit, if it is known.
    func timeOfExit(of pupil: UUID) -> TimeOfDay? { exit(of: pupil).flatMap { days[pupil]?.known($0) } }

    func lateEntry(of pupil: UUID) -> TimeOfDay? { days[pupil]?.lateEntry(during: bell, at: time)?.time }

    /// Returns why a pupil seems absent. Until «Все были», what is written of his classmates in this lesson does not count.
    func doubt(about pupil: UUID, note: AbsenceNote?, areAllPresent: Bool) -> PupilDay.Doubt? {
        guard let day = days[pupil] else { return note.map { $0.trip == nil ? .note : .trip } }
        return (areAllPresent ? day : day.readingEmptyCells(before: bell.starts)).doubt(during: bell, at: time, note: note)
    }

    /// Returns the absence to record: with the reason from the parents' note (AB-2), «б» after an earlier «б», and otherwise «н».
    func absence(of pupil: UUID, note: AbsenceNote?) -> CellEntry {
        let day: PupilDay? = days[pupil]?.readingEmptyCells(before: bell.starts)
        let missed: PupilDay.Lesson? = day?.missedLesson(before: bell.starts, by: time)
        let isIll: Bool = missed.map { $0.reason == .illness && day?.note(for: $0) == nil } == true
        let reason: AbsenceReason? = note?.registerReason ?? (isIll ? .illness : nil)
        return CellEntry.empty.attending(reason.map(RegisterSign.state) ?? .absent, reason)
    }

    /// Returns a cell with a lateness in place of its absence, with the minutes that the gate shows.
    func lateness(of pupil: UUID, in cell: CellEntry) -> CellEntry {
        let minutes: Int? = lateEntry(of: pupil).map { $0.minutes - bell.starts.minutes }.flatMap { (1...90).contains($0) ? $0 : nil }
        return CellEntry(mark: cell.mark, comment: cell.comment, attendance: .late, lateMinutes: minutes, owed: cell.owed)
    }
}
