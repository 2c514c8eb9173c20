import Kernel
import Support
import Testing

@Suite("Names of weekdays") struct WeekdayNameTests {
    @Test("each name of a day is read as that day", arguments: 1...7) func names(_ number: Int) {
        let day = WeekdayName.of(number)
        expectEqual(WeekdayName.number(day.code), number)
        for name in [day.russian, day.russianAccusative, day.shortRussian, day.english, day.shortEnglish] {
            expectEqual(WeekdayName.number(word: name.folded), number)
            expectEqual(WeekdayName.number(beginning: name), number)
        }
    }

    @Test("a text names a day by a whole word, and only one") func texts() {
        let texts = ["Расписание на среду", "С Р Е Д А", "Пятница, чет.", "Вторая смена", "пн, вт"]
        expectEqual(texts.map { WeekdayName.number(among: $0.foldedWords) }, [3, 3, 5, nil, nil])
    }
}
