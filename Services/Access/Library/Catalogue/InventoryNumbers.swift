import Foundation
import Kernel

/// Inventory numbers as people write them: `1001, 1002`, `1001 1002`, and `998-1030`, `с 998 по 1030` or `Б-1 – Б-30` for all of them.
enum InventoryNumbers {
    /// The most numbers accepted from one field.
    static let maximumCount = 2000

    static let dashes = "-‐‑‒–—−"

    /// Parses a text into distinct numbers, expanding ranges.
    ///
    /// Returns nil if a number has over 200 characters, or over 20,000 are named: a short text can name millions.
    static func read(_ written: String) -> [String]? {
        var named = 0
        var numbers: [String] = []
        var seen: Set<String> = []
        for part in written.split(whereSeparator: { ",;".contains($0) || $0.isNewline }) {
            for item in items(of: part) {
                guard item.count <= 200 else { return nil }
                let row = range(item) ?? [item]
                named += row.count
                guard named <= 20_000 else { return nil }
                numbers += row.filter { !$0.isEmpty && seen.insert($0).inserted }
            }
        }
        return numbers
    }

    /// Reads `1230-34` as 1230 to 1234, but only where that makes as many numbers as there are copies.
    static func widened(_ numbers: [String], toMake count: Int) -> [String] {
        guard numbers.count < count else { return numbers }
        var all: [String] = []
        for number in numbers where all.count <= count {
            let ends = number.split(whereSeparator: dashes.contains)
            let isShort = ends.count == 2 && ends[1].count < ends[0].count && ends.allSatisfy { $0.allSatisfy(\.isNumber) }
            all += (isShort ? rangeOfDigits("\(ends[0])-\(ends[0].dropLast(ends[1].count))\(ends[1])") : nil) ?? [number]
        }
        return all.count == count && Set(all).count == count ? all : numbers
    }

    /// Whether a cell says that a copy has no number: «б/н».
    static func meansNone(_ cell: String) -> Bool {
        cell.count <= 20 && ["бн", "безномера", "безномеров", "нет"].contains(cell.lowercased().filter { $0.isLetter || $0.isNumber })
    }

    /// Whether what was taken for one number could be meant as several: `2024-15`, `12 345`, `701/702`.
    static func mayBeSeveral(_ number: String) -> Bool {
        let groups = number.split { !$0.isNumber }
        guard groups.count > 1 else { return false }
        return Set(groups.map(\.count)).count == 1 || number.drop { !$0.isNumber }.contains { $0.isWhitespace || dashes.contains($0) }
    }

    /// Splits the text between two commas into numbers and ranges.
    ///
    /// Blanks separate only words that each have digits: «Б 9001» is one number.
    private static func items(of part: Substring) -> [String] {
        var words: [String] = []
        var isOpen = false
        let all = withoutCount(part).replacing("…", with: "-").replacing("...", with: "-").replacing("..", with: "-")
            .split { $0.isWhitespace || "№#".contains($0) }
        let hasEnd = all.contains { ["по", "до"].contains($0.lowercased()) }
        for written in all {
            let low = written.lowercased()
            if low == "и" && !words.isEmpty || low == "инв." || hasEnd && ["с", "со", "от"].contains(low) { continue }
            let word = ["по", "до"].contains(low) ? "-" : String(written)
            if !words.isEmpty, isOpen || word.first.map(dashes.contains) == true {
                words[words.count - 1] += word
            } else {
                words.append(word)
            }
            isOpen = word.last.map(dashes.contains) == true
        }
        if let last = words.last, last.hasSuffix("."), last.dropLast().last?.isNumber == true { words[words.count - 1].removeLast() }
        // «12 345» is one number with its thousands set apart, «99 100» are two.
        let isGrouped =
            words.count == 2 && words[0].count < 3 && words[1].count == 3 && Int(words[0]).map { Int(words[1]) != $0 + 1 } == true
        if !isGrouped, words.allSatisfy({ $0.contains(where: \.isNumber) }) { return words }
        // One number keeps its blanks as they are on its label.
        let isAsWritten = words == part.split(whereSeparator: \.isWhitespace).map(String.init)
        return [isAsWritten ? part.trimmingCharacters(in: .whitespaces) : words.joined(separator: " ")]
    }

    /// Removes a trailing count in brackets, as in `901-905 (5 шт.)`.
    private static func withoutCount(_ part: Substring) -> Substring {
        guard let bracket = part.lastIndex(of: "(") else { return part }
        let unit = part[bracket...].lowercased().filter(\.isLetter)
        return ["шт", "экз"].contains(unit) && part.last(where: { !$0.isWhitespace }) == ")" ? part[..<bracket] : part
    }

    /// All numbers of a range whose ends have the same letters behind their digits, `12а-14а`, or none.
    private static func range(_ item: String) -> [String]? {
        let suffix = String(item.reversed().prefix(while: \.isLetter).reversed())
        guard !suffix.isEmpty else { return rangeOfDigits(item) }
        let ends = item.split(whereSeparator: dashes.contains)
        guard ends.count == 2, ends[0].hasSuffix(suffix) else { return nil }
        return rangeOfDigits(ends.map { $0.dropLast(suffix.count) }.joined(separator: "-"))?.map { $0 + suffix }
    }

    /// Expands a range that ends in digits, such as `Б-1-Б-30` or `501/1-3`; nil if the item is no range.
    ///
    /// `2024-15` and `15-2024` are one number each.
    private static func rangeOfDigits(_ item: String) -> [String]? {
        func digits(_ text: Substring) -> Substring {
            text.dropFirst(text.count - text.reversed().prefix { $0.isASCII && $0.isNumber }.count)
        }
        let to = digits(item[...])
        for dash in item.indices.reversed() where dashes.contains(item[dash]) {
            let from = digits(item[..<dash])
            let prefix = item[..<from.startIndex]
            let again = item[item.index(after: dash)..<max(item.index(after: dash), to.startIndex)]
            guard let first = Int(from), let last = Int(to), first < last, last - first < maximumCount,
                again.isEmpty ? !prefix.contains(where: \.isNumber) || prefix.last == "/" : again == prefix,
                from.count == to.count || to.first != "0" && !(1950...2099).contains(last)
            else { continue }
            return (first...last).map { number in
                let digits = String(number)
                return prefix + String(repeating: "0", count: max(0, from.count - digits.count)) + digits
            }
        }
        return nil
    }
}
