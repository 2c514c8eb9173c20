import Directory
import Foundation
import Kernel
import Support
import Testing
import Web

@testable import Access

@Suite("What a gate is told") struct GateVerdictTests {
    /// Every combination.
    private static let all: [GateVerdict.Facts] = {
        let faults: [RefusalReason?] = [nil] + RefusalReason.allCases.filter { $0 != .earlyLeave }
        var all: [GateVerdict.Facts] = []
        for fault in faults {
            for direction in [Direction.entered, .left, nil] {
                for exit in [PupilsDay.Exit.free, .permitted, .held] {
                    for (isFire, isInside) in [(false, false), (false, true), (true, false), (true, true)] {
                        all.append(GateVerdict.Facts(isFire: isFire, fault: fault, direction: direction, isInside: isInside, exit: exit))
                    }
                }
            }
        }
        return all
    }()

    @Test("BY-09: in fire mode everybody passes; otherwise only the early-leave rule closes the way out") func nobodyIsLockedIn() {
        for facts in Self.all {
            let verdict = GateVerdict(facts)
            let isLeaving = facts.direction == .left || (facts.direction == nil && facts.isInside)
            if facts.isFire {
                expectEqual(verdict, .fireMode, "\(facts)")
            } else if isLeaving {
                expectEqual(verdict.allows, facts.exit != .held, "\(facts)")
                expectEqual(verdict.fault, facts.exit == .held ? .earlyLeave : facts.fault, "the guard sees it: \(facts)")
            } else {
                expectEqual(verdict, facts.fault.map(GateVerdict.refused) ?? .admitted, "the card alone decides: \(facts)")
            }
        }
    }

    @Test("A failure lets out, and leaves the way in to the gate's own list") func failure() {
        expectEqual(GateVerdict.afterFailure(direction: .left)?.allows, true)
        expectEqual(GateVerdict.afterFailure(direction: nil)?.allows, true)
        expectNil(GateVerdict.afterFailure(direction: .entered))
    }

    @Test("Every answer has a Russian text") func texts() {
        for verdict in Self.all.map(GateVerdict.init) + [.undecided] {
            let text = verdict.answer(to: GateQuestion(id: "7", card: "1")).text
            expect(!text.isEmpty && !text.contains { $0.isASCII && $0.isLetter }, "\(verdict): \(text)")
        }
    }

    @Test("A pupil is held only around lessons of his own that no permission or note covers", arguments: 0..<4)
    func generatedDays(seed: Int) {
        var dice = SeededGenerator(seed: seed)
        var seen: [PupilsDay.Exit] = []
        for _ in 0..<500 {
            let numbers = dice.some(of: Array(1...7)).shuffled(using: &dice)
            let lessons = numbers.map { number in
                let starts = TimeOfDay.midnight.adding(minutes: (8 + number) * 60)
                return PupilsDay.Lesson(number: number, starts: starts, ends: starts.adding(minutes: 45))
            }
            let first = 1 + dice.below(7)
            let absence = ExcusedHours(first: dice.chance(70) ? first : nil, last: dice.chance(50) ? first + dice.below(3) : nil)
            let permission = dice.chance(30) ? 8 * 60 + dice.below(8 * 60) : nil
            let day = PupilsDay(
                lessons: lessons, absences: dice.chance(30) ? [absence] : [], permittedFrom: permission.flatMap { TimeOfDay(minutes: $0) })
            let minute = 7 * 60 + 15 * dice.below(40)
            let exit = day.exit(at: .midnight.adding(minutes: minute))
            seen.append(exit)
            guard let next = numbers.sorted().first(where: { minute < (8 + $0) * 60 + 45 }), minute >= (7 + (numbers.min() ?? 0)) * 60
            else {
                expectEqual(exit, .free, "\(day) at \(minute)")
                continue
            }
            let isNoted = !day.absences.isEmpty && ((absence.first ?? 0)...(absence.last ?? 99)).contains(next)
            expectEqual(exit, isNoted || minute >= permission ?? .max ? .permitted : .held, "\(day) at \(minute)")
        }
        #expect([.free, .permitted, .held].allSatisfy(seen.contains))
    }

    @Test("Work that does not heed its cancellation is not waited for") func deadline() async throws {
        let (release, releasing) = AsyncStream.makeStream(of: Void.self)
        let hanging = Task { for await _ in release {} }
        await #expect(throws: DeadlinePassed.self) { try await withDeadline(.milliseconds(1)) { await hanging.value } }
        releasing.finish()
        try await expectEqual(withDeadline(.seconds(600)) { 7 }, 7)
    }
}
