import Directory
import Kernel
import Web

/// The week at a glance: what is ordered for each child on each day.
struct WeekOfOrders: Encodable, Sendable, Equatable {
    struct Column: Encodable, Sendable, Equatable {
        let weekday: String
        let number: Int
        /// The whole date, for screen readers.
        let date: String
        let address: String
        let isShown: Bool
    }

    struct Cell: Encodable, Sendable, Equatable {
        /// The ordered meals.
        let meals: [String]
        /// Whether the child could eat on that day at all.
        let isServed: Bool
        /// Whether his meals are off because he has no lessons at the school.
        let isAtHome: Bool
        /// Whether his class has holidays or a day off, or the kitchen is closed.
        let isDayOff: Bool
        /// Whether the child is no pupil of the school on that day.
        let isGone: Bool
        let isShown: Bool
    }

    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let cells: [Cell]
    }

    /// What is ordered for one child, on the days on which something is served for him.
    struct Ordered: Sendable {
        let child: ChildRecord
        let meals: [Day: [MealKind]]
        /// The days on which his meals are off because he has no lessons at the school.
        let atHome: Set<Day>
        let daysOff: Set<Day>
        /// The days of the week on which he is a pupil of a school.
        let enrolled: Set<Day>
    }

    let columns: [Column]
    let rows: [Row]

    /// Nil when nothing is served for these children in the week of the day that is shown.
    init?(_ ordered: [Ordered], showing shown: Day, _ visit: Visit) {
        let served: Set<Day> = Set(ordered.flatMap(\.meals.keys))
        guard !served.isEmpty else { return nil }
        let days: [Day] = (0...6).map { shown.monday + $0 }.filter { $0.weekday <= 5 || served.contains($0) }
        columns = days.map { day in
            Column(
                weekday: visit.format.shortWeekday(day.weekday), number: day.day, date: visit.format.longDate(day),
                address: "\(visit.path)?day=\(day)", isShown: day == shown)
        }
        rows = ordered.map { one in
            Row(
                name: one.child.name?.given ?? one.child.pupilCode,
                cells: days.map { day in
                    Cell(
                        meals: (one.meals[day] ?? []).map { visit.tr($0.title).lowercased() },
                        isServed: one.meals[day] != nil, isAtHome: one.atHome.contains(day), isDayOff: one.daysOff.contains(day),
                        isGone: !one.enrolled.contains(day), isShown: day == shown)
                })
        }
    }
}
