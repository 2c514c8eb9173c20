import Foundation
import Kernel
import Postgres
import Web

/// Addresses at which letters do not arrive. Whoever goes on writing to them is soon taken for a sender of spam, and then nobody gets
/// anything: so after a clear answer, or letters that came back on three days, nothing goes there any more.
///
/// Letters about access do: somebody waits for them, and may have mended his mailbox just now. Another address begins anew.
enum ReturnedAddresses {
    /// An address is stopped once letters have come back on this many days.
    private static let maximumDays = 3
    /// The count starts anew after this many days without a returned letter.
    private static let memory = 14

    struct Returned: Sendable {
        let personID: UUID
        let address: String
        let status: DeliveryStatus?
        let reason: String
    }

    static func note(_ returned: [Returned], at now: Date, in tx: borrowing Transaction) throws {
        let today = SchoolZone.moscow.day(of: now)
        // In an order that is the same in every copy, so that copies never wait in a ring.
        for one in returned.sorted(by: { ($0.personID, $0.address) < ($1.personID, $1.address) }) {
            let verdict = one.status?.verdict ?? .troubled
            guard verdict != .sound else { continue }
            try tx.execute(
                """
                insert into returned_address as known (person_id, address, days, last_on, reason, stopped_at)
                values (\(one.personID), \(one.address.lowercased()), 1, \(today), \(one.reason), \(verdict == .gone ? now : nil))
                on conflict (person_id, address) do update set reason = excluded.reason, last_on = excluded.last_on,
                    days = case when known.last_on = excluded.last_on then known.days
                        when known.last_on < \(today - memory) then 1 else known.days + 1 end,
                    stopped_at = coalesce(known.stopped_at, excluded.stopped_at, case
                        when known.last_on between \(today - memory) and \(today - 1) and known.days + 1 >= \(maximumDays) then \(now)::timestamptz end)
                """)
        }
    }

    /// The condition that an address `e` of a `contact c` is not stopped.
    static let isOpen: SQL = """
        not exists (
            select from returned_address r where r.person_id = c.person_id and r.address = lower(e.address) and r.stopped_at is not null)
        """

    struct Stopped: Sendable, Equatable {
        let address: String
        let reason: String
        let since: Date

        /// The sentence for the owner of the address.
        func words(_ visit: Visit) -> String {
            visit.tr("Letters to %@ came back, and no more are sent there.", address)
        }
    }

    /// The stopped addresses of these people.
    ///
    /// - Parameter schools: whose office asks; it learns nothing of applications to others.
    static func stopped(_ people: [UUID], at schools: [UUID]? = nil, in tx: borrowing Transaction) throws -> [UUID: Stopped] {
        let rows = try tx.rows(
            """
            select c.person_id, e.address, r.reason, r.stopped_at from contact c cross join lateral \(ContactAddress.emails) e
            join returned_address r on r.person_id = c.person_id and r.address = lower(e.address)
            where c.person_id = any(\(people)) and r.stopped_at is not null
                and (\(schools)::uuid[] is null or e.school_id is null or e.school_id = any(\(schools)))
            order by r.stopped_at
            """, as: UUID.self, String.self, String.self, Date.self)
        return Dictionary(
            rows.map { person, address, reason, since in (person, Stopped(address: address, reason: reason, since: since)) },
            uniquingKeysWith: { $1 })
    }

    /// Somebody says that his mailbox takes letters again.
    static func forget(_ person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from returned_address where person_id = \(person)")
    }

    /// Lifts the stop for a school's office, except on addresses known only from applications to other schools.
    static func forget(_ person: UUID, at schools: [UUID], in tx: borrowing Transaction) throws {
        let isOfOthers = ContactAddress.isOfOthers("r.address", of: "r.person_id", than: schools)
        try tx.execute("delete from returned_address r where r.person_id = \(person) and not \(isOfOthers)")
    }

    /// Deletes old counts that never led to a stop.
    static func sweep(at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("delete from returned_address where stopped_at is null and last_on < \(SchoolZone.moscow.day(of: now) - memory)")
    }
}
