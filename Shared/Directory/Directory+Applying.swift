public import Events
import Foundation
import Kernel
import Messaging
public import Postgres

/// A state as it was told: with the epoch of its owner, which grows when the owner is restored from a backup. The
/// higher epoch wins, within an epoch the higher version.
public struct Told<E: VersionedEvent>: Sendable {
    public let event: E
    public let epoch: Int64
    /// When it was said: what is older than a republication and not named in it has ended.
    public let at: Date
    let isRepublished: Bool

    public init(_ event: E, epoch: Int64 = 1, at: Date = Date(), isRepublished: Bool = false) {
        self.event = event
        self.epoch = epoch
        self.at = at
        self.isRepublished = isRepublished
    }
}

/// Writes states into the service's tables, a whole batch in one statement; only newer ones apply, whatever the order.
///
/// The hearing does so for every service. Identity, which knows first, may apply its own in the transaction of the
/// change.
extension Directory {
    /// - Parameter names: Whether the school's contact persons are stored.
    public static func apply(_ told: [Told<SchoolChanged>], names: Bool = true, in tx: borrowing Transaction) throws {
        let states = newest(told)
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        let closedAt: [Date?] = events.map { event in event.closedOn.map { (SchoolZone(event.timeZone) ?? .moscow).start(of: $0) } }
        let dated: [JSON<[SchoolPlacement]>] = events.map { event in
            JSON(event.placements == SchoolPlacement.undated(event.municipalityID) ? [] : event.placements ?? [])
        }
        // An event that states no placements leaves the stored ones, unless it names another municipality.
        try tx.execute(
            """
            insert into directory_school as t (
                id, name, time_zone, modules, contacts, ended, epoch, version, told_at, is_municipality, municipality_id, buildings, code,
                closed_on, closed_at, former_names, outside_gradebook, is_caterer, admissions, placements)
            select id, name, time_zone, array(select jsonb_array_elements_text(modules)), contacts, ended, epoch,
                version, told_at, is_municipality, municipality_id, nullif(buildings, '[]'), code, closed_on, closed_at, nullif(former_names, '[]'),
                outside_gradebook -> 0, is_caterer, nullif(admissions, '[]'),
                case when states_placements then nullif(placements, '[]') else (
                    select known.placements from directory_school known
                    where known.id = s.id and known.municipality_id is not distinct from s.municipality_id) end
            from unnest(
                \(events.map(\.schoolID)), \(events.map(\.name)), \(events.map(\.timeZone)),
                \(events.map { JSON($0.modules) }), \(events.map { JSON(names ? $0.contacts : []) }), \(events.map(\.ended)),
                \(states.map(\.epoch)), \(events.map(\.version)), \(states.map(\.at)),
                \(events.map { $0.isMunicipality ?? false }), \(events.map(\.municipalityID)),
                \(events.map { JSON($0.buildings ?? []) }), \(events.map(\.code)), \(events.map(\.closedOn)),
                \(closedAt), \(events.map { JSON($0.formerNames ?? []) }),
                \(events.map { JSON($0.outsideGradebook.map { [$0] } ?? []) }), \(events.map { $0.isCaterer ?? false }),
                \(events.map { JSON($0.admissions ?? []) }), \(dated), \(events.map { $0.placements != nil })
            ) as s (
                id, name, time_zone, modules, contacts, ended, epoch, version, told_at, is_municipality, municipality_id, buildings, code,
                closed_on, closed_at, former_names, outside_gradebook, is_caterer, admissions, placements, states_placements)
            on conflict (id) do update set
                name = excluded.name, time_zone = excluded.time_zone, modules = excluded.modules, code = coalesce(excluded.code, t.code),
                is_municipality = excluded.is_municipality, municipality_id = excluded.municipality_id, buildings = excluded.buildings,
                zone_changed_at = case
                    when (t.time_zone, t.name, t.closed_on) is not distinct from (excluded.time_zone, excluded.name, excluded.closed_on)
                        and (t.modules, t.outside_gradebook) is not distinct from (excluded.modules, excluded.outside_gradebook)
                    then t.zone_changed_at else clock_timestamp() end,
                closed_on = excluded.closed_on, closed_at = excluded.closed_at, former_names = excluded.former_names,
                outside_gradebook = excluded.outside_gradebook, is_caterer = excluded.is_caterer, admissions = excluded.admissions,
                placements = excluded.placements, contacts = excluded.contacts, ended = excluded.ended, epoch = excluded.epoch,
                version = excluded.version, told_at = excluded.told_at
            where (excluded.epoch, excluded.version) \(comparison(for: states)) (t.epoch, t.version)
            """)
    }

