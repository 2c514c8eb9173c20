import Foundation
import Kernel
import Postgres
import Web

/// Registers a visitor, announced by staff or written down by the guard, and assigns a pass number.
struct AnnounceVisitor: Sendable {
    let school: UUID
    let facts: Visitor.Facts
    let by: UUID

    private static let numbers = 100_000...999_999
    /// How many random pass numbers are tried before giving up.
    private static let tries = 50

    func run(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        for _ in 0..<Self.tries {
            let number = "\(Int.random(in: Self.numbers))"
            let made = try tx.execute(
                """
                insert into visitor (id, school_id, number, full_name, purpose, document, host_person_id, from_on, until_on, begins, ends,
                    announced_by, announced_at)
                values (\(id), \(school), \(number), \(facts.name), \(facts.purpose), \(facts.document), \(facts.host), \(facts.from),
                    \(facts.until), \(facts.begins), \(facts.ends), \(by), \(now))
                on conflict (school_id, number) do nothing
                """)
            if made == 1 { return }
        }
        throw Problem.unavailable
    }

    /// Cancels the announcement. A visitor who is already inside stays on the guard's list.
    static func cancel(_ visitor: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("update visitor set cancelled_at = \(now) where id = \(visitor) and cancelled_at is null")
    }
}
