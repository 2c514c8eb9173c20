import Directory
import Foundation
import Kernel
import Postgres

/// Whether a part of a year is over for a class: the deputy head closes it for the parallel, opens it until a day, or takes the closing back.
struct PeriodLock: Sendable, Equatable {
    /// Who closed it, and when; nil if it was never closed or the closing was taken back.
    let closed: (by: String, at: Date)?
    /// Until which day it is open again; nil while it is not.
    let openUntil: Day?
    /// When its closing was taken back. The period is open again, but a change to a mark given until then is still a correction.
    var takenBackAt: Date?

    static let never = PeriodLock(closed: nil, openUntil: nil)

    /// Nobody but the deputy head writes there now.
    var isShut: Bool { closed != nil && openUntil == nil }
    /// Whether it is closed, even if opened until a day: then every change is a correction that families see (BY-14).
    var isCorrected: Bool { closed != nil }

    static func == (one: PeriodLock, other: PeriodLock) -> Bool {
        one.closed?.by == other.closed?.by && one.closed?.at == other.closed?.at && one.openUntil == other.openUntil
            && one.takenBackAt == other.takenBackAt
    }

    static func of(
        _ schoolClass: ClassRecord, year: Int, _ part: ResultPart, today: Day, in transaction: borrowing Transaction
    ) throws -> PeriodLock {
        try transaction.record(
            """
            select closed_by_name, closed_at, (
                select max(until_on) from period_opening o
                where (o.school_id, o.year, o.part, o.grade) = (c.school_id, c.year, c.part, c.grade)
                    and (o.class_id is null or o.class_id = \(schoolClass.id)) and o.until_on >= \(today) and not o.ended) as open_until, (
                select max(opened_at) from period_opening o
                where (o.school_id, o.year, o.part, o.grade) = (c.school_id, c.year, c.part, c.grade) and o.takes_back and not o.ended)
                as taken_back_at
            from closed_period c
            where school_id = \(schoolClass.schoolID) and year = \(year) and part = \(part.key) and grade = \(schoolClass.name.grade)
            """
        ) { row in
            if let at = try row["taken_back_at", as: Date?.self] { return PeriodLock(closed: nil, openUntil: nil, takenBackAt: at) }
            return try PeriodLock(closed: (by: row["closed_by_name"], at: row["closed_at"]), openUntil: row["open_until"])
        } ?? .never
    }

    /// Whether the deputy head has opened the period of a day for a class, be it closed or not: then its lessons are open, however old.
    static func isOpened(
        _ schoolClass: ClassRecord, day: Day, _ calendar: SchoolCalendar, today: Day, in transaction: borrowing Transaction
    ) throws -> Bool {
        let period = StudyPeriods(calendar, grade: schoolClass.name.grade, today: today).period(on: day)
        let part: ResultPart = period.isYear ? .year : .period(period.number)
        return try transaction.first(
            """
            select exists (
                select from period_opening
                where school_id = \(schoolClass.schoolID) and year = \(period.year) and part = \(part.key)
                    and grade = \(schoolClass.name.grade) and (class_id is null or class_id = \(schoolClass.id))
                    and until_on >= \(today) and not ended and not takes_back)
            """, as: Bool.self) ?? false
    }

    /// The lock of the period that contains a day.
    static func of(
        _ schoolClass: ClassRecord, day: Day, _ calendar: SchoolCalendar, today: Day, in transaction: borrowing Transaction
    ) throws -> PeriodLock {
        let period = StudyPeriods(calendar, grade: schoolClass.name.grade, today: today).period(on: day)
        return try of(schoolClass, year: period.year, period.isYear ? .year : .period(period.number), today: today, in: transaction)
    }
}
