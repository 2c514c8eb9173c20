import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What happened at a school's gates, the newest first: passages, those that a guard took back, and refusals.
struct GateLog: Sendable {
    /// One line of the partial `guard/lines`.
    struct Line: Encodable, Sendable, Equatable {
        let id: String
        let time: String
        /// The entry's date; nil for today.
        let day: String?
        /// The person's name, or the number of a card that is nobody's.
        let name: String
        /// The person's class, or «staff».
        let group: String?
        /// The direction and the gate: «вход, главный вход».
        let way: String
        /// Why the card did not open; nil for a passage.
        let refusal: String?
        /// What a guard changed, and why; or else that the card should not have opened.
        let correction: String?
        let isTakenBack: Bool
        /// The URL to correct the passage, or of a refused pupil's cards; nil for a head, who only reads.
        let address: String?
        /// The address of the page of a pupil of this school.
        var pupilPage: String?
    }

    struct Entry: Sendable {
        let id: UUID
        let occurredAt: Date
        let person: UUID?
        let place: String
        let direction: Direction?
        let isTakenBack: Bool
        let correction: String?
        /// The refused card's number. Like `reason`, it is nil for a passage.
        let card: String?
        let reason: String?
        let wasLetThrough: Bool
        let isTimeUnknown: Bool
        let isDoubtful: Bool
        /// Whether a suspended or expired card was let through, and no passage has come of it.
        let isUncounted: Bool

        /// Whether this tells of a suspended or expired card with which a passage was made.
        fileprivate func isWarning(about passage: Entry) -> Bool {
            guard wasLetThrough, !isUncounted, reason == RefusalReason.suspended.rawValue || reason == RefusalReason.expired.rawValue
            else { return false }
            return passage.reason == nil && passage.person == person && passage.place == place
                && abs(passage.occurredAt.timeIntervalSince(occurredAt)) < WayThrough.doubleTouchSeconds
        }
    }

    let school: UUID
    /// The day to show; nil for all days, which needs a search.
    var day: Day?
    var search: GateSearch?
    var device: UUID?
    var isRefusalsOnly = false
    /// The paging cursor: only entries older than this one are read, so new passages do not shift the pages.
    var before: UUID?

    func entries(limit: Int, in tx: borrowing Transaction) throws -> [Entry] {
        try tx.records(query(limit: limit, in: tx)) { row in
            try Entry(
                id: row["id"], occurredAt: row["occurred_at"], person: row["person_id"], place: row["place", as: String?.self] ?? "",
                direction: row["direction", as: String?.self].flatMap(Direction.init(rawValue:)), isTakenBack: row["is_taken_back"],
                correction: row["correction"], card: row["card"], reason: row["reason"], wasLetThrough: row["was_let_through"],
                isTimeUnknown: row["is_time_unknown"], isDoubtful: row["is_doubtful"],
                isUncounted: row["is_uncounted", as: Bool?.self] == true)
        }
    }

