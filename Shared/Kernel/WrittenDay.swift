/// A day as people and office programs write it: `14.05.2013`, `14.05.13`, `14 мая 2013 г.`, `2013-05-14 00:00:00`, `05/14/2013`, `41408`.
public struct WrittenDay: Sendable, Equatable {
    public let day: Day

    /// Why a text is no day.
    public enum Refused: Error, Sendable, Equatable, CaseIterable {
        /// It is nothing like a day.
        case unreadable
        /// `03/04/2013`: the third of April here, the fourth of March elsewhere.
        case ambiguous
        /// `31.02.2013`.
        case notInCalendar
        /// `31.12.9999`: outside ``Day/range``.
        case tooFar
    }

    /// - Parameter lastYear: the latest year that two digits may mean: of `14` and `98` the one is 2014 and the other 1998.
    public init(_ text: String, lastYear: Int = 2049) throws(Refused) {
        var words = text.lowercased().split { $0.isWhitespace || $0 == "," }.map(String.init)
        if let year = words.last, ["г", "г.", "год", "года"].contains(year) { words.removeLast() }
        guard let first = words.first else { throw .unreadable }
        if words.count >= 3, let month = Self.month(words[1]) {
            guard words.count == 3 || Self.isMidnightOrTime(words[3...]) else { throw .unreadable }
            let year = words[2].hasSuffix("г.") ? String(words[2].dropLast(2)) : words[2]
            day = try Self.day(year, month, first, lastYear: lastYear)
            return
        }
        // Behind the day a time may stand, which Excel writes without being asked.
        guard Self.isMidnightOrTime(words.dropFirst()) else { throw .unreadable }
        let date = first.firstIndex(of: "t").map { String(first[..<$0]) } ?? first
        if date.count == 5, let serial = Self.number(date) {
            day = try Self.day(serial: serial)
            return
        }
        let trimmed = date.hasSuffix("г.") ? String(date.dropLast(2)) : date
        let parts = trimmed.split(omittingEmptySubsequences: false) { ".-/–".contains($0) }.map(String.init)
        guard parts.count == 3 else { throw .unreadable }
        if parts[0].count == 4 {
            guard let month = Self.number(parts[1]) else { throw .unreadable }
            day = try Self.day(parts[0], month, parts[2], lastYear: lastYear)
            return
        }
        guard let one = Self.number(parts[0]), let other = Self.number(parts[1]) else { throw .unreadable }
        // With points the day comes first everywhere; with strokes Americans begin with the month.
        guard trimmed.contains("/"), one != other else {
            day = try Self.day(parts[2], other, parts[0], lastYear: lastYear)
            return
        }
        if one <= 12, other <= 12 { throw .ambiguous }
        day =
            one > 12
            ? try Self.day(parts[2], other, parts[0], lastYear: lastYear) : try Self.day(parts[2], one, parts[1], lastYear: lastYear)
    }

    /// Returns the day of a spreadsheet's serial date, where 1 is 1 January 1900 and 60 a day that never was.
    public static func day(serial: Int) throws(Refused) -> Day {
        guard (61...73_050).contains(serial) else { throw .unreadable }
        return Day(daysSince1970: serial - 25_569)
    }

    private static func day(_ year: String, _ month: Int, _ day: String, lastYear: Int) throws(Refused) -> Day {
        guard var full = number(year), let ofMonth = number(day), day.count <= 2 else { throw .unreadable }
        switch year.count {
        case 4: break
        case 2:
            let century = lastYear / 100 * 100
            full += full <= lastYear - century ? century : century - 100
        default: throw .unreadable
        }
        guard let found = Day(year: full, month: month, day: ofMonth) else { throw .notInCalendar }
        guard Day.range.contains(found) else { throw .tooFar }
        return found
    }

    private static func number(_ text: String) -> Int? {
        text.utf8.allSatisfy { (48...57).contains($0) } ? Int(text) : nil
    }

    private static func isMidnightOrTime(_ words: some Collection<String>) -> Bool {
        guard let time = words.first else { return true }
        return words.count == 1 && time.wholeMatch(of: /\d{1,2}:\d\d(:\d\d(\.\d+)?)?z?/) != nil
    }

    /// Returns a month's number by its first three letters, as in `мая`, `май`, `сент.` and `May`.
    private static func month(_ word: String) -> Int? {
        guard word.count >= 3, word.first?.isLetter == true else { return nil }
        let beginning = String(word.prefix(3))
        if beginning == "мая" { return 5 }
        return ["янв", "фев", "мар", "апр", "май", "июн", "июл", "авг", "сен", "окт", "ноя", "дек"].firstIndex(of: beginning).map { $0 + 1 }
            ?? ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"].firstIndex(of: beginning).map { $0 + 1 }
    }
}
