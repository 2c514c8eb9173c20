import Directory
import Foundation
import Kernel
import Postgres

/// The account of a present or former member of staff, as Ledger last told it.
struct StaffAccount: Sendable {
    let person: UUID
    /// The school that keeps the account; he may also buy at others.
    let school: UUID
    let number: String
    let balance: Money
    let isOpen: Bool

    private static let all: SQL = """
        select h.person_id, h.school_id, h.account_number, h.balance_kopecks, h.is_open from account_hint h
        where h.school_id is not null and (select true from \(Directory.adults) a where a.person_id = h.person_id)
        """

    /// Returns the accounts that these schools keep, without closed ones that are settled.
    static func kept(at schools: [UUID], in tx: borrowing Transaction) throws -> [StaffAccount] {
        try tx.records(
            "\(all) and h.school_id = any(\(schools)) and (h.is_open or h.balance_kopecks <> 0)", as: StaffAccount.self)
    }

    /// Returns the accounts of those among these people who are no pupils.
    static func of(_ people: [UUID], in tx: borrowing Transaction) throws -> [StaffAccount] {
        guard !people.isEmpty else { return [] }
        return try tx.records("\(all) and h.person_id = any(\(people))", as: StaffAccount.self)
    }

    /// Returns the staff whom a school's tills may serve offline. Without an account the sale could never be charged.
    static func buyers(at school: UUID, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let staff: [ChildRecord] = try Directory.staffAsBuyers(ofSchool: school, in: tx)
        let holders: Set<UUID> = Set(try of(staff.map(\.id), in: tx).map(\.person))
        return staff.filter { holders.contains($0.id) }
    }
}

extension StaffAccount: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            person: row["person_id"], school: row["school_id"], number: row["account_number"],
            balance: row["balance_kopecks"], isOpen: row["is_open"])
    }
}
