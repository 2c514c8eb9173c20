import Kernel

/// The default terms and bells, proposed to a school that has entered none. They are not stored until it saves.
enum UsualYear {
    /// - Parameter begin: the first day of the year.
    static func terms(from begin: Day) -> [SchoolCalendar.Term] {
        typealias MonthDay = (month: Int, day: Int)
        let quarters: [(first: MonthDay, last: MonthDay)] = [
            ((9, 1), (10, 25)), ((11, 3), (12, 30)), ((1, 12), (3, 22)), ((3, 31), (5, 26)),
        ]
        func day(_ date: MonthDay) -> Day? { Day(year: begin.year + (date.month < 7 ? 1 : 0), month: date.month, day: date.day) }
        return quarters.enumerated().compactMap { index, quarter in
            guard let starts = day(quarter.first), let ends = day(quarter.last) else { return nil }
            return SchoolCalendar.Term(name: "\(index + 1) четверть", starts: starts, ends: ends)
        }
    }

    /// Seven lessons of 45 minutes, two long breaks for the canteen.
    static let bells: [Int: SchoolBells.Bell] = Dictionary(
        [510, 565, 620, 685, 750, 805, 860].enumerated().compactMap { index, begin in
            guard let starts = TimeOfDay(minutes: begin), let ends = TimeOfDay(minutes: begin + 45) else { return nil }
            return (index + 1, SchoolBells.Bell(starts: starts, ends: ends))
        }, uniquingKeysWith: { first, _ in first })
}