    /// Returns the query of the entries. Only a search by a card's number needs statements to build it.
    func query(limit: Int, in tx: borrowing Transaction) throws -> SQL {
        var wanted: SQL = "t.school_id = \(school)"
        if let day { wanted = "\(wanted) and t.day = \(day)" }
        if let device { wanted = "\(wanted) and t.device_id = \(device)" }
        var passages = wanted
        var refusals = wanted
        if let search {
            let people = search.people.map(\.id)
            let cards = try refusedCards(among: search.numbers, where: wanted, in: tx)
            passages = "\(wanted) and t.person_id = any(\(people))"
            refusals = "\(wanted) and (t.person_id = any(\(people)) or t.card = any(\(cards)))"
        }
        if isRefusalsOnly { passages = "\(passages) and false" }
        let older: SQL =
            before.map { cursor in
                """
                (occurred_at, id) < (
                    select occurred_at, id from passage t where id = \(cursor) and \(passages)
                    union all select occurred_at, id from ended_passage t where id = \(cursor) and \(passages)
                    union all select occurred_at, id from refusal t where id = \(cursor) and \(refusals)
                    limit 1)
                """
            } ?? "true"
        // A search has no day, so each person's passages are read from the newest, and only as many as a page holds.
        let standing: SQL =
            search.map { search in
                """
                unnest(\(Array(Set(search.people.map(\.id))))::uuid[]) as sought (person) cross join lateral (
                    select * from passage t where t.person_id = sought.person and \(wanted) and \(!isRefusalsOnly)
                        and \(older)
                    order by t.day desc, t.occurred_at desc fetch first (\(limit)) rows with ties) t
                """
            } ?? "passage t where \(passages)"
        return """
            with entry as (
                select id, occurred_at, person_id, device_id, direction, false as is_taken_back, is_corrected, null::text as card,
                    null::text as reason, false as was_let_through, is_time_unknown, false as is_doubtful
                from \(standing)
                union all
                select id, occurred_at, person_id, device_id, direction, true, true, null, null, false, is_time_unknown, false
                from ended_passage t where \(passages) and is_corrected
                union all
                select id, occurred_at, person_id, device_id, direction, false, false, card, reason, was_let_through, is_time_unknown,
                    is_doubtful
                from refusal t where \(refusals))
            select e.id, e.occurred_at, e.person_id, e.direction, e.is_taken_back, e.card, e.reason, e.was_let_through,
                e.is_time_unknown, e.is_doubtful,
                case when e.was_let_through and e.reason in ('suspended', 'expired') then (
                    select bool_or(r.outcome = 'notCounted') from reading r
                    where r.person_id = e.person_id and r.device_id = e.device_id
                        and r.occurred_at between e.occurred_at - interval '30 seconds' and e.occurred_at + interval '30 seconds'
                ) end as is_uncounted,
                (select place from device where device.id = e.device_id) as place,
                case when e.is_corrected then (
                    select c.reason from passage_correction c where c.passage_id = e.id order by c.number desc limit 1) end as correction
            from (select * from entry where \(older) order by occurred_at desc, id desc limit \(limit)) e
            order by e.occurred_at desc, e.id desc
            """
    }

    /// The refused cards that are one of these numbers, as their devices wrote them.
    private func refusedCards(among numbers: [CardNumber], where wanted: SQL, in tx: borrowing Transaction) throws -> [String] {
        guard !numbers.isEmpty else { return [] }
        let formats = Dictionary(
            try Device.all(of: school, in: tx).map { ($0.id, $0.settings.cards) }, uniquingKeysWith: { first, _ in first })
        let sent = try tx.rows("select distinct device_id, card from refusal t where \(wanted)", as: UUID.self, String.self)
        return sent.filter { device, card in
            // As the device means it, or as the guard has copied it from a line of the log.
            let meant = [formats[device]?.read(card, as: nil)].compactMap(\.self) + CardNumber.readings(of: card)
            return meant.contains { number in numbers.contains { $0.matches(number) } }
        }.map(\.1)
    }

