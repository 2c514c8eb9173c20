import Directory

extension Visit {
    /// Does heavy work that may outlive the request, in its turn. The queue is not that of requests, so the reader can watch the progress.
    public func inBackgroundTurn(_ work: () async throws -> Void) async throws {
        try await backgroundTurns?.begin(viewer.personID)
        defer { backgroundTurns?.end(viewer.personID) }
        try await work()
    }
}
