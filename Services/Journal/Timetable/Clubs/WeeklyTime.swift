import Foundation
import Kernel
import Web

/// When a club or a course meets in each week.
package struct WeeklyTime: Sendable, Hashable, Codable {
    /// 1 for Monday.
    package let weekday: Int
    package let starts: TimeOfDay
    package let ends: TimeOfDay

    package init(weekday: Int, starts: TimeOfDay, ends: TimeOfDay) {
        self.weekday = weekday
        self.starts = starts
        self.ends = ends
    }

    package func meets(_ other: WeeklyTime) -> Bool { weekday == other.weekday && starts < other.ends && other.starts < ends }

    /// `среда, 15:00–15:45`.
    package func text(_ visit: Visit) -> String {
        "\(visit.format.weekday(visit.today.monday + weekday - 1)), \(starts.text)–\(ends.text)"
    }

    package static func text(_ times: [WeeklyTime], _ visit: Visit) -> String { times.map { $0.text(visit) }.joined(separator: "; ") }

    // MARK: - Typed

    /// How many times a week a group can meet.
    private static let maximumCount = 14

    /// The times as the text that ``read(_:)`` parses.
    package static func typed(_ times: [WeeklyTime]) -> String {
        times.map { "\(WeekdayName.of($0.weekday).shortRussian) \($0.starts.text)–\($0.ends.text)" }
            .joined(separator: ", ")
    }

    /// Reads `ср 15:00–15:45, пт 15:00–15:45`, with or without the comma; nil for what is not written so.
    ///
    /// Days may share their hours, and hours their day: `пн–пт с 13:00 до 18:00`, `вт, чт 15:00–15:40, 15:50–16:30`.
    package static func read(_ text: String) -> [WeeklyTime]? {
        var rest: Substring = text.lowercased()[...]
        var times: [WeeklyTime] = []
        var days: [Int] = []
        var awaitsHours: Bool = false
        while !rest.isEmpty {
            if let gap = rest.prefixMatch(of: /[\s,;:]+|и\s/) {
                rest = rest[gap.range.upperBound...]
            } else if let match = rest.prefixMatch(of: /(?:с\s*)?([0-9:.]+)\s*(?:[-–—]|до)\s*([0-9:.]+)/) {
                guard !days.isEmpty, times.count + days.count <= maximumCount, let starts = TimeOfDay(String(match.output.1)),
                    let ends = TimeOfDay(String(match.output.2)), starts < ends
                else { return nil }
                times += days.map { WeeklyTime(weekday: $0, starts: starts, ends: ends) }
                awaitsHours = false
                rest = rest[match.range.upperBound...]
            } else {
                guard let match = rest.prefixMatch(of: /([а-яёa-z]+)\.?(?:\s*[-–—]\s*([а-яёa-z]+)\.?)?/),
                    let first = weekday(named: match.output.1),
                    let last = weekday(named: match.output.2 ?? match.output.1), first <= last
                else { return nil }
                days = (awaitsHours ? days : []) + Array(first...last)
                awaitsHours = true
                rest = rest[match.range.upperBound...]
            }
        }
        guard !times.isEmpty, !awaitsHours else { return nil }
        let isApart = times.indices.allSatisfy { one in times[..<one].allSatisfy { !$0.meets(times[one]) } }
        return isApart ? times.sorted { ($0.weekday, $0.starts.minutes) < ($1.weekday, $1.starts.minutes) } : nil
    }

    /// Returns the day that a word names. «Вторая среда» and «чётная среда» only begin like two days.
    private static func weekday(named word: Substring) -> Int? {
        word.prefixMatch(of: /втор[аоуы]|четн|четверт|пят[аоуы]|все/) == nil ? WeekdayName.number(beginning: String(word)) : nil
    }
}
