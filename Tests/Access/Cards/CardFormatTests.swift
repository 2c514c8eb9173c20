import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Access

@Suite("Notation, width and byte order of card numbers") struct CardFormatTests {
    private static let columns: [(String, CardNumber.Notation)] = [
        ("id40_hex", .hex), ("dez8", .dez8), ("dez10", .dez10), ("d5_5", .fiveFive), ("d3_5a", .threeFiveA), ("d3_5b", .threeFiveB),
        ("d3_5c", .threeFiveC), ("dez14", .dez14), ("w26_bits", .wiegand26), ("w26_hex_left", .wiegand26Bytes), ("w34_bits", .wiegand34),
        ("w34_hex_left", .wiegand34Bytes),
    ]

    @Test("real cards are written as readers print them, and a desk finds each by every form") func printouts() throws {
        let file = Repository.file("deploy/demo/data/access-events/em4100-vectors.csv")
        let rows = try NamedRows(text: String(contentsOf: file.standardized, encoding: .utf8)).rows
        let cards = try rows.map { try CardNumber($0["id40_hex"], as: .hex) }
        expectEqual(cards.count, 6)
        for (row, card) in zip(rows, cards) {
            let printed =
                Self.columns.map { (row[$0], $1) } + [("00" + row["id40_hex"], .hex12), (String(row["dez14"].suffix(13)), .dez13)]
            for (text, notation) in printed {
                let format = CardFormat(notation: notation)
                expectEqual(format.write(card)?.replacing(",", with: "."), text)
                expectEqual(format.read(text)?.matches(card), true, "\(text)")
                expectEqual(Set(CardNumber.lookUp(typed: text) { cards.filter($0.matches) }), [card], "\(text)")
            }
        }
    }

    @Test("whatever a format writes, it reads as that card and as no other", arguments: [37, 38] as [UInt64])
    func roundTrip(seed: UInt64) {
        var generator = SeededGenerator(seed: seed)
        var written = 0
        for _ in 0..<12 {
            // Some bytes are zero, for those are what padding is confused with.
            let bytes = (0..<7).map {
                $0 > 0 && Int.random(in: 0..<4, using: &generator) == 0 ? 0 : UInt64.random(in: 1...255, using: &generator)
            }
            let card = CardNumber(value: bytes.reversed().reduce(0) { $0 << 8 | $1 }, mask: 0xFF_FFFF_FFFF_FFFF)
            let other = CardNumber(value: card.value ^ 0x1000, mask: card.mask)
            for notation in CardNumber.Notation.allCases {
                for (bits, isReversed) in ([nil] + CardFormat.widths).flatMap({ [($0, false), ($0, true)] }) {
                    let format = CardFormat(notation: notation, bits: bits, isReversed: isReversed)
                    guard let text = format.write(card) else { continue }
                    written += 1
                    let read = format.read(text)
                    expect(read?.matches(card) == true && read?.matches(other) == false, "\(format) \(card.text) \(text)")
                }
            }
        }
        #expect(written > 1500)
    }

    @Test("the zeros before IronLogic's digits are known only where the reader's width says so") func padding() throws {
        let short = try CardNumber("188,24910")
        let long = try CardNumber("7F00BC614E")
        try expect(CardNumber("000000BC614E") == short && CardNumber("007F00BC614E") == long)
        expectEqual(DeviceMake.ironLogic.usualCards.read("000000BC614E")?.matches(long), true)
        expectEqual(CardFormat(notation: .hex12, bits: 40).read("000000BC614E")?.matches(long), false)
        expectEqual(CardFormat(notation: .hex12, bits: 24).write(long), "000000BC614E")
        expect(DeviceMake.zkTeco.usualCards.write(long) == "12345678" && DeviceMake.zkTeco.usualCards.write(short) == "12345678")
        expectNil(DeviceMake.ironLogic.usualCards.read("000000000000"))
        expectNil(CardFormat(notation: .dez10).write(short))
    }

    @Test("the lowest byte may come first, and a message's own notation counts before the setting") func byteOrder() throws {
        let card = try CardNumber("0012345678")
        expectEqual(CardFormat(notation: .hex, isReversed: true).read("4E61BC00"), card)
        expectEqual(CardFormat(notation: .decimal, isReversed: true).read("1315027968"), card)
        expectNil(CardFormat(notation: .hex, isReversed: true).read("4E??BC00"))
        expectEqual(CardFormat(notation: .hex).read("12345678", as: .dez8)?.matches(card), true)
        for text in ["12345678", "123456", "0012345678", "188,24910", "64A429396A"] {
            try expectEqual(CardFormat().read(text), CardNumber(text))
        }
    }

    @Test("a card known by its ten printed digits tells a reader's width and order", arguments: DeviceMake.allCases)
    func learning(make: DeviceMake) throws {
        let chip = try CardNumber("7F11BC614E")
        let cards = [try CardNumber("11BC614E"), try CardNumber("22AA0002")]
        for bits in [24, 32, 40] {
            for isReversed in [false, true] {
                let real = CardFormat(notation: make.usualCards.notation, bits: bits, isReversed: isReversed)
                let text = try #require(real.write(chip))
                let settings = DeviceSettings(make: make)
                // IronLogic keeps short codes for four bytes, which open at either width.
                let expected = make == .ironLogic && bits == 32 && !isReversed ? settings.cards : real
                try expectEqual(LearnReader.format(reading: text, asOneOf: cards, at: settings), expected)
            }
        }
    }

