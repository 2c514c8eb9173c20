import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The authorised body sets what the certificates of its register can pay in a year (SE-02, CE-1).
///
/// Contracts keep their split, and a frozen balance does not fall with the nominal (`CertificateBalance`).
struct SetTerms: Sendable {
    /// The cap would be below what is reserved and paid (CE-13).
    struct CapIsTooLow: Error {
        let used: Money
    }

    let register: UUID
    let year: Int
    var nominal: Money?
    var programmes: Int?
    var cap: Money?
    var rates: [CertificateRate] = []
    let by: UUID

    func run(in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let former = try CertificateTerms.locked(register, year, in: transaction)
        if let cap, cap != former.cap, cap < former.used { throw CapIsTooLow(used: former.used) }
        try transaction.execute(
            """
            update certificate_terms set nominal = \(nominal), programmes = \(programmes), cap = \(cap), set_by = \(by), set_at = \(now),
                refused = case when cap = \(cap) then refused end
            where register_id = \(register) and year = \(year)
            """)
        try transaction.execute("delete from certificate_rate where register_id = \(register) and year = \(year)")
        try transaction.execute(
            """
            insert into certificate_rate (register_id, year, direction, per_hour)
            select \(register), \(year), direction, per_hour
            from unnest(\(rates.map(\.direction)), \(rates.map(\.perHour))) as r (direction, per_hour)
            """)
        let hasCapChanged = try former.noteWhetherCapIsReached(in: transaction)
        try RegisterTerms.tell(register, changesNominals: hasCapChanged || nominal != former.nominal, in: transaction, outbox)
    }
}
