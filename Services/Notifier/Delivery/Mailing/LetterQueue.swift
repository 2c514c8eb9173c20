import Foundation
import Kernel
import Postgres

/// The queue of outgoing e-mails of every kind, urgent ones first, which all instances share.
///
/// A claim reserves an e-mail for ``term``; if its instance dies, another sends it under the same Message-ID. The text
/// of a finished e-mail is erased, since it may hold a sign-in link.
enum LetterQueue {
    /// How long a claim lasts before the e-mail counts as abandoned; the sender renews it while the server is slow.
    static let term: TimeInterval = 300

    /// Queues e-mails, ignoring IDs that are already known.
    ///
    /// - Parameter worker: the sender that claims them at once; nil leaves them to any sender.
    static func add(_ letters: [QueuedLetter], at now: Date, by worker: UUID? = nil, in tx: borrowing Transaction) throws {
        guard !letters.isEmpty else { return }
        let grounds: [String?] = letters.map { ($0.kind == .access ? .ownAccount : $0.grounds).listed }
        try tx.execute(
            """
            insert into letter (id, person_id, kind, urgency, email, subject, body_text, body_html, name, unsubscribe_token, expires_at,
                return_token, queued_at, try_after, state, attempts, claimed_until, claimed_by, grounds, reply_path, in_reply_to)
            select id, person, kind, urgency, email, subject, body, html, name, token, expires, back, \(now), coalesce(not_before, \(now)),
                \(worker == nil ? "waiting" : "sending"), \(worker == nil ? 0 : 1)::integer,
                \(worker == nil ? nil : now.addingTimeInterval(term)), \(worker),
                \(DeliveryGrounds.stored("t.grounds", for: "t.person", at: now)), reply_path, in_reply_to
            from unnest(\(letters.map(\.id)), \(letters.map(\.personID)), \(letters.map(\.kind.rawValue)), \(letters.map(\.kind.urgency)),
                \(letters.map(\.email)), \(letters.map(\.subject)), \(letters.map(\.text)), \(letters.map(\.html)), \(letters.map(\.name)),
                \(letters.map(\.unsubscribeToken)), \(letters.map(\.expiresAt)), \(letters.map(\.notBefore)), \(letters.map(\.returnToken)),
                \(grounds), \(letters.map(\.replyPath)), \(letters.map(\.inReplyTo)))
                as t (id, person, kind, urgency, email, subject, body, html, name, token, expires, not_before, back, grounds, reply_path,
                    in_reply_to)
            on conflict (id) do nothing
            """)
    }

    /// Claims due e-mails, urgent ones first; other instances skip them.
    ///
    /// Within a kind the least tried go first: only their refusal shows that a block still holds.
    static func claim(
        _ kinds: [LetterKind] = LetterKind.allCases, at now: Date, by worker: UUID, limit: Int = 100, in tx: borrowing Transaction
    ) throws -> [QueuedLetter] {
        // After a long outage of the mail server, the following claims end the rest.
        try tx.execute(
            .updateBatch(
                "letter", set: "state = 'late', subject = '', body_text = '', body_html = '', claimed_until = null, ended_at = \(now)",
                where: "state in ('waiting', 'sending') and expires_at <= \(now) and (claimed_until is null or claimed_until <= \(now))",
                orderedBy: "expires_at", limit: Batches.defaultSize))
        guard !kinds.isEmpty else { return [] }
        return try tx.records(
            """
            update letter set state = 'sending', attempts = attempts + 1, claimed_by = \(worker),
                claimed_until = \(now.addingTimeInterval(term))
            where id in (
                select id from letter where state in ('waiting', 'sending') and kind = any(\(kinds.map(\.rawValue)))
                    and urgency = any(\(kinds.map(\.urgency))) and try_after <= \(now)
                    and (claimed_until is null or claimed_until <= \(now)) and (expires_at <= \(now)) is not true
                order by urgency, try_after, id limit \(limit) for update skip locked)
            returning id, person_id, kind, email, subject, body_text, body_html, name, unsubscribe_token, expires_at, attempts,
                return_token, reply_path, in_reply_to
            """
        ) { row -> QueuedLetter? in
            guard let kind = LetterKind(rawValue: try row["kind"]) else { return nil }
            return try QueuedLetter(
                id: row["id"], personID: row["person_id"], kind: kind, email: row["email"], subject: row["subject"], text: row["body_text"],
                html: row["body_html"], name: row["name"], unsubscribeToken: row["unsubscribe_token"], expiresAt: row["expires_at"],
                attempts: row["attempts"], returnToken: row["return_token", as: UUID?.self] ?? UUID(), replyPath: row["reply_path"],
                inReplyTo: row["in_reply_to"])
        }.compactMap(\.self).sorted { ($0.kind.urgency, $0.attempts, $0.id.uuidString) < ($1.kind.urgency, $1.attempts, $1.id.uuidString) }
    }

    /// Returns the claimed e-mails that may still be sent, and withdraws those whose recipients have lost the rights to them.
    static func entitled(_ claimed: [QueuedLetter], at now: Date, in tx: borrowing Transaction) throws -> [QueuedLetter] {
        let lapsed: [UUID] = try tx.rows(
            """
            update letter l set state = 'withdrawn', subject = '', body_text = '', body_html = '', claimed_until = null, ended_at = \(now)
            where l.id = any(\(claimed.map(\.id))) and l.state = 'sending' and \(DeliveryGrounds.areLost(of: "l", at: now)) returning l.id
            """, as: UUID.self)
        guard !lapsed.isEmpty else { return claimed }
        try QueuedDigests.giveUp(lapsed, in: tx)
        return claimed.filter { !lapsed.contains($0.id) }
    }

