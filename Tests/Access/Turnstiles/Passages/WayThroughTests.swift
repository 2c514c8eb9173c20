import Foundation
import Kernel
import Support
import Testing

@testable import Access

@Suite("Touches become passages") struct WayThroughTests {
    private let school = UUID.v7()
    private let wall = UUID.v7()
    private let gate = UUID.v7()
    private let desk = UUID.v7()
    private static let monday = SchoolZone.moscow.start(of: Day(daysSince1970: 20_780))

    /// `8:10`, `8:10:05`; hours from 24 on are of the next days.
    private static func time(_ text: String) -> Date {
        monday + zip(text.split(separator: ":"), [3600.0, 60, 1]).map { (Double($0) ?? 0) * $1 }.reduce(0, +)
    }

    private func touch(_ time: String, _ direction: Direction? = nil, at device: UUID? = nil, key: String = "") -> Touch {
        Touch(
            id: .v7(), schoolID: school, deviceID: device ?? (direction == nil ? wall : gate), key: key, time: Self.time(time),
            receivedAt: Self.time(time), direction: direction, isByHand: device == desk)
    }

    /// The passages that count, which must be the same from either end.
    private func passages(_ touches: [Touch], isGuard: Bool = false) -> [String] {
        let way = WayThrough(isGuard: isGuard)
        let crossings = way.crossings(of: touches)
        expectEqual(way.crossings(of: touches.reversed()), crossings)
        return crossings.filter { $0.named.ruling?.isTakenBack != true }.map {
            "\($0.step.direction == .entered ? "in" : "out") \(SchoolZone.moscow.timeOfDay(of: $0.step.time).text)"
        }
    }

    @Test("AX-01: whoever holds the card twice goes through once, and the direction follows from who is inside") func directions() {
        let day = [touch("8:00"), touch("8:00:04"), touch("8:00:50"), touch("8:01:40"), touch("9:00"), touch("9:00:10", .entered)]
        expectEqual(passages(day), ["in 8:00", "out 9:00", "in 9:00"])
        expectEqual(WayThrough().crossings(of: day).map(\.isRepaired), [true, true, false])
        expectEqual(passages(day + [touch("8:30", .left)]), ["in 8:00", "out 8:30", "in 9:00", "in 9:00"])
        expectEqual(passages([touch("8:00", .entered), touch("8:00:20", .left), touch("8:00:40", .entered)]).count, 3)
        expectEqual(passages([touch("8:00", .entered, at: desk), touch("8:00:20", .entered)]), ["in 8:00"])
    }

    @Test("BY-09: a day's border invents no entry, and no exit") func midnight() {
        expectEqual(passages([touch("22:00"), touch("30:00"), touch("46:00")]), ["in 22:00", "out 6:00", "in 22:00"])
        expectEqual(passages([touch("19:00"), touch("23:59:50"), touch("24:00:10")]), ["in 19:00", "out 23:59"])
        // A child who never touched out, after lessons or after a club.
        expectEqual(passages([touch("8:00"), touch("30:50")]), ["in 8:00", "in 6:50"])
        expectEqual(passages([touch("18:30"), touch("31:50")]), ["in 18:30", "in 7:50"])
        expectEqual(passages([touch("20:00"), touch("32:00")], isGuard: true), ["in 20:00", "out 8:00"])
        var elsewhere = touch("12:00", at: .v7())
        elsewhere.schoolID = .v7()
        expectEqual(passages([touch("8:00"), elsewhere]), ["in 8:00", "in 12:00"])
    }

    @Test("passages of one moment keep the order in which their device counted them") func oneMoment() {
        let crossings = WayThrough().crossings(of: [touch("8:00", .left, key: "1/10"), touch("8:00", .entered, key: "1/9")])
        expect(crossings.map(\.step.direction) == [.entered, .left] && crossings[0].step.time < crossings[1].step.time)
    }

