import Events
import Foundation
import Kernel
import Postgres

/// Mergings as the curators of their schools see them.
struct Merging: Sendable, Equatable {
    let id: UUID
    let keptID: UUID
    let kept: PersonName
    let extra: PersonName
    let by: PersonName
    let at: Date
    let undoUntil: Date
    let undoneAt: Date?

    /// Those of somebody's schools, newest first.
    static func list(of schools: [UUID], in transaction: borrowing Transaction) throws -> [Merging] {
        try read("m.schools <@ \(schools)::uuid[] order by m.merged_at desc, m.id limit 100", in: transaction)
    }

    static func one(_ id: UUID, in transaction: borrowing Transaction) throws -> Merging? {
        try read("m.id = \(id)", in: transaction).first
    }

    private static func read(_ condition: SQL, in transaction: borrowing Transaction) throws -> [Merging] {
        try transaction.records(
            """
            select m.id, m.kept_id, k.surname, k.given_name, k.patronymic,
                e.surname as extra_surname, e.given_name as extra_given, e.patronymic as extra_patronymic,
                b.surname as by_surname, b.given_name as by_given, b.patronymic as by_patronymic, m.merged_at, m.undo_until, m.undone_at
            from merging m join person k on k.id = m.kept_id join person e on e.id = m.extra_id
                join person b on b.id = m.merged_by
            where \(condition)
            """
        ) { row in
            try Merging(
                id: row["id"], keptID: row["kept_id"], kept: row.name(), extra: row.name("extra_surname", "extra_given", "extra_patronymic"),
                by: row.name("by_surname", "by_given", "by_patronymic"), at: row["merged_at"], undoUntil: row["undo_until"],
                undoneAt: row["undone_at"])
        }
    }

    /// Forgets what could be taken back when it no longer can: it holds an old contact.
    static func sweep(now: Date, in database: Database) async throws {
        try await Batches().update(
            "merging", set: "trace = null", where: "trace is not null and (undo_until < \(now) or undone_at is not null)", in: database)
    }
}

/// Two accounts beside each other, before anybody decides (ID-29). Of contacts only whether there are any and whether they are
/// the same: the curator reads none (ID-11).
struct MergingPreview: Sendable {
    struct Account: Sendable, Equatable {
        let id: UUID
        let name: PersonName
        let login: String?
        let rosterNumber: String?
        let lastSeenAt: Date?
        let sessions: Int
        let hasPhone: Bool
        let hasEmail: Bool
        let isStaff: Bool
        let children: [Child]
    }

    struct Child: Sendable, Equatable {
        let id: UUID
        let name: PersonName
        let className: ClassName?
        let schoolName: String
        let isPrimary: Bool
        let terms: GrantTerms
    }

    let kept: Account
    let extra: Account
    let hasSamePhone: Bool
    let hasSameEmail: Bool
    /// What the account that stays would see.
    let children: [Child]
    let refusal: MergingRefused?

    /// - Returns: nil when one of the two is nobody.
    static func read(_ check: MergingCheck, in transaction: borrowing Transaction) throws -> MergingPreview? {
        let states = try (
            kept: GuardianshipState.present(of: check.keptID, in: transaction),
            extra: GuardianshipState.present(of: check.extraID, in: transaction)
        )
        let schools = try SchoolsOf.keeper(check.by, [.curator], in: transaction)
        let names = try Names.of(states.kept + states.extra, at: schools, in: transaction)
        func children(_ states: [GuardianshipState]) -> [Child] {
            states.compactMap { state in
                guard !state.ended, let place = names[state.childID], state.holds(on: place.zone.day(of: check.now)) else { return nil }
                return Child(
                    id: state.childID, name: place.name, className: place.className, schoolName: place.school,
                    isPrimary: state.isPrimary, terms: state.terms)
            }.sortedByName { NameOrder($0.name, id: $0.id) }
        }
        guard let kept = try account(check.keptID, children(states.kept), at: schools, now: check.now, in: transaction),
            let extra = try account(check.extraID, children(states.extra), at: schools, now: check.now, in: transaction)
        else { return nil }
        let same = try transaction.first(
            """
            select coalesce(a.phone = b.phone, false), coalesce(lower(coalesce(a.email, a.new_email)) = lower(coalesce(b.email, b.new_email)), false)
            from contact a, contact b where a.person_id = \(check.keptID) and b.person_id = \(check.extraID)
            """, as: Bool.self, Bool.self)
        var refusal: MergingRefused?
        var after: [GuardianshipState] = []
        do {
            after = try check.run(kept: states.kept, extra: states.extra, in: transaction).after
        } catch let refused as MergingRefused {
            refusal = refused
        }
        let touched = Set(after.map(\.childID))
        return MergingPreview(
            kept: kept, extra: extra, hasSamePhone: same?.0 ?? false, hasSameEmail: same?.1 ?? false,
            children: children(states.kept.filter { !touched.contains($0.childID) } + after), refusal: refusal)
    }

    private static func account(
        _ id: UUID, _ children: [Child], at schools: [UUID], now: Date, in transaction: borrowing Transaction
    ) throws -> Account? {
        try transaction.record(
            """
            select p.surname, p.given_name, p.patronymic, l.name as login, \(ListNumbers.number(at: schools)) as roster_number,
                (select max(x.last_seen_at) from session x where x.person_id = p.id) as last_seen_at,
                (select count(*) from session x where x.person_id = p.id and x.ended_at is null and x.expires_at > \(now)) as sessions,
                coalesce(c.phone is not null, false) as has_phone, coalesce(coalesce(c.email, c.new_email) is not null, false) as has_email,
                \(ParentsOnStaff.condition) as is_staff
            from person p left join login l on l.person_id = p.id left join contact c on c.person_id = p.id where p.id = \(id)
            """
        ) { row in
            try Account(
                id: id, name: row.name(), login: row["login"], rosterNumber: row["roster_number"], lastSeenAt: row["last_seen_at"],
                sessions: row["sessions"], hasPhone: row["has_phone"], hasEmail: row["has_email"], isStaff: row["is_staff"], children: children)
        }
    }
}

/// Names and places of children.
private enum Names {
    struct Place {
        let name: PersonName
        let className: ClassName?
        let school: String
        let zone: SchoolZone
    }

    /// Of those who learn at these schools.
    static func of(_ states: [GuardianshipState], at schools: [UUID], in transaction: borrowing Transaction) throws -> [UUID: Place] {
        Dictionary(
            try transaction.records(
                """
                select c.id, c.surname, c.given_name, c.patronymic, k.grade, k.letter, s.name as school_name, s.time_zone
                from person c join pupil u on u.person_id = c.id join school s on s.id = u.school_id
                    left join class k on k.id = u.class_id
                where c.id = any(\(states.map(\.childID))) and u.school_id = any(\(schools))
                """
            ) { row in
                let place = try Place(name: row.name(), className: row.optionalClassName(), school: row["school_name"], zone: row.zone())
                return (try row["id", as: UUID.self], place)
            }, uniquingKeysWith: { $1 })
    }
}
