import Foundation
import Kernel
import Postgres

/// An invitation as its code finds it.
///
/// A code does one of three things: it proves that somebody is the person it was printed for, it adds a child to a guardian who is
/// registered already, or it admits somebody whom the school has not named.
struct Invitation: Sendable, Equatable {
    let id: UUID
    let kind: InvitationKind
    let schoolID: UUID
    let schoolName: String
    let allowsPasswordSigns: Bool
    let childID: UUID?
    let childName: PersonName?
    /// The person it was printed for; nil for a guardian the school did not name.
    let personID: UUID?
    let personName: PersonName?
    /// Whether that person has a login already.
    let isRegistered: Bool
    let birthDate: Day?
    let rooms: [String]
    /// The children whom it opens, what of them and until when.
    let offers: [OfferedGrant]
    /// Who lets the other adult in; nil for the school's own invitations.
    var giverID: UUID? { kind == .family ? issuedBy : nil }
    /// Nil for the operator at the command line.
    let issuedBy: UUID?

    /// Finds what a code opens.
    ///
    /// - Throws: ``InvitationRefused`` when there is no such code or it is good no more.
    static func find(
        _ hash: Data, now: Date, lock: Bool = false, in transaction: borrowing Transaction
    ) throws -> Invitation {
        // Two registrations with one code must meet at its row.
        if lock { try transaction.execute("select 1 from invitation where code_hash = \(hash) for update") }
        let found = try transaction.record(
            """
            select i.id, i.kind, i.expires_at, i.used_at is not null as is_used, i.revoked_at is not null as is_revoked
            from invitation i where i.code_hash = \(hash)
            """
        ) { row in
            guard let kind = try InvitationKind(rawValue: row["kind"]) else { throw InvitationRefused.unknown }
            if try row["is_used", as: Bool.self] { throw InvitationRefused.used }
            if try row["is_revoked", as: Bool.self] { throw InvitationRefused.revoked }
            if try row["expires_at", as: Date.self] <= now { throw InvitationRefused.expired }
            return (try row["id", as: UUID.self], kind)
        }
        guard let (id, kind) = found else { throw InvitationRefused.unknown }
        return try read(id, kind, now: now, in: transaction)
    }

    private static func read(
        _ id: UUID, _ kind: InvitationKind, now: Date, in transaction: borrowing Transaction
    ) throws -> Invitation {
        var offers: [OfferedGrant] = []
        if kind == .family {
            offers = try OfferedGrant.standing(of: id, now: now, in: transaction)
            // Whoever offered it answers for the child no more, or its term is over.
            if offers.isEmpty { throw InvitationRefused.revoked }
        }
        let found = try transaction.record(
            """
            select i.school_id, s.name as school_name, s.password_signs, i.child_id, i.person_id,
                c.surname as child_surname, c.given_name as child_given, c.patronymic as child_patronymic,
                p.surname, p.given_name, p.patronymic, p.birth_on, p.room, k.grade || k.letter as class_name,
                l.person_id is not null as is_registered, i.issued_by
            from invitation i join school s on s.id = i.school_id
            left join person c on c.id = i.child_id left join person p on p.id = i.person_id
            left join pupil u on u.person_id = p.id left join class k on k.id = u.class_id
            left join login l on l.person_id = i.person_id
            where i.id = \(id) and p.ended is not true and c.ended is not true
                and not exists (select from rights_ending e where e.child_id = i.child_id and e.guardian_id = i.person_id
                    and e.cancelled_at is null and e.from_on <= (\(now) at time zone s.time_zone)::date)
                and (i.kind = 'family' or i.issued_by is null
                    or not exists (select from pupil x where x.person_id = i.child_id and x.school_id <> i.school_id))
            """
        ) { row in
            let child = try row["child_id", as: UUID?.self]
            let childName = try row.optionalName("child_surname", "child_given", "child_patronymic")
            if kind == .guardian, let child, let childName { offers = [OfferedGrant(childID: child, childName: childName, terms: .whole)] }
            let rooms = try [row["room", as: String?.self], row["class_name", as: String?.self]].compactMap(\.self)
            return try Invitation(
                id: id, kind: kind, schoolID: row["school_id"], schoolName: row["school_name"], allowsPasswordSigns: row["password_signs"],
                childID: child, childName: childName, personID: row["person_id"], personName: row.optionalName(),
                isRegistered: row["is_registered"], birthDate: row["birth_on"], rooms: rooms, offers: offers,
                issuedBy: row["issued_by"])
        }
        guard let found else { throw InvitationRefused.revoked }
        return found
    }

    /// Returns the given names of the other children whom the school lists for the parent who has yet to register with this code.
    func siblings(in transaction: borrowing Transaction) throws -> [String] {
        guard kind == .guardian, !isRegistered, let personID, let childID else { return [] }
        return try transaction.rows(
            """
            select c.given_name from guardianship g join person c on c.id = g.child_id join pupil u on u.person_id = c.id
            where g.guardian_id = \(personID) and c.id <> \(childID) and u.school_id = \(schoolID) and not g.ended and not c.ended
            order by \(SQL.nameOrder(text: "c.given_name"))
            """, as: String.self)
    }

    /// Why a code that is not a parent's adds no child. It is English; the catalogue has the Russian.
    var whyNoChild: String {
        kind == .staff
            ? "This is a staff code: it makes a separate account. For a role in this account, ask that school to offer it on «Staff»."
            : "This code is for the pupil, not for the parent."
    }

    /// Marks it used: a code is good once (ID-05).
    func use(by personID: UUID, now: Date, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            "update invitation set used_at = \(now), used_by = \(personID) where id = \(id) and used_at is null")
    }
}

/// Why a code opens nothing.
enum InvitationRefused: Error, Equatable, Sendable {
    case unknown
    case used
    case expired
    case revoked
    /// Whoever printed it could not give a role that the person holds.
    case belowRole
    /// The office has ended the rights of whoever presents it to the child that it opens.
    case rightsEnded

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .unknown: "There is no such code. Check it against the invitation."
        case .used: "This code has been used. Sign in, or ask whoever invited you for a new one."
        case .expired: "This code has expired. Ask whoever invited you for a new one."
        case .belowRole:
            "This code does not open your role at the school. Register with a new invitation for staff; a director gets it from the operator."
        case .rightsEnded: "This code gives you no access to the child. Ask the school office."
        case .revoked: "This code is no longer valid. Ask whoever invited you for a new one."
        }
    }
}
