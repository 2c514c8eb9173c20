import Events
import Messaging
import Postgres

/// Stores what Canteen's closed lists of compensation give each family. A mark of payment stays whatever they say.
enum KnownCompensation {
    static let hearing = Hearing(
        queue: "ledger.compensation",
        [
            .each(CompensationChanged.self) { heard, tx, _ in
                try remember(heard.event, version: heard.version, rule: VersionRule(for: [heard]), in: tx)
            }.needing(revision: 2)
        ])

    static func remember(_ due: CompensationChanged, version: Int64, rule: VersionRule = .newer, in tx: borrowing Transaction) throws {
        try tx.lockPayouts(of: due.schoolID)
        try tx.execute(
            """
            insert into compensation as known (id, school_id, person_id, month, amount, version, owed)
            values (\(due.compensationID), \(due.schoolID), \(due.personID), \(due.month), \(due.amount), \(version), \(due.owed))
            on conflict (school_id, person_id, month) do update set amount = excluded.amount, version = excluded.version,
                owed = excluded.owed
            where excluded.version \(rule.comparison) known.version
            """)
    }
}
