import Directory

extension Visit {
    /// Whether the request is about a long list. It then runs in the background and in its turn already.
    public var isAboutLongList: Bool { progress != nil }

    /// Does heavy work that may outlive the request, in its turn. The queue is not that of requests, so the reader can watch the progress.
    public func inBackgroundTurn<Value>(_ work: () async throws -> Value) async throws -> Value {
        try await backgroundTurns?.begin(viewer.personID)
        defer { backgroundTurns?.end(viewer.personID) }
        return try await work()
    }
}
