import Foundation
import Postgres

/// Wakes the guard's live pages of the schools where something happened, and of no others. Other live pages wake at any news.
enum GateNews {
    /// Called after the commit.
    static func tell(_ school: UUID, _ database: Database) async {
        AccessService.passagesHeard.note([school])
        await AccessService.passagesHeard.tell(database)
    }

    /// Notes the schools of a batch once it has committed; the hearing tells them after it.
    static func note(_ schools: [UUID], in tx: borrowing Transaction) {
        tx.afterCommit { AccessService.passagesHeard.note(schools) }
    }
}
