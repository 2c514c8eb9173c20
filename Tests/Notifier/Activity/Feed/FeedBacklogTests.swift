import Foundation
import Testing

@testable import Notifier

@Suite("The feed's backlog at a start") struct FeedBacklogTests {
    @Test("senders wait while events from before the start keep coming, but not for new ones or for ever") func waiting() {
        let start: Date = Date(timeIntervalSince1970: 1_795_770_000)
        let backlog: FeedBacklog = FeedBacklog(startedAt: start)
        #expect(!backlog.isApplied(at: start + 4) && backlog.isApplied(at: start + 5))
        backlog.note(eventOf: start - 3600, at: start + 4)
        backlog.note(eventOf: start + 7, at: start + 8)
        #expect(!backlog.isApplied(at: start + 8) && backlog.isApplied(at: start + 9))
        backlog.note(eventOf: start - 1, at: start + 299)
        #expect(backlog.isApplied(at: start + 300))
    }
}
