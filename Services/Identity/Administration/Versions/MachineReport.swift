import Foundation
import Postgres

/// What `zvonok-watch` found last; of several machines, the worst result of each check.
struct MachineReport: Sendable {
    /// The checks, by the names that `zvonok-watch` stores.
    enum Check: String, CaseIterable, Sendable {
        case proxy, disk, certificate, remote, archive
    }

    /// The outcome of one check.
    struct Finding: Sendable {
        let isOK: Bool
        /// A disk's free share, or the Unix time of a certificate's end or of the last off-site backup.
        let value: Double?
    }

    /// How long a result counts as current: three runs of the timer.
    static let lifetime: TimeInterval = 15 * 60

    /// The time of the latest check; nil before the first.
    private(set) var checkedAt: Date?
    /// The findings, without the checks that apply to no machine.
    private(set) var findings: [Check: Finding] = [:]

    /// Reads the report, leaving out machines that fell silent before the others, such as a replaced one.
    init(in transaction: borrowing Transaction) throws {
        let rows: [(String, Bool, Double?, Date)] = try transaction.rows(
            """
            select name, bool_and(is_ok), min(value), max(checked_at) from machine_check
            where checked_at >= (select max(checked_at) from machine_check) - make_interval(secs => \(Self.lifetime))
            group by name
            """, as: String.self, Bool.self, Double?.self, Date.self)
        for (name, isOK, value, moment) in rows {
            // Newer tools may know more checks.
            guard let check = Check(rawValue: name) else { continue }
            findings[check] = Finding(isOK: isOK, value: value)
            checkedAt = max(checkedAt ?? moment, moment)
        }
    }
}
