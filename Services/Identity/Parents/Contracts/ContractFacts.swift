import Foundation
import Kernel
import Postgres

/// What stands in a child's contract, and whether it is signed (ID-31, ID-32).
struct ContractFacts: Sendable, Equatable {
    struct Guardian: Sendable, Equatable {
        let id: UUID
        let name: PersonName
        let relation: String?
        let isRegistered: Bool
    }

    struct Signed: Sendable, Equatable {
        let guardianID: UUID
        let guardianName: PersonName
        let on: Day
        let enteredBy: PersonName
    }

    let childID: UUID
    let childName: PersonName
    let accent: String
    let classID: UUID?
    let className: ClassName?
    let schoolID: UUID
    let schoolName: String
    let accountNumber: String
    let pupilCode: String
    let guardians: [Guardian]
    let signed: Signed?
    let pinSetAt: Date?

    static func read(_ child: UUID, in transaction: borrowing Transaction) throws -> ContractFacts? {
        let guardians = try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, g.relation,
                exists (select from login l where l.person_id = p.id) as is_registered
            from guardianship g join person p on p.id = g.guardian_id
            where g.child_id = \(child) and not g.ended and not p.ended and g.source <> 'family'
            order by g.is_primary desc, \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in try Guardian(id: row["id"], name: row.name(), relation: row["relation"], isRegistered: row["is_registered"]) }
        let signed = try transaction.record(
            """
            select c.guardian_id, g.surname, g.given_name, g.patronymic, c.signed_on,
                e.surname as by_surname, e.given_name as by_given, e.patronymic as by_patronymic
            from contract c join person g on g.id = c.guardian_id join person e on e.id = c.entered_by
            where c.child_id = \(child) and c.ended_at is null
            """
        ) { row in
            try Signed(
                guardianID: row["guardian_id"], guardianName: row.name(), on: row["signed_on"],
                enteredBy: row.name("by_surname", "by_given", "by_patronymic"))
        }
        return try transaction.record(
            """
            select p.surname, p.given_name, p.patronymic, p.accent, u.class_id, k.grade, k.letter, s.name as school_name, u.account_number,
                u.pupil_code, u.school_id, n.set_at
            from pupil u join person p on p.id = u.person_id join school s on s.id = u.school_id
            left join class k on k.id = u.class_id left join pin n on n.child_id = u.person_id
            where u.person_id = \(child) and not u.ended
            """
        ) { row in
            try ContractFacts(
                childID: child, childName: row.name(), accent: row["accent"], classID: row["class_id"], className: row.optionalClassName(),
                schoolID: row["school_id"], schoolName: row["school_name"], accountNumber: row["account_number"],
                pupilCode: row["pupil_code"], guardians: guardians, signed: signed, pinSetAt: row["set_at"])
        }
    }

    var spacedNumber: String { AccountNumber.spaced(accountNumber) }
}

/// Staff have seen the signature (ID-31: access comes after it). A later contract takes the place of the earlier one.
struct EnterSignature: Sendable {
    let childID: UUID
    let guardianID: UUID
    let signedOn: Day
    let by: UUID
    let now: Date

    enum Refused: Error, Sendable, Equatable, CaseIterable {
        case notGuardian, inFuture, longAgo

        /// English; the catalogue has the Russian.
        var text: String {
            switch self {
            case .notGuardian: "Choose who has signed."
            case .inFuture: "A contract is not signed in the future."
            case .longAgo: "That day is too long ago."
            }
        }
    }

    /// - Throws: ``Refused``.
    func run(in transaction: borrowing Transaction, today: Day) throws {
        if signedOn > today { throw Refused.inFuture }
        if signedOn.days(until: today) > 366 * 12 { throw Refused.longAgo }
        let isGuardian = try transaction.first(
            """
            select exists (select from guardianship g join pupil u on u.person_id = g.child_id
                where g.guardian_id = \(guardianID) and g.child_id = \(childID) and not g.ended and not u.ended
                    and g.source <> 'family')
            """,
            as: Bool.self)
        guard isGuardian == true else { throw Refused.notGuardian }
        // Two at once meet here; the index keeps one.
        try transaction.execute("select 1 from pupil where person_id = \(childID) for update")
        try transaction.execute("update contract set ended_at = \(now) where child_id = \(childID) and ended_at is null")
        try transaction.execute(
            """
            insert into contract (id, child_id, guardian_id, signed_on, entered_by, entered_at)
            values (\(UUID.v7(at: now)), \(childID), \(guardianID), \(signedOn), \(by), \(now))
            """)
        try Audit.note(.contractMade, by: by, about: childID, at: now, in: transaction)
    }
}
