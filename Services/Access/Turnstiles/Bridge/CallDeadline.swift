/// The moment by which a controller must have its answer, shared by all that its call waits for.
struct CallDeadline: Sendable {
    private let instant: ContinuousClock.Instant

    init(in duration: Duration) { instant = .now + duration }

    /// Runs `work` until the deadline; throws `DeadlinePassed`, or what the work throws.
    func wait<Value: Sendable>(for work: @escaping @Sendable () async throws -> Value) async throws -> Value {
        try await withDeadline(max(.zero, instant - .now), work)
    }
}
