import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Canteen's copy of the funds that Ledger has reserved for each child's offline purchases.
enum KnownAllowance {
    static func remember(_ heard: Received<AllowanceChanged>, in transaction: borrowing Transaction) throws {
        let allowance = heard.event
        let isThere = !allowance.ended && (allowance.state == .granted || allowance.state == .lent)
        try transaction.execute(
            """
            insert into known_allowance as known (id, person_id, day, amount_kopecks, is_there, version)
            values (\(allowance.allowanceID), \(allowance.personID), \(allowance.day), \(allowance.amount), \(isThere), \(heard.version))
            on conflict (id) do update set person_id = excluded.person_id, day = excluded.day, amount_kopecks = excluded.amount_kopecks,
                is_there = excluded.is_there, version = excluded.version
            where excluded.version > known.version
            """)
    }

    /// Returns the id of the allowance that a child's sale on a day draws on; nil if there is none.
    static func id(of person: UUID, on day: Day, in transaction: borrowing Transaction) throws -> UUID? {
        try transaction.first(
            "select id from known_allowance where person_id = \(person) and day = \(day) and is_there order by id limit 1", as: UUID.self)
    }

    /// Returns the sum reserved for each of these children on a day.
    static func of(_ people: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [UUID: Money] {
        let rows = try transaction.rows(
            "select person_id, amount_kopecks from known_allowance where person_id = any(\(people)) and day = \(day) and is_there",
            as: UUID.self, Money.self)
        return Dictionary(rows, uniquingKeysWith: { $0 + $1 })
    }
}
