import Foundation
import Kernel
import Logging
import Mail
import Messaging
import Postgres
import Service

/// Takes letters out of the queue and hands them to the mail server.
struct LetterDelivery: Sendable {
    let database: Database
    let outbox: Outbox
    let mailer: Mailer
    let from: MailAddress
    let publicAddress: String
    let logger: Logger
    /// Letters under way at once, in each lane that sends.
    var width = 4
    /// The address for bounces; if nil, they go to the sender's own address, without a token.
    var returns: ReturnAddress?
    /// Whether Notifier reads the mailbox of returns, so that a reply sent there gets an answer.
    var collectsReturns: Bool = false
    /// The rate limit per recipient domain; nil for no limit.
    var pace: LetterPace?
    /// Nil where the relay sets no daily limit.
    var quota: DailyQuota?
    /// The ID that marks this sender's claims in the queue.
    let worker = UUID()

    init(
        database: Database, outbox: Outbox, mailer: Mailer, from: MailAddress, publicAddress: String, logger: Logger, width: Int = 4
    ) {
        self.database = database
        self.outbox = outbox
        self.mailer = mailer
        self.from = from
        self.publicAddress = publicAddress
        self.logger = logger
        self.width = width
    }

    /// Creates a sender with its own SMTP connections; nil when no mail server is configured.
    init?(_ parts: Parts, connections: Int? = nil) {
        guard let settings = MailSettings(parts.configuration) else { return nil }
        let relay = connections.map { settings.relay.with(connections: $0) } ?? settings.relay
        self.init(
            database: parts.database, outbox: parts.outbox, mailer: Mailer(relay, signedBy: settings.key, logger: parts.logger),
            from: settings.from, publicAddress: parts.publicAddress, logger: parts.logger, width: relay.connections)
        (returns, pace, quota) = (settings.returnAddress, settings.pace, settings.quota)
        collectsReturns = settings.returns != nil
    }

    /// Sends queued e-mails in batches, until none is due or the server stops accepting them.
    func sendWaiting(
        _ kinds: [LetterKind] = LetterKind.allCases, portion: Int = 100, at clock: @escaping @Sendable () -> Date
    ) async throws -> LetterRound.Result {
        var result = LetterRound.Result()
        while !result.isShut {
            try Task.checkCancellation()
            let now = clock()
            let worker = worker
            let claimed = try await database.transaction { tx in
                try LetterQueue.claim(open(kinds, at: now, in: tx), at: now, by: worker, limit: portion, in: tx)
            }
            guard !claimed.isEmpty else { break }
            let round = try await deliver(claimed, claimedAt: now, at: clock)
            result.sent += round.sent
            result.isShut = round.isShut
        }
        return result
    }

    /// Sends claimed letters, as many of them as may go now; the others wait in the queue.
    func deliver(
        _ claimed: [QueuedLetter], claimedAt now: Date, at clock: @escaping @Sendable () -> Date
    ) async throws -> LetterRound.Result {
        guard !claimed.isEmpty else { return LetterRound.Result() }
        let ready = try await database.transaction { tx in
            let paused = try LetterPause.all(at: now, in: tx).map(\.kind)
            let claimed: [QueuedLetter] = try LetterQueue.entitled(claimed, at: now, in: tx)
            let unpaused = claimed.filter { !paused.contains($0.kind) }
            let admitted = try quota?.admit(unpaused, at: now, in: tx) ?? unpaused
            let left = Set(claimed.map(\.id)).subtracting(admitted.map(\.id))
            if !left.isEmpty { try LetterQueue.release(Array(left), by: worker, in: tx) }
            return try pace?.ready(admitted, at: now, by: worker, in: tx) ?? admitted
        }
        return await round(at: clock).run(ready, claimedUntil: now.addingTimeInterval(LetterQueue.term))
    }

    /// Returns those of `kinds` that are not paused and have room in the daily quota.
    private func open(_ kinds: [LetterKind], at now: Date, in tx: borrowing Transaction) throws -> [LetterKind] {
        let paused = try LetterPause.all(at: now, in: tx).map(\.kind)
        let unpaused = kinds.filter { !paused.contains($0) }
        guard let quota else { return unpaused }
        // The day's letters are counted only when another one is due.
        guard try LetterQueue.hasDue(unpaused, at: now, in: tx) else { return [] }
        let use = try DailyQuota.use(at: now, in: tx)
        return unpaused.filter { quota.hasRoom(for: $0, after: use) }
    }

    /// Returns the `LetterRound` that sends claimed e-mails and records their outcomes.
    func round(at clock: @escaping @Sendable () -> Date) -> LetterRound {
        let outbox = outbox
        return LetterRound(
            database: database, worker: worker, width: width, clock: clock, logger: logger, send: { await send($0, at: clock()) },
            tell: { letters, now, tx in
                try QueuedDigests.note(letters.filter { $0.letter.kind == .digest }, at: now, outbox, in: tx)
                try ReturnedAddresses.note(letters.compactMap(\.returned), at: now, in: tx)
            })
    }

    private func send(_ queued: QueuedLetter, at now: Date) async -> LetterOutcome {
        do {
            try await mailer.send(letter(queued, at: now))
            return .sent
        } catch {
            logger.warning(
                "a letter was not sent", metadata: ["letter": "\(queued.id.text)", "kind": "\(queued.kind.rawValue)", "reason": "\(error)"])
            return LetterOutcome(error as? MailFailure ?? .unreachable("\(error)"))
        }
    }

    /// Builds the message for a queued e-mail; every attempt gets the same content and Message-ID.
    func letter(_ queued: QueuedLetter, at now: Date) -> Letter {
        let origin: String = queued.inReplyTo == nil ? "auto-generated" : "auto-replied"
        var fields = [("Auto-Submitted", origin), (ReturnAddress.field, ReturnAddress.mark(queued.returnToken))]
        if let answered = queued.inReplyTo, !answered.isEmpty { fields += [("In-Reply-To", answered), ("References", answered)] }
        // Without an address for returns, the mailbox that is read is the sender's own.
        if queued.replyPath != nil, collectsReturns, let returns {
            fields.append(("Reply-To", "<\(returns.address(for: queued.returnToken))>"))
        }
        if let token = queued.unsubscribeToken {
            fields += [
                // RFC 8058: one address over TLS, acted upon by a POST without any other context.
                ("List-Unsubscribe", "<\(publicAddress)\(Unsubscribing.path(token, queued.kind))>"),
                ("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"), ("List-Id", "<\(queued.kind.rawValue).\(from.domain)>"),
                ("Precedence", "bulk"),
            ]
        } else {
            fields.append(("X-Auto-Response-Suppress", "All"))
        }
        return Letter(
            from: from, to: MailAddress(queued.email), subject: queued.subject, text: queued.text, html: queued.html,
            messageID: "\(queued.name)@\(from.domain)", date: now, fields: fields, returnPath: returns?.address(for: queued.returnToken))
    }
}

/// The scheduled job that sends sign-in e-mails over separate connections, so that digests never delay them.
struct UrgentLetters: RepeatedWork {
    static let name = "letters about access"
    /// Fired when this process has queued a sign-in e-mail; other instances poll every few seconds.
    static let asked = CommitSignal()

    let delivery: LetterDelivery
    var logger: Logger { delivery.logger }
    var pause: Duration { .seconds(5) }

    func round() async throws -> Int { try await delivery.sendWaiting([.access]) { Date() }.sent }

    func rest(_ pause: Duration) async { await Self.asked.wait(upTo: pause) }
}
