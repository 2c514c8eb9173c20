import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A role as it is shown: where, which, for what.
struct HeldRole: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    let schoolName: String
    let role: Role
    let className: ClassName?
    let subject: String?
    /// Whether it was given on a page and not by the school's lists.
    let isAppointed: Bool

    /// All roles of a person at all schools.
    static func of(_ personID: UUID, in transaction: borrowing Transaction) throws -> [HeldRole] {
        try rows("r.person_id = \(personID)", in: transaction).map(\.1)
    }

    /// Whose roles they are, with each role of a school.
    static func rows(_ condition: SQL, in transaction: borrowing Transaction) throws -> [(person: UUID, role: HeldRole)] {
        try transaction.records(
            """
            select r.person_id, r.id, r.school_id, s.name as school_name, r.role, c.grade, c.letter, r.subject,
                r.source = 'appointment' as is_appointed
            from role_held r join school s on s.id = r.school_id left join class c on c.id = r.class_id
            where not r.ended and \(condition) order by s.name, s.id, r.role, c.grade, c.letter, r.id
            """
        ) { row -> (person: UUID, role: HeldRole)? in
            guard let role = try Role(rawValue: row["role"]) else { return nil }
            let held = try HeldRole(
                id: row["id"], schoolID: row["school_id"], schoolName: row["school_name"], role: role, className: row.optionalClassName(),
                subject: row["subject"], isAppointed: row["is_appointed"])
            return (try row["person_id", as: UUID.self], held)
        }.compactMap(\.self)
    }
}

/// Everybody who works at a school.
struct StaffMember: Sendable, Equatable {
    let id: UUID
    let name: PersonName
    let roles: [HeldRole]
    let isRegistered: Bool
    let hasSecondFactor: Bool

    static func of(_ school: UUID, in transaction: borrowing Transaction) throws -> [StaffMember] {
        let roles = Dictionary(grouping: try HeldRole.rows("r.school_id = \(school)", in: transaction), by: \.person)
        return try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, exists (select from login l where l.person_id = p.id offset 0) as is_registered,
                exists (select from second_factor f where f.person_id = p.id and f.confirmed_at is not null offset 0) as has_second_factor
            from person p
            where not p.ended
              and exists (select from role_held r where r.person_id = p.id and r.school_id = \(school) and not r.ended)
            order by \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in
            let id: UUID = try row["id"]
            return try StaffMember(
                id: id, name: row.name(), roles: (roles[id] ?? []).map(\.role), isRegistered: row["is_registered"],
                hasSecondFactor: row["has_second_factor"])
        }
    }
}

/// What a school has decided about signing in.
struct SchoolRules: Sendable, Equatable {
    let id: UUID
    let name: String
    let secondStep: SecondStepRule
    var needsSecondFactor: Bool { secondStep != .free }
    /// D-03.
    var allowsPasswordSigns: Bool
    let allowsOwnPhones: Bool

    /// Of those who need the second step by the rule, how many have it.
    static func read(_ school: UUID, in transaction: borrowing Transaction) throws -> SchoolRules? {
        try transaction.first(
            """
            select name, second_factor, password_signs, second_factor_narrow, allows_own_phones from school
            where id = \(school) and not ended
            """, as: String.self, Bool.self, Bool.self, Bool.self, Bool.self
        ).map {
            SchoolRules(
                id: school, name: $0, secondStep: SecondStepRule(isOn: $1, isNarrow: $3), allowsPasswordSigns: $2, allowsOwnPhones: $4)
        }
    }
}

/// A school decides otherwise about signing in. Who needs a second step now and has none sets it up within minutes: his session ends
/// at its next renewal.
struct ChangeSchoolRules: Sendable {
    let school: UUID
    let needsSecondFactor: Bool
    /// Whether a narrow rule becomes the whole one.
    var widens = false
    let allowsPasswordSigns: Bool
    let by: UUID
    let now: Date

    func run(in transaction: borrowing Transaction) throws {
        try transaction.execute("update school set has_chosen_second_step = true where id = \(school)")
        let endsNarrow = widens || !needsSecondFactor
        let changed = try transaction.execute(
            """
            update school set second_factor = \(needsSecondFactor), password_signs = \(allowsPasswordSigns),
                second_factor_narrow = second_factor and second_factor_narrow and not \(endsNarrow)
            where id = \(school) and (second_factor_narrow and \(endsNarrow)
                or (second_factor, password_signs) is distinct from (\(needsSecondFactor), \(allowsPasswordSigns)))
            """)
        guard changed > 0 else { return }
        try Audit.note(
            .schoolRulesChanged, by: by, school: school,
            detail: [
                "second step": needsSecondFactor ? "required" : "free choice",
                "signs in passwords": allowsPasswordSigns ? "allowed" : "forbidden",
            ], at: now, in: transaction)
    }
}

/// A school allows or forbids long sessions on its staff's own phones. Forbidding them makes ordinary ones of those that are open.
struct ChangeOwnPhoneRule: Sendable {
    let school: UUID
    let isAllowed: Bool
    let by: UUID
    let now: Date

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let changed: Int = try transaction.execute(
            "update school set allows_own_phones = \(isAllowed) where id = \(school) and allows_own_phones <> \(isAllowed)")
        guard changed > 0 else { return }
        try OwnPhone.review(at: school, now: now, in: transaction, outbox)
        try Audit.note(
            .schoolRulesChanged, by: by, school: school, detail: ["own phones": isAllowed ? "allowed" : "forbidden"], at: now,
            in: transaction)
    }
}
