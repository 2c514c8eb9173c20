import Foundation
import Kernel
import Postgres

/// A contract of a family with an organisation about a child's place in a group.
struct StudyContract: Sendable, Equatable {
    let id: UUID
    let groupID: UUID
    let organisationID: UUID
    let childID: UUID
    /// As the family gave them.
    let certificate: String
    let fullName: String
    /// Nil for a contract that prolongs another.
    let applicationID: UUID?
    let term: StudyTerm
    let madeAt: Date
    /// Whether the family has ended it, not the organisation.
    let isClosedByFamily: Bool
    /// Why it was ended.
    let reason: String?
    /// Whether another one has prolonged it.
    let isProlonged: Bool

    /// The newest first.
    static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [StudyContract] {
        try transaction.records(
            """
            select c.id, c.group_id, c.organisation_id, c.person_id, c.certificate, c.full_name, c.application_id, c.starts_on, c.ends_on,
                c.objection_until, c.closed_on, c.closed_as, c.made_at, coalesce(c.closed_by_family, false) as closed_by_family, c.reason,
                exists (select from study_contract later where later.follows = c.id) as is_prolonged
            from study_contract c where \(condition) order by c.starts_on desc, c.full_name, c.id
            """, as: StudyContract.self)
    }

    /// The pupils whose contract with a group holds on a day or later. They leave the group only when it ends.
    static func learners(of group: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Set<UUID> {
        let people = try transaction.rows(
            "select person_id from study_contract where group_id = \(group) and closed_on is null and ends_on >= \(day)", as: UUID.self)
        return Set(people)
    }

    static func one(_ id: UUID, of child: UUID, in transaction: borrowing Transaction) throws -> StudyContract? {
        try found("c.id = \(id) and c.person_id = \(child)", in: transaction).first
    }
}

extension StudyContract: Record {
    init(row: DatabaseRow) throws {
        let term = try StudyTerm(
            starts: row["starts_on"], ends: row["ends_on"], objectionUntil: row["objection_until"], closedOn: row["closed_on"],
            closedAs: row["closed_as", as: String?.self].flatMap(StudyTerm.End.init))
        try self.init(
            id: row["id"], groupID: row["group_id"], organisationID: row["organisation_id"], childID: row["person_id"],
            certificate: row["certificate"], fullName: row["full_name"], applicationID: row["application_id"], term: term,
            madeAt: row["made_at"], isClosedByFamily: row["closed_by_family"], reason: row["reason"], isProlonged: row["is_prolonged"])
    }
}
