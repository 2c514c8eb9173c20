import Foundation
import Kernel
import Support
import Testing

@Suite("Ranges of days, sums, counts and texts") struct RangeTests {
    @Test("days are read from 1900 to 2199") func days() {
        expect(Day("1900-01-01") == Day.range.lowerBound && Day("2199-12-31") == Day.range.upperBound)
        for text in ["1899-12-31", "2200-01-01", "9999-12-31", "0001-01-01"] { expectNil(Day(text), "\(text)") }
        #expect(throws: WrittenDay.Refused.tooFar) { try WrittenDay("31.12.9999") }
    }

    @Test("a day that was kept beyond them is read as their end, or written as it is") func keptDays() throws {
        let read = try JSONDecoder().decode([Day].self, from: Data(#"["0001-01-01","9999-12-31"]"#.utf8))
        expectEqual(read, [Day.range.lowerBound, Day.range.upperBound])
        expectEqual((try #require(Day(year: 9999, month: 12, day: 31)) + 1).iso, "10000-01-01")
    }

    @Test("sums that do not fit are counted with, and are not possible") func sums() {
        let most = Money(kopecks: .max)
        let least = Money(kopecks: .min)
        let results: [Money] = [most + most, least + least, most - least, least - most, -least, least.absolute, most * -3, least * -3]
        expectEqual(results, [most, least, most, least, most, most, least, most])
        expect(!most.isPossible && !least.isPossible && !Money(roubles: .max).isPossible)
        #expect((Money.mostWritten * 10_000).isPossible)
    }

    @Test func counts() {
        expect(Int(count: "-1000000000") == Int.counts.lowerBound && Int(count: "17") == 17)
        for text in ["1000000001", "\(Int.min)", "nan", ""] { expectNil(Int(count: text), "\(text)") }
    }

    @Test("what people write can be kept; the character 0 and heaps of accents cannot") func texts() {
        let couple = "👩🏽‍❤️‍💋‍👨🏿"
        for text in ["", String(repeating: "и\u{306} ", count: 5000), String(repeating: "👍🏽", count: 1000), "Ура " + couple + couple] {
            #expect(text.canBeKept, "\(text.prefix(10))")
        }
        let heavy = "а" + String(repeating: "\u{301}", count: 30)
        for text in ["a\0b", "a\0\u{301}b", heavy + String(repeating: "\u{301}", count: 10), String(repeating: heavy, count: 150)] {
            #expect(!text.canBeKept)
        }
    }
}
