import Foundation
import Support
import Testing

@testable import Postgres

@Suite("What has changed since a version") struct RecentChangesTests {
    @Test("no change is missed, the answer is exact for a minute, and after three a version is outdated", arguments: Seeds.of(1...8))
    func generated(seed: Int) {
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        var now: ContinuousClock.Instant = .now
        var recent: RecentChanges = RecentChanges(at: now)
        let things: [UUID] = (1...12).map { _ in dice.uuid() }
        var taken: [(version: Int, time: ContinuousClock.Instant, changed: Set<UUID>)] = []
        for _ in 1...150 {
            now += .seconds(Int.random(in: 0...(dice.chance(10) ? 130 : 15), using: &dice))
            if dice.chance(50) { taken.append((version: recent.version(at: now), time: now, changed: [])) }
            let changed: [UUID] = dice.chance(3) ? things : things.filter { _ in dice.chance(5) }
            if changed == things { recent.addEverything() } else { recent.add(changed, at: now) }
            for place in taken.indices { taken[place].changed.formUnion(changed) }
            for one in taken.suffix(15) {
                let named: Set<UUID> = Set(things.filter { recent.mayHold([$0], after: one.version, at: now) })
                #expect(named.isSuperset(of: now - one.time >= .seconds(180) ? Set(things) : one.changed))
                if now - one.time < .seconds(60) { expectEqual(named, one.changed) }
            }
        }
    }

    @Test("a client that asks two copies in turn is told by each only of what has changed") func inTurn() {
        let copies: [CommittedChanges] = [CommittedChanges(channel: "test"), CommittedChanges(channel: "test")]
        let thing: UUID = UUID()
        var version: String = "0"
        for copy in copies + copies { version = copy.version(after: version) }
        expectEqual(version.split(separator: "_").count, 2)
        expectEqual(copies.map { $0.mayHaveChanged([thing], since: version) }, [false, false])
        copies[0].hear("\(UUID()),\(thing)")
        version = copies[1].version(after: version)
        expectEqual(copies.map { $0.mayHaveChanged([thing], since: version) }, [true, false])
    }

    @Test("a copy trusts only the versions that it has given out") func foreign() {
        let changes: CommittedChanges = CommittedChanges(channel: "test")
        let own: String = changes.version()
        #expect(!changes.mayHaveChanged([UUID()], since: own))
        for version in [CommittedChanges(channel: "test").version(), "", ".", own + "7", own + String(repeating: "9", count: 30)] {
            #expect(changes.mayHaveChanged([UUID()], since: version))
        }
    }
}
