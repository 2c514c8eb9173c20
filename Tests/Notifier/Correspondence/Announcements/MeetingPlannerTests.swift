import Foundation
import Kernel
import Support
import Testing

@testable import Notifier

@Suite("Rounds of meetings") struct MeetingPlannerTests {
    private let start = Date(timeIntervalSince1970: 18 * 3600)

    @Test("PO-5: 18:00–20:00 by ten minutes gives 12 slots; three teachers with ten minutes' walk 18:00, 18:20, 18:40")
    func example() {
        let slots: [Range<Date>] = MeetingPlanner.slots(from: start, until: start + 7200, minutes: 10)
        let wishes: [MeetingPlanner.Wish] = (1...3).map { _ in MeetingPlanner.Wish(teacher: UUID(), slots: slots) }
        let round: [Date?] = MeetingPlanner(walk: 600).propose(wishes).map { $0?.lowerBound }
        expectEqual(slots.count, 12)
        expectEqual(round, [start, start + 1200, start + 2400])
        expectEqual(MeetingPlanner.slots(from: start, until: start + 1500, minutes: 10).count, 2)
        #expect(MeetingPlanner(walk: 600).propose([]).isEmpty)
    }

    @Test("PO-6: a proposal has only free slots, leaves time to walk, and no round has more meetings or ends sooner")
    func proposals() {
        for seed in 1...150 {
            var dice = SeededGenerator(seed: 9000 + seed)
            let walk = TimeInterval(Int.random(in: 0...3, using: &dice) * 300)
            let teachers: [UUID] = (1...3).map { _ in dice.uuid() }
            var wishes: [MeetingPlanner.Wish] = []
            for _ in 1...Int.random(in: 1...4, using: &dice) {
                let minutes: Int = dice.chance(50) ? 10 : 15
                let all: [Range<Date>] = MeetingPlanner.slots(from: start, until: start + 4500, minutes: minutes)
                let free: [Range<Date>] = all.filter { _ in dice.chance(45) }
                wishes.append(MeetingPlanner.Wish(teacher: teachers[Int.random(in: 0...2, using: &dice)], slots: free))
            }
            let round: [Range<Date>?] = MeetingPlanner(walk: walk).propose(wishes)
            let possible: [[Range<Date>?]] = rounds(of: wishes, walk: walk)
            let most: Int = possible.map(count).max() ?? 0
            let soonest: Date? = possible.filter { count($0) == most }.compactMap(end).min()
            #expect(possible.contains(round), "seed \(seed)")
            expect(count(round) == most && end(round) == soonest, "seed \(seed)")
        }
    }

    private func count(_ round: [Range<Date>?]) -> Int { round.compactMap(\.self).count }

    private func end(_ round: [Range<Date>?]) -> Date? { round.compactMap { $0?.upperBound }.max() }

    /// Every round that a family could walk, by trying them all.
    private func rounds(of wishes: [MeetingPlanner.Wish], walk: TimeInterval) -> [[Range<Date>?]] {
        var rounds: [[Range<Date>?]] = [[]]
        for wish in wishes {
            var longer: [[Range<Date>?]] = []
            for round in rounds {
                longer.append(round + [nil])
                for slot in wish.slots {
                    let fits: Bool = zip(wishes, round).allSatisfy { other, taken in
                        guard let taken else { return true }
                        let gap: TimeInterval = other.teacher == wish.teacher ? 0 : walk
                        return !slot.overlaps((taken.lowerBound - gap)..<(taken.upperBound + gap))
                    }
                    if fits { longer.append(round + [slot]) }
                }
            }
            rounds = longer
        }
        return rounds
    }
}
