import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A session as its browser holds it.
struct OpenedSession: Sendable, Equatable {
    let id: UUID
    let personID: UUID
    let renewal: RandomToken
    let expiresAt: Date
    /// Until when grave acts need no new proof; nil where they never do.
    let provedUntil: Date?
}

/// Someone has proved who he is: a session with its first renewal token.
struct OpenSession: Sendable {
    let personID: UUID
    let address: String
    let agent: String
    /// The browser's token.
    let device: RandomToken
    let now: Date

    func run(in transaction: borrowing Transaction) throws -> OpenedSession {
        let id = UUID.v7(at: now)
        let expiresAt = now.addingTimeInterval(try SessionLife.seconds(of: personID, in: transaction))
        let token = RandomToken.new()
        try transaction.execute(
            """
            insert into session (id, person_id, started_at, last_seen_at, expires_at, address, agent, device_hash)
            values (\(id), \(personID), \(now), \(now), \(expiresAt), \(address), \(String(agent.prefix(300))), \(device.hash))
            """)
        try transaction.execute(
            "insert into renewal (token_hash, session_id, issued_at) values (\(token.hash), \(id), \(now))")
        let provedUntil = try StaffDemands(of: personID, in: transaction).isAskedAgain ? now + StaffDemands.proofLife : nil
        return OpenedSession(id: id, personID: personID, renewal: token, expiresAt: expiresAt, provedUntil: provedUntil)
    }
}

/// How long a session lives without being used.
enum SessionLife {
    /// Staff sit at shared computers: a working day. Families keep their own telephones: a month.
    static let staff: TimeInterval = 12 * 3600
    static let family: TimeInterval = 30 * 86_400

    static func seconds(of personID: UUID, in transaction: borrowing Transaction) throws -> TimeInterval {
        let isStaff = try transaction.first(
            "select exists (select from role_held where person_id = \(personID) and not ended)", as: Bool.self)
        return isStaff == true ? staff : family
    }
}

/// A browser shows its renewal token: it gets the next one, and the shown one is good no more.
///
/// For half a minute a repeat gets a successor of its own, as two tabs that woke together need. A later repeat means that
/// the answer was lost, as long as no successor has been presented: the unused ones are then replaced. If one has been
/// presented, or a replaced one comes, the token is in two hands and the session ends.
struct RenewSession: Sendable {
    static let grace: TimeInterval = 30

    let token: String
    let now: Date

    enum Outcome: Sendable, Equatable {
        case renewed(OpenedSession)
        /// Unknown, expired or ended: sign in again.
        case over
        /// The token had been used before: the session was ended for both.
        case reused
    }

    private struct Found {
        let usedAt: Date?
        let isReplaced: Bool
        let sessionID: UUID
        let personID: UUID
        let startedAt: Date
        let provedAt: Date
        let ownPhoneUntil: Date?
        let isOver: Bool
    }

