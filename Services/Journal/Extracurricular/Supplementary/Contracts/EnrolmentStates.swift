import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres

/// Builds and publishes `EnrolmentChanged` events for contracts and rejected applications.
///
/// A contract that only holds a place is not an enrolment and publishes nothing, unless the organisation takes its
/// confirmation back, which is published as a rejection.
package enum EnrolmentStates {
    private static let columns: SQL = """
        select e.id, e.version, e.person_id, e.organisation_id, p.title, e.state,
            coalesce(e.payment, p.payment) = 'certificate' as is_certified, e.starts_on, e.ends_on, e.objection_until, e.changed_at
        from (
            select id, version, person_id, organisation_id, group_id, starts_on, coalesce(last_on, ends_on) as ends_on, objection_until,
                coalesce(closed_at, admitted_at, made_at) as changed_at,
                case when waits_for is not null then 'rejected' when closed_by_family or failure is not null then 'left'
                    when closed_on is not null then 'terminated' when objection_until is not null then 'prolonged'
                    else 'enrolled' end as state,
                payment
            from study_contract where waits_for is null or (closed_by is not null and not closed_by_family and objection_until is null)
            union all
            select a.id, 1::bigint, a.person_id, a.organisation_id, a.group_id, g.starts_on, g.ends_on, null::date, a.decided_at, 'rejected',
                null
            from study_application a join programme_group g on g.id = a.group_id where a.state = 'rejected'
        ) e join programme_group g on g.id = e.group_id join programme p on p.id = g.programme_id
        """

    /// A row of ``columns``: a contract or a rejected application.
    private struct StoredEnrolment: Record {
        let id: UUID
        let version: Int64
        let personID: UUID
        let organisationID: UUID
        let programme: String
        let state: String
        let isCertified: Bool
        let starts: Day
        let ends: Day
        let objectionUntil: Day?
        let changedAt: Date

        init(row: DatabaseRow) throws {
            id = try row["id"]
            version = try row["version"]
            personID = try row["person_id"]
            organisationID = try row["organisation_id"]
            programme = try row["title"]
            state = try row["state"]
            isCertified = try row["is_certified"]
            starts = try row["starts_on"]
            ends = try row["ends_on"]
            objectionUntil = try row["objection_until"]
            changedAt = try row["changed_at"]
        }
    }

    private static func states(_ condition: SQL, in transaction: borrowing Transaction) throws -> [EnrolmentChanged] {
        let rows = try transaction.records("\(columns) where \(condition)", as: StoredEnrolment.self)
        var zones: [UUID: SchoolZone] = [:]
        for organisation in Set(rows.map(\.organisationID)) { zones[organisation] = try Directory.zone(of: organisation, in: transaction) }
        return rows.compactMap { row in
            guard let state = EnrolmentState(rawValue: row.state) else { return nil }
            return EnrolmentChanged(
                enrolmentID: row.id, version: row.version, personID: row.personID, schoolID: row.organisationID, programme: row.programme,
                state: state, isCertified: row.isCertified,
                from: row.starts, until: row.ends, objectionUntil: row.objectionUntil, at: row.changedAt,
                day: (zones[row.organisationID] ?? .moscow).day(of: row.changedAt),
                ended: [.rejected, .terminated, .left].contains(state))
        }
    }

    /// The events of all enrolments, paged by identifier, for republishing.
    package static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [EnrolmentChanged] {
        try states(page.rows(by: "e.id"), in: transaction)
    }

    /// Publishes the enrolments and groups changed since their last publication, and their funding requests.
    ///
    /// - Parameter school: the school whose groups are published; nil for all schools.
    static func tell(groupsOf school: UUID? = nil, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let contracts = try transaction.rows(
            """
            update study_contract set told_version = version
            where id in (select id from study_contract where told_version < version order by id for update)
            returning id
            """, as: UUID.self)
        let refused = try transaction.rows(
            """
            update study_application set is_told = true
            where id in (select id from study_application where state = 'rejected' and not is_told order by id for update)
            returning id
            """, as: UUID.self)
        let changed = contracts + refused
        if !changed.isEmpty {
            try outbox.publish(try states("e.id = any(\(changed)) order by e.id", in: transaction), in: transaction)
        }
        try FundingRequests.tell(contracts, in: transaction, outbox: outbox)
        try GroupStates.tell(of: school, in: transaction, outbox: outbox)
    }
}
