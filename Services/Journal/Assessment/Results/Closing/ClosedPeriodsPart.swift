import Foundation
import Kernel
import Postgres
import Web

/// The fragment for Identity's forms that says which closed periods a pupil's movement on some day reaches, and what it changes there.
struct ClosedPeriodsPart: Page {
    struct Query: Inputs {
        /// The day on which the movement takes effect.
        let day: Input<Day> = Input<Day>.day("day")
        /// The day that it has now, if it is being corrected: only the days between the two change.
        let former: Input<Day> = Input<Day>.day("former")
    }

    static let template: String = "results/closed-periods"
    static let query: Query = Query()

    let title: String = ""
    let section: String = ""
    /// The closed periods, the earliest first, each with the grades for which it is closed.
    let periods: [String]

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let former: Day? = visit.query(Self.query.former)
        guard let day = visit.query(Self.query.day), day != former else {
            periods = []
            return
        }
        let first: Day = min(day, former ?? day)
        let last: Day? = former.map { max(day, $0) - 1 }
        periods = try await database.read { try Self.closed(at: school, from: first, to: last, visit, in: $0) }
    }

    private static func closed(at school: UUID, from first: Day, to last: Day?, _ visit: Visit, in tx: borrowing Transaction) throws
        -> [String]
    {
        let closings: [(Int, String, Int)] = try tx.rows(
            """
            select c.year, c.part, c.grade from closed_period c
            where c.school_id = \(school) and c.year >= \(first.year - 1) and not exists (
                select from period_opening o
                where (o.school_id, o.year, o.part, o.grade) = (c.school_id, c.year, c.part, c.grade) and o.takes_back and not o.ended)
            order by c.year, c.part, c.grade
            """, as: Int.self, String.self, Int.self)
        guard !closings.isEmpty else { return [] }
        let calendar = try SchoolTimetable.of(school: school, in: tx).calendar
        var found: [(title: String, grades: [String])] = []
        for (year, key, grade) in closings {
            let periods: StudyPeriods = StudyPeriods(calendar, grade: grade, today: visit.today)
            let parts = ResultParts(periods, year: year, grade: grade)
            guard let part = ResultPart(key), parts.all.contains(part), parts.year.year == year else { continue }
            let days: StudyPeriods.Period = parts.days(of: part)
            // The reports count a move in the holidays to the period after them.
            let counted: CountedDays = CountedDays(days, among: periods, today: days.lastDay)
            guard first <= counted.end, counted.start <= last ?? counted.start else { continue }
            let title: String = "\(parts.title(part, visit)) \(year)/\(String(year + 1).suffix(2))"
            if let index = found.firstIndex(where: { $0.title == title }) {
                found[index].grades.append("\(grade)")
            } else {
                found.append((title, ["\(grade)"]))
            }
        }
        return found.map { visit.tr("%@, closed for grades: %@.", $0.title, $0.grades.joined(separator: ", ")) }
    }
}
