import Directory
import Foundation
import Postgres

/// Who loads a register or a statement, which decides whose lines its payments become.
struct RegisterBringer: Sendable {
    /// The school that gets the lines with unclear accounts; nil where the operator names none.
    var school: UUID?
    /// The accountant's schools that the file concerns (`BankStatement.reach`); nil for the operator, who loads for all.
    var desks: [UUID]?
    /// The accountant; nil for the operator.
    var person: UUID?

    /// Returns the school that settles the payments to each of these accounts, for the accounts within his reach.
    func owners(of numbers: [String], in tx: borrowing Transaction) throws -> [String: UUID] {
        let found: [(String, UUID)] = try tx.rows(
            "select number, school_id from meals_account where number = any(\(numbers))", as: String.self, UUID.self)
        var owners: [String: UUID] = [:]
        for (number, school) in found where desks?.contains(school) ?? true { owners[number] = school }
        for desk in desks ?? [] {
            let moved: [String] = found.map(\.0).filter { owners[$0] == nil }
            for number in try tx.payable(moved, at: desk) { owners[number] = desk }
        }
        // A number of a school's former system is that school's matter, even if another school's account has it today.
        let former: [(String, UUID)] = try tx.rows(
            """
            select written.number, b.school_id from unnest(\(numbers)) as written (number)
            cross join lateral (
                select school_id from opening_balance
                where school_id = any(\(school.map { [$0] } ?? desks ?? [])) and ltrim(former_number, '0') = ltrim(written.number, '0')
                limit 1
            ) b
            """, as: String.self, UUID.self)
        return owners.merging(former) { $1 }
    }
}

extension Transaction {
    /// Returns those of the accounts that a school's accountant may credit: of its pupils, present and former.
    ///
    /// The account goes with a pupil who moves, and his family may pay by the old school's details for a while.
    func payable(_ numbers: [String], at school: UUID) throws -> Set<String> {
        guard !numbers.isEmpty else { return [] }
        let found: [(String, UUID, Bool)] = try rows(
            """
            select m.number, m.person_id, \(school) in (m.school_id, a.school_id)
            from meals_account m join account a on a.id = m.id where m.number = any(\(numbers))
            """, as: String.self, UUID.self, Bool.self)
        let stays: [ClassStay] = try Directory.stays(ofPupils: found.filter { !$0.2 }.map(\.1), in: self)
        let former: Set<UUID> = Set(stays.filter { $0.schoolID == school }.map(\.personID))
        return Set(found.filter { $0.2 || former.contains($0.1) }.map(\.0))
    }

    /// Lets one transaction at a time load a register or settle a line of one. It comes before any account's lock.
    func lockRegisters() throws { try execute("select pg_advisory_xact_lock(hashtextextended('ledger.registers', 0))") }
}