    /// Returns whether a new password or a sign-out has ended the token's session. A restore forgets tokens without either.
    func wasEndedByOwner(in transaction: borrowing Transaction) throws -> Bool {
        try transaction.first(
            """
            select (s.end_reason in ('password', 'recovery', 'out')) is true from renewal r join session s on s.id = r.session_id
            where r.token_hash = \(RandomToken.hash(token))
            """, as: Bool.self) ?? false
    }

    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> Outcome {
        let found = try transaction.record(
            """
            select r.used_at, r.replaced_at is not null as is_replaced, s.id, s.person_id, s.expires_at, s.own_phone_until,
                s.ended_at is not null or p.ended as is_over, s.started_at, coalesce(s.proved_at, s.started_at) as proved_at
            from renewal r join session s on s.id = r.session_id join person p on p.id = s.person_id
            where r.token_hash = \(RandomToken.hash(token))
            for update of s, r
            """
        ) { row in
            let isOver = try row["is_over", as: Bool.self] || row["expires_at", as: Date.self] <= now
            return try Found(
                usedAt: row["used_at"], isReplaced: row["is_replaced"], sessionID: row["id"], personID: row["person_id"],
                startedAt: row["started_at"], provedAt: row["proved_at"], ownPhoneUntil: row["own_phone_until"], isOver: isOver)
        }
        guard let found, !found.isOver else { return .over }
        let (sessionID, personID) = (found.sessionID, found.personID)
        if found.ownPhoneUntil != nil, try OwnPhone.review(session: sessionID, now: now, in: transaction, outbox) {
            return try run(in: transaction, outbox)
        }
        let isLate: Bool = found.usedAt.map { now.timeIntervalSince($0) > Self.grace } ?? false
        if try found.isReplaced || isLate && !replaceSuccessors(in: sessionID, transaction) {
            try EndSessions.one(sessionID, of: personID, because: "reuse", now: now, in: transaction, outbox)
            return .reused
        }
        // The school has begun to want a second step, or he has got a role that needs it: the next sign-in leads him to it.
        if case .setUp = try SecondFactor.next(for: personID, in: transaction) {
            try EndSessions.one(sessionID, of: personID, because: "second-factor", now: now, in: transaction, outbox)
            return .over
        }
        let next = RandomToken.new()
        let demands = try StaffDemands(of: personID, in: transaction)
        let ordinary: Date = try (demands.signsInDaily ? found.startedAt : now) + SessionLife.seconds(of: personID, in: transaction)
        let newExpiry: Date = max(ordinary, found.ownPhoneUntil ?? ordinary)
        guard newExpiry > now else {
            try transaction.execute("update session set expires_at = \(now) where id = \(sessionID)")
            return .over
        }
        // After a lost answer the grace begins anew, or the second of two tabs would replace the first one's token.
        let usedAt: Date = isLate ? now : found.usedAt ?? now
        try transaction.execute("update renewal set used_at = \(usedAt) where token_hash = \(RandomToken.hash(token))")
        try transaction.execute(
            """
            insert into renewal (token_hash, session_id, issued_at, parent_hash)
            values (\(next.hash), \(sessionID), \(now), \(RandomToken.hash(token)))
            """)
        try transaction.execute(
            "update session set last_seen_at = \(now), expires_at = \(newExpiry) where id = \(sessionID)")
        let provedUntil = demands.isAskedAgain ? found.provedAt + StaffDemands.proofLife : nil
        return .renewed(OpenedSession(id: sessionID, personID: personID, renewal: next, expiresAt: newExpiry, provedUntil: provedUntil))
    }

    /// Voids the token's successors and returns true, unless one of them has been presented or an older version issued them.
    private func replaceSuccessors(in session: UUID, _ transaction: borrowing Transaction) throws -> Bool {
        let isSuccessor: SQL = "session_id = \(session) and parent_hash = \(RandomToken.hash(token))"
        return try transaction.execute(
            """
            update renewal set replaced_at = coalesce(replaced_at, \(now))
            where \(isSuccessor) and not exists (select from renewal where \(isSuccessor) and used_at is not null)
            """) > 0
    }
}

/// Sessions end: by signing out, by a new password, by leaving the school. Everyone hears it, because a token
/// signed before may be valid for minutes more.
enum EndSessions {
    static func one(
        _ id: UUID, of personID: UUID, because reason: String, now: Date = Date(), in transaction: borrowing Transaction,
        _ outbox: Outbox
    ) throws {
        try end(
            try transaction.rows(
                """
                update session set ended_at = \(now), end_reason = \(reason)
                where id = \(id) and person_id = \(personID) and ended_at is null returning id, person_id
                """,
                as: UUID.self, UUID.self), reason, now, in: transaction, outbox)
    }

