import Foundation
import Kernel
import Postgres

/// The partner under which a school's accountant loads statements of a bank that the operator has not set up.
enum SchoolBank {
    /// What the forms send for it. No partner's name begins so.
    static let choice = "_statement"
    /// As families read it in their statements, like any partner's title.
    static let title = "Банк школы"

    /// Returns the school's partner, which is made on first use. It has no address and no password, so it cannot call.
    static func open(_ school: UUID, title: String = SchoolBank.title, in tx: borrowing Transaction, at now: Date) throws -> Partner? {
        let name: String = "school-" + school.text.replacing("-", with: "")
        try tx.execute(
            """
            insert into partner (id, name, title, dialect, method, addresses, user_name, password_hash, tells_balance,
                least, most, time_zone, added_at, school_id)
            values (\(UUID.derived(from: school, "ledger.bank")), \(name), \(title), 'osmp', 'bankRegister', '{}', '',
                '', false, 1, 1, 'Europe/Moscow', \(now), \(school))
            on conflict do nothing
            """)
        return try tx.anyPartner(named: name)
    }
}
