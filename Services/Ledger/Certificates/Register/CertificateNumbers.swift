import Foundation
import Kernel
import Postgres

/// Keeps certificate numbers unique (CE-2).
/// A number is locked until commit, so two transactions cannot both find it free.
enum CertificateNumbers {
    static let length = 10

    static func isWellFormed(_ number: String) -> Bool {
        number.utf8.count == length && number.utf8.allSatisfy { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
    }

    static func lock(_ numbers: [String], in transaction: borrowing Transaction) throws {
        for number in numbers.sorted() { try transaction.execute("select pg_advisory_xact_lock(hashtextextended(\(number), 38))") }
    }

    /// Locks a number and returns whether another child has it.
    /// An erased child's stays taken: monthly registers name it.
    static func isTaken(_ number: String, fromOtherThan child: UUID, in transaction: borrowing Transaction) throws -> Bool {
        try lock([number], in: transaction)
        return try transaction.first(
            "select exists (select from certificate_account where number = \(number) and person_id <> \(child))", as: Bool.self) ?? true
    }

    /// Locks a number and returns whether another child, not erased, has it too.
    static func isShared(_ number: String, by child: UUID, in transaction: borrowing Transaction) throws -> Bool {
        try lock([number], in: transaction)
        return try transaction.first(
            "select exists (select from certificate_account where number = \(number) and person_id <> \(child) and not is_erased)",
            as: Bool.self) ?? true
    }

    /// Returns a new, locked number that nobody has had or asked for.
    static func make(in transaction: borrowing Transaction) throws -> String {
        while true {
            let number = String(Int64.random(in: 1_000_000_000...9_999_999_999))
            try lock([number], in: transaction)
            let isKnown = try transaction.first(
                """
                select exists (select from certificate_claim where number = \(number))
                    or exists (select from certificate_account where number = \(number))
                """, as: Bool.self)
            if isKnown == false { return number }
        }
    }

    /// Returns the other holder of each number that exactly one other child has.
    static func onlyOtherHolders(of numbers: [String], than child: UUID, in transaction: borrowing Transaction) throws -> [UUID] {
        guard !numbers.isEmpty else { return [] }
        return try transaction.rows(
            """
            select (array_agg(person_id))[1] from certificate_account
            where number = any(\(numbers)) and person_id <> \(child) and not is_erased group by number having count(*) = 1
            """, as: UUID.self)
    }
}
