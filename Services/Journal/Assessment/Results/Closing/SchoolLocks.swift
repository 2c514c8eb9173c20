import Directory
import Foundation
import Kernel
import Postgres

/// The closings of a school's periods in some years and today's reopenings, read at once for all its classes.
struct SchoolLocks: Sendable {
    private struct Key: Hashable {
        let year: Int
        let part: String
        let grade: Int
    }

    private struct Opening: Sendable {
        /// The class for which the period is reopened; nil for all classes of the grade.
        let classID: UUID?
        let until: Day
        let at: Date
        let takesBack: Bool
    }

    private let closings: [Key: (by: String, at: Date)]
    private let openings: [Key: [Opening]]

    init(of school: UUID, years: [Int], today: Day, in transaction: borrowing Transaction) throws {
        var closings = [Key: (by: String, at: Date)]()
        var openings = [Key: [Opening]]()
        _ = try transaction.records(Self.query(of: school, years: years, today: today)) { row in
            let key = try Key(year: row["year"], part: row["part"], grade: row["grade"])
            let at = try row["done_at", as: Date.self]
            if let name = try row["closed_by_name", as: String?.self] {
                closings[key] = (name, at)
            } else {
                let opening = try Opening(classID: row["class_id"], until: row["until_on"], at: at, takesBack: row["takes_back"])
                openings[key, default: []].append(opening)
            }
        }
        self.closings = closings
        self.openings = openings
    }

    static func query(of school: UUID, years: [Int], today: Day) -> SQL {
        """
        select year, part, grade, closed_by_name, closed_at as done_at, null::uuid as class_id, null::date as until_on,
            false as takes_back
        from closed_period where school_id = \(school) and year = any(\(years))
        union all
        select year, part, grade, null, opened_at, class_id, until_on, takes_back
        from period_opening where school_id = \(school) and year = any(\(years)) and not ended and (until_on >= \(today) or takes_back)
        """
    }

    func lock(_ schoolClass: ClassRecord, year: Int, _ part: ResultPart) -> PeriodLock {
        lock(schoolClass.id, grade: schoolClass.name.grade, year: year, part)
    }

    func lock(_ schoolClass: UUID, grade: Int, year: Int, _ part: ResultPart) -> PeriodLock {
        let key = Key(year: year, part: part.key, grade: grade)
        guard let closed = closings[key] else { return .never }
        if let at = openings[key]?.filter(\.takesBack).map(\.at).max() { return PeriodLock(closed: nil, openUntil: nil, takenBackAt: at) }
        return PeriodLock(closed: closed, openUntil: openUntil(key, for: schoolClass))
    }

    /// Returns whether the deputy head has opened a period, closed or not, for a class; then even old lessons are open.
    func isOpened(_ schoolClass: ClassRecord, year: Int, _ part: ResultPart) -> Bool {
        openUntil(Key(year: year, part: part.key, grade: schoolClass.name.grade), for: schoolClass.id) != nil
    }

    private func openUntil(_ key: Key, for schoolClass: UUID) -> Day? {
        openings[key]?.filter { !$0.takesBack && ($0.classID == nil || $0.classID == schoolClass) }.map(\.until).max()
    }
}
