import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Titles of periods") struct PeriodTitleTests {
    @Test("after «за» a title is in the accusative, however the school has named the period") func accusative() {
        let titles = [
            "2 четверть": "2-ю четверть", "2 четверть 2025/26": "2-ю четверть 2025/26", "1 полугодие": "1-е полугодие",
            "3 триместр": "3-й триместр", "Вторая четверть": "вторую четверть", "Третья четверть": "третью четверть",
            "2-я четверть": "2-ю четверть", "II четверть": "II четверть", "2026/27 учебный год": "2026/27 учебный год", "Term 2": "Term 2",
        ]
        for (title, declined) in titles { expectEqual(StudyPeriods.accusative(title), declined) }
    }
}
