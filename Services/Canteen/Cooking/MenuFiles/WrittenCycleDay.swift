import Foundation
import Kernel
import Tables

/// A day of a cyclic menu as a file writes it: week 2 and day 1, day 6 of ten, «понедельник», «II неделя».
struct WrittenCycleDay: Sendable, Hashable {
    /// The week of the cycle; nil if the file names none.
    var week: Int?
    /// The day's number, within the week or through the whole cycle; only the whole file shows which.
    var number: Int
    /// Whether the day was written as a weekday's name rather than as a number.
    var isNamed = false

    private static let ordinals = [
        "перв", "втор", "трет", "четверт", "пят", "шест", "седьм", "восьм", "девят", "десят", "одиннадцат", "двенадцат",
    ]
    private static let romans = ["i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix", "x", "xi", "xii"]
    private static let parities = ["нечетная", "четная"]

    /// Reads the cell of a day, which may name its week too.
    init?(day cell: String, week: Int?) {
        var words = Self.words(cell)
        self.week = week
        if let at = words.firstIndex(where: Self.isWeek) {
            // «1 неделя 2 день» and «День 2 неделя 1»: the numbers stand on the same side of both words.
            let sides = Self.count(words[0]) == nil ? [at + 1, at - 1] : [at - 1, at + 1]
            guard let place = sides.first(where: { words.indices.contains($0) && Self.count(words[$0]) != nil }) else { return nil }
            self.week = Self.count(words[place])
            words.removeSubrange(min(at, place)...max(at, place))
        }
        let numbers = words.compactMap(Self.count)
        if let named = words.lazy.compactMap(Self.weekday).first {
            // «День 6 (понедельник)» without a week says more by its number; that of «понедельник, 25 января» is a date.
            isNamed = self.week != nil || numbers.count != 1 || !words.allSatisfy(Self.isKnown)
            number = isNamed ? named : numbers[0]
        } else {
            guard numbers.count == 1, words.allSatisfy(Self.isKnown) else { return nil }
            number = numbers[0]
        }
        guard (1...56).contains(number) else { return nil }
    }

    /// Reads the cell of a week.
    static func week(_ cell: String) -> Int? {
        let words = words(cell)
        let numbers = words.compactMap(count)
        guard numbers.count == 1, !words.contains(where: isDay) else { return nil }
        return (1...CyclicMenu.mostWeeks).contains(numbers[0]) ? numbers[0] : nil
    }

    static func refusal(ofDay cell: String) -> Sentence {
        Sentence("«%@» is no day of a cycle: write its number or the day of the week.", cell)
    }

    static func refusal(ofWeek cell: String) -> Sentence {
        Sentence("«%@» is no week of a cycle: write 1 to %@.", cell, "\(CyclicMenu.mostWeeks)")
    }

    fileprivate static func words(_ cell: String) -> [String] {
        guard !cell.hasPrefix("-") else { return [] }
        let text = String((cell.hasSuffix(".0") ? cell.dropLast(2) : cell[...]).prefix(100)).foldedLine
        return text.replacing("день недели", with: "день").foldedWords.filter { !["й", "я", "ый", "ой", "ий", "ая", "меню"].contains($0) }
    }

    fileprivate static func isWeek(_ word: String) -> Bool { word.hasPrefix("нед") }
    fileprivate static func isDay(_ word: String) -> Bool { ["день", "day"].contains(word) || weekday(word) != nil }
    fileprivate static func isKnown(_ word: String) -> Bool { isWeek(word) || isDay(word) || count(word) != nil }

    /// Menus write an even week in full, so «чет» is Thursday.
    private static func weekday(_ word: String) -> Int? { word == "чет" ? 4 : WeekdayName.number(word: word) }

    private static func count(_ word: String) -> Int? {
        if word.contains(where: \.isNumber) { return Int(word.filter(\.isNumber)) }
        let index =
            romans.firstIndex(of: word) ?? parities.firstIndex(of: word)
            ?? ordinals.firstIndex { word.hasPrefix($0) && word.count - $0.count == 2 }
        return index.map { $0 + 1 }
    }

    /// Returns the ``CyclicMenu`` day number for each of a file's days; nil for a day outside the weeks of a cycle.
    static func numbers(of days: [WrittenCycleDay], noting account: inout CellAccount) -> [Int?] {
        let counted = Dictionary(grouping: days.filter { !$0.isNamed }) { $0.week ?? 0 }.mapValues { Set($0.map(\.number)) }
        let all = counted.values.reduce(into: Set<Int>()) { $0.formUnion($1) }
        let last = all.max() ?? 0
        let second = counted[2]?.min() ?? 0
        let goesOn = (6...8).contains(second) && counted[1]?.max() ?? 0 < second
        let isThrough = counted[0] != nil || last > 7 || goesOn
        // Twelve days are two weeks with Saturdays, unless the weeks say otherwise.
        let length = goesOn ? second - 1 : all.count == last ? [5, 6, 7].first(where: last.isMultiple) ?? 5 : 5
        if isThrough, length != 5 || counted[0] == nil {
            account.guess(Sentence("The days are counted through the cycle and read as weeks of %@ days.", "\(length)"))
        }
        var week = 1
        var before = 0
        return days.map { day in
            guard day.isNamed || !isThrough else {
                return CyclicMenu.number(week: (day.number - 1) / length + 1, weekday: (day.number - 1) % length + 1)
            }
            if day.week == nil, day.number < before {
                week += 1
                account.guess(Sentence("The file names no weeks: a new one begins where the days begin anew."))
            }
            before = day.number
            return CyclicMenu.number(week: day.week ?? week, weekday: day.number)
        }
    }
}

/// A row or the name of a sheet that says nothing but the day or the week of what follows: «День 3», «Неделя: вторая».
struct CycleTitle {
    let week: Int?
    /// The words that name the day; nil if the title names only a week.
    let day: String?

    init?(_ text: String) {
        let words = WrittenCycleDay.words(text.trimmingCharacters(in: .whitespaces))
        guard words.allSatisfy(WrittenCycleDay.isKnown) else { return nil }
        if words.contains(where: WrittenCycleDay.isDay) {
            let text = words.joined(separator: " ")
            guard let named = WrittenCycleDay(day: text, week: nil) else { return nil }
            (week, day) = (named.week, text)
        } else {
            guard words.contains(where: WrittenCycleDay.isWeek), let named = WrittenCycleDay.week(text) else { return nil }
            (week, day) = (named, nil)
        }
    }
}
