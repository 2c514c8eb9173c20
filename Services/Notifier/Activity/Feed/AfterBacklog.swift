import Foundation
import ServiceLifecycle

/// Starts a sender once the feed's backlog is applied. A letter written earlier would call unpaid what was paid during the outage.
struct AfterBacklog: ServiceLifecycle.Service {
    let work: any ServiceLifecycle.Service

    init(_ work: any ServiceLifecycle.Service) { self.work = work }

    func run() async throws {
        await cancelWhenGracefulShutdown {
            while !Task.isCancelled, !FeedBacklog.shared.isApplied(at: Date()) { try? await Task.sleep(for: .seconds(1)) }
        }
        guard !Task.isCancelled, !Task.isShuttingDownGracefully else { return }
        try await work.run()
    }
}