    func lines(of entries: [Entry], for visit: Visit, in tx: borrowing Transaction) throws -> [Line] {
        let people = try Reader.these(Array(Set(entries.compactMap(\.person))), at: school, on: visit.today, in: tx)
        let isGuard = try Directory.decide(visit.viewer, .watchGate, about: .school(school), on: visit.today, in: tx) == .allowed
        let held: [Entry] = entries.filter { $0.reason == RefusalReason.earlyLeave.rawValue }
        let lapsed: [LeavePermission] = try LeavePermission.lapsed(at: school, on: held.map { visit.zone.day(of: $0.occurredAt) }, in: tx)
        let givers: [UUID: PersonRecord] = try Directory.people(lapsed.map(\.givenBy), in: tx)
        let rights: GiverRights = try Directory.rights(ofGivers: lapsed.map(\.givenBy), in: tx)
        // The touch of a suspended or expired card that counts is one line: its passage, with a warning.
        let warned: [(warning: Entry, passage: UUID)] = entries.compactMap { warning in
            entries.first { warning.isWarning(about: $0) }.map { (warning, $0.id) }
        }
        return entries.filter { entry in !warned.contains { $0.warning.id == entry.id } }.map { entry in
            let warning: String? = warned.first { $0.passage == entry.id }.flatMap { Self.refusal(of: $0.warning, for: visit) }
            let person = entry.person.flatMap { people[$0] }
            let day = visit.zone.day(of: entry.occurredAt)
            let direction: String? = entry.direction == .entered ? visit.tr("way in") : entry.direction == .left ? visit.tr("way out") : nil
            var address: String? = Routes.address("/access/schools/{school}/passages/{passage}", school, entry.id)
            let own: UUID? = person.flatMap { $0.isPupil && !$0.hasLeft && !$0.isFinishingDay ? $0.id : nil }
            if entry.reason != nil { address = own.map { Routes.address("/access/children/{child}/cards", $0) } }
            var refusal: String? = Self.refusal(of: entry, for: visit)
            if let said = refusal, entry.reason == RefusalReason.earlyLeave.rawValue,
                let void = lapsed.first(where: { $0.personID == entry.person && $0.day == day })
            {
                let giver: String = givers[void.givenBy]?.name.initials ?? visit.tr("Name not known")
                refusal =
                    void.isRestricted(by: rights)
                    ? visit.tr("%@. A permission was given by a parent who may not take the child: %@", said, giver)
                    : visit.tr("%@. A permission was given by a person whose rights have ended: %@", said, giver)
            }
            return Line(
                id: entry.id.text, time: entry.isTimeUnknown ? "—" : visit.format.time(entry.occurredAt),
                day: day == visit.today ? nil : visit.format.date(day, thisYear: visit.today.year),
                name: person?.listedName ?? entry.card.map { visit.tr("Card %@", $0) } ?? visit.tr("Name not known"),
                group: person.flatMap(visit.group(of:)),
                way: [direction, entry.place, entry.isTimeUnknown ? visit.tr("time unknown") : nil].compactMap(\.self)
                    .joined(separator: ", "),
                refusal: refusal,
                correction: entry.correction.map { entry.isTakenBack ? visit.tr("Does not count: %@", $0) : visit.tr("Corrected: %@", $0) }
                    ?? warning,
                isTakenBack: entry.isTakenBack, address: isGuard ? address : nil,
                pupilPage: own.map { Routes.address("/identity/people/{person}", $0) })
        }
    }

    private static func refusal(of entry: Entry, for visit: Visit) -> String? {
        guard let code = entry.reason else { return nil }
        let known = RefusalReason(rawValue: code) ?? .byGate
        let isLeavers = known == .unknownCard && entry.person != nil
        let reason = isLeavers ? visit.tr("The card of a pupil who has left") : visit.tr(known.english)
        let effect: String = entry.direction == .left ? visit.tr("The exit does not count") : visit.tr("A roll call will expect the holder")
        if entry.isDoubtful, !entry.wasLetThrough { return visit.tr("It is not certain that anybody went through. %@", effect) }
        guard entry.wasLetThrough else { return visit.tr("Refused. %@", reason) }
        let opened: String = visit.tr("%@, but the gate opened", reason)
        if entry.isUncounted { return "\(opened). \(visit.tr("The exit does not count"))" }
        return entry.isDoubtful ? "\(opened). \(effect)" : opened
    }
}

extension Visit {
    /// Returns the label beside a name at the gate: the class, «staff», or why he is neither.
    func group(of person: Reader) -> String? {
        if person.hasLeft { return person.isLeaver ? tr("no longer a pupil") : tr("not of this school") }
        return person.isPupil ? person.className?.description : tr("staff")
    }
}
