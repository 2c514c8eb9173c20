import Foundation
import Testing

@testable import Postgres

@Suite("What has just changed") struct RecentChangesTests {
    @Test("a change is remembered for ten seconds at least, and nothing is known of the time before the start")
    func remembered() {
        let start = ContinuousClock.now
        let child = UUID()
        var recent = RecentChanges(at: start)
        var answers = [9, 10].map { recent.mayHold(child, at: start + .seconds($0)) }
        recent.add([child], at: start + .seconds(19))
        answers += [19, 21, 29, 45].map { recent.mayHold(child, at: start + .seconds($0)) }
        #expect(answers == [true, false, true, true, true, false])
    }
}
