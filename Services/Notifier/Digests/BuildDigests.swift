import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A guardian whose letter is due.
struct DueGuardian: Sendable {
    let personID: UUID
    var email: String
    let language: Language
    let choice: LetterChoice
    let day: Day
    let zone: SchoolZone
    /// What changed after this moment is told.
    var since: Date
    let token: UUID?
    /// Of which schools the letter tells, where its address is from applications; nil for all.
    var schools: Set<UUID>?

    func hears(of school: UUID) -> Bool { schools?.contains(school) ?? true }

    /// Once for each address of his, with the schools that have it.
    func at(_ addresses: Addresses) -> [DueGuardian] {
        guard addresses.own == nil else { return [self] }
        return Set(addresses.applied.values).sorted().map { address in
            var one = self
            (one.email, one.schools) = (address, Set(addresses.applied.filter { $0.value == address }.keys))
            return one
        }
    }
}

extension Digests {
    /// What one building of letters came to.
    struct Built: Sendable {
        /// Those that have something to tell, in the queue.
        let letters: [QueuedLetter]
        /// Guardians looked at; fewer than the limit: there are no more.
        let looked: Int
        /// The last of them: where the next building goes on.
        let last: UUID?
    }

    /// Writes the letters that are due and have none yet: a set of guardians with a statement for each kind of thing, however
    /// many they are. Guardians that another copy is at are passed by.
    ///
    /// - Parameters:
    ///   - after: only guardians behind this one, by identifier.
    ///   - worker: who sends them at once; nil leaves them to whoever claims them.
    func build(at now: Date, after: UUID? = nil, limit: Int = 100, by worker: UUID? = nil, in tx: borrowing Transaction) throws -> Built {
        var due = try self.due(at: now, after: after, limit: limit, in: tx)
        guard !due.isEmpty else { return Built(letters: [], looked: 0, last: nil) }
        due = try takingOver(due, at: now, in: tx)
        let tokens = try tokens(of: due, in: tx)
        // Whoever sends for a later hour tells what there is by now; the rest is the next letter's.
        let until = min(now, Date()).addingTimeInterval(-lag)
        var letters: [Written] = []
        var empty: [DueGuardian] = []
        let addresses = try ContactAddress.emails(of: due.map(\.personID), in: tx)
        // Nearly always one day; at midnight between two zones, two.
        for (day, guardians) in Dictionary(grouping: due, by: \.day) {
            let material = try LetterMaterial(of: guardians, on: day, until: until, in: tx)
            for guardian in guardians {
                let token = tokens[guardian.personID] ?? UUID()
                let written = guardian.at(addresses[guardian.personID] ?? Addresses()).compactMap { write($0, token, material, at: now) }
                guard var first = written.first else {
                    empty.append(guardian)
                    continue
                }
                first.further = written.dropFirst().map(\.letter)
                // The cabinet has one letter of a day to read again.
                if written.count > 1, let whole = write(guardian, token, material, at: now) { first.content = whole.content }
                letters.append(first)
            }
        }
        let new = try insert(letters, empty, until: until, at: now, in: tx)
        let queued = letters.filter { new.contains($0.letter.id) }.flatMap { [$0.letter] + $0.further }
        try LetterQueue.add(queued, at: now, by: worker, in: tx)
        return Built(letters: queued, looked: due.count, last: due.map(\.personID).max { $0.uuidString < $1.uuidString })
    }

    /// A letter with what it tells.
    private struct Written {
        let guardian: DueGuardian
        var content: LetterContent
        let letter: QueuedLetter
        /// To the addresses that he has stated at other schools.
        var further: [QueuedLetter] = []
    }

    /// A letter that still waits for a mail server is taken back, and the new one tells its news too.
    private func takingOver(_ due: [DueGuardian], at now: Date, in tx: borrowing Transaction) throws -> [DueGuardian] {
        let late = try Self.withdraw(from: due.map(\.personID), in: tx)
        return due.map { guardian in
            guard let since = late[guardian.personID] else { return guardian }
            var guardian = guardian
            guardian.since = max(since, now.addingTimeInterval(-Self.remembered))
            return guardian
        }
    }

    static func since(_ told: Date?, _ choice: LetterChoice, at now: Date) -> Date {
        max(told ?? choice.horizon(now: now), now.addingTimeInterval(-remembered))
    }

