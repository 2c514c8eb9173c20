import Events
import Foundation
import Kernel
import Support
import Testing

@testable import Directory

@Suite("Who has been seen here today") struct SightingsTests {
    private static func second(_ time: Substring) -> Int { (TimeOfDay(String(time))?.minutes ?? 0) * 60 }

    /// The records, the time of asking, and the answer. His lessons end at 13:00.
    private static let cases: [(String, String, String)] = [
        ("", "9:00", "unseen"), ("lesson 10:00", "9:59", "unseen"), ("lesson 10:00", "12:59", "inside"),
        ("lesson 10:00", "13:14", "inDoubt"),
        ("lesson 10:00", "13:15", "over"), ("purchase 14:00", "14:14", "inside"), ("purchase 14:00", "14:15", "over"),
        ("classTeacher 9:00, exit 10:00", "10:01", "left"), ("exit 9:00, lesson 10:00", "11:00", "inside"),
        ("entry 8:00, absence 9:00", "9:30", "inside"), ("entry 8:00, release 9:00", "20:00", "inside"),
        ("lesson 9:00, absence 10:00", "10:30", "inDoubt"), ("absence 10:00, purchase 10:10", "10:30", "inside"),
        ("lesson 9:00, release 10:00", "10:30", "over"), ("doorList 13:05", "23:00", "inside"),
        ("doorList 13:05, absence 15:00", "19:00", "inside"), ("entry 8:00, doorList 13:05, pickup 16:00", "16:00", "left"),
        ("doorList 16:00, pickup 16:00", "16:00", "left"), ("pickup 16:00, doorList 16:00", "19:00", "inside"),
        ("doorList 9:00, sentToLessons 11:00", "14:00", "over"), ("lesson 9:00, awaitedAtDoor 13:00", "19:00", "inDoubt"),
        ("awaitedAtDoor 13:00", "19:00", "inDoubt"), ("absence 9:00, awaitedAtDoor 13:00", "19:00", "unseen"),
        ("absenceWithMark 10:00", "10:30", "inDoubt"), ("absenceWithMark 10:00", "13:15", "over"),
        ("lesson 9:00, exit 12:50, awaitedAtDoor 13:00", "14:00", "left"),
    ]

    @Test("BY-09: a sighting lasts until an exit, a pickup or the end of his own day") func table() {
        for (listed, time, expected) in Self.cases {
            let records: [PresenceRecord] = listed.split(separator: ", ").map { text in
                let words: [Substring] = text.split(separator: " ")
                return PresenceRecord(kind: PresenceKind(rawValue: String(words[0])) ?? .exit, second: Self.second(words[1]))
            }
            let state: Sightings.State = Sightings(records, dayEndsAt: TimeOfDay("13:00")).state(at: Self.second(time[...]))
            expectEqual(String("\(state)".prefix { $0 != "(" }), expected, "\(listed) at \(time)")
        }
    }

    @Test("BY-09: the roll call expects whoever counts as present, and neither a sighting nor «н» takes him off it", arguments: 0..<4)
    func onlyAdds(seed: Int) {
        var dice = SeededGenerator(seed: 11_200 + seed)
        let kinds: [PresenceKind] = PresenceKind.allCases
        for _ in 0..<500 {
            let records: [PresenceRecord] = (0..<dice.below(6)).map { _ in
                PresenceRecord(kind: kinds[dice.below(kinds.count)], second: (8 * 60 + dice.below(600)) * 60)
            }
            let now: Int = (8 * 60 + dice.below(720)) * 60
            func expects(_ more: [PresenceRecord], at second: Int) -> Bool {
                Sightings(records + more, dayEndsAt: TimeOfDay("13:00")).expectation(at: second) != nil
            }
            let sightings = Sightings(records, dayEndsAt: TimeOfDay("13:00"))
            expect(!sightings.state(at: now).isInside || expects([], at: now), "\(records) at \(now)")
            for kind in kinds.filter(\.isSighting) { expect(expects([PresenceRecord(kind: kind, second: now)], at: now), "\(records)") }
            guard let (evidence, until) = sightings.expectation(at: now) else { continue }
            expect(!evidence.kind.isSighting || expects([PresenceRecord(kind: .absence, second: now)], at: now), "\(records) at \(now)")
            expect(records.contains { $0.second > now } || expects([], at: until - 1), "\(records) until \(until)")
        }
    }
}
