import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Whether a period or year is closed for a class.
///
/// The deputy head closes it for all classes of a grade, reopens it until a day, or withdraws the closing.
struct PeriodLock: Sendable, Equatable {
    /// Who closed it, and when; nil if it was never closed or the closing was taken back.
    let closed: (by: String, at: Date)?
    /// The last day of a temporary reopening; nil if there is none.
    let openUntil: Day?
    /// When the closing was withdrawn; the period is open, but changing a mark given until then is still a correction.
    var takenBackAt: Date?

    static let never = PeriodLock(closed: nil, openUntil: nil)

    /// Whether the period is closed and not reopened, so that only the deputy head may write in it.
    var isShut: Bool { closed != nil && openUntil == nil }
    /// Whether it is closed, even if opened until a day: then every change is a correction that families see (BY-14).
    var isCorrected: Bool { closed != nil }

    /// Returns the sentence that says when a period was closed and by whom; an automatic closing names nobody.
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
