import Foundation

/// Keeps the reading and packing of files off the threads that serve requests.
public enum BackgroundThread {
    /// Runs work that blocks its thread, and returns its result.
    public static func run<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws -> Value {
        try await withCheckedThrowingContinuation { continuation in
            DispatchQueue.global().async { continuation.resume(with: Result { try work() }) }
        }
    }
}
