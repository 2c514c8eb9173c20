import Foundation
import Kernel

/// A document's days as one cell has them: «с 01.09.2026 по 31.05.2027», «01.09.26-31.05.27», «до 31.05.2027».
struct WrittenTerm: Equatable {
    private(set) var from: Day?
    private(set) var until: Day?
    /// Whether it says that there is no last day.
    private(set) var isEndless = false

    private static let endless: Set<String> = ["бессрочно", "бессрочная", "бессрочный", "без срока"]
    private static let fillers: Set<String> = ["г", "год", "года", "включительно"]

    /// - Parameter isOfFirstDays: whether a day without «с» or «по» is the first one.
    /// - Returns: nil where the cell has anything else.
    init?(_ cell: String, isOfFirstDays: Bool) {
        guard cell.count <= 100 else { return nil }
        if cell.allSatisfy({ "-–— ".contains($0) }) { return }
        if let day = try? WrittenDay(cell).day {
            if isOfFirstDays { from = day } else { until = day }
            return
        }
        var days: [Day] = []
        // What stands before each day, and behind the last.
        var gaps: [String] = []
        var rest = Substring(cell.folded)
        while let found = rest.firstMatch(of: /\d{4}-\d\d-\d\d|\d\d?[.\/]\d\d?[.\/]\d{2,4}|\d\d? [а-я]+ \d{4}/) {
            guard let day = try? WrittenDay(String(found.output)).day else { return nil }
            days.append(day)
            gaps.append(Self.words(rest[..<found.range.lowerBound]))
            rest = rest[found.range.upperBound...]
        }
        let last: String = Self.words(rest)
        isEndless = Self.endless.contains(last)
        guard isEndless || last.isEmpty else { return nil }
        let beginnings: [String] = ["с", "со", "c"]
        let ends: [String] = ["по", "до"]
        switch days.count {
        case 0 where isEndless: break
        case 1 where beginnings.contains(gaps[0]): from = days[0]
        case 1 where ends.contains(gaps[0]) && !isEndless: until = days[0]
        case 1 where gaps[0].isEmpty && (isEndless || rest.contains(where: "-–—".contains)): from = days[0]
        case 2 where (beginnings + [""]).contains(gaps[0]) && (ends + [""]).contains(gaps[1]) && !isEndless:
            from = days[0]
            until = days[1]
        default: return nil
        }
    }

    private static func words(_ text: Substring) -> String {
        String(text).foldedWords.filter { !fillers.contains($0) }.joined(separator: " ")
    }
}