    @Test("a short card does not cut the school's longer ones; a long one that comes cut does", arguments: DeviceMake.allCases)
    func learningAmongLonger(make: DeviceMake) throws {
        let cards = [try CardNumber("2C18DFC1"), try CardNumber("95CA425474")]
        let settings = DeviceSettings(make: make)
        let narrow = CardFormat(notation: make.usualCards.notation, bits: 32)
        let learnt = try cards.map { try LearnReader.format(reading: narrow.write($0) ?? "", asOneOf: cards, at: settings) }
        expectEqual(learnt, [settings.cards, narrow])
    }

    @Test("leading zeros leave a wider setting alone, and a card that fits both orders sets nothing") func learningInDoubt() throws {
        let settings = DeviceSettings(make: .ironLogic, cards: CardFormat(notation: .hex12, bits: 40))
        let cards = [try CardNumber("11BC614E"), try CardNumber("AB1212AB")]
        try expectEqual(LearnReader.format(reading: "000011BC614E", asOneOf: cards, at: settings), settings.cards)
        #expect(throws: LearnReader.Refused.ambiguous) { try LearnReader.format(reading: "0000AB1212AB", asOneOf: cards, at: settings) }
    }

    @Test("thirteen digits that a spreadsheet has shortened get their zeros back") func lostZeros() {
        expectEqual(CardList.lostLength(of: ["545461372833", "73588229205", "1099511627775"]), 13)
        expectNil(CardList.lostLength(of: ["1234567", "12345678", "73588229205"]))
    }
}

@Suite("Numbers that fit two cards", .serialized, .database(AccessService.migrations)) struct TwoCardsTests {
    private let school = SchoolWithLibrary()
    private var place: String { "/access/schools/\(school.school.text)" }

    private func numbers(of pupil: UUID) async throws -> [String] {
        try await school.database.read { try Card.all(of: pupil, in: $0) }.map(\.number.text)
    }

    @Test("AX-06: whoever gives a card by six digits is asked how they are written, and every desk asks whose card is meant")
    func sixDigits() async throws {
        try await school.story { [self] client in
            let librarian = try await school.browser(client, school.librarian)
            let keeper = try await school.browser(client, school.gateGuard)
            let egor = school.pupils[1]
            let anna = school.pupils[2]
            let cards = "/access/children/\(egor.text)/cards"
            for path in [cards, "\(place)/temporary-cards"] {
                try await expect(keeper.get(path).body.contains(#"name="digits" value="ask""#))
                let asked = try await keeper.post(path, ["number": "654321", "digits": "ask"])
                expect(asked.status == .unprocessableContent && asked.body.contains(#"<option value="hexadecimal">"#))
            }
            try await expectEqual(keeper.post(cards, ["number": "654321", "digits": "decimal"]).status, .seeOther)
            try await expect(keeper.get("\(place)/by-hand?who=654321").body.contains("Волков Егор"))
            // A program that is not asked keeps the hexadecimal reading.
            try await expectEqual(keeper.post("/access/children/\(anna.text)/cards", ["number": "654321"]).status, .seeOther)
            try await expectEqual(numbers(of: egor) + numbers(of: anna), ["09FBF1", "654321"])
            let answers = [
                try await librarian.get("\(place)/library?reader=654321"), try await keeper.get("\(place)/by-hand?who=654321"),
                try await keeper.get("\(place)/cards?q=654321"), try await keeper.post("\(place)/wardrobe", ["who": "654321"]),
                try await librarian.post("\(place)/library/returns", ["copy": "654321"]),
                try await librarian.post("\(place)/library/loans", ["reader": school.masha.text, "book": "654321"]),
            ]
            for (index, answer) in answers.enumerated() {
                expect(answer.location == nil && answer.body.contains("Волков Егор") && answer.body.contains("Гусева Анна"), "\(index)")
            }
            try await expectEqual(keeper.post("\(place)/wardrobe", ["who": "00654321"]).location?.contains(egor.text), true)
        }
    }

    @Test("IN-1: a former operator's file that another import hands on gives its cards") func carried() async throws {
        try await school.story { [self] client in
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            let rows: String = "\(SchoolWithLibrary.names[1]);0012345678901;ОВЗ;350,00\n\(SchoolWithLibrary.names[0]);;;10,00\n"
            let list: Data = Data("ФИО;Номер карты;Льгота;Остаток\n\(rows)".utf8)
            let sent: Browser.Seen = try await keeper.post("\(place)/card-lists", ["carried": "\(list.base64EncodedString()) все дети.csv"])
            let preview: String = try #require(sent.location)
            try await expectEqual(keeper.post(preview).status, .seeOther)
            try await expectEqual(numbers(of: school.pupils[1]), ["02DFDC1C35"])
            let result: String = try await keeper.get(preview).body
            expect(result.contains("Строк без карты: 1.") && !result.contains("частично"))
            expect(!result.contains("name=\"carried\""), "the guard may use no other import")
        }
    }

    @Test("a list is read in the notation and byte order that were chosen for it, and thirteen digits need no choice")
    func lists() async throws {
        try await school.story { [self] client in
            let keeper = try await school.browser(client, school.gateGuard)
            let lists = [("", "0012345678901"), ("hex-reversed", "4E61BC00"), ("3.5a", "127.01953")]
            for (index, (about, number)) in lists.enumerated() {
                let list = Data("ФИО;Номер карты\n\(SchoolWithLibrary.names[index + 1]);\(number)\n".utf8)
                let sent = try await keeper.post("\(place)/card-lists", ["about": about], file: "file", named: "карты.csv", list)
                _ = try await keeper.post(try #require(sent.location))
            }
            var given: [String] = []
            for pupil in school.pupils[1...3] { given += try await numbers(of: pupil) }
            expectEqual(given, ["02DFDC1C35", "00BC614E", "7F????07A1"])
            try await expect(keeper.get("\(place)/cards?q=188,24910").body.contains("Гусева Анна"))
        }
    }
}
