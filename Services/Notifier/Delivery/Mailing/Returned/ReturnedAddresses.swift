import Foundation
import Kernel
import Mail
import Postgres
import Web

/// Stops e-mail to addresses that bounce, since writing on to them gets the sender marked as a spammer.
///
/// An address is stopped after a clear «no such mailbox», or after bounces on three days. Sign-in e-mails still go, as
/// the user may just have repaired the mailbox, and a new address starts afresh. Only bounces that blame the mailbox
/// count, and none count while most of the domain bounces: the fault is then the school's or the provider's.
enum ReturnedAddresses {
    /// An address is stopped once letters have come back on this many days.
    private static let maximumDays = 3
    /// The count starts anew after this many days without a returned letter.
    private static let memory = 14
    /// How many of the latest e-mails to a domain are examined to judge it.
    private static let sample = 100
    /// Fewer failing addresses than this say nothing of their domain.
    private static let fewest = 3

    struct Returned: Sendable {
        let personID: UUID
        let address: String
        let diagnosis: MailDiagnosis
        let reason: String
        /// When the relay took the letter; nil where it refused it just now.
        var sentAt: Date?
    }

    static func note(_ returned: [Returned], at now: Date, in tx: borrowing Transaction) throws {
        let today = SchoolZone.moscow.day(of: now)
        // In an order that is the same in every copy, so that copies never wait in a ring.
        for one in returned.sorted(by: { ($0.personID, $0.address) < ($1.personID, $1.address) }) {
            if try mostlyBounces(domainOf: one.address, around: one.sentAt ?? now, in: tx) {
                // The first bounces of a wave came when it could not be seen yet.
                try tx.execute(
                    """
                    delete from returned_address where split_part(address, '@', 2) = split_part(\(one.address.lowercased()), '@', 2)
                        and last_on >= \(today - 1) and (stopped_at is null or stopped_at > \(now.addingTimeInterval(-86_400)))
                    """)
                continue
            }
            guard [.noMailbox, .troubledMailbox].contains(one.diagnosis) else { continue }
            try tx.execute(
                """
                insert into returned_address as known (person_id, address, days, last_on, reason, stopped_at)
                values (\(one.personID), \(one.address.lowercased()), 1, \(today), \(one.reason),
                    \(one.diagnosis == .noMailbox ? now : nil))
                on conflict (person_id, address) do update set reason = excluded.reason, last_on = excluded.last_on,
                    days = case when known.last_on = excluded.last_on then known.days
                        when known.last_on < \(today - memory) then 1 else known.days + 1 end,
                    stopped_at = coalesce(known.stopped_at, excluded.stopped_at, case
                        when known.last_on between \(today - memory) and \(today - 1) and known.days + 1 >= \(maximumDays) then \(now)::timestamptz end)
                """)
        }
    }

    /// Whether more than half of the domain's addresses have failed, of those written to in the day before a moment or just after it.
    private static func mostlyBounces(domainOf address: String, around moment: Date, in tx: borrowing Transaction) throws -> Bool {
        let counts = try tx.first(
            """
            select count(distinct lower(email)), count(distinct lower(email)) filter (where state <> 'sent') from (
                select email, state from letter
                where lower(split_part(email, '@', 2)) = lower(split_part(\(address), '@', 2)) and state in ('sent', 'refused', 'returned')
                    and ended_at between \(moment.addingTimeInterval(-86_400)) and \(moment.addingTimeInterval(600))
                order by ended_at desc limit \(sample)) latest
            """, as: Int.self, Int.self)
        guard let (written, failed) = counts else { return false }
        return failed >= fewest && failed * 2 > written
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
            visit.tr("E-mails to %@ bounced, so we have stopped sending them.", address)
        }
    }

    /// Returns the stopped addresses of these people.
    ///
    /// - Parameter schools: the asking office's schools; addresses from applications to others are omitted.
    static func stopped(_ people: [UUID], at schools: [UUID]? = nil, in tx: borrowing Transaction) throws -> [UUID: Stopped] {
        let rows = try tx.rows(stoppedRows(of: people, at: schools), as: UUID.self, String.self, String.self, Date.self)
        return Dictionary(
            rows.map { person, address, reason, since in (person, Stopped(address: address, reason: reason, since: since)) },
            uniquingKeysWith: { $1 })
    }

    /// The statement of ``stopped(_:at:in:)``: `person_id`, `address`, `reason` and `stopped_at`, the oldest first.
    static func stoppedRows(of people: [UUID], at schools: [UUID]? = nil) -> SQL {
        // The offset keeps the planner from reading everybody's contact: few addresses are stopped.
        """
        select r.person_id, e.address, r.reason, r.stopped_at from returned_address r
        cross join lateral (
            select e.* from contact c cross join lateral \(ContactAddress.emails) e where c.person_id = r.person_id offset 0) e
        where r.person_id = any(\(people)) and r.stopped_at is not null and r.address = lower(e.address)
            and (\(schools)::uuid[] is null or e.school_id is null or e.school_id = any(\(schools)))
        order by r.stopped_at
        """
    }

    /// Lifts the stop on a person's addresses at their own request.
    static func forget(_ person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("delete from returned_address where person_id = \(person)")
    }

    /// Lifts the stop for a school's office, except on addresses known only from applications to other schools.
    static func forget(_ person: UUID, at schools: [UUID], in tx: borrowing Transaction) throws {
        let isOfOthers = ContactAddress.isOfOthers("r.address", of: "r.person_id", than: schools)
        try tx.execute("delete from returned_address r where r.person_id = \(person) and not \(isOfOthers)")
    }

    /// Lifts the stop on many people's addresses for a school's office.
    ///
    /// - Parameter domain: only addresses of this domain, in Unicode or punycode; nil for all.
    /// - Returns: how many addresses get e-mail again.
    static func reopen(_ people: [UUID], at schools: [UUID], domain: String?, in tx: borrowing Transaction) throws -> Int {
        let isOfOthers = ContactAddress.isOfOthers("r.address", of: "r.person_id", than: schools)
        let wanted = domain.map { MailAddress("@\($0)").domain.lowercased() }
        let stopped = try tx.rows(
            """
            select r.person_id, r.address from returned_address r
            where r.person_id = any(\(people)) and r.stopped_at is not null and not \(isOfOthers)
            """, as: UUID.self, String.self
        ).filter { _, address in wanted == nil || MailAddress(address).domain == wanted }
        return try tx.execute(
            """
            delete from returned_address
            where (person_id, address) in (select * from unnest(\(stopped.map { $0.0 }), \(stopped.map { $0.1 })))
            """)
    }

    /// Deletes old counts that never led to a stop, and old letters that were not understood.
    static func sweep(at now: Date, in database: Database) async throws {
        try await UnclearReturn.sweep(at: now, in: database)
        try await Batches().delete(
            from: "returned_address", where: "stopped_at is null and last_on < \(SchoolZone.moscow.day(of: now) - memory)", in: database)
    }
}
