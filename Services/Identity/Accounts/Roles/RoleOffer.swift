import Events
import Foundation
import Kernel
import Postgres

/// A role that waits for somebody of another school to accept it (SC-06).
struct RoleOffer: Sendable {
    static let goodFor: TimeInterval = 14 * 86_400

    let id: UUID
    let schoolID: UUID
    let schoolName: String
    let role: Role
    let className: ClassName?
    let subject: String?
    /// The only description of the person that the offering school is shown.
    let knownAs: String
    let offeredBy: UUID
    let expiresAt: Date

    static func waiting(for personID: UUID, now: Date, in transaction: borrowing Transaction) throws -> [RoleOffer] {
        try waiting("o.person_id = \(personID)", now: now, in: transaction)
    }

    static func waiting(at schools: [UUID], now: Date, in transaction: borrowing Transaction) throws -> [RoleOffer] {
        try waiting("o.school_id = any(\(schools))", now: now, in: transaction)
    }

    private static func waiting(_ condition: SQL, now: Date, in transaction: borrowing Transaction) throws -> [RoleOffer] {
        try transaction.records(
            """
            select o.id, o.school_id, s.name as school_name, o.role, c.grade, c.letter, o.subject, o.known_as, o.offered_by, o.expires_at
            from role_offer o join school s on s.id = o.school_id left join class c on c.id = o.class_id
            where \(condition) and o.expires_at > \(now) and not s.ended order by o.id
            """
        ) { row -> RoleOffer? in
            guard let role = try Role(rawValue: row["role"]) else { return nil }
            return try RoleOffer(
                id: row["id"], schoolID: row["school_id"], schoolName: row["school_name"], role: role, className: row.optionalClassName(),
                subject: row["subject"], knownAs: row["known_as"], offeredBy: row["offered_by"], expiresAt: row["expires_at"])
        }.compactMap(\.self)
    }

    /// Returns whether a role must be offered rather than given, because the person belongs only to other schools.
    ///
    /// Present roles and children decide, or past ones if there are none.
    static func isNeeded(for personID: UUID, at school: UUID, in transaction: borrowing Transaction) throws -> Bool {
        var schools = try SchoolsOf.person(personID, in: transaction)
        if schools.isEmpty {
            schools = try transaction.rows(
                """
                select school_id from role_held where person_id = \(personID)
                union select u.school_id from guardianship g join pupil u on u.person_id = g.child_id where g.guardian_id = \(personID)
                """, as: UUID.self)
        }
        return !schools.isEmpty && !schools.contains(school)
    }

    /// Stores an offer of the role; repeating an offer extends its expiry.
    static func make(_ given: GiveRole, classID: UUID?, subject: String?, in transaction: borrowing Transaction) throws {
        try transaction.execute(
            """
            insert into role_offer (id, person_id, school_id, role, class_id, subject, known_as, offered_by, expires_at)
            values (\(UUID.v7(at: given.now)), \(given.personID), \(given.school), \(given.role.rawValue), \(classID), \(subject),
                coalesce(\(given.knownAs), (select surname || ' ' || given_name from person where id = \(given.personID))),
                \(given.by), \(given.now.addingTimeInterval(goodFor)))
            on conflict (person_id, school_id, role, class_id, subject) do update
                set offered_by = excluded.offered_by, expires_at = excluded.expires_at
            """)
        // Not about him: the school's log would show his name.
        try Audit.note(
            .roleOffered, by: given.by, school: given.school, detail: ["role": given.role.rawValue], at: given.now, in: transaction)
    }

    static func sweep(now: Date, in database: Database) async throws {
        try await Batches().delete(from: "role_offer", where: "expires_at <= \(now)", in: database)
    }
}
