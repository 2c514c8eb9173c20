import Foundation
import Postgres

/// Where one person is reached by mail, or by telephone.
struct Addresses: Sendable, Equatable {
    /// From the cabinet: it gets what every school tells.
    var own: String?
    /// Of somebody without one, by school: what he has stated in an application there (AX-07). It gets what that school tells.
    var applied: [UUID: String] = [:]

    /// Where that goes which a school tells; what is no one school's goes to his own only.
    func of(_ school: UUID?) -> String? { own ?? school.flatMap { applied[$0] } }
}

/// Where somebody is reached, asked of a `contact c`.
enum ContactAddress {
    /// An address that its owner has confirmed, or that the school's list has; never one that was only typed (ID-14).
    private static let ownEmail: SQL = "(case when c.email_confirmed or c.email_from_school then nullif(c.email, '') end)"

    /// `address, school_id`: his own with no school, or else those of his applications.
    static let emails: SQL = """
        (select \(ownEmail) as address, null::uuid as school_id where \(ownEmail) is not null
        union all
        select a.email, a.school_id from information_application a where a.person_id = c.person_id and \(ownEmail) is null)
        """

    private static let phones: SQL = """
        (select c.phone as address, null::uuid as school_id where c.phone is not null
        union all
        select a.phone, a.school_id from information_application a where a.person_id = c.person_id and c.phone is null)
        """

    /// All of them in a line, as their owner reads it; null where there is none.
    static let listed: SQL = "(select string_agg(distinct e.address, ', ') from \(emails) e)"

    /// By which some address gets letters.
    static let getsLetters: SQL = "exists (select from \(emails) e where \(ReturnedAddresses.isOpen))"

    /// By which an address of somebody's is known only from applications to other schools than these.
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

    /// Those that get letters; whoever has none is not there.
    static func emails(of people: [UUID], in tx: borrowing Transaction) throws -> [UUID: Addresses] {
        try found(emails, where: ReturnedAddresses.isOpen, of: people, in: tx)
    }

    /// Whoever has none is not there.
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
