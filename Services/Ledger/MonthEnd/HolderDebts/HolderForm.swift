import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Saying who receives the parents' money from a day on, and cancelling such an entry.
struct HolderForm: Inputs {
    static let inputs = HolderForm()
    static let entry: Input<UUID> = .identifier("entry")

    let kind: Input<MoneyHolder.Kind> = .choice("kind", .tr("Into whose bank account parents pay"), of: MoneyHolder.Kind.allCases)
    let startsOn: Input<Day?> = Input.day("starts", .tr("From which day"), hint: .tr("Leave it empty if it has always been so."))
        .within(days: -1830...366).optional
    /// Read only for a payment agent.
    let agent = BankPartyInputs(needsCity: false)

    static func save(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let (kind, startsOn) = try reader.read(inputs.kind, inputs.startsOn)
        let agent: BankParty? = kind == .agent ? try reader.read(inputs.agent) : nil
        try await database.transaction { tx in
            let terms: SupplyTerms = try tx.lockedSupplyTerms(of: school)
            guard !terms.holders.contains(where: { $0.startsOn == startsOn && $0.kind == kind && $0.agent == agent }) else { return }
            guard kind != .supplier || terms.contract(on: startsOn ?? visit.today).supplier != nil else {
                throw FieldErrors(inputs.kind, visit.tr("First enter the supplier's details on the tab «Supplier»."))
            }
            let id: UUID = .v7(at: visit.now)
            try tx.execute(
                """
                insert into money_holder (id, school_id, starts_on, kind, agent, made_by, made_at)
                values (\(id), \(school), \(startsOn), \(kind.rawValue), \(agent.map { JSON($0) }), \(visit.viewer.personID), \(visit.now))
                """)
            // Money will be ordered to the agent's account, so the director is told of it.
            guard let agent else { return }
            let change = SupplyAccountChanged(
                changeID: id, schoolID: school, isSupplier: false, accountEnding: String(agent.account.suffix(4)),
                changedBy: visit.viewer.personID, at: visit.now)
            try outbox.publish(change, in: tx)
        }
        try await SupplierBalances.store(of: school, at: visit.now, database)
        return .seeOther(Routes.address("/ledger/schools/{school}/holders", school, query: ["saved": 1]))
    }

    static func cancel(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try await visit.formReader().read(entry)
        try await database.transaction { tx in
            _ = try tx.lockedSupplyTerms(of: school)
            let found: Int = try tx.execute(
                """
                update money_holder
                set cancelled_by = coalesce(cancelled_by, \(visit.viewer.personID)), cancelled_at = coalesce(cancelled_at, \(visit.now))
                where id = \(id) and school_id = \(school)
                """)
            guard found == 1 else { throw Problem.notFound }
        }
        try await SupplierBalances.store(of: school, at: visit.now, database)
        return .seeOther(Routes.address("/ledger/schools/{school}/holders", school, query: ["saved": 1]))
    }
}
