import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// An application for a place in a group, filed by a family or by the organisation itself.
struct StudyApplication: Sendable, Equatable {
    enum State: String, Sendable, CaseIterable {
        case filed
        case confirmed
        case rejected
        case withdrawn
    }

    /// Why a filed application does not hold.
    enum Lapse: Sendable {
        case pupilLeft, rightsEnded
    }

    /// The maximum length of the reason for a refusal.
    static let maximumReasonLength = 300
    /// How many working days after the day of filing the organisation has to answer, the last one included.
    /// Nothing happens automatically when they are over.
    static let workingDaysToAnswer = 5

    let id: UUID
    let groupID: UUID
    let organisationID: UUID
    let childID: UUID
    /// The child's certificate number at the time of filing; empty if he had none. Pages show his current number.
    let certificate: String
    /// The child's full name, which like `born` is as the family entered it.
    let fullName: String
    let born: Day
    let state: State
    let isByOrganisation: Bool
    let filedAt: Date
    let decidedAt: Date?
    /// Why the organisation has refused.
    let reason: String?
    let filedBy: UUID
    /// The parents' part that the family saw when it applied; nil where it saw none.
    let agreedPart: Money?
    /// Whether the organisation may see the personal data of the guardian who filed the application (ID-39).
    let sharesData: Bool
    /// Whether the child has left his school, and the application waits for a cancellation of that order.
    let isSuspended: Bool
    /// The last day of the rights of the guardian who filed it; nil while they have no end.
    let rightsUntil: Day?

    /// Returns why the application does not hold on a day; nil when it holds, or is decided.
    func lapse(on day: Day) -> Lapse? {
        guard state == .filed else { return nil }
        return isSuspended ? .pupilLeft : day > rightsUntil ?? day ? .rightsEnded : nil
    }

    /// Returns the applications that wait for an organisation's answer and hold on a day, oldest first.
    static func waiting(at organisation: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [StudyApplication] {
        try found("organisation_id = \(organisation) and state = 'filed'", in: transaction).filter { $0.lapse(on: day) == nil }
    }

    /// Withdraws a child's application to a group if its guardian's rights have ended, so that a new one can take its place.
    static func makeWay(for child: UUID, in group: UUID, by person: UUID, at now: Date, on day: Day, in tx: borrowing Transaction) throws {
        let filed: [StudyApplication] = try found("group_id = \(group) and person_id = \(child) and state = 'filed'", locked: true, in: tx)
        for one in filed where one.lapse(on: day) == .rightsEnded { try one.decide(.withdrawn, by: person, at: now, in: tx) }
    }

    /// The last day on which the organisation answers in time.
    func deadline(_ group: AppliedGroup) -> Day {
        group.today(at: filedAt).adding(workingDays: Self.workingDaysToAnswer)
    }

    /// Returns the applications that meet a condition, oldest first; `lock` locks them until the transaction ends.
    static func found(
        _ condition: SQL, locked lock: Bool = false, in transaction: borrowing Transaction
    ) throws -> [StudyApplication] {
        let locking: SQL = lock ? "for update" : ""
        return try transaction.records(
            """
            select id, group_id, organisation_id, person_id, certificate, full_name, born_on, state, by_organisation, filed_at, decided_at,
                reason, filed_by, agreed_part, shares_data,
                \(SuspendedSeat.isKept("study_application.group_id", for: "study_application.person_id")) as is_suspended,
                (select min(ending.until_on) from \(Directory.endsOfGuardianships) ending
                    where ending.guardian_id = filed_by and ending.child_id = person_id and not by_organisation) as rights_until
            from study_application where \(condition) order by filed_at, id \(locking)
            """, as: StudyApplication.self)
    }

    /// An organisation's application, locked until the transaction ends.
    static func locked(_ id: UUID, at organisation: UUID, in transaction: borrowing Transaction) throws -> StudyApplication {
        let found = try found("id = \(id) and organisation_id = \(organisation)", locked: true, in: transaction)
        guard let application = found.first else { throw Problem.notFound }
        return application
    }

    /// Stores the decision, unless the application is already decided.
    func decide(
        _ state: State, reason: String? = nil, by person: UUID, at now: Date, in transaction: borrowing Transaction
    ) throws {
        try transaction.execute(
            """
            update study_application set state = \(state.rawValue), reason = \(reason), decided_by = \(person), decided_at = \(now)
            where id = \(id) and state = 'filed'
            """)
    }
}

extension StudyApplication: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], groupID: row["group_id"], organisationID: row["organisation_id"], childID: row["person_id"],
            certificate: row["certificate"], fullName: row["full_name"], born: row["born_on"],
            state: State(rawValue: row["state"]) ?? .withdrawn, isByOrganisation: row["by_organisation"], filedAt: row["filed_at"],
            decidedAt: row["decided_at"], reason: row["reason"], filedBy: row["filed_by"], agreedPart: row["agreed_part"],
            sharesData: row["shares_data"], isSuspended: row["is_suspended"], rightsUntil: row["rights_until"])
    }
}
