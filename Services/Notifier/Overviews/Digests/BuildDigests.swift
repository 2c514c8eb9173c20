import Events
import Foundation
import Kernel
import Postgres
import Service
import Web

/// A guardian whose letter is due.
struct DueGuardian: Sendable {
    let personID: UUID
    var email: String
    let language: Language
    let choice: LetterChoice
    let kind: DigestKind
    let day: Day
    let zone: SchoolZone
    /// What changed after this moment is told.
    var since: Date
    let token: UUID?
    let hasRoles: Bool
    /// Of which schools the letter tells, where its address is from applications; nil for all.
    var schools: Set<UUID>?
    var unreadMessages: Int = 0
    /// Who wrote them, each with the first unread message, the newest first.
    var unreadFrom: [(sender: String, message: UUID)] = []

    /// The days of which a weekly letter tells; nil for a daily one.
    var week: ClosedRange<Day>? { kind == .weekly ? choice.week(sentOn: day) : nil }

    /// Whether it tells of announcements and of who comes and goes: whoever gets both letters reads those in the daily one.
    var tellsSchoolNews: Bool { kind == .daily || choice.rhythm != .both }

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
        /// Letters that were due; fewer than the limit: there are no more.
        let looked: Int
    }

    /// Writes the letters that are due and have none yet: a set of guardians with a statement for each kind of thing, however
    /// many they are. Guardians that another copy is at are passed by.
    ///
    /// - Parameter worker: who sends them at once; nil leaves them to whoever claims them.
    func build(
        for readers: ItemFilter = .all, at now: Date, limit: Int = 100, by worker: UUID? = nil, in tx: borrowing Transaction
    ) throws -> Built {
        var due = try DueLetters.take(for: readers, at: now, limit: limit, in: tx)
        guard !due.isEmpty else { return Built(letters: [], looked: 0) }
        // Whoever sends for a later hour tells what there is by now; the rest is the next letter's.
        let until = max(min(now, Date()).addingTimeInterval(-lag), min(now, settled))
        let looked: Int = due.count
        due = try postponingBusy(due, after: until, at: now, in: tx)
        guard !due.isEmpty else { return Built(letters: [], looked: looked) }
        due = try takingOver(due, at: now, in: tx)
        let tokens = try tokens(of: due, in: tx)
        let styles = try LetterStyles.shared.get()
        var letters: [Written] = []
        var empty: [Silent] = []
        var mails: [UUID: SharedAddresses.Mail] = [:]
        let addresses = try ContactAddress.emails(of: due.map(\.personID), in: tx)
        // Nearly always one day, and one week; at midnight between two zones, two.
        for guardians in Dictionary(grouping: due, by: { [$0.day, $0.week?.upperBound] }).values {
            let material = try LetterMaterial(of: guardians, on: guardians[0].day, week: guardians[0].week, until: until, now: now, in: tx)
            for guardian in guardians {
                let token = tokens[guardian.personID] ?? UUID()
                var written: [Written] = []
                for reader in guardian.at(addresses[guardian.personID] ?? Addresses()) {
                    let stored: UUID? = written.first?.letter.id
                    if let one = write(reader, token, material, styles, storedAs: stored, at: now) { written.append(one) }
                }
                guard var first = written.first else {
                    empty.append(Silent(guardian: guardian, until: material.hasUntold(for: guardian) ? guardian.since : until))
                    continue
                }
                first.further = written.dropFirst().map(\.letter)
                // The cabinet has one letter of a day to read again.
                if written.count > 1, let whole = write(guardian, token, material, styles, at: now) { first.content = whole.content }
                if first.further.isEmpty {
                    mails[first.letter.id] = first.guardian.mail(from: material, until: until, now: now, pages.catalogue)
                }
                letters.append(first)
            }
        }
        var new = try insert(letters, empty, until: until, at: now, in: tx)
        new.subtract(try Self.settleShared(mails.filter { new.contains($0.key) }, at: now, in: tx))
        let queued = letters.filter { new.contains($0.letter.id) }.flatMap { [$0.letter] + $0.further }
        try LetterQueue.add(queued, at: now, by: worker, in: tx)
        return Built(letters: queued, looked: looked)
    }

    /// A guardian who gets no letter.
    private struct Silent {
        let guardian: DueGuardian
        /// Where his next letter begins, so that it sums up the top-ups for which none was sent.
        let until: Date
    }

    /// A letter with what it tells.
    private struct Written {
        let guardian: DueGuardian
        var content: LetterContent
        let letter: QueuedLetter
        /// To the addresses that he has stated at other schools.
        var further: [QueuedLetter] = []
    }

    /// A letter that still waits for a mail server is taken back, and the new one of its kind tells its news too.
    private func takingOver(_ due: [DueGuardian], at now: Date, in tx: borrowing Transaction) throws -> [DueGuardian] {
        var late: [DigestKind: [UUID: Date]] = [:]
        for (kind, guardians) in Dictionary(grouping: due, by: \.kind) {
            late[kind] = try QueuedDigests.withdraw([kind], from: guardians.map(\.personID), in: tx)
        }
        return due.map { guardian in
            guard let since = late[guardian.kind]?[guardian.personID] else { return guardian }
            var guardian = guardian
            guardian.since = max(since, now.addingTimeInterval(-Self.remembered))
            return guardian
        }
    }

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
    ///
    /// - Parameter digest: the letter to the guardian's first address, under whose ID the cabinet keeps the day's digest; nil for that one.
    private func write(
        _ guardian: DueGuardian, _ token: UUID, _ material: LetterMaterial, _ styles: LetterStyles, storedAs digest: UUID? = nil,
        at now: Date
    ) -> Written? {
        let words = Words(catalogue: pages.catalogue, language: guardian.language, zone: guardian.zone)
        guard var content = LetterContent(for: guardian, from: material, now: now, words) else { return nil }
        let id: UUID = .v7(at: now)
        let shorten: ShortenDigest = ShortenDigest(
            pages: pages, styles: styles, language: words.language, site: publicAddress,
            unsubscribe: publicAddress + Unsubscribing.path(token, .digest))
        guard let (html, text) = shorten.render(content, storedAs: digest ?? id) else { return nil }
        // The stored copy names nobody outside the children's parts, where an erasure would miss the name.
        content.actions = LetterContent.familyActions(among: material.openMatters(of: guardian, words))
        let name = [Self.name(guardian.personID, guardian.kind.rawValue, guardian.day), guardian.schools?.min()?.text]
        return Written(
            guardian: guardian, content: content,
            letter: QueuedLetter(
                id: id, personID: guardian.personID, kind: .digest, email: guardian.email,
                subject: content.mailSubject, text: text,
                html: html, name: name.compactMap(\.self).joined(separator: "."), unsubscribeToken: token,
                expiresAt: now.addingTimeInterval(Self.remembered), attempts: 1))
    }

    /// - Returns: the letters that are new; another copy may have written one in between.
    private func insert(
        _ letters: [Written], _ silent: [Silent], until: Date, at now: Date, in tx: borrowing Transaction
    ) throws -> Set<UUID> {
        var written: Set<UUID> = []
        if !letters.isEmpty {
            written = Set(
                try tx.rows(
                    """
                    insert into digest (id, person_id, rhythm, day, since, email, subject, notices, content, state, until, try_after)
                    select t.*, 'queued', \(until), \(now)
                    from unnest(\(letters.map(\.letter.id)), \(letters.map(\.guardian.personID)),
                        \(letters.map(\.guardian.kind.rawValue)), \(letters.map(\.guardian.day)), \(letters.map(\.guardian.since)),
                        \(letters.map(\.letter.email)), \(letters.map(\.content.subject)), \(letters.map(\.content.count)),
                        \(letters.map { JSON($0.content) })) as t
                    on conflict do nothing returning id
                    """, as: UUID.self))
        }
        if !silent.isEmpty {
            let empty: [DueGuardian] = silent.map(\.guardian)
            try tx.execute(
                """
                insert into digest (id, person_id, rhythm, day, since, email, until, state, try_after)
                select t.*, 'empty', \(now) from unnest(\(empty.map { _ in UUID.v7(at: now) }), \(empty.map(\.personID)),
                    \(empty.map(\.kind.rawValue)), \(empty.map(\.day)), \(empty.map(\.since)), \(empty.map(\.email)),
                    \(silent.map(\.until))) as t
                on conflict do nothing
                """)
        }
        return written
    }
}
