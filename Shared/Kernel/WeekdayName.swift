import Foundation

/// What a day of the week is called: on pages, in our lists, and in the files that people write.
public struct WeekdayName: Sendable {
    /// 1 for Monday, as ``Day/weekday``.
    public let number: Int
    /// «среда».
    public let russian: String
    /// «среду».
    public let russianAccusative: String
    /// «ср».
    public let shortRussian: String
    /// `Wednesday`.
    public let english: String
    private let abbreviations: [String]

    /// `Wed`.
    public var shortEnglish: String { String(english.prefix(3)) }

    /// `wed`, as lists and commands have it.
    public var code: String { shortEnglish.lowercased() }

    /// From Monday to Sunday.
    public static let all = [
        WeekdayName(1, "понедельник", "понедельник", "пн", "Monday", ["пон", "понед"]),
        WeekdayName(2, "вторник", "вторник", "вт", "Tuesday", ["втор", "вторн"]),
        WeekdayName(3, "среда", "среду", "ср", "Wednesday", ["сред"]),
        WeekdayName(4, "четверг", "четверг", "чт", "Thursday", ["четв"]),
        WeekdayName(5, "пятница", "пятницу", "пт", "Friday", ["пят", "пятн"]),
        WeekdayName(6, "суббота", "субботу", "сб", "Saturday", ["суб", "субб"]),
        WeekdayName(7, "воскресенье", "воскресенье", "вс", "Sunday", ["вск", "воскр"]),
    ]

    private static let numbersByWord: [String: Int] = all.reduce(into: [:]) { numbers, day in
        let words = [day.russian, day.russianAccusative, day.shortRussian, day.english.lowercased(), day.code]
        for word in words + day.abbreviations { numbers[word] = day.number }
    }

    private init(
        _ number: Int, _ russian: String, _ accusative: String, _ short: String, _ english: String,
        _ abbreviations: [String]
    ) {
        self.number = number
        self.russian = russian
        russianAccusative = accusative
        shortRussian = short
        self.english = english
        self.abbreviations = abbreviations
    }

    /// Returns the names of a day; 1 is Monday, and the numbers go round.
    public static func of(_ number: Int) -> WeekdayName { all[(number % 7 + 6) % 7] }

    /// Returns the number of `mon` … `sun`.
    public static func number(_ code: String) -> Int? { all.first { $0.code == code.lowercased() }?.number }

    /// Returns the number of the day that a folded word names, whole or abbreviated. «чет» may be an even week, and is
    /// none.
    public static func number(word: String) -> Int? { numbersByWord[word] }

    /// Returns the number of the weekday that a text names by its first letters, or by the digit 1 to 7.
    public static func number(beginning text: String) -> Int? {
        let word = text.trimmingCharacters(in: .whitespaces).lowercased()
        return all.first { day in
            let beginnings = [day.shortRussian, String(day.russian.prefix(3)), day.code]
            return word == "\(day.number)" || beginnings.contains { word.hasPrefix($0) }
        }?.number
    }

    /// Returns the number of the only day among the folded words of any text: «Расписание на среду», «С Р Е Д А», but
    /// not «Вторая смена».
    public static func number(among words: [String]) -> Int? {
        let days = Set((words + [words.joined()]).compactMap { numbersByWord[$0] })
        return days.count == 1 ? days.first : nil
    }
}
