import Foundation
import Kernel

/// Days of the week as people and programs write them; 1 is Monday.
enum DayName {
    private static let beginnings = [
        ["пн", "пон", "mon", "1"], ["вт", "tue", "2"], ["ср", "wed", "3"], ["чт", "чет", "thu", "4"], ["пт", "пят", "fri", "5"],
        ["сб", "суб", "sat", "6"], ["вс", "вос", "sun", "7"],
    ]
    private static let words: [String: Int] = Dictionary(
        uniqueKeysWithValues: [
            "пн пон понед понедельник mon monday", "вт втор вторн вторник tue tuesday", "ср сред среда среду wed wednesday",
            "чт четв четверг thu thursday", "пт пят пятн пятница пятницу fri friday", "сб суб субб суббота субботу sat saturday",
            "вс вск воскр воскресенье sun sunday",
        ].enumerated().flatMap { day, names in names.split(separator: " ").map { (String($0), day + 1) } })

    /// Reads a cell that is meant to be a day, by its beginning.
    static func number(_ text: String) -> Int? {
        let word = text.trimmingCharacters(in: .whitespaces).lowercased()
        guard !word.isEmpty else { return nil }
        return beginnings.firstIndex { names in names.contains { $0.count == 1 ? word == $0 : word.hasPrefix($0) } }.map { $0 + 1 }
    }

    /// The one day among the folded words of any text: «Расписание на среду», «С Р Е Д А», but not «Вторая смена».
    static func find(among text: [String]) -> Int? {
        let days = Set((text + [text.joined()]).compactMap { words[$0] })
        return days.count == 1 ? days.first : nil
    }
}

/// A cycle whose days are counted through: ten days are two weeks of five.
struct DayCycle {
    let daysInWeek: Int
    let weeks: Int

    /// Splits a cycle into weeks; nil if its number of days makes no whole weeks.
    init?(days: Int) {
        guard let length = days <= 7 ? 7 : [5, 6, 7].first(where: days.isMultiple), days <= length * 12 else { return nil }
        (daysInWeek, weeks) = (length, max(1, days / length))
    }

    /// Returns the weekday and the weeks of the cycle's day at `index`, counted from 0.
    func day(at index: Int) -> (weekday: Int, weeks: WeekMask) {
        (index % daysInWeek + 1, NamedWeeks.numbers([index / daysInWeek + 1]).mask(inCycleOf: weeks))
    }
}