    @Test("a guard's word holds for the double touches of its passage, and for no other passage") func rulings() {
        var wrong = touch("8:01:40")
        wrong.ruling = .init(
            direction: .left, time: wrong.time, isTakenBack: true, touched: wrong.time...wrong.time, madeAt: wrong.time + 20)
        expectEqual(passages([touch("8:00"), touch("8:00:50"), wrong, touch("8:01:45"), touch("14:00")]), ["in 8:00", "out 14:00"])
        expectEqual(passages([wrong, touch("8:02:10")]), ["in 8:02"], "he holds his card after the guard has spoken")
        var moved = touch("14:00")
        moved.ruling = .init(direction: .entered, time: Self.time("7:30"), touched: moved.time...moved.time)
        expectEqual(passages([touch("12:00"), moved, touch("14:00:05")]), ["in 7:30", "out 12:00"])
    }

    @Test("AX-01: time at school counts only between an entry and its exit") func timeAtSchool() {
        func days(_ steps: [(String, Direction)], now: String = "99:00") -> [String] {
            let passages = steps.map { text, direction in
                Passage(
                    id: .v7(), personID: school, schoolID: school, deviceID: gate, direction: direction, occurredAt: Self.time(text),
                    receivedAt: Self.time(text), day: SchoolZone.moscow.day(of: Self.time(text)), place: "", isRepaired: false)
            }
            return TimeAtSchool.byDay(passages, WayThrough(), at: Self.time(now)).sorted { $0.key < $1.key }.map { _, time in
                "\(time.minutes)" + (time.lacksEntry ? " no entry" : "") + (time.lacksExit ? " no exit" : "")
                    + (time.isRunning ? " inside" : "")
            }
        }
        expectEqual(days([("8:00", .entered), ("12:00", .left), ("12:30", .entered), ("14:00", .left)]), ["330"])
        expectEqual(days([("8:00", .entered), ("8:03", .entered), ("14:00", .left), ("14:02", .left)]), ["360"])
        expectEqual(days([("8:00", .entered), ("13:00", .entered), ("14:00", .left)]), ["60 no exit"])
        expectEqual(days([("8:00", .entered), ("38:00", .left)]), ["0 no exit", "0 no entry"])
        expectEqual(days([("8:10:50", .entered), ("14:00:10", .left)]), ["350"], "as 8:10 and 14:00 are shown")
        expectEqual(days([("22:00", .entered), ("25:00", .left)]), ["180", "0"])
        expect(days([("8:00", .entered)], now: "9:00") == ["0 inside"] && days([("8:00", .entered)], now: "33:00") == ["0 no exit"])
    }

    @Test("a time without an offset is the school's, and the new fields of a reading are read leniently") func fields() throws {
        let zone = try #require(SchoolZone("Asia/Vladivostok"))
        for text in [
            "2026-11-20 08:09:12", "2026-11-20T08:09:12", "2026-11-20T08:09:12.000", "2026-11-20T01:09:12+03:00", "2026-11-19T22:09:12Z",
        ] {
            expectEqual(DeviceClock.time(text, in: zone)?.iso8601, "2026-11-19T22:09:12.000Z", "\(text)")
        }
        for text in ["", "yesterday at eight", "2026-11-20"] { expectNil(DeviceClock.time(text, in: zone)) }
        let body = #"""
            {"readings":[{"key":"a","user":17,"result":"refused","question":5},{"card":"0012345678","at":"x","result":"abandoned"},
            {"card":"0012345678","user":{"name":"x"},"result":true,"form":"octal"}]}
            """#
        let read = try ReadingMessage(Data(body.utf8), from: "gate").readings
        expect(
            read.map(\.key) == ["a", "0012345678@x abandoned", "0012345678@"] && read.map(\.result) == [.refused, .abandoned, .passed])
        expect(read.map(\.user) == ["17", nil, nil] && read[0].card == nil && read[0].question == "5")
        expectEqual(read.map(\.slips), [[], [.unreadableTime], [.unknownNotation, .unknownResult]])
        let numbers: Data = Data(#"{"readings":[{"card":"1","at":1796805965,"direction":1}]}"#.utf8)
        let typed: ReadingMessage = try ReadingMessage(numbers, from: "gate")
        expectEqual(typed.readings.map(\.slips), [[.unreadableTime, .unknownDirection]])
        #expect(throws: ReadingMessage.Refused.wrongFields) { try ReadingMessage(Data(#"{"card":5}"#.utf8), from: "gate") }
    }
}
