import Kernel

/// The weeks of a lesson as a file names them: `10`, «нечётная», «2 неделя».
enum NamedWeeks: Sendable, Hashable {
    case mask(WeekMask)
    /// Week numbers, counted from 1. Only the whole file tells how long the cycle is.
    case numbers(Set<Int>)

    private static let ordinals = [
        "i": 1, "ii": 2, "iii": 3, "iv": 4, "первая": 1, "вторая": 2, "третья": 3, "четвертая": 4, "первую": 1, "вторую": 2,
    ]

    /// Parses a folded word that numbers a week or a shift: `2`, `II`, «вторая».
    static func ordinal(_ word: String) -> Int? {
        let ending = word.drop(while: \.isNumber)
        let digits = ["", "я", "ая", "ю", "ую"].contains(ending) ? Int(word.dropLast(ending.count)) : nil
        return ordinals[word] ?? digits.flatMap { (1...8).contains($0) && word.first != "0" ? $0 : nil }
    }

    /// Parses a column of weeks into a dictionary by cell text, leaving out cells that cannot be parsed.
    /// `1` means every week, unless other cells have week numbers too.
    static func column(_ cells: some Sequence<String>) -> [String: NamedWeeks] {
        var read: [String: NamedWeeks] = [:]
        for cell in Set(cells) { read[cell] = cell.isEmpty ? .mask(.everyWeek) : WeekMask(cell).map(mask) ?? NamedWeeks(cell: cell) }
        if read["1"] != nil, read.values.contains(where: { $0.last > 0 }) { read["1"] = .numbers([1]) }
        return read
    }

    /// Reads a cell that is meant to name weeks.
    init?(cell: String) {
        let words = cell.foldedWords.filter { !$0.hasPrefix("нед") && !["week", "я", "и", "н"].contains($0) }
        let numbers = words.compactMap(Self.ordinal)
        if !numbers.isEmpty, numbers.count == words.count {
            let isRange = numbers.count == 2 && numbers[0] < numbers[1] && cell.contains { "-–".contains($0) } && !cell.contains("я")
            self = .numbers(isRange ? Set(numbers[0]...numbers[1]) : Set(numbers))
        } else if words.count == 1, let mask = Self.parity(words[0]) ?? Self.letters[words[0]].flatMap({ WeekMask($0) }) {
            self = .mask(mask)
        } else {
            return nil
        }
    }

    /// Finds weeks among the folded words of a title.
    init?(among words: [String]) {
        let words = words.filter { $0 != "я" }
        if let half = words.first(where: { ["числитель", "знаменатель"].contains($0) }).flatMap(Self.parity) {
            self = .mask(half)
            return
        }
        guard let at = words.firstIndex(where: { $0.hasPrefix("нед") && $0.count <= 6 || $0 == "week" }) else { return nil }
        // A number behind the word may begin a date.
        let behind = words.dropFirst(at + 1).prefix(words.dropFirst(at + 2).first.flatMap { Int($0) } == nil ? 1 : 0)
        let near = Array(words.prefix(at).suffix(1) + behind).filter { $0.count > 1 || $0 == "i" || Int($0) != nil }
        guard let found = near.lazy.compactMap({ NamedWeeks(cell: $0) }).first, found.last <= 4 else { return nil }
        self = found
    }

    private static let letters = ["a": "10", "а": "10", "b": "01", "б": "01", "все": "1", "обе": "1", "каждая": "1"]

    /// Returns the mask of odd or even weeks for a word such as «нечётная», «числитель» or «нижняя».
    static func parity(_ word: String) -> WeekMask? {
        if word == "odd" || ["неч", "числ", "верхн"].contains(where: word.hasPrefix) { return WeekMask("10") }
        return ["even", "чет"].contains(word) || ["четн", "знам", "нижн"].contains(where: word.hasPrefix) ? WeekMask("01") : nil
    }

    /// The greatest number of a week; 0 for a mask.
    var last: Int { if case .numbers(let numbers) = self { numbers.max() ?? 0 } else { 0 } }

    /// How many weeks the cycle has in which all of these lie: at least two.
    static func cycle(of all: some Sequence<NamedWeeks>) -> Int { max(2, all.lazy.map(\.last).max() ?? 0) }

    func mask(inCycleOf weeks: Int) -> WeekMask {
        switch self {
        case .mask(let mask): mask
        case .numbers(let numbers): WeekMask((1...max(1, weeks)).map { numbers.contains($0) ? "1" : "0" }.joined()) ?? .everyWeek
        }
    }
}
