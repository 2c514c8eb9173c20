import Configuration
import Foundation
import Kernel
import Postgres
import Service

/// Blanks the names and classes in the unmatched rows of old lists of opening balances, which no erasure of a person can find.
///
/// Sums and former numbers stay, so that a list still makes its act's total, and Ledger still doubts payments to those numbers.
struct SweepSetAsideNames: ScheduledJob {
    static let name: String = "old names of opening balances"

    /// The default is three years, in which a leaver's family may still ask for its money.
    static let term: RetentionTerm = RetentionTerm(
        "retention.setAsideNameDays", of: "names in the set-aside rows of opening balances, after the list was loaded", defaultDays: 1100,
        minimumDays: 30)

    let context: JobContext
    var pause: Duration { .seconds(6 * 3600) }
    private let days: Int?

    init(_ parts: Parts) {
        context = JobContext(parts)
        days = Self.term.days(in: parts.configuration)
    }

    /// - Returns: how many rows were blanked.
    func round(at now: Date) async throws -> Int {
        guard let days else { return 0 }
        let oldest: Date = now - TimeInterval(days) * 86_400
        let isDue: SQL = """
            person_id is null and (name <> '' or class_name <> '')
                and list_id in (select id from opening_list where loaded_at < \(oldest))
            """
        return try await Batches().update("opening_row", set: "name = '', class_name = ''", where: isDue, in: database)
    }
}
