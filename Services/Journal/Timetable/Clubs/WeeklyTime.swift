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
    package static func read(_ text: String) -> [WeeklyTime]? {
        let parts = text.lowercased().replacing(/([0-9])\s+([а-яёa-z])/) { "\($0.output.1),\($0.output.2)" }
            .split(whereSeparator: { $0 == "," || $0 == ";" || $0.isNewline })
            .map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
        guard !parts.isEmpty, parts.count <= maximumCount else { return nil }
        var times: [WeeklyTime] = []
        for part in parts {
            guard let match = part.wholeMatch(of: /([а-яёa-z]+)\.?\s+([0-9:.]+)\s*[-–—]\s*([0-9:.]+)/) else { return nil }
            let day = WeekdayName.number(beginning: String(match.output.1))
            guard let day, let starts = TimeOfDay(String(match.output.2)),
                let ends = TimeOfDay(String(match.output.3)), starts < ends
            else { return nil }
            times.append(WeeklyTime(weekday: day, starts: starts, ends: ends))
        }
        let isApart = times.indices.allSatisfy { one in times[..<one].allSatisfy { !$0.meets(times[one]) } }
        return isApart ? times.sorted { ($0.weekday, $0.starts.minutes) < ($1.weekday, $1.starts.minutes) } : nil
    }
}
