import Foundation
import Kernel

/// The rule by which a class has its timetable for a new year: at least half as many lessons as last year.
///
/// A class that had no lessons is compared with the class that had fewest. It runs no statement.
struct FullWeek {
    /// Last year's number of timetable lines, by class.
    private let lastYear: [UUID: Int]

    /// - Parameters:
    ///   - year: the school year that ends.
    ///   - day: the pupils' first day in their new classes.
    init(after year: Int, before day: Day, _ snapshot: TimetableSnapshot) {
        let last: Day = LastYear.lastDay(of: year, before: day, snapshot.calendar)
        let timetable: SchoolTimetable = snapshot.timetable()
        let homes: [UUID] = snapshot.lines.filter { $0.holds(on: last) }.flatMap { timetable.classes(of: $0.group) }
        lastYear = Dictionary(grouping: homes, by: \.self).mapValues(\.count)
    }

    func isReached(by week: [TimetableLine], of schoolClass: UUID) -> Bool {
        let usual: Int = lastYear[schoolClass] ?? lastYear.values.min() ?? 0
        return !week.isEmpty && week.count * 2 >= usual
    }
}
