/// Work that did not end in time.
struct DeadlinePassed: Error {}

/// Runs `work`, and throws `DeadlinePassed` when the limit is over.
///
/// The work is then cancelled but not waited for, as a task group would: a database that hangs takes seconds to confirm a cancellation.
func withDeadline<Value: Sendable>(_ limit: Duration, _ work: @escaping @Sendable () async throws -> Value) async throws -> Value {
    let (results, sink) = AsyncThrowingStream.makeStream(of: Value.self)
    let working = Task {
        do { sink.yield(try await work()) } catch { sink.finish(throwing: error) }
    }
    let timing = Task {
        if (try? await Task.sleep(for: limit)) != nil { sink.finish(throwing: DeadlinePassed()) }
    }
    defer {
        working.cancel()
        timing.cancel()
    }
    for try await value in results { return value }
    throw CancellationError()
}
