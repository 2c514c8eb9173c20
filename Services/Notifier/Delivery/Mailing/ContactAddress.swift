import Foundation
import Postgres

/// Where one person is reached by mail, or by telephone.
struct Addresses: Sendable, Equatable {
    /// The address from the person's profile, which gets notifications from every school.
    var own: String?
    /// For a person without ``own``, the address in their application to each school, used for that school only
    /// (AX-07).
    var applied: [UUID: String] = [:]

    /// Returns the address for a school's notifications; those of no single school go only to ``own``.
    func of(_ school: UUID?) -> String? { own ?? school.flatMap { applied[$0] } }
}

/// SQL fragments and queries for a person's e-mail addresses and phones; the fragments refer to `contact c`.
enum ContactAddress {
    /// An address that its owner has confirmed, or that the school's list has; never one that was only typed (ID-14).
    private static let ownEmail: SQL = "(case when c.email_confirmed or c.email_from_school then nullif(c.email, '') end)"

    /// A subquery of `address, school_id`: the person's own address with no school, or else those of their
    /// applications.
    static let emails: SQL = """
        (select \(ownEmail) as address, null::uuid as school_id where \(ownEmail) is not null
        union all
        select a.email, a.school_id from information_application a
        where a.person_id = c.person_id and a.email is not null and \(ownEmail) is null)
        """

    /// Whether the profile's number may receive messages; one that was only typed or listed may not (TX-1).
    private static let isPhoneOpen: SQL = "exists (select from confirmed_phone p where p.person_id = c.person_id and p.phone = c.phone)"

    private static let phones: SQL = """
        (select c.phone as address, null::uuid as school_id where \(isPhoneOpen)
        union all
        select a.phone, a.school_id from information_application a where a.person_id = c.person_id and not \(isPhoneOpen))
        """

    /// An SQL expression for all the person's e-mail addresses, joined by commas; null if there are none.
    static let listed: SQL = "(select string_agg(distinct e.address, ', ') from \(emails) e)"

    /// The SQL condition that at least one of the person's addresses is not stopped.
    static let getsLetters: SQL = "exists (select from \(emails) e where \(ReturnedAddresses.isOpen))"

    /// Returns the SQL condition that a person's address is known only from applications to other schools than these.
    static func isOfOthers(_ address: SQL, of person: SQL, than schools: [UUID]) -> SQL {
        """
        (exists (
            select from information_application a
            where a.person_id = \(person) and lower(a.email) = lower(\(address)) and a.school_id <> all(\(schools)))
        and not exists (
            select from contact c cross join lateral \(emails) e
            where c.person_id = \(person) and lower(e.address) = lower(\(address))
                and (e.school_id is null or e.school_id = any(\(schools)))))
        """
    }

    /// Returns these people's e-mail addresses that are not stopped; a person without any is omitted.
    static func emails(of people: [UUID], in tx: borrowing Transaction) throws -> [UUID: Addresses] {
        try found(emails, where: ReturnedAddresses.isOpen, of: people, in: tx)
    }

    /// Returns these people's phone numbers that are confirmed or signed for; a person without any is omitted.
    static func phones(of people: [UUID], in tx: borrowing Transaction) throws -> [UUID: Addresses] {
        try found(phones, where: "true", of: people, in: tx)
    }

    private static func found(
        _ addresses: SQL, where condition: SQL, of people: [UUID], in tx: borrowing Transaction
    ) throws -> [UUID: Addresses] {
        guard !people.isEmpty else { return [:] }
        let rows = try tx.rows(
            """
            select c.person_id, e.address, e.school_id from contact c cross join lateral \(addresses) e
            where c.person_id = any(\(people)) and \(condition)
            """, as: UUID.self, String.self, UUID?.self)
        var found: [UUID: Addresses] = [:]
        for (person, address, school) in rows {
            if let school { found[person, default: Addresses()].applied[school] = address } else { found[person] = Addresses(own: address) }
        }
        return found
    }
}
