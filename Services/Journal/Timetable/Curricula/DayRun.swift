import Kernel

/// Days in a row that have the same value.
struct DayRun<Value: Equatable & Sendable>: Equatable, Sendable {
    var first: Day
    var last: Day
    let value: Value

    var days: ClosedRange<Day> { first...last }

    /// Joins the values of single days into runs, the earliest first.
    static func all(in values: [Day: Value]) -> [DayRun] {
        values.sorted { $0.key < $1.key }.reduce(into: []) { runs, day in
            if let run = runs.last, run.last + 1 == day.key, run.value == day.value {
                runs[runs.count - 1].last = day.key
            } else {
                runs.append(DayRun(first: day.key, last: day.key, value: day.value))
            }
        }
    }
}
