import Directory
import Foundation
import Kernel
import Postgres
import Web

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

    /// Who closed a period and when. Nobody's name stands under a year that has closed by itself.
    static func words(_ closed: (by: String, at: Date), _ visit: Visit) -> String {
        let day = visit.format.date(visit.zone.day(of: closed.at))
        return closed.by.isEmpty ? visit.tr("Closed on %@ with the school year.", day) : visit.tr("Closed on %@ by %@.", day, closed.by)
    }

    static func == (one: PeriodLock, other: PeriodLock) -> Bool {
        one.closed?.by == other.closed?.by && one.closed?.at == other.closed?.at && one.openUntil == other.openUntil
            && one.takenBackAt == other.takenBackAt
    }

    static func of(
        _ schoolClass: ClassRecord, year: Int, _ part: ResultPart, today: Day, in transaction: borrowing Transaction
    ) throws -> PeriodLock {
        try SchoolLocks(of: schoolClass.schoolID, years: [year], today: today, in: transaction).lock(schoolClass, year: year, part)
    }

    /// The lock of the period that contains a day.
    static func of(
        _ schoolClass: ClassRecord, day: Day, _ calendar: SchoolCalendar, today: Day, in transaction: borrowing Transaction
    ) throws -> PeriodLock {
        let period = StudyPeriods(calendar, grade: schoolClass.name.grade, today: today).period(on: day)
        return try of(schoolClass, year: period.year, period.part, today: today, in: transaction)
    }
}
