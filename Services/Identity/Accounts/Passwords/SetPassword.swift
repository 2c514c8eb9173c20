import Foundation
import Postgres

/// A password of the person's own, already hashed.
struct SetPassword: Sendable {
    let personID: UUID
    let hash: String
    let now: Date

    func run(in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            update login set password_hash = \(hash), must_change = false, password_until = null, changed_at = \(now)
            where person_id = \(personID)
            """)
        // Whoever knew the old one may have used it on a browser of his.
        try transaction.execute("delete from device where person_id = \(personID)")
    }
}

/// The rule for one person's password: his schools decide about signs (D-03), his data about what is trivial (ID-09).
struct PasswordPolicy: Sendable {
    var allowsSigns: Bool
    var owner: PasswordRule.Owner

    func refusal(of password: String, common: CommonPasswords?) -> PasswordRefused? {
        var isCommon: (@Sendable (String) -> Bool)?
        if let common { isCommon = { common.contains($0) } }
        return PasswordRule(allowsSigns: allowsSigns, isCommon: isCommon).refusal(of: password, for: owner)
    }

    /// Signs are allowed when every school the person belongs to allows them.
    static func of(_ personID: UUID, in transaction: borrowing Transaction) throws -> PasswordPolicy {
        let found = try transaction.record(
            """
            select coalesce(l.name, '') as login, p.birth_on, p.room, c.grade || c.letter as class_name,
                coalesce((select bool_and(s.password_signs) from school s where s.id in (
                    select u.school_id from pupil u where u.person_id = p.id and not u.ended
                    union select r.school_id from role_held r where r.person_id = p.id and not r.ended
                    union select u.school_id from guardianship g join pupil u on u.person_id = g.child_id
                        where g.guardian_id = p.id and not g.ended)), true) as allows_signs
            from person p left join login l on l.person_id = p.id left join pupil u on u.person_id = p.id
                left join class c on c.id = u.class_id
            where p.id = \(personID)
            """
        ) { row in
            let rooms = try [row["room", as: String?.self], row["class_name", as: String?.self]].compactMap(\.self)
            return try PasswordPolicy(allowsSigns: row["allows_signs"], owner: .init(login: row["login"], birthDate: row["birth_on"], rooms: rooms))
        }
        return found ?? PasswordPolicy(allowsSigns: false, owner: .init(login: ""))
    }
}
