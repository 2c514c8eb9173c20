import Events
import Foundation
import JournalCore
import Kernel
import Postgres

/// A contract of a family with an organisation about a child's place in a group.
package struct StudyContract: Sendable, Equatable {
    let id: UUID
    let groupID: UUID
    let organisationID: UUID
    let childID: UUID
    /// The certificate's number, which like `fullName` is as the family gave it.
    let certificate: String
    let fullName: String
    /// The application that led to the contract; nil for a contract that prolongs another.
    let applicationID: UUID?
    let term: StudyTerm
    let madeAt: Date
    /// Whether the family has ended it, not the organisation.
    let isClosedByFamily: Bool
    /// Why it was ended.
    let reason: String?
    /// Whether a later contract prolongs this one.
    let isProlonged: Bool
    /// How the programme was paid for when the contract was made; later changes of the programme do not affect it.
    let payment: Programme.Payment
    /// The price of the group's whole period, fixed when the contract was made.
    let wholePrice: Money
    /// The certificate's funding; nil when no certificate pays.
    let funding: ContractFunding?
    /// Why the system closed the contract; nil if it is open or a person closed it.
    let failure: ContractFailure?
    /// Whether the child has left his school, and the contract waits for a cancellation of that order.
    let isSuspended: Bool

    /// The SQL for the last valid day of the contract aliased as `c`; null for one that was ended at once.
    static let holdsUntil: SQL = "(case when c.closed_on is null then c.ends_on else c.last_on end)"

    /// Returns the last day of study if the contract is ended on `day`; nil when it ends at once.
    /// A month that the certificate has paid for is studied to its end (CE-10).
    func lastDay(ifEndedOn day: Day) -> Day? {
        guard let funding, term.end(on: day) == .terminated, funding.chargedFrom ?? day <= day else { return nil }
        return min(term.ends, ContractPrice.lastDay(ofMonth: day))
    }

    /// Returns the contracts that meet a condition on the alias `c`, the latest start first.
    static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [StudyContract] {
        try transaction.records(
            """
            select c.id, c.group_id, c.organisation_id, c.person_id, c.certificate, c.full_name, c.application_id, c.starts_on, c.ends_on,
                c.objection_until, c.closed_on, c.closed_as, c.made_at, coalesce(c.closed_by_family, false) as closed_by_family, c.reason,
                exists (select from study_contract later where later.follows = c.id and later.failure is null) as is_prolonged,
                c.payment, c.whole_price, c.last_on, c.waits_for, c.consent_until, c.failure, \(ContractFunding.columns),
                c.closed_on is null and \(SuspendedSeat.isKept("c.group_id", for: "c.person_id")) as is_suspended
            from study_contract c left join contract_funding f on f.contract_id = c.id
            where \(condition) order by c.starts_on desc, \(SQL.nameOrder(text: "c.full_name")), c.id
            """, as: StudyContract.self)
    }

    /// The pupils whose contract with a group holds on a day or later. They leave the group only when it ends.
    package static func learners(of group: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Set<UUID> {
        let people = try transaction.rows(
            "select c.person_id from study_contract c where c.group_id = \(group) and c.waits_for is null and \(holdsUntil) >= \(day)",
            as: UUID.self)
        return Set(people)
    }

    /// Returns how many other free programmes the child has on any day of the term (SE-02).
    static func freeProgrammes(
        of child: UUID, besides programme: UUID, during term: StudyTerm, in transaction: borrowing Transaction
    ) throws -> Int {
        try transaction.first(
            """
            select count(distinct g.programme_id) from study_contract c join programme_group g on g.id = c.group_id
            where c.person_id = \(child) and c.payment = 'free' and g.programme_id <> \(programme)
                and c.starts_on <= \(term.ends) and \(holdsUntil) >= \(term.starts)
            """, as: Int.self) ?? 0
    }

    /// Takes the lock on the organisation's groups and contracts, then reads the contract; nil if there is none.
    static func locked(_ id: UUID, in transaction: borrowing Transaction) throws -> StudyContract? {
        guard let organisation = try transaction.first("select organisation_id from study_contract where id = \(id)", as: UUID.self)
        else { return nil }
        try StudyGroups.lock(organisation, in: transaction)
        return try found("c.id = \(id)", in: transaction).first
    }

    static func one(_ id: UUID, of child: UUID, in transaction: borrowing Transaction) throws -> StudyContract? {
        try found("c.id = \(id) and c.person_id = \(child)", in: transaction).first
    }
}

extension StudyContract: Record {
    package init(row: DatabaseRow) throws {
        let term = try StudyTerm(
            starts: row["starts_on"], ends: row["ends_on"], objectionUntil: row["objection_until"], closedOn: row["closed_on"],
            closedAs: row["closed_as", as: String?.self].flatMap(StudyTerm.End.init), lastOn: row["last_on"],
            waitsFor: row["waits_for", as: String?.self].flatMap(StudyTerm.Wait.init), consentUntil: row["consent_until"])
        try self.init(
            id: row["id"], groupID: row["group_id"], organisationID: row["organisation_id"], childID: row["person_id"],
            certificate: row["certificate"], fullName: row["full_name"], applicationID: row["application_id"], term: term,
            madeAt: row["made_at"], isClosedByFamily: row["closed_by_family"], reason: row["reason"], isProlonged: row["is_prolonged"],
            payment: Programme.Payment(rawValue: row["payment"]) ?? .paid, wholePrice: row["whole_price"],
            funding: ContractFunding(joinedIn: row), failure: row["failure", as: String?.self].flatMap(ContractFailure.init),
            isSuspended: row["is_suspended"])
    }
}
