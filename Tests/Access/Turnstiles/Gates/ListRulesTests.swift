import Events
import Foundation
import Kernel
import Support
import Testing

@testable import Access

/// The rules of admission and of sending lists, without a database.
@Suite struct ListRulesTests {
    let today = Day(daysSince1970: 20_800)
    let start = Date(timeIntervalSince1970: 1_800_000_000)
    let masha = UUID.v7()
    let egor = UUID.v7()

    private func card(_ hex: String, of person: UUID, _ status: CardStatus = .active, until: Day? = nil) throws -> Card {
        Card(
            id: .v7(), personID: person, number: try CardNumber(hex, as: .hex), written: nil, kind: .serviceCard, status: status,
            validUntil: until, version: 1)
    }

    @Test("AX-02, AX-04: a card opens while it is active and until its last day") func oneCard() throws {
        let cases: [(CardStatus, Day?, RefusalReason?)] = [
            (.active, nil, nil), (.active, today, nil), (.active, today - 1, .expired), (.blocked, nil, .blocked),
            (.suspended, nil, .suspended), (.ended, nil, .unknownCard),
        ]
        for (status, until, reason) in cases {
            let own = try card("11BC614E", of: masha, status, until: until)
            expectEqual(Admission.of(try CardNumber("BC614E", as: .hex), among: [own], on: today).reason, reason)
        }
    }

    @Test("cards that a 24-bit reader cannot tell apart open only if they are one person's and all good") func lookAlikes() throws {
        let own = try card("11BC614E", of: masha)
        let cases: [(Card, RefusalReason?)] = [
            (try card("22BC614E", of: egor), .ambiguous), (try card("22BC614E", of: egor, .blocked), .ambiguous),
            (try card("22BC614E", of: masha, .blocked), .blocked), (try card("22BC614E", of: masha), nil),
            (try card("22BC614E", of: egor, .ended), nil), (try card("22BD614E", of: egor, .blocked), nil),
        ]
        for (other, reason) in cases {
            let verdict = Admission.of(try CardNumber("BC614E", as: .hex), among: [own, other], on: today)
            expect(verdict.reason == reason && verdict.person == (reason == .ambiguous ? nil : masha))
            let narrow = ListContents(of: [own, other], as: CardFormat(notation: .threeFiveC), on: today)
            expectEqual(Array(narrow.opening.keys), reason == nil ? ["188,24910"] : [])
            expectEqual(narrow.alike.contains(own.id), reason != nil)
            expectEqual(ListContents(of: [own, other], as: CardFormat(notation: .hex, bits: 32), on: today).opening["11BC614E"], own)
        }
    }

    @Test("a card of which fewer bits are known than the reader sees is left out, and named") func tooShort() throws {
        let short = try card("BC614E", of: masha)
        let contents = ListContents(of: [short], as: CardFormat(notation: .dez10), on: today)
        expect(contents.opening.isEmpty && contents.tooShort == [short.id])
    }

