import Foundation
import Kernel
import Support
import Testing

@testable import Web

@Suite("What is beyond its range") struct LimitTests {
    @Test("a form holds no character 0, with an accent or without, and no heap of accents") func form() {
        let heap = String(repeating: "%CC%81", count: 40)
        let form = Form(encoded: "zero=a%00b&accent=a%00%CC%81b&heap=a\(heap)&n\(heap)=1&a%00=1&fine=%D0%B8%CC%86+=&bare=\u{301}")
        expectEqual(form.values, ["fine": ["й ="], "bare": ["\u{301}"]])
        expectEqual(form.overweight, ["heap"])
        expectEqual(Form(values: ["long": [String(repeating: "a", count: (1 << 20) + 1)]]).overweight, ["long"])
    }

    @Test("a sum or a day that was kept beyond its range is shown as a mistake") func shown() throws {
        let format = Format(.russian)
        for sum in [Money(kopecks: .max), Money(kopecks: .min)] {
            #expect(
                [format.money(sum), format.signed(sum), format.amount(sum), format.parts(sum).whole].allSatisfy { $0 == "ошибка в сумме" })
        }
        expectEqual(format.date(try #require(Day(year: 9999, month: 12, day: 31)) + 1), "ошибка в дате (10000-01-01)")
        expectEqual(Catalogue.russianForm(.min), 2)
    }

    @Test("no text begins a line or a value of its own in a calendar") func calendar() throws {
        let day = try #require(Day("2026-11-20"))
        let event = ICalendar.Event(id: "1", time: .days(day, day), title: "a\rEND:VEVENT\r\nb\n\u{1}c,\u{301}")
        let lines = ICalendar(name: "", events: [event]).text(at: Date()).split(separator: "\r\n")
        #expect(lines.contains("SUMMARY:a\\nEND:VEVENT\\nb\\nc\\,\u{301}"))
    }
}