    public static func apply(_ told: [Told<ClassChanged>], in tx: borrowing Transaction) throws {
        let states = newest(told)
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        try tx.execute(
            """
            insert into directory_class as t (id, school_id, grade, letter, ended, epoch, version, told_at)
            select * from unnest(
                \(events.map(\.classID)), \(events.map(\.schoolID)), \(events.map { Int32(clamping: $0.grade) }),
                \(events.map(\.letter)), \(events.map(\.ended)), \(states.map(\.epoch)), \(events.map(\.version)),
                \(states.map(\.at)))
            on conflict (id) do update set
                school_id = excluded.school_id, grade = excluded.grade, letter = excluded.letter,
                ended = excluded.ended, epoch = excluded.epoch, version = excluded.version, told_at = excluded.told_at
            where (excluded.epoch, excluded.version) > (t.epoch, t.version)
            """)
    }

    public static func apply(_ told: [Told<PersonChanged>], in tx: borrowing Transaction) throws {
        let states = newest(told)
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        try tx.execute(
            """
            insert into directory_person as t (
                id, surname, given_name, patronymic, gender, accent, roster_number, school_id, class_id, is_pupil,
                is_registered, ended, epoch, version, told_at, list_numbers)
            select * from unnest(
                \(events.map(\.personID)), \(events.map(\.name.surname)), \(events.map(\.name.given)),
                \(events.map(\.name.patronymic)), \(events.map(\.gender.rawValue)), \(events.map(\.accent.rawValue)),
                \(events.map(\.rosterNumber)), \(events.map(\.schoolID)), \(events.map(\.classID)),
                \(events.map(\.isPupil)), \(events.map(\.isRegistered)), \(events.map(\.ended)), \(states.map(\.epoch)),
                \(events.map(\.version)), \(states.map(\.at)), \(events.map { JSON($0.numbersBySchool) }))
            on conflict (id) do update set
                surname = excluded.surname, given_name = excluded.given_name, patronymic = excluded.patronymic,
                gender = excluded.gender, accent = excluded.accent, roster_number = excluded.roster_number,
                school_id = excluded.school_id, class_id = excluded.class_id, is_pupil = excluded.is_pupil,
                is_registered = excluded.is_registered, list_numbers = excluded.list_numbers,
                ended = excluded.ended, epoch = excluded.epoch, version = excluded.version, told_at = excluded.told_at
            where (excluded.epoch, excluded.version) \(comparison(for: states)) (t.epoch, t.version)
            """)
    }

    public static func apply(_ told: [Told<PupilChanged>], in tx: borrowing Transaction) throws {
        let states = newest(told)
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        try rememberClasses(left: states.filter { $0.event.pastClasses == nil }, in: tx)
        let written = try tx.rows(
            """
            insert into directory_pupil as t (
                id, school_id, class_id, account_number, pupil_code, roster_number, ended, epoch, version, told_at, coming_moves)
            select * from unnest(
                \(events.map(\.personID)), \(events.map(\.schoolID)), \(events.map(\.classID)),
                \(events.map(\.accountNumber)), \(events.map(\.pupilCode)), \(events.map(\.rosterNumber)),
                \(events.map(\.ended)), \(states.map(\.epoch)), \(events.map(\.version)), \(states.map(\.at)),
                \(events.map { JSON($0.comingMoves ?? []) }))
            on conflict (id) do update set
                school_id = excluded.school_id, class_id = excluded.class_id, coming_moves = excluded.coming_moves,
                account_number = excluded.account_number, pupil_code = excluded.pupil_code,
                roster_number = excluded.roster_number, ended = excluded.ended, epoch = excluded.epoch,
                version = excluded.version, told_at = excluded.told_at,
                placed_at = case when (t.class_id, t.ended) is distinct from (excluded.class_id, excluded.ended)
                    then excluded.told_at else t.placed_at end
            where (excluded.epoch, excluded.version) \(comparison(for: states)) (t.epoch, t.version)
            returning id
            """, as: UUID.self)
        let changed = Set(written)
        try replaceStays(of: events.filter { $0.pastClasses != nil && changed.contains($0.personID) }, in: tx)
        try noteBegunDays(of: events.filter { changed.contains($0.personID) }, in: tx)
    }

