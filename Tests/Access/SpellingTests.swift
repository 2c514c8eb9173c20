import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("A number names its thing or nobody", .serialized, .database(AccessService.migrations)) struct SpellingTests {
    private let school = SchoolWithLibrary()
    private var place: String { "/access/schools/\(school.school.text)" }

    private static func encoded(_ text: String) -> String { text.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "" }

    /// The ways in which readers send a 40-bit card and people copy it from its print.
    private static func spellings(of value: UInt64) -> [String] {
        func padded(_ number: UInt64, _ width: Int, radix: Int = 10) -> String {
            let digits = String(number, radix: radix, uppercase: true)
            return String(repeating: "0", count: width - digits.count) + digits
        }
        let hex = padded(value, 10, radix: 16)
        let long = padded(value & 0xFFFF_FFFF, 10)
        let low = padded(value & 0xFFFF, 5)
        let bytes = (0..<5).reversed().map { padded(value >> UInt64($0 * 8) & 0xFF, 2, radix: 16) }
        let series = padded(value >> 16 & 0xFF, 3)
        let high = padded(value >> 16 & 0xFFFF, 5)
        let latin = [
            hex, hex.lowercased(), "0x" + hex, String(hex.suffix(8)), bytes.joined(separator: ":"), bytes.joined(separator: " "),
            bytes.joined(separator: "-"), long, "№ \(long) ", padded(value, 14), padded(value & 0xFF_FFFF, 8), "\(series),\(low)",
            "\(series), \(low)", "\(series) \(low)", "\(high).\(low)", "\(high) \(low)", "\(long) \(series),\(low)",
        ]
        let keys = Dictionary(uniqueKeysWithValues: zip("ABCDEFabcdefx:,.", "ФИСВУАфисвуачЖбю"))
        let twins = Dictionary(uniqueKeysWithValues: zip("ABCE", "АВСЕ"))
        return latin + latin.map { String($0.map { keys[$0] ?? $0 }) } + [String(hex.map { twins[$0] ?? $0 })]
    }

    @Test("AX-06: each of 200 cards is found in every spelling, and no other with it", arguments: [34, 35] as [UInt64])
    func cards(seed: UInt64) {
        var generator = SeededGenerator(seed: seed)
        let values = (0..<200).map { _ in UInt64.random(in: 1...0xFF_FFFF_FFFF, using: &generator) } + [0x64_A429_396A, 0x01_0012_3456]
        let cards = Dictionary(grouping: values.map { CardNumber(value: $0, mask: 0xFF_FFFF_FFFF) }, by: \.low16)
        func find(_ text: String) -> Set<UInt64> {
            Set(CardNumber.lookUp(text) { number in (cards[number.low16] ?? []).filter(number.matches) }.map(\.value))
        }
        for value in values {
            for text in Self.spellings(of: value) { expectEqual(find(text), [value], "\(text)") }
            for text in Self.spellings(of: value ^ 0x1000) { #expect(!find(text).contains(value), "\(text)") }
        }
    }

    @Test("Russian letters that may be look-alikes or keys give both numbers; a card's 5.5 form is no account number") func ambiguity() {
        expectEqual(CardNumber.readings(of: "64Ф429396Ф").map(\.text), ["64A429396A"])
        expectEqual(CardNumber.readings(of: "64А429396В").map(\.text), ["64A429396B", "64F429396D"])
        expect("17760.54388".groupedDigits == nil && "1776.054.388".groupedDigits == "1776054388")
    }

    @Test("AX-06: every copy is found in every spelling of its number, and no number finds a longer one") func copies() async throws {
        var generator = SeededGenerator(seed: 34)
        let digits = Set((0..<12).map { _ in Int.random(in: 100...999, using: &generator) })
        let book = try await school.book("Биология 5", copies: 0)
        let home = school.school
        let numbers = digits.flatMap { ["\($0)", "\($0)1", "Б-\($0)", "A-\($0)"] } + ["2024-15", "202-415", "017", "17"]
        try await school.database.transaction { tx in
            try KeepCopies(school: home, book: book).add(numbers: numbers, in: tx)
            var expected = ["2024/15": "2024-15", "202 415": "202-415", "017": "017", "№17": "17"]
            for n in digits {
                for text in ["№ \(n)", "00\(n)"] { expected[text] = "\(n)" }
                for text in ["б-\(n)", "Б\(n)", "б \(n)", "Б–\(n)", "<-\(n)", ",-\(n)"] { expected[text] = "Б-\(n)" }
                for text in ["a-\(n)", "А-\(n)", "Ф-\(n)"] { expected[text] = "A-\(n)" }
            }
            for (text, number) in expected {
                let found = try NumberedCopy.named(text, at: home, in: tx)
                expectEqual(found?.number, number, "\(text)")
            }
            for text in ["5", "Б-5", "202415", "2024-1", "0017"] + digits.flatMap({ ["Ж-\($0)", "Б-\($0)0"] }) {
                let found = try WantedBook.find(text, at: home, in: tx)
                expectEqual(found, .nothing, "\(text)")
            }
            let again = try KeepCopies(school: home, book: book).add(numbers: digits.map { "б \($0)" }, in: tx)
            expect(again.added == 0 && again.taken.isEmpty)
        }
    }

    @Test("AX-06: ISBN-10 and ISBN-13 are one book, in the catalogue and at the counter; a part of either is none") func isbn() async throws
    {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            for (title, isbn) in [("Каштанка", "5-09-012345-4"), ("Муму", "978-0-7407-4847-9"), ("1984", "0-8044-2957-X")] {
                try await expectEqual(librarian.post("\(place)/books", ["title": title, "isbn": isbn, "copies": "2"]).status, .seeOther)
            }
            let expected = [
                "9785090123457": ["Каштанка"], "ISBN 5-09-012345-4": ["Каштанка"], "0-7407-4847-5": ["Муму"],
                "ISBN-13: 978 0 7407 4847 9": ["Муму"], "978074074847951299": ["Муму"], "080442957ч": ["1984"], "9780804429573": ["1984"],
                "1984": ["1984"], "198": [], "4847": [], "9785090123458": [],
            ]
            for (text, titles) in expected {
                let found = try await school.database.read { try Book.find(text, at: school.school, limit: 9, in: $0) }
                expectEqual(found.map(\.facts.title), titles, "\(text)")
            }
            for reader in school.pupils.prefix(2) {
                try await expectEqual(
                    librarian.post("\(place)/library/loans", ["reader": reader.text, "book": "9785090123457"]).status, .seeOther
                )
            }
            try await expect(librarian.post("\(place)/library/returns", ["copy": "9785090123457"]).body.contains("несколько экземпляров"))
            try await expectEqual(
                librarian.post("\(place)/library/loans", ["reader": school.masha.text, "book": "1984"]).status, .seeOther)
            try await expectEqual(librarian.post("\(place)/library/returns", ["copy": "9780804429573"]).status, .seeOther)
            try await expectEqual(school.open(of: school.masha).map(\.title), ["Каштанка"])
        }
    }

    @Test("AX-06: every desk reads a card in the Russian layout, and calls a blocked one blocked, with its holder") func desks()
        async throws
    {
        try await school.story { [school, place] client in
            let librarian = try await school.browser(client, school.librarian)
            let keeper = try await school.browser(client, school.gateGuard)
            let egor = school.pupils[1]
            let typed = "64Ф429396Ф"
            let cards = "/access/children/\(school.pupils[1].text)/cards"
            try await expect(keeper.post(cards, ["number": "64А429396А"]).body.contains("читается двояко"))
            try await expectEqual(keeper.post(cards, ["number": typed]).status, .seeOther)
            let card = try #require(try await school.database.read { try Card.all(of: egor, in: $0) }.first)
            expectEqual(card.written, "64A429396A")
            _ = try await school.lend(.book(school.book("Сказки", copies: 1, numbered: 7001)), to: egor)
            try await expectEqual(keeper.post("\(place)/wardrobe", ["who": "7001"]).status, .unprocessableContent)
            try await expectEqual(keeper.post("\(place)/wardrobe", ["who": typed]).location?.contains(egor.text), true)
            let pages = [(librarian, "library?reader="), (keeper, "by-hand?who="), (keeper, "cards?q=")]
            for isBlocked in [false, true] {
                if isBlocked {
                    _ = try await school.database.transaction {
                        try ChangeCard(card: card.id, status: .blocked).run(in: $0, outbox: school.outbox)
                    }
                }
                for (reader, path) in pages {
                    let page = try await reader.get("\(place)/\(path)\(Self.encoded(typed))").body
                    expect(page.contains("Волков Егор") && page.contains("заблокирована") == isBlocked, "\(path)")
                }
            }
            for refused in [
                try await keeper.post("\(place)/wardrobe", ["who": typed]),
                try await librarian.post("\(place)/library/returns", ["copy": typed]),
                try await librarian.post("\(place)/library/loans", ["reader": school.masha.text, "book": typed]),
            ] {
                expect(refused.status == .unprocessableContent && refused.body.contains(/Карта заблокирована: [^<]*Волков Егор/))
            }
        }
    }
}
