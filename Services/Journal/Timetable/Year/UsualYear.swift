import Kernel

/// The default terms and bells, proposed to a school that has entered none. They are not stored until it saves.
enum UsualYear {
    /// Returns four quarters. The first begins with September, the others on Mondays.
    ///
    /// - Parameter begin: a day of the calendar year in which the school year begins.
    static func terms(from begin: Day) -> [SchoolCalendar.Term] {
        func day(_ month: Int, _ day: Int) -> Day {
            Day(year: begin.year + (month < 7 ? 1 : 0), month: month, day: day) ?? begin
        }
        func monday(from first: Day) -> Day {
            let monday: Day = (first + 6).monday
            return monday.isWorkingDay ? monday : monday + 7
        }
        func workingDay(by last: Day) -> Day { last.isWorkingDay ? last : workingDay(by: last - 1) }
        let autumn: Day = monday(from: day(11, 1))
        let spring: Day = monday(from: day(3, 31))
        // Nine days of holidays lie between a Friday and the Monday after next.
        let quarters: [(starts: Day, ends: Day)] = [
            (day(8, 31).adding(workingDays: 1), autumn - 10), (autumn, workingDay(by: day(12, 30))),
            (monday(from: day(1, 9)), spring - 10), (spring, workingDay(by: day(5, 26))),
        ]
        return quarters.enumerated().map { index, quarter in
            SchoolCalendar.Term(name: "\(index + 1) четверть", starts: quarter.starts, ends: quarter.ends)
        }
    }

    /// Seven lessons of 45 minutes, two long breaks for the canteen.
    static let bells: [Int: SchoolBells.Bell] = Dictionary(
        [510, 565, 620, 685, 750, 805, 860].enumerated().compactMap { index, begin in
            guard let starts = TimeOfDay(minutes: begin), let ends = TimeOfDay(minutes: begin + 45) else { return nil }
            return (index + 1, SchoolBells.Bell(starts: starts, ends: ends))
        }, uniquingKeysWith: { first, _ in first })
}