    /// - Parameter keeping: the session that stays, of the person who does it.
    static func of(
        _ people: [UUID], because reason: String, keeping: UUID? = nil, now: Date = Date(),
        in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws {
        // Whoever stands between the two steps has a session as good as open.
        try transaction.execute("delete from factor_ticket where person_id = any(\(people))")
        let ended = try transaction.rows(
            """
            update session set ended_at = \(now), end_reason = \(reason)
            where person_id = any(\(people)) and ended_at is null and id is distinct from \(keeping)
            returning id, person_id
            """,
            as: UUID.self, UUID.self)
        try end(ended, reason, now, in: transaction, outbox)
        // Also of who has no session open: what an earlier one was given outlives it.
        let sessions = Dictionary(grouping: ended) { $0.1 }.mapValues { own in own.map { $0.0 } }
        try outbox.publish(people.map { SignInsEnded(personID: $0, sessionIDs: sessions[$0] ?? [], at: now) }, in: transaction)
    }

    /// Forgets sessions that are over for longer than anybody asks about them.
    static func sweep(now: Date, in database: Database) async throws {
        // Of a living session only tokens young enough to come back matter. They go first, so that sessions cascade to few of them.
        try await Batches().delete(from: "renewal", where: "used_at < \(now - SessionLife.family)", orderedBy: "used_at", in: database)
        try await Batches().delete(
            from: "session", where: "least(ended_at, expires_at) < \(now - 35 * 86_400)", orderedBy: "least(ended_at, expires_at)",
            in: database)
        try await Batches().delete(from: "password_ticket", where: "expires_at < \(now)", in: database)
        try await Batches().delete(from: "factor_ticket", where: "expires_at < \(now)", in: database)
        try await Batches().delete(from: "device", where: "seen_at < \(now - 365 * 86_400)", orderedBy: "seen_at", in: database)
    }

    private static func end(
        _ ended: [(UUID, UUID)], _ reason: String, _ now: Date, in transaction: borrowing Transaction, _ outbox: Outbox
    ) throws {
        guard !ended.isEmpty else { return }
        try transaction.execute("delete from renewal where session_id = any(\(ended.map(\.0)))")
        let isUnwanted: Bool = !["out", "left", "erased"].contains(reason)
        let facts = ended.map { SessionEnded(sessionID: $0.0, personID: $0.1, at: now, isUnwanted: isUnwanted) }
        try outbox.publish(facts, in: transaction)
        try Directory.apply(ended: facts, in: transaction)
    }
}

/// Who a token speaks of: what the pages of all services show of a person without asking for more.
struct SignedInPerson: Sendable, Equatable {
    struct Child: Sendable, Equatable {
        let id: UUID
        let name: String
        let accent: Accent
    }

    let id: UUID
    let name: PersonName
    let rightsNumber: Int64
    let language: String
    let isPupil: Bool
    let children: [Child]
    let roles: [Role]
    /// Topics that nobody has opened to this guardian, about any child.
    let closed: Set<Topic>
    /// Those of his roles that he holds where certificates are kept: at a municipality, or at a school that lies in none.
    var rolesAtRegisters: [Role] = []
    /// Those that he holds at an organisation. It is known by having no classes, although it is past its founding: it has named its
    /// modules and keeps its gradebook, or was put into a municipality.
    var rolesAtOrganisations: [Role] = []
    /// Whether he curates an organisation that may as well be a new school: none of his workplaces has named modules or has a group.
    var isFounding: Bool = false
    /// Whether a school at which he works has classes, a guard and a librarian.
    var hasClasses: Bool = true
    var hasGuard: Bool = true
    var hasLibrarian: Bool = true
    /// Whether a scheduled change of year will give him a class.
    var willLeadClass: Bool = false
    /// His children who have left their schools.
    var leavers: [Child] = []
    /// The topics that are open to him for only some of his children.
    var partlyClosed: Set<Topic> = []

    var hasOnlyLeavers: Bool { children.isEmpty && !leavers.isEmpty }

