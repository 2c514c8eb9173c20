import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Prolongs an organisation's contracts into the next financial year without asking the families.
/// A family may object for seven days (SE-14, SE-16).
struct ProlongContracts {
    let organisation: UUID
    /// The single contract to prolong; nil for all that can be prolonged.
    var only: UUID? = nil
    let by: UUID

    struct Outcome: Equatable {
        var count = 0
        /// How many of the prolonged ones wait for Ledger.
        var held = 0
        /// How many contracts were not prolonged because their group was full.
        var full = 0
        /// How many contracts were not prolonged because the child is at the limit of free programmes.
        var over = 0
    }

    /// Prolongs each eligible contract once, however often this runs; one whose funding failed can be prolonged again.
    func run(at now: Date, in transaction: borrowing Transaction) throws -> Outcome {
        try StudyGroups.lock(organisation, in: transaction)
        let oldest = SchoolZone.moscow.day(of: now) - StudyTerm.daysAfter - 1
        let contracts = try StudyContract.found(
            "c.organisation_id = \(organisation) and c.closed_on is null and c.ends_on >= \(oldest)", in: transaction)
        let groups = try AppliedGroup.all(contracts.map(\.groupID), in: transaction)
        let certificates = try CertificateCopy.of(contracts.map(\.childID), in: transaction)
        let failed = Dictionary(
            try transaction.rows(
                "select follows, count(*) from study_contract where follows = any(\(contracts.map(\.id))) group by follows",
                as: UUID.self, Int.self), uniquingKeysWith: { $1 })
        var outcome = Outcome()
        for contract in contracts where !contract.isProlonged && !contract.isSuspended && (only == nil || only == contract.id) {
            guard let group = groups[contract.groupID],
                let term = contract.term.prolonged(groupEnds: group.ends, on: group.today(at: now))
            else { continue }
            let certificate = certificates[contract.childID]
            let today = group.today(at: now)
            // Silence accepts the split of a price that the family knows. A higher one needs its yes, if it has to pay.
            let isKnown = contract.payment == .certificate && group.price <= contract.wholePrice
            let next = EnrolChild(
                contract: .derived(from: contract.id, failed[contract.id].map { "prolonged \($0 + 1)" } ?? "prolonged"), group: group,
                child: contract.childID, certificate: certificate?.number ?? contract.certificate, fullName: contract.fullName,
                follows: contract.id, term: term, by: by,
                agreedPart: isKnown ? Quote(group, term: term, certificate, on: today).split?.parentsPart ?? .zero : .zero,
                guardian: contract.funding?.guardianID, programmes: certificate?.balance(of: term.starts.year, on: today).programmes)
            do {
                try next.run(at: now, in: transaction)
                outcome.count += 1
                if group.isCertified { outcome.held += 1 }
            } catch EnrolChild.Refused.full {
                outcome.full += 1
            } catch EnrolChild.Refused.programmes {
                outcome.over += 1
            } catch EnrolChild.Refused.learnsThere {
                continue
            }
        }
        return outcome
    }
}

/// What an organisation does about its contracts: it prolongs them, and ends them with a reason.
struct KeepContracts {
    /// The contract to prolong; without this field all eligible contracts are prolonged.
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
        let done = try await database.transaction { [outbox] tx -> ProlongContracts.Outcome in
            let done = try prolonging.run(at: visit.now, in: tx)
            try EnrolmentStates.tell(in: tx, outbox: outbox)
            return done
        }
        let held = done.held > 0 ? done.held : nil
        let over = done.over > 0 ? done.over : nil
        let group = visit.query(ContractBookPage.query.group)
        return .seeOther(
            Routes.address(
                "/journal/schools/{school}/study-contracts", school,
                query: ["prolonged": done.count, "full": done.full, "held": held, "over": over, "group": group]))
    }

    func end(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let id = try visit.uuid("contract")
        let reason = try await visit.formReader().read(DecideApplications.reason)
        let (done, detail) = try await database.transaction { [outbox] tx -> (String, String?) in
            guard let contract = try StudyContract.found("c.id = \(id) and c.organisation_id = \(school)", in: tx).first else {
                throw Problem.notFound
            }
            let today = try AppliedGroup.one(contract.groupID, in: tx).today(at: visit.now)
            let closing = CloseContract(contract: contract, by: visit.viewer.personID, isByFamily: false, reason: reason)
            guard let state = try closing.run(on: today, at: visit.now, in: tx) else { return ("over", nil) }
            try EnrolmentStates.tell(in: tx, outbox: outbox)
            return ("closed", state == .ending ? "ending" : nil)
        }
        let group = visit.query(ContractBookPage.query.group)
        return .seeOther(
            Routes.address("/journal/schools/{school}/study-contracts", school, query: ["done": done, "detail": detail, "group": group]))
    }
}
