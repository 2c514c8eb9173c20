import Foundation
import Kernel
import Messaging
import Postgres

/// Collects imported results of periods and years, and writes them. Those of earlier days are history.
struct ListedResults: Sendable {
    /// The key of the results that are written together.
    struct Batch: Hashable, Sendable {
        let year: Int
        let grade: Int
        let part: ResultPart
        let subject: String
        let day: Day
    }

    let calendar: SchoolCalendar
    let today: Day
    var batches: [Batch: [UUID: ResultEntry]] = [:]

    func parts(year: Int, grade: Int) -> ResultParts {
        ResultParts(StudyPeriods(calendar, grade: grade, today: today), year: year, grade: grade)
    }

    /// Returns the day of a result whose list names none: the end of its period, or today while that lasts.
    func day(of part: ResultPart, year: Int, _ parts: ResultParts) -> Day {
        let end: Day? = parts.year.year == year ? parts.days(of: part).lastDay : Day(year: year + 1, month: 5, day: 31)
        return min(end ?? today, today)
    }

    func write(school: UUID, zone: SchoolZone, at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        let noon: TimeOfDay = TimeOfDay(hour: 12, minute: 0) ?? .midnight
        let ordered = batches.sorted {
            ($0.key.day, $0.key.subject, $0.key.grade) < ($1.key.day, $1.key.subject, $1.key.grade)
        }
        for (batch, cells) in ordered {
            let isHistory: Bool = batch.day < today
            try SetResults(
                school: school, grade: batch.grade, year: batch.year, part: batch.part, title: title(of: batch),
                subject: batch.subject, cells: cells.map { .init(person: $0.key, entry: $0.value, proposal: nil) },
                isCorrection: false, by: nil, byName: "Школа", isHistory: isHistory
            ).run(at: isHistory ? zone.date(batch.day, noon) : now, on: batch.day, in: tx, outbox: outbox)
        }
    }

    /// Returns the school's name of a period, or a plain one for a year whose terms it has not entered.
    func title(of batch: Batch) -> String {
        let parts: ResultParts = parts(year: batch.year, grade: batch.grade)
        guard case .period(let number) = batch.part, parts.year.year != batch.year || parts.periods.isEmpty else {
            return parts.toldTitle(batch.part)
        }
        return "\(number) период"
    }
}
