import Foundation
import Logging
import Postgres
import Service

/// The scheduled job that forgets who answered an anonymous poll, once its deadline has passed (PO-4).
struct SweepPolls: RepeatedWork {
    static let name: String = "anonymous polls sealed"

    let database: Database
    let logger: Logger
    var pause: Duration { .seconds(600) }

    func round() async throws -> Int {
        _ = try await database.transaction { try Poll.seal(at: Date(), in: $0) }
        return 0
    }
}
