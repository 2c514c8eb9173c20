import Foundation
import Service

/// A job that renews the stored debts between holders, which a caterer's overview reads.
struct CountSupplierBalances: ScheduledJob {
    static let name: String = "suppliers' balances"

    let context: JobContext
    var pause: Duration { .seconds(180) }

    /// Returns how many schools it has counted.
    func round(at now: Date) async throws -> Int {
        let due: [UUID] = try await SupplierBalances.dueSchools(at: now, database).sorted()
        return try await Round.shareSchools(due, id: \.self, in: database) { school in
            try await SupplierBalances.store(of: school, at: now, database)
            return 1
        }
    }
}
