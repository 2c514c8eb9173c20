import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Keeps a certificate's expiry date in step with the child's birth date, which Ledger never learns (CE-2).
///
/// Ledger's date is missing or wrong for a certificate that no keeper issued, and after a birth date was corrected.
enum LastDays {
    /// Sends Ledger the right expiry date, once, for each of these children whose certificate has another.
    ///
    /// `issue` changes nothing else in an existing certificate. No person decides this, so the command is sent in the
    /// register's name.
    static func correct(of children: [UUID], in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !children.isEmpty else { return }
        let commands = try tx.records(
            """
            select a.child_id, a.last_day, a.last_day_sent, p.birth_on, r.register_id
            from certificate_account a join person p on p.id = a.child_id join \(Directory.pupilsOfRegisters) r on r.person_id = a.child_id
            where a.child_id = any(\(children)) and a.number is not null and p.birth_on is not null
            """
        ) { row -> RegisterCertificate? in
            let day = try RegisterCertificate.lastDay(born: row["birth_on"])
            guard try day != row["last_day_sent", as: Day?.self] ?? row["last_day", as: Day?.self] else { return nil }
            return try RegisterCertificate(
                commandID: .v7(), personID: row["child_id"], registerID: row["register_id"], action: .issue, lastDay: day,
                by: row["register_id"])
        }.compactMap(\.self)
        guard !commands.isEmpty else { return }
        try tx.execute(
            """
            update certificate_account a set last_day_sent = s.day
            from unnest(\(commands.map(\.personID)), \(commands.map(\.lastDay))) as s (child_id, day) where a.child_id = s.child_id
            """)
        try outbox.publish(commands, in: tx)
    }
}
