import Foundation
import Kernel
import Postgres
import Web

/// A payer of certificates and an organisation that it pays.
struct RegisterParties: Hashable, Sendable {
    /// The municipality, or the school that keeps its own register.
    let payer: UUID
    let organisation: UUID

    /// The SQL condition on a table that has the columns of both.
    var condition: SQL { "register_id = \(payer) and organisation_id = \(organisation)" }

    /// Returns the parties that a payer's route names; not found unless it has reserved money for the organisation.
    static func named(by visit: Visit, in transaction: borrowing Transaction) throws -> RegisterParties {
        let parties: RegisterParties = try .init(payer: visit.uuid("school"), organisation: visit.uuid("organisation"))
        let isPaid: Bool? = try transaction.first(
            "select true from funding_month where \(parties.condition) limit 1", as: Bool.self)
        guard isPaid != nil else { throw Problem.notFound }
        return parties
    }

    /// Returns the URL of the payer's page of a month.
    func address(of month: Month) -> String {
        Routes.address(
            "/ledger/schools/{school}/certificate-registers/{organisation}", payer, organisation,
            query: ["month": month.iso])
    }

    /// Makes closings, corrections and payments of these parties wait for each other.
    ///
    /// No contract is locked: what changes after a closing has read it is a difference to correct.
    func lock(in transaction: borrowing Transaction) throws {
        let key = ".register.\(payer.text).\(organisation.text)"
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(current_schema() || \(key)::text, 0))")
    }
}
