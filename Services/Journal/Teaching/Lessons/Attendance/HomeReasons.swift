import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Gives a valid reason to each plain «н» on a day that a period at home explains, and takes it back with the period (HM-2, HM-10).
///
/// The reason stands in the register, so that every page, report and event says the same. `home_reason` notes the version of the absence
/// that got it; whatever a teacher or a note writes later has a higher version, and is never taken back here.
enum HomeReasons {
    /// An absence with the class in which it counts.
    private struct Absence: Record {
        let id: UUID
        let school: UUID
        let classID: UUID
        let pupil: UUID
        let day: Day

        static let columns: SQL = """
            attendance.id, lesson.school_id, \(AbsenceClass.expression()) as class_id, attendance.person_id, lesson.day
            """

        init(row: DatabaseRow) throws {
            id = try row["id"]
            school = try row["school_id"]
            classID = try row["class_id"]
            pupil = try row["person_id"]
            day = try row["day"]
        }

        func isExplained(by days: SchoolDays) -> Bool { days.learningDay(day, of: classID, pupil: pupil).explainsAbsence }

        /// A reason once given lasts as long as its period, even if the pupil's curriculum is dated back over it.
        func keepsReason(by days: SchoolDays) -> Bool {
            isExplained(by: days) || days.learningDay(day, of: classID, pupil: pupil).hasOwnLessons
        }
    }

    /// The condition that the row `attendance` has its reason from a period at home.
    static let isGiven: SQL = """
        exists (select from home_reason given where given.attendance_id = attendance.id and given.version = attendance.version)
        """

    private static let isPlain: SQL = "state = 'absent' and reason is null"

    /// Adds the reason to absences that this transaction has just written and not yet published, and returns them as they now stand.
    static func explain(_ written: [NotedAttendance], in transaction: borrowing Transaction) throws -> [NotedAttendance] {
        let plain: [UUID] = written.filter { $0.state == .absent && $0.reason == nil }.map(\.id)
        guard !plain.isEmpty else { return written }
        let absences: [Absence] = try transaction.records(
            "select \(Absence.columns) from attendance join lesson on lesson.id = lesson_id where attendance.id = any(\(plain))",
            as: Absence.self)
        var explained: [UUID: NotedAttendance] = [:]
        for (school, own) in Dictionary(grouping: absences, by: \.school) {
            let days: SchoolDays = try SchoolTimetable.of(school: school, in: transaction).schoolDays
            let ids: [UUID] = own.filter { $0.isExplained(by: days) }.map(\.id)
            guard !ids.isEmpty else { continue }
            let changed: [NotedAttendance] = try NotedAttendance.rows(
                "update attendance set state = 'excused', reason = 'valid', note_id = null where id = any(\(ids))", in: transaction)
            try noteAsGiven(ids, at: school, in: transaction)
            for one in changed { explained[one.id] = one }
        }
        return written.map { explained[$0.id] ?? $0 }
    }

    /// Makes a school's register agree with its periods, and publishes the absences that change.
    static func follow(_ timetable: SchoolTimetable, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let school: UUID = timetable.school
        let days: SchoolDays = timetable.schoolDays
        let lapsed: [UUID] = try transaction.records(
            """
            select \(Absence.columns) from home_reason
            join attendance on attendance.id = attendance_id join lesson on lesson.id = lesson_id where home_reason.school_id = \(school)
            """, as: Absence.self
        ).filter { !$0.keepsReason(by: days) }.map(\.id)
        if !lapsed.isEmpty {
            try GiveReason.set(nil, from: nil, where: "attendance.id = any(\(lapsed)) and \(isGiven)", in: transaction, outbox: outbox)
            try transaction.execute("delete from home_reason where attendance_id = any(\(lapsed))")
        }
        let due: [UUID] = try plainAbsences(during: days.homePeriods.filter { $0.kind != .remote }, at: school, in: transaction)
            .filter { $0.isExplained(by: days) }.map(\.id)
        guard !due.isEmpty else { return }
        let given: [UUID] = try GiveReason.set(
            .valid, from: nil, where: "attendance.id = any(\(due)) and \(isPlain)", in: transaction, outbox: outbox)
        try noteAsGiven(given, at: school, in: transaction)
    }

    /// Returns the absences without a reason on the days of some periods, of every class unless the period is one pupil's.
    private static func plainAbsences(
        during periods: [HomePeriod], at school: UUID, in transaction: borrowing Transaction
    ) throws -> [Absence] {
        guard !periods.isEmpty else { return [] }
        return try transaction.records(
            """
            select \(Absence.columns)
            from (select distinct * from unnest(\(periods.map(\.first)), \(periods.map(\.last)), \(periods.map(\.pupilID))))
                as span (first_on, last_on, pupil)
            join (select distinct person_id from \(Directory.allStays) stay where school_id = \(school)) own
                on span.pupil is null or span.pupil = own.person_id
            cross join lateral (
                select id, lesson_id, person_id from attendance
                where person_id = own.person_id and lesson_day between span.first_on and span.last_on and \(isPlain) offset 0) attendance
            join lesson on lesson.id = lesson_id where lesson.school_id = \(school)
            """, as: Absence.self)
    }

    private static func noteAsGiven(_ absences: [UUID], at school: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into home_reason (attendance_id, school_id, version)
            select id, \(school), version from attendance where id = any(\(absences))
            on conflict (attendance_id) do update set version = excluded.version
            """)
    }
}

extension LearningDay {
    /// Whether a period at home is a valid reason for missing the day's lessons. In a remote lesson «н» says that he took no part (HM-6).
    /// A pupil who has lessons of his own at home is expected in all that remain his.
    var explainsAbsence: Bool { homePeriod.map { $0.kind != .remote && !hasOwnLessons } ?? false }
}