    public static func apply(_ told: [Told<RightsChanged>], in tx: borrowing Transaction) throws {
        let states = newest(told)
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        let changed = try tx.rows(
            """
            insert into directory_rights as t (id, roles, children, ended, epoch, version, told_at, former_children, pickup_restrictions)
            select * from unnest(
                \(events.map(\.personID)), \(events.map { JSON($0.roles) }), \(events.map { JSON($0.children) }),
                \(events.map(\.ended)), \(states.map(\.epoch)), \(events.map(\.version)), \(states.map(\.at)),
                \(events.map { JSON($0.formerChildren ?? []) }), \(events.map { JSON($0.pickupRestrictions ?? []) }))
            on conflict (id) do update set
                roles = excluded.roles, children = excluded.children, ended = excluded.ended, epoch = excluded.epoch,
                version = excluded.version, told_at = excluded.told_at, former_children = excluded.former_children,
                pickup_restrictions = excluded.pickup_restrictions
            where (excluded.epoch, excluded.version) \(comparison(for: states)) (t.epoch, t.version)
            returning id
            """, as: UUID.self)
        try turnRound(guardians: changed, in: tx)
    }

    public static func apply(_ told: [Told<SigningKeyChanged>], in tx: borrowing Transaction) throws {
        let states = newest(told)
        guard !states.isEmpty else { return }
        let events = states.map(\.event)
        try tx.execute(
            """
            insert into directory_signing_key as t (
                id, algorithm, public_key, valid_from, valid_until, ended, epoch, version, told_at)
            select * from unnest(
                \(events.map(\.keyID)), \(events.map(\.algorithm)), \(events.map(\.publicKey)),
                \(events.map(\.validFrom)), \(events.map(\.validUntil)), \(events.map(\.ended)),
                \(states.map(\.epoch)), \(events.map(\.version)), \(states.map(\.at)))
            on conflict (id) do update set
                algorithm = excluded.algorithm, public_key = excluded.public_key, valid_from = excluded.valid_from,
                valid_until = excluded.valid_until, ended = excluded.ended, epoch = excluded.epoch,
                version = excluded.version, told_at = excluded.told_at
            where (excluded.epoch, excluded.version) > (t.epoch, t.version)
            """)
    }

    /// Notes that sessions have ended, and forgets those whose tokens have long expired.
    public static func apply(ended sessions: [SessionEnded], in tx: borrowing Transaction) throws {
        guard !sessions.isEmpty else { return }
        try tx.execute(
            """
            insert into directory_ended_session (id, person_id, ended_at)
            select * from unnest(
                \(sessions.map(\.sessionID)), \(sessions.map(\.personID)), \(sessions.map(\.at)))
            on conflict do nothing
            """)
        // A token lives five minutes; a day leaves room for any clock.
        try tx.execute("delete from directory_ended_session where ended_at < now() - interval '1 day'")
    }

    static func comparison<E>(for states: [Told<E>]) -> SQL {
        (states.contains(where: \.isRepublished) ? VersionRule.newerOrSame : .newer).comparison
    }

    /// The newest of each id, in the order of the ids: one row twice in a statement is an error, and copies that
    /// write at the same time in different orders block each other.
    static func newest<E>(_ told: [Told<E>]) -> [Told<E>] {
        var newest: [UUID: Told<E>] = [:]
        for state in told {
            if let known = newest[state.event.aggregate],
                (known.epoch, known.event.version, 0) >= (state.epoch, state.event.version, state.isRepublished ? 1 : 0)
            {
                continue
            }
            newest[state.event.aggregate] = state
        }
        return newest.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Rewrites who the guardians of children are from the rights of these guardians; the topics are those of `Guardianship.topics`.
    private static func turnRound(guardians: [UUID], in tx: borrowing Transaction) throws {
        guard !guardians.isEmpty else { return }
        try tx.pipeline([
            "delete from directory_guardianship where guardian_id = any(\(guardians))",
            """
            insert into directory_guardianship (guardian_id, child_id, topics, is_primary, until_on)
            select r.id, (c ->> 'childID')::uuid,
                array(select jsonb_array_elements_text((c -> 'topics') || coalesce(c -> 'furtherTopics',
                    case when coalesce(c ->> 'isLegal', c ->> 'isPrimary')::boolean and c -> 'topics' @> '"diary"'
                        then '["remarks"]'::jsonb else '[]'::jsonb end))),
                (c ->> 'isPrimary')::boolean, (c ->> 'until')::date
            from directory_rights r cross join jsonb_array_elements(r.children) c
            where r.id = any(\(guardians)) and not r.ended
            order by r.id
            on conflict do nothing
            """,
        ])
    }
}