    @Test("whatever IronLogic is given opens for the chip, and a card that it is not given is named") func shortCodes() throws {
        let chip = try CardNumber("0412345678ABCD", as: .hex)
        for digits in [6, 8, 10, 14] {
            let known = try card(String(chip.text.suffix(digits)), of: masha)
            for bits in CardFormat.widths {
                for isReversed in [false, true] {
                    let format = CardFormat(notation: .hex12, bits: bits, isReversed: isReversed)
                    let contents = ListContents(of: [known], as: format, withShortCodes: true, on: today)
                    var list = ReceivedList(format: format)
                    list.take(GateList(version: 1, add: contents.opening.keys.map { GateList.Entry(card: $0, user: 1) }))
                    let opens = IronLogicAnswer.opens(try #require(format.write(chip)), by: list, on: today)
                    expectEqual(opens, !isReversed || digits * 4 >= min(bits, 48), "\(digits) \(format)")
                    expect(contents.tooShort.isEmpty == opens && contents.doubtful.isEmpty)
                }
            }
        }
    }

    @Test("a short code that would open for a blocked card is left out, and named", arguments: ["11BC614E", "0000BC614E"])
    func shortLookAlike(number: String) throws {
        let cards = [try card(number, of: masha), try card("7F22BC614E", of: egor, .blocked)]
        for bits in [nil, 40] {
            let contents = ListContents(of: cards, as: CardFormat(notation: .hex12, bits: bits), withShortCodes: true, on: today)
            expect(contents.opening.isEmpty && contents.alike == [cards[0].id])
        }
        // Its neighbours in a batch of cards differ only in the byte that a short code would leave out.
        #expect(!CardFormat(notation: .hex12, bits: 32, isReversed: true).isShortCode(0x61BC11))
    }

    @Test("a card that a terminal is given with guessed zeros is named") func doubtful() throws {
        let cards = [try card("BC614E", of: masha), try card("00AA0002", of: egor)]
        let contents = ListContents(of: cards, as: DeviceMake.zkTeco.usualCards, on: today)
        expect(contents.opening.count == 2 && contents.doubtful == [cards[0].id])
    }

    @Test("a gate that is away gets its list at doubling pauses, no changes, and all at once when it is back") func away() {
        var gate = ListDelivery(dueAt: start)
        var sentAt: [Int] = []
        for second in 0..<10_000 {
            // From the second minute on the list changes all the time.
            if gate.next(present: Int64(max(120, second)), at: start + Double(second)) != nil { sentAt.append(second) }
        }
        expect(sentAt == [0, 5, 15, 35, 75, 155, 315, 635, 1275, 2555, 5115, 8715] && gate.isAway)
        gate.hear(nil, present: 9999, at: start + 10_000)
        expectEqual(gate.next(present: 9999, at: start + 10_000), .init(since: nil))
    }

    @Test("changes follow each other without waiting, and are repeated from what was confirmed") func changes() {
        var gate = ListDelivery(dueAt: start)
        gate.hear(10, present: 10, at: start)
        expectNil(gate.next(present: 10, at: start + 1000))
        expectEqual(gate.next(present: 11, at: start + 1000), .init(since: 10))
        expectEqual(gate.next(present: 12, at: start + 1001), .init(since: 11))
        expectNil(gate.next(present: 12, at: start + 1004))
        expectEqual(gate.next(present: 12, at: start + 1005), .init(since: 10))
        gate.hear(12, present: 12, at: start + 1006)
        expect(gate.dueAt == nil && gate.confirmedAt == start + 1006)
    }

    @Test("a gate that keeps asking for a list that it cannot take is answered ever more slowly") func asking() {
        var gate = ListDelivery(dueAt: start)
        var count = 0
        for tenth in 0..<6000 {
            let now = start + Double(tenth) / 10
            gate.hear(0, present: 10, at: now)
            if gate.next(present: 10, at: now) != nil { count += 1 }
        }
        #expect((20...30).contains(count))
    }

    @Test("a wrong field of a status hides no other") func statuses() {
        let cases: [(String, GateStatus, DeviceMessage.Fault?)] = [
            ("{}", GateStatus(), nil), (#"{"list":7,"fire":false,"firmware":2}"#, GateStatus(list: 7, fire: false), nil),
            (#"{"list":"seven","fire":true}"#, GateStatus(fire: true), .wrongFields), (#"{"list":1e40}"#, GateStatus(), .wrongFields),
            (#"{"problem":"full"}"#, GateStatus(problem: "full"), .reportsProblem), ("", GateStatus(), .notJSON),
            ("[1]", GateStatus(), .notJSON),
        ]
        for (body, status, fault) in cases {
            let read = ReadStatus(Array(body.utf8))
            expect(read.status == status && read.fault == fault, "\(body)")
        }
    }
}