    /// Whether a letter of these kinds may be waiting to be claimed.
    static func hasDue(_ kinds: [LetterKind], at now: Date, in tx: borrowing Transaction) throws -> Bool {
        try tx.first(
            """
            select exists (
                select from letter where state in ('waiting', 'sending') and urgency = any(\(kinds.map(\.urgency))) and try_after <= \(now))
            """, as: Bool.self) ?? false
    }

    /// Extends the claims on these e-mails, and returns the IDs that the worker still holds.
    static func renew(_ ids: [UUID], at now: Date, by worker: UUID, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(
            try tx.rows(
                """
                update letter set claimed_until = \(now.addingTimeInterval(term))
                where id = any(\(ids)) and claimed_by = \(worker) and state = 'sending' returning id
                """, as: UUID.self))
    }

    /// Releases claimed e-mails unsent, so that any instance can claim them at once.
    static func release(_ ids: [UUID], by worker: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update letter set state = 'waiting', claimed_until = null, claimed_by = null, attempts = attempts - 1
            where id = any(\(ids)) and claimed_by = \(worker) and state = 'sending'
            """)
    }

    /// Releases claimed e-mails unsent, each to be retried at its given time.
    static func postpone(_ letters: [(id: UUID, at: Date)], by worker: UUID, in tx: borrowing Transaction) throws {
        guard !letters.isEmpty else { return }
        try tx.execute(
            """
            update letter l set state = 'waiting', claimed_until = null, claimed_by = null, attempts = attempts - 1, try_after = t.moment
            from unnest(\(letters.map(\.id)), \(letters.map(\.at))) as t (id, moment)
            where l.id = t.id and l.claimed_by = \(worker) and l.state = 'sending'
            """)
    }

    /// Writes down how attempts ended.
    ///
    /// - Returns: the letters that have left the queue by it.
    static func settle(_ tried: [TriedLetter], at now: Date, in tx: borrowing Transaction) throws -> Set<UUID> {
        var over: Set<UUID> = []
        let ended = tried.compactMap { one -> (id: UUID, state: String, reason: String?)? in
            switch one.outcome {
            case .sent: (one.letter.id, "sent", nil)
            case .refused(let reason): (one.letter.id, "refused", reason)
            case .later, .held: nil
            }
        }
        if !ended.isEmpty {
            over = Set(
                try tx.rows(
                    """
                    update letter l set state = t.state, last_error = t.reason, subject = '', body_text = '', body_html = '',
                        claimed_until = null, ended_at = \(now)
                    from unnest(\(ended.map(\.id)), \(ended.map(\.state)), \(ended.map(\.reason))) as t (id, state, reason)
                    where l.id = t.id and l.state = 'sending' returning l.id
                    """, as: UUID.self))
        }
        for one in tried {
            let kind = one.letter.kind
            let attempts = one.letter.attempts
            let kept: (String, Bool, Bool, TimeInterval)? =
                switch one.outcome {
                case .later(let reason, let isAboutUs, let mayHaveArrived): (reason, isAboutUs, mayHaveArrived, kind.pause(after: attempts))
                case .held(let reason, let isAboutUs): (reason, isAboutUs, false, kind.longPause(after: attempts))
                case .sent, .refused: nil
                }
            guard let (reason, isAboutUs, mayHaveArrived, pause) = kept else { continue }
            try tx.execute(
                """
                update letter set state = 'waiting', last_error = \(reason), waits_for_operator = \(isAboutUs),
                    may_have_arrived = may_have_arrived or \(mayHaveArrived), claimed_until = null, claimed_by = null,
                    try_after = \(now.addingTimeInterval(pause))
                where id = \(one.letter.id) and state = 'sending'
                """)
        }
        return over
    }

    /// Withdraws these people's waiting letters of a kind, unless an earlier attempt may have delivered them.
    ///
    /// - Returns: which letters.
    static func withdraw(_ kind: LetterKind, from people: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows(
            """
            update letter set state = 'withdrawn', subject = '', body_text = '', body_html = '', ended_at = clock_timestamp()
            where person_id = any(\(people)) and kind = \(kind.rawValue) and state = 'waiting' and not may_have_arrived returning id
            """, as: UUID.self)
    }

    /// Withdraws those of these letters that still wait, unless an earlier attempt may have delivered them.
    static func withdraw(_ letters: [UUID], in tx: borrowing Transaction) throws {
        guard !letters.isEmpty else { return }
        try tx.execute(withdrawal(of: letters))
    }

    /// Returns the statement that withdraws these e-mails.
    static func withdrawal(of letters: [UUID]) -> SQL {
        """
        update letter set state = 'withdrawn', subject = '', body_text = '', body_html = '', ended_at = clock_timestamp()
        where id = any(\(letters)) and state = 'waiting' and not may_have_arrived
        """
    }

    /// Deletes the records of e-mails that ended more than 35 days ago.
    static func sweep(at now: Date, in database: Database) async throws {
        try await Batches().delete(from: "letter", where: "ended_at < \(now - 35 * 86_400)", orderedBy: "ended_at", in: database)
    }
}
