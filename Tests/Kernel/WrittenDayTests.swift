import Foundation
import Kernel
import Support
import Testing

@Suite struct WrittenDayTests {
    @Test(
        "The fourteenth of May, as people and office programs write it",
        arguments: [
            "2013-05-14", "14.05.2013", "14.5.13", "14.05.2013 г.", "14.05.2013г.", "14 мая 2013", "14 мая 2013 г.", "14 май 2013 года",
            "14-05-2013",
            "2013/05/14", "2013.05.14", "2013-05-14 00:00:00", "2013-05-14T00:00:00", "14.05.2013 0:00", "14/05/2013", "05/14/2013",
            "5/14/13",
            "14 May 2013", "41408", " 14.05.2013 ",
        ])
    func read(_ text: String) throws {
        try expectEqual(WrittenDay(text).day, Day(year: 2013, month: 5, day: 14))
    }

    @Test("What may be two days is neither, and what is none is said to be so")
    func refused() {
        #expect(throws: WrittenDay.Refused.ambiguous) { try WrittenDay("03/04/2013") }
        #expect(throws: Never.self) { try WrittenDay("04/04/2013") }
        for text in ["31.02.2013", "14.13.2013", "2013-02-30"] {
            #expect(throws: WrittenDay.Refused.notInCalendar) { try WrittenDay(text) }
        }
        for text in ["", "июнь", "14.05", "2013", "412", "14.05.213", "нет", "1.2.3.4", "14.05.2013 и позже", "99999"] {
            #expect(throws: WrittenDay.Refused.unreadable, "\(text)") { try WrittenDay(text) }
        }
    }

    @Test("Two digits mean the latest year that has been")
    func century() throws {
        try expectEqual(WrittenDay("01.09.98", lastYear: 2026).day.year, 1998)
        try expectEqual(WrittenDay("01.09.26", lastYear: 2026).day.year, 2026)
        try expectEqual(WrittenDay("01.09.27", lastYear: 2026).day.year, 1927)
    }

    @Test("A day written in any of these ways is read as it was meant", arguments: 0..<300)
    func everyDay(_ seed: Int) throws {
        let day = Day(daysSince1970: 7300 + seed * 41)
        let two = { (number: Int) in number < 10 ? "0\(number)" : "\(number)" }
        let texts = [
            day.iso, "\(two(day.day)).\(two(day.month)).\(day.year)", "\(day.day).\(day.month).\(two(day.year % 100))",
            "\(day.daysSince1970 + 25_569)", "\(day.iso) 00:00:00",
        ]
        for text in texts { try expectEqual(WrittenDay(text, lastYear: 2030).day, day, "\(text)") }
    }
}
