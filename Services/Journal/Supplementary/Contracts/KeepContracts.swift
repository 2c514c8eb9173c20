import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// An organisation prolongs contracts into the next financial year without the families, who may object for seven days (SE-14, SE-16).
struct ProlongContracts {
    let organisation: UUID
    /// One alone; nil for all that can be prolonged.
    var only: UUID? = nil
    let by: UUID

    /// Each is prolonged once, however often this runs.
    ///
    /// - Returns: how many were prolonged, and for how many there was no place.
    func run(at now: Date, in transaction: borrowing Transaction) throws -> (count: Int, full: Int) {
        let oldest = SchoolZone.moscow.day(of: now) - StudyTerm.daysAfter - 1
        let contracts = try StudyContract.found(
            "c.organisation_id = \(organisation) and c.closed_on is null and c.ends_on >= \(oldest)", in: transaction)
        let groups = try AppliedGroup.all(contracts.map(\.groupID), in: transaction)
        var (count, full) = (0, 0)
        for contract in contracts where !contract.isProlonged && (only == nil || only == contract.id) {
            guard let group = groups[contract.groupID],
                let term = contract.term.prolonged(groupEnds: group.ends, on: group.today(at: now))
            else { continue }
            let next = EnrolChild(
                contract: .derived(from: contract.id, "prolonged"), group: group, child: contract.childID,
                certificate: contract.certificate, fullName: contract.fullName, follows: contract.id, term: term, by: by)
            do {
                try next.run(at: now, in: transaction)
                count += 1
            } catch EnrolChild.Refused.full {
                full += 1
            } catch EnrolChild.Refused.learnsThere {
                continue
            }
        }
        return (count, full)
    }
}

/// What an organisation does about its contracts: it prolongs them, and ends them with a reason.
struct KeepContracts {
    /// The one that is prolonged; all are when it is not sent.
    static let contract = Input.identifier("contract").optional

    let database: Database
    let outbox: Outbox

    /// Prolongs the contract that the form names, or all that can be prolonged.
    func prolong(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let only = reader[Self.contract]
        guard only != nil || !reader.has(Self.contract) else { throw Problem.badRequest }
        let prolonging = ProlongContracts(organisation: school, only: only, by: visit.viewer.personID)
        let (count, full) = try await database.transaction { [outbox] tx -> (count: Int, full: Int) in
            let done = try prolonging.run(at: visit.now, in: tx)
            try EnrolmentStates.tell(in: tx, outbox: outbox)
            return done
        }
        return .seeOther(Routes.address("/journal/schools/{school}/study-contracts", school, query: ["prolonged": count, "full": full]))
    }

    func end(_ visit: Visit) async throws -> Answer {
        let (school, id) = (try visit.uuid("school"), try visit.uuid("contract"))
        let reason = try await visit.formReader().read(DecideApplications.reason)
        let done = try await database.transaction { [outbox] tx -> String in
            guard let contract = try StudyContract.found("c.id = \(id) and c.organisation_id = \(school)", in: tx).first else {
                throw Problem.notFound
            }
            let today = try AppliedGroup.one(contract.groupID, in: tx).today(at: visit.now)
            let closing = CloseContract(contract: contract, by: visit.viewer.personID, isByFamily: false, reason: reason)
            guard try closing.run(on: today, at: visit.now, in: tx) else { return "over" }
            try EnrolmentStates.tell(in: tx, outbox: outbox)
            return "closed"
        }
        return .seeOther(Routes.address("/journal/schools/{school}/study-contracts", school, query: ["done": done]))
    }
}