    /// Who is due by the clock of his own zone and has no letter of the day.
    ///
    /// NT-01: at the hour of his own choice. Letters go to an address that its owner has confirmed, or that the school has
    /// from the family's application (AX-07); never to one that somebody has only typed (ID-14). Staff without children of their
    /// own are due when somebody has come or gone in their class or school.
    private func due(at now: Date, after: UUID?, limit: Int, in tx: borrowing Transaction) throws -> [DueGuardian] {
        let clocks = try Directory.zones(in: tx).map { Clock(zone: $0, day: $0.day(of: now), time: $0.timeOfDay(of: now)) }
        var (due, last) = ([DueGuardian](), after ?? Self.least)
        while due.count < limit {
            let furthest = try tx.first(
                "select person_id from contact where person_id > \(last) order by person_id offset \(Self.page - 1) limit 1", as: UUID.self)
            let candidates = try candidates(clocks, after: last, in: tx)
            due += try self.due(among: candidates, clocks, at: now, limit: limit - due.count, in: tx)
            guard let furthest else { break }
            last = furthest
        }
        return due
    }

    /// How many people are looked at together. A search with no such bound has a plan that looks at a whole city for each hundred letters.
    private static let page = 200

    /// A zone's day and hour.
    private struct Clock {
        let zone: SchoolZone
        let day: Day
        let time: TimeOfDay
    }

    /// Who of the next people could be due in some zone, by what costs little to ask: every evening ends with a look through everybody
    /// that finds nobody, and it must not ask each of a city's guardians where his children go to school.
    private func candidates(_ clocks: [Clock], after: UUID, in tx: borrowing Transaction) throws -> [UUID] {
        guard let latest = clocks.map(\.day).max(), let hour = clocks.map(\.time).max() else { return [] }
        let unchosen = LetterChoice.unchosen
        return try tx.rows(
            """
            select c.person_id from (select person_id from contact where person_id > \(after) order by person_id limit \(Self.page)) c
            left join letter_choice l using (person_id)
            where coalesce(l.rhythm, 'daily') <> 'never' and coalesce(l.send_at, \(unchosen.sendAt.iso)::time) <= \(hour.iso)::time
                and (coalesce(l.rhythm, 'daily') = 'daily' or l.weekday = any(\(clocks.map(\.day.weekday))))
                and not exists (select from digest d where d.person_id = c.person_id and d.day = \(latest))
            """, as: UUID.self)
    }

    private func due(
        among candidates: [UUID], _ clocks: [Clock], at now: Date, limit: Int, in tx: borrowing Transaction
    ) throws -> [DueGuardian] {
        guard !candidates.isEmpty, let earliest = clocks.map(\.day).min() else { return [] }
        let unchosen = LetterChoice.unchosen
        return try tx.records(
            """
            select c.person_id, \(ContactAddress.listed) as email, c.language, l.rhythm, l.send_at::text as send_at, l.weekday, l.unsubscribe_token,
                (select max(d.until) from digest d where d.person_id = c.person_id and d.state <> 'refused') as told_until, z.time_zone
            from contact c left join letter_choice l using (person_id)
            cross join lateral (
                select coalesce((
                    select g.time_zone from \(Directory.childrenOfGuardians) g
                    where g.guardian_id = c.person_id and (g.until_on is null or g.until_on >= \(earliest))
                    order by g.child_id limit 1), (
                    select held.time_zone from \(Directory.rolesHeld) held
                    join staff_notice n on n.school_id = held.school_id and held.role = any(n.roles)
                        and n.class_id is not distinct from held.class_id
                    where held.person_id = c.person_id and n.changed_at > \(now.addingTimeInterval(-Self.remembered))
                    order by held.school_id limit 1)) as time_zone offset 0) home
            join unnest(\(clocks.map(\.zone.identifier)), \(clocks.map(\.day)), \(clocks.map(\.time.iso)),
                \(clocks.map(\.day.weekday))) as z (time_zone, day, clock, weekday) using (time_zone)
            where c.person_id = any(\(candidates)) and \(ContactAddress.getsLetters)
                and coalesce(l.rhythm, 'daily') <> 'never'
                and coalesce(l.send_at, \(unchosen.sendAt.iso)::time) <= z.clock::time
                and (coalesce(l.rhythm, 'daily') = 'daily' or l.weekday = z.weekday)
                and not exists (select from consent k where k.person_id = c.person_id and k.kind = 'personalData' and not k.holds)
                and not exists (select from digest d where d.person_id = c.person_id and d.day = z.day)
            order by c.person_id limit \(limit) for update of c skip locked
            """
        ) { row -> DueGuardian? in
            guard let zone = SchoolZone(try row["time_zone", as: String.self]) else { return nil }
            let choice = try LetterChoice(
                rhythm: row["rhythm", as: String?.self].flatMap(Rhythm.init) ?? unchosen.rhythm,
                sendAt: row["send_at", as: String?.self].flatMap { TimeOfDay(String($0.prefix(5))) } ?? unchosen.sendAt,
                weekday: row["weekday", as: Int?.self] ?? unchosen.weekday)
            guard let day = choice.dueDay(now: now, zone: zone) else { return nil }
            return try DueGuardian(
                personID: row["person_id"], email: row["email"], language: Language(rawValue: row["language"]) ?? .russian, choice: choice,
                day: day, zone: zone, since: Self.since(row["told_until", as: Date?.self], choice, at: now),
                token: row["unsubscribe_token"])
        }.compactMap(\.self)
    }

