import Foundation
import Kernel
import Postgres

/// Everybody of a class who may have an invitation: its pupils and, under each, his guardians; of a child without
/// guardians one place for whoever comes with the code.
struct ClassPerson: Sendable, Equatable {
    let kind: InvitationKind
    let personID: UUID?
    let name: PersonName?
    let number: String?
    let childID: UUID
    let childName: PersonName
    let childNumber: String?
    let relation: String?
    let isRegistered: Bool
    /// The unused code that is out: when it was issued and until when it is good.
    let invitationID: UUID?
    let expiresAt: Date?
}

enum ClassPeople {
    static func read(_ classID: UUID, now: Date, in transaction: borrowing Transaction) throws -> [ClassPerson] {
        try read(pupils: "u.class_id = \(classID)", codes: "class_id = \(classID)", now: now, in: transaction)
    }

    static func read(newcomers: [UUID], now: Date, in transaction: borrowing Transaction) throws -> [ClassPerson] {
        try read(
            pupils: "u.person_id = any(\(newcomers)::uuid[])", codes: "child_id = any(\(newcomers)::uuid[])", now: now,
            in: transaction)
    }

    private static func read(
        pupils meant: SQL, codes: SQL, now: Date, in transaction: borrowing Transaction
    ) throws -> [ClassPerson] {
        struct Member {
            let id: UUID
            let name: PersonName
            let number: String?
            let isRegistered: Bool
        }
        func member(_ row: DatabaseRow) throws -> Member {
            try Member(id: row["id"], name: row.name(), number: row["roster_number"], isRegistered: row["is_registered"])
        }
        let pupils = try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, p.roster_number,
                exists (select from login l where l.person_id = p.id) as is_registered
            from pupil u join person p on p.id = u.person_id
            where \(meant) and not u.ended
            order by \(SQL.nameOrder(of: "p")), p.id
            """, member)
        let guardians = try transaction.records(
            """
            select g.child_id, p.id, p.surname, p.given_name, p.patronymic, g.relation,
                (select n.number from list_number n where n.person_id = p.id and n.school_id = u.school_id) as roster_number,
                exists (select from login l where l.person_id = p.id) as is_registered
            from pupil u join guardianship g on g.child_id = u.person_id join person p on p.id = g.guardian_id
            where \(meant) and not u.ended and not g.ended and not p.ended and g.source <> 'family'
            order by g.is_primary desc, \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in try (child: row["child_id", as: UUID.self], guardian: member(row), relation: row["relation", as: String?.self]) }
        let families = Dictionary(grouping: guardians, by: \.child)
        struct Key: Hashable {
            let kind: String
            let person: UUID?
            let child: UUID?
        }
        let invitations = try transaction.records(
            """
            select kind, person_id, child_id, id, expires_at from invitation
            where \(codes) and used_at is null and revoked_at is null and expires_at > \(now)
            """
        ) { row in
            let key = try Key(kind: row["kind"], person: row["person_id"], child: row["child_id"])
            return try (key, (id: row["id", as: UUID.self], expiresAt: row["expires_at", as: Date.self]))
        }
        let open = Dictionary(invitations, uniquingKeysWith: { $1 })
        var result: [ClassPerson] = []
        for pupil in pupils {
            let (id, name, number) = (pupil.id, pupil.name, pupil.number)
            let own = open[Key(kind: "pupil", person: id, child: id)]
            result.append(
                ClassPerson(
                    kind: .pupil, personID: id, name: name, number: number, childID: id, childName: name,
                    childNumber: number, relation: nil, isRegistered: pupil.isRegistered, invitationID: own?.id,
                    expiresAt: own?.expiresAt))
            let family = families[id] ?? []
            for (_, guardian, relation) in family {
                let code = open[Key(kind: "guardian", person: guardian.id, child: id)]
                result.append(
                    ClassPerson(
                        kind: .guardian, personID: guardian.id, name: guardian.name, number: guardian.number,
                        childID: id, childName: name, childNumber: number, relation: relation,
                        isRegistered: guardian.isRegistered, invitationID: code?.id, expiresAt: code?.expiresAt))
            }
            if family.isEmpty {
                let code = open[Key(kind: "guardian", person: nil, child: id)]
                result.append(
                    ClassPerson(
                        kind: .guardian, personID: nil, name: nil, number: nil, childID: id, childName: name,
                        childNumber: number, relation: nil, isRegistered: false, invitationID: code?.id,
                        expiresAt: code?.expiresAt))
            }
        }
        return result
    }
}