    static func read(_ id: UUID, in transaction: borrowing Transaction) throws -> SignedInPerson? {
        let family = try transaction.records(
            """
            select c.id, c.given_name, c.surname, c.accent, c.ended as has_left,
                case when g.source = 'family' then g.topics else array_append(g.topics, 'remarks') end as topics
            from guardianship g join person c on c.id = g.child_id
                left join pupil u on u.person_id = c.id left join school s on s.id = u.school_id
            where g.guardian_id = \(id) and not g.ended and (not c.ended or u.class_id is not null)
              and (g.until_on is null or g.until_on >= (now() at time zone coalesce(s.time_zone, 'Europe/Moscow'))::date)
            order by \(SQL.familyOrder(of: "c"))
            """
        ) { row in
            try (
                id: row["id", as: UUID.self], name: PersonName(surname: row["surname"], given: row["given_name"]),
                accent: Accent(rawValue: row["accent"]) ?? .sea, topics: row.topics(), hasLeft: row["has_left", as: Bool.self]
            )
        }
        let children = family.filter { !$0.hasLeft }
        let open = Set(children.flatMap(\.topics))
        let partlyClosed: Set<Topic> = open.filter { topic in children.contains { !$0.topics.contains(topic) } }
        func named(whoLeft: Bool) -> [Child] {
            family.filter { $0.hasLeft == whoLeft }.map { id, name, accent, _, _ in
                // Two Annas in a family are told apart by the surname's letter.
                let isTwice = (whoLeft ? family : children).count { $0.name.given == name.given } > 1
                return Child(id: id, name: isTwice ? "\(name.given) \(name.surname.prefix(1))." : name.given, accent: accent)
            }
        }
        let held: [(role: String, isAtRegister: Bool, isAtOrganisation: Bool)] = try transaction.rows(
            """
            select r.role, bool_or(s.municipality_id is null),
                bool_or((s.modules <> '{}' and \(SchoolRecord.withoutGradebook)::text <> all(s.modules) or s.municipality_id is not null)
                    and not exists (select from class c where c.school_id = s.id))
            from role_held r join school s on s.id = r.school_id where r.person_id = \(id) and not r.ended group by r.role order by r.role
            """, as: String.self, Bool.self, Bool.self)
        let workplaces: SQL = "any(array(select school_id from role_held where person_id = \(id) and not ended))"
        let colleagues: SQL = "select from role_held where school_id = \(workplaces) and not ended"
        var isFounding: Bool = false
        if held.contains(where: { $0.isAtOrganisation && $0.role == Role.curator.rawValue }) {
            let places: [(id: UUID, isBlank: Bool)] = try transaction.rows(
                "select id, modules = '{}' from school where id = \(workplaces)", as: UUID.self, Bool.self)
            isFounding = try places.allSatisfy(\.isBlank) && Directory.groups(ofSchools: places.map(\.id), in: transaction).isEmpty
        }
        return try transaction.record(
            """
            select p.surname, p.given_name, p.patronymic, p.rights_number, coalesce(c.language, 'ru') as language, p.kind = 'pupil' as is_pupil,
                exists (select from class where school_id = \(workplaces)) as has_classes,
                exists (\(colleagues) and role = 'guard') as has_guard,
                exists (\(colleagues) and role = 'librarian') as has_librarian,
                exists (
                    select from year_change y
                    where y.school_id = \(workplaces) and y.state = 'scheduled' and p.id in (
                        select (t ->> 'personID')::uuid from jsonb_array_elements(y.coming -> 'teachers') t)
                ) as will_lead_class
            from person p left join contact c on c.person_id = p.id where p.id = \(id) and not p.ended
            """
        ) { row in
            try SignedInPerson(
                id: id, name: row.name(), rightsNumber: row["rights_number"], language: row["language"], isPupil: row["is_pupil"],
                children: named(whoLeft: false), roles: held.compactMap { Role(rawValue: $0.role) },
                closed: children.isEmpty ? [] : Set(Topic.allCases).subtracting(open),
                rolesAtRegisters: held.filter(\.isAtRegister).compactMap { Role(rawValue: $0.role) },
                rolesAtOrganisations: held.filter(\.isAtOrganisation).compactMap { Role(rawValue: $0.role) }, isFounding: isFounding,
                hasClasses: row["has_classes"], hasGuard: row["has_guard"], hasLibrarian: row["has_librarian"],
                willLeadClass: row["will_lead_class"], leavers: named(whoLeft: true), partlyClosed: partlyClosed)
        }
    }
}
