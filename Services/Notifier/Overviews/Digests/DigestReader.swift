import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A potential recipient of daily and weekly digests, with their choice, time zone and what was already sent.
struct DigestReader: Sendable {
    let personID: UUID
    /// The recipient's addresses as one line; nil while none of them gets e-mail.
    let email: String?
    let language: Language
    let choice: LetterChoice
    let token: UUID?
    /// The time zone of the first child's school, or of a school with staff notices; nil if there is nothing to send.
    let zone: SchoolZone?
    /// Whether the recipient's own consent to data processing is missing (ID-38).
    let lacksConsent: Bool
    let hasRoles: Bool
    let unreadMessages: Int
    let unreadFrom: [(sender: String, message: UUID)]
    /// The end of the period that the last digest covered: of either kind, daily, and weekly.
    private let told: (any: Date?, daily: Date?, weekly: Date?)
    /// The digests already written from yesterday to tomorrow, each as `daily 2026-11-20`.
    private let written: [String]

    /// Letters go to an address that its owner has confirmed, or that the school has from the family's application (AX-07); never to
    /// one that somebody has only typed (ID-14). Staff without children of their own have a zone when somebody has come or gone in their
    /// class or school.
    ///
    /// - Parameter day: grants that ended before it do not count.
    static func of(_ people: [UUID], at now: Date, grantsOn day: Day, in tx: borrowing Transaction) throws -> [DigestReader] {
        try tx.records(query(people, at: now, grantsOn: day)) { row in
            try DigestReader(
                personID: row["person_id"], email: row["email"],
                language: row["language", as: String?.self].flatMap(Language.init(rawValue:)) ?? .russian, choice: LetterChoice(row: row),
                token: row["unsubscribe_token"], zone: row["time_zone", as: String?.self].flatMap { SchoolZone($0) },
                lacksConsent: row["lacks_consent"], hasRoles: row["has_roles"], unreadMessages: row["unread_messages"],
                unreadFrom: zip(row["senders", as: [String].self], row["first_unread", as: [UUID].self]).map { ($0, $1) },
                told: (row["told_until"], row["told_daily"], row["told_weekly"]),
                written: row["written"])
        }
    }

    static func query(_ people: [UUID], at now: Date, grantsOn day: Day) -> SQL {
        let oldest = now.addingTimeInterval(-Digests.remembered)
        let today = SchoolZone.moscow.day(of: now)
        return """
            select p.person_id, case when \(ContactAddress.getsLetters) then \(ContactAddress.listed) end as email, c.language,
                l.rhythm, l.with_weekly, l.send_at::text as send_at, l.weekday, l.unsubscribe_token,
                (select max(d.until) from digest d where d.person_id = p.person_id and d.state <> 'refused') as told_until,
                recent.told_daily, recent.told_weekly,
                array(
                    select d.rhythm || ' ' || to_char(d.day, 'YYYY-MM-DD') from digest d
                    where d.person_id = p.person_id and d.rhythm in ('daily', 'weekly') and d.day between \(today - 1) and \(today + 1)
                ) as written,
                exists (select from consent k where k.person_id = p.person_id and k.kind = 'personalData' and not k.holds) as lacks_consent,
                exists (select from \(Directory.rolesHeld) held where held.person_id = p.person_id) as has_roles,
                (select count(*) from message_copy
                    where person_id = p.person_id and read_at is null and deleted_at is null and not is_sent) as unread_messages,
                coalesce(unread.senders, '{}') as senders, coalesce(unread.ids, '{}') as first_unread,
                coalesce((
                    select g.time_zone from \(Directory.childrenOfGuardians) g
                    where g.guardian_id = p.person_id and (g.until_on is null or g.until_on >= \(day))
                        and (g.closed_on is null or g.closed_on > \(day))
                    order by g.child_id limit 1), (
                    select g.time_zone from \(Directory.childrenOfGuardians(finishing: day)) g
                    where g.guardian_id = p.person_id and (g.until_on is null or g.until_on >= \(day))
                    order by g.child_id limit 1), (
                    select held.time_zone from \(Directory.rolesHeld) held
                    join staff_notice n on n.school_id = held.school_id and held.role = any(n.roles)
                        and n.class_id is not distinct from held.class_id
                    where held.person_id = p.person_id and n.changed_at > \(oldest) and (held.closed_on is null or held.closed_on > \(day))
                    order by held.school_id limit 1)) as time_zone
            from unnest(\(people)) as p (person_id)
            left join (
                select person_id, array_agg(sender order by since desc, id) as senders, array_agg(id order by since desc, id) as ids
                from (\(UnreadThread.query(people))) thread group by person_id) unread on unread.person_id = p.person_id
            left join lateral (select * from contact where person_id = p.person_id offset 0) c on true
            left join lateral (select * from letter_choice where person_id = p.person_id offset 0) l on true
            cross join lateral (
                select max(d.until) filter (where d.rhythm = 'daily') as told_daily,
                    max(d.until) filter (where d.rhythm = 'weekly') as told_weekly
                from digest d where d.person_id = p.person_id and d.until > \(oldest) and d.state <> 'refused') recent
            """
    }

    /// Returns the recipient's digests that are due and not yet written (NT-01).
    func due(at now: Date) -> [DueGuardian] {
        guard email != nil, !lacksConsent, let zone else { return [] }
        let day = zone.day(of: now)
        return choice.due(now: now, zone: zone).filter { !written.contains("\($0.rawValue) \(day.iso)") }.map {
            letter($0, on: day, in: zone, at: now)
        }
    }

    /// Returns the parameters of the recipient's digest of a kind and day, whether or not it is due.
    func letter(_ kind: DigestKind, on day: Day, in zone: SchoolZone, at now: Date) -> DueGuardian {
        let first = now.addingTimeInterval(kind == .weekly ? -7 * 86_400 : -86_400)
        return DueGuardian(
            personID: personID, email: email ?? "", language: language, choice: choice, kind: kind, day: day, zone: zone,
            since: max(told(by: kind) ?? first, now.addingTimeInterval(-Digests.remembered)), token: token, hasRoles: hasRoles,
            unreadMessages: unreadMessages, unreadFrom: unreadFrom)
    }

    /// Returns the moment up to which digests of a kind have reported; with both kinds chosen, each is tracked apart.
    private func told(by kind: DigestKind) -> Date? {
        guard choice.rhythm == .both else { return told.any }
        if kind == .weekly { return told.weekly }
        // Until lately he may have had the weekly letter alone.
        guard let daily = told.daily, let any = told.any, any < daily.addingTimeInterval(86_400) else { return told.any }
        return daily
    }
}

extension LetterChoice {
    /// From the columns of `letter_choice`, which are null for whoever has chosen nothing.
    init(row: DatabaseRow) throws {
        let rhythm = try row["rhythm", as: String?.self].flatMap(Rhythm.init) ?? Self.unchosen.rhythm
        let withWeekly = try row["with_weekly", as: Bool?.self] ?? false
        try self.init(
            rhythm: rhythm == .daily && withWeekly ? .both : rhythm,
            sendAt: row["send_at", as: String?.self].flatMap { TimeOfDay(String($0.prefix(5))) } ?? Self.unchosen.sendAt,
            weekday: row["weekday", as: Int?.self] ?? Self.unchosen.weekday)
    }
}
