import Foundation
import Metrics
import Postgres
import Service

/// Warns of a standby that is not synchronous: promoting it would lose charges and payments that tills and banks were told of.
struct WatchStandbys: ScheduledJob {
    static let name = "standbys"

    let context: JobContext
    var pause: Duration { .seconds(60) }

    /// Returns the non-vital check of the standbys, for the `check` command and `/ready`.
    static func check(_ database: Database) -> ReadinessCheck {
        ReadinessCheck("standby", isVital: false) {
            let standbys = try await database.read { try Standbys.read(in: $0) }
            guard let warning = standbys.warning else { return standbys.summary }
            throw NotReady("\(warning): a failover can lose money; see failover.md of the manual")
        }
    }

    func round(at _: Date) async throws -> Int {
        let standbys = try await database.read { try Standbys.read(in: $0) }
        Gauge(label: "ledger_standby_not_synchronous").record(standbys.warning == nil ? 0 : 1)
        return 0
    }
}