    /// Smaller than every identifier.
    private static let least = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

    /// Everybody's one-click address; who has chosen nothing gets his row here.
    private func tokens(of due: [DueGuardian], in tx: borrowing Transaction) throws -> [UUID: UUID] {
        var tokens = Dictionary(due.compactMap { one in one.token.map { (one.personID, $0) } }, uniquingKeysWith: { first, _ in first })
        let fresh = due.filter { $0.token == nil }
        guard !fresh.isEmpty else { return tokens }
        try tx.execute(
            """
            insert into letter_choice (person_id, rhythm, send_at, weekday, unsubscribe_token)
            select person, rhythm, send_at::time, weekday, token from unnest(\(fresh.map(\.personID)),
                \(fresh.map(\.choice.rhythm.rawValue)), \(fresh.map(\.choice.sendAt.iso)), \(fresh.map(\.choice.weekday)),
                \(fresh.map { _ in UUID() })) as t (person, rhythm, send_at, weekday, token)
            on conflict do nothing
            """)
        for (person, token) in try tx.rows(
            "select person_id, unsubscribe_token from letter_choice where person_id = any(\(fresh.map(\.personID)))", as: UUID.self,
            UUID.self)
        {
            tokens[person] = token
        }
        return tokens
    }

    /// Nil when there is nothing to tell.
    private func write(_ guardian: DueGuardian, _ token: UUID, _ material: LetterMaterial, at now: Date) -> Written? {
        let words = Words(catalogue: pages.catalogue, language: guardian.language, zone: guardian.zone)
        guard let content = LetterContent(for: guardian, from: material, now: now, words) else { return nil }
        let sheet = LetterSheet(
            content: content, language: words.language, site: publicAddress,
            unsubscribe: publicAddress + Unsubscribing.path(token, .digest))
        guard let html = pages.render(sheet, template: "letter/html", language: words.language),
            let text = pages.render(sheet, template: "letter/text", language: words.language)
        else { return nil }
        let name = [Self.name(guardian.personID, guardian.choice.rhythm.rawValue, guardian.day), guardian.schools?.min()?.text]
        return Written(
            guardian: guardian, content: content,
            letter: QueuedLetter(
                id: .v7(at: now), personID: guardian.personID, kind: .digest, email: guardian.email, subject: content.subject, text: text,
                html: html, name: name.compactMap(\.self).joined(separator: "."), unsubscribeToken: token,
                expiresAt: now.addingTimeInterval(Self.remembered), attempts: 1))
    }

    /// - Returns: the letters that are new; another copy may have written one in between.
    private func insert(
        _ letters: [Written], _ empty: [DueGuardian], until: Date, at now: Date, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        var written: Set<UUID> = []
        if !letters.isEmpty {
            written = Set(
                try tx.rows(
                    """
                    insert into digest (id, person_id, rhythm, day, since, email, subject, notices, content, state, until, try_after)
                    select t.*, 'queued', \(until), \(now)
                    from unnest(\(letters.map(\.letter.id)), \(letters.map(\.guardian.personID)),
                        \(letters.map(\.guardian.choice.rhythm.rawValue)), \(letters.map(\.guardian.day)), \(letters.map(\.guardian.since)),
                        \(letters.map(\.letter.email)), \(letters.map(\.letter.subject)), \(letters.map(\.content.count)),
                        \(letters.map { JSON($0.content) })) as t
                    on conflict do nothing returning id
                    """, as: UUID.self))
        }
        if !empty.isEmpty {
            try tx.execute(
                """
                insert into digest (id, person_id, rhythm, day, since, email, state, until, try_after)
                select t.*, 'empty', \(until), \(now) from unnest(\(empty.map { _ in UUID.v7(at: now) }), \(empty.map(\.personID)),
                    \(empty.map(\.choice.rhythm.rawValue)), \(empty.map(\.day)), \(empty.map(\.since)), \(empty.map(\.email))) as t
                on conflict do nothing
                """)
        }
        return written
    }
}
