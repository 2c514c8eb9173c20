import Foundation
import Logging
import Metrics
import Postgres
import Synchronization

/// Sends claimed letters, several at once, and writes down how each ended.
///
/// A claim keeps other copies from a letter for its term, and a mail server may take longer for one. So what is under way is
/// renewed at every beat, and what waits in time before it is begun; what another copy has taken meanwhile is left to it.
struct LetterRound: Sendable {
    /// What a round came to.
    struct Result: Sendable, Equatable {
        /// How many letters the server took.
        var sent = 0
        /// The server takes nothing from us: the rest was given back, and it is no use to go on now.
        var isShut = false
    }

    let database: Database
    /// Whose claims they are.
    let worker: UUID
    /// How many letters may be under way at once.
    let width: Int
    let clock: @Sendable () -> Date
    let logger: Logger
    let send: @Sendable (QueuedLetter) async -> LetterOutcome
    /// Tells whoever wrote the letters which of them have left the queue, in the transaction that writes it down.
    let tell: @Sendable ([TriedLetter], Date, borrowing Transaction) throws -> Void
    /// Comes back when the claims of what is under way are to be renewed: several times in a term.
    var beat: @Sendable () async throws -> Void = { try await Task.sleep(for: .seconds(60)) }

    /// So much of a claim must be left when a letter is begun: more than a beat and the commit that follows.
    private static let margin: TimeInterval = 120
    /// How old the check of a recipient's rights may be when his letter is begun.
    private static let freshness: TimeInterval = 1
    /// After so many letters in a row that failed because of us, the others are spared the attempt.
    private static let patience = 3

    func run(_ letters: [QueuedLetter], claimedUntil: Date) async -> Result {
        let settler = Settler(settle: settle, logger: logger)
        let underWay = UnderWay()
        var waiting = letters[...]
        var until = claimedUntil
        var checkedAt: Date = clock()
        var result = Result()
        var faults = 0
        // Refusals are written down with what follows them: the first ones of a run must not end their letters.
        var refused: [TriedLetter] = []
        func note(_ tried: TriedLetter) -> [TriedLetter] {
            if tried.outcome == .sent { result.sent += 1 }
            faults = tried.outcome.isAboutUs ? faults + 1 : 0
            if tried.outcome.refusal != nil { refused.append(tried) }
            if faults >= Self.patience || refused.count >= RelayRefusals.run || tried.outcome.isOverLimit { result.isShut = true }
            guard tried.outcome.refusal == nil else { return [] }
            var ended = [tried]
            if tried.outcome == .sent { (ended, refused) = (refused + ended, []) }
            for one in ended { underWay.end(one.letter.id) }
            return ended
        }
        async let _: Void = keep(underWay)
        await withTaskGroup(of: TriedLetter.self) { group in
            var running = 0
            while !waiting.isEmpty, !Task.isCancelled, !result.isShut {
                if running == width {
                    if let tried = await group.next() { await settler.add(note(tried)) }
                    running -= 1
                    continue
                }
                if until.timeIntervalSince(clock()) < Self.margin {
                    guard let ours = try? await renew(waiting.map(\.id)) else { break }
                    until = ours.until
                    waiting = waiting.filter { ours.ids.contains($0.id) }[...]
                    continue
                }
                if clock().timeIntervalSince(checkedAt) > Self.freshness {
                    guard let left = try? await entitled(Array(waiting)) else { break }
                    waiting = left[...]
                    checkedAt = clock()
                    if waiting.isEmpty { break }
                }
                let letter = waiting.removeFirst()
                underWay.begin(letter.id)
                group.addTask { TriedLetter(letter: letter, outcome: await send(letter)) }
                running += 1
            }
            for await tried in group { await settler.add(note(tried)) }
        }
        await settler.add(refused)
        await settler.finish()
        let left = waiting.map(\.id)
        // Outside of a task that is being cancelled: what was taken back is taken back, or the claim runs out.
        if !left.isEmpty { await Task { await release(left) }.value }
        return result
    }

    private func keep(_ underWay: UnderWay) async {
        while !Task.isCancelled {
            guard (try? await beat()) != nil else { return }
            let ids = underWay.ids
            // When the database is away, nobody else can take them either.
            if !ids.isEmpty { _ = try? await renew(ids) }
        }
    }

    private func renew(_ ids: [UUID]) async throws -> (until: Date, ids: Set<UUID>) {
        let (now, worker) = (clock(), worker)
        let ours = try await database.transaction { try LetterQueue.renew(ids, at: now, by: worker, in: $0) }
        return (now.addingTimeInterval(LetterQueue.term), ours)
    }

    private func entitled(_ letters: [QueuedLetter]) async throws -> [QueuedLetter] {
        let now: Date = clock()
        return try await database.transaction { try LetterQueue.entitled(letters, at: now, in: $0) }
    }

    private func settle(_ tried: [TriedLetter]) async throws {
        let (now, tell) = (clock(), tell)
        let judged = try await database.transaction { tx in
            let judged = try RelayRefusals.judge(tried, at: now, in: tx)
            let over = try LetterQueue.settle(judged, at: now, in: tx)
            try tell(judged.filter { over.contains($0.letter.id) }, now, tx)
            return judged
        }
        for one in judged { one.outcome.counter(of: one.letter.kind).increment() }
    }

    private func release(_ ids: [UUID]) async {
        let worker = worker
        try? await database.transaction { try LetterQueue.release(ids, by: worker, in: $0) }
    }
}

/// The letters that the mail server has now.
private final class UnderWay: Sendable {
    private let known = Mutex<Set<UUID>>([])

    var ids: [UUID] { known.withLock { Array($0) } }
    func begin(_ id: UUID) { known.withLock { _ = $0.insert(id) } }
    func end(_ id: UUID) { known.withLock { _ = $0.remove(id) } }
}

/// Writes down how letters ended as fast as the database takes it: what ends during one commit goes into the next. So few
/// letters are ever sent and not written down, and yet there is no commit for each.
///
/// It works in a task of its own: the end of the process's work must not undo what the mail server has taken.
private actor Settler {
    private let settle: @Sendable ([TriedLetter]) async throws -> Void
    private let logger: Logger
    private var tried: [TriedLetter] = []
    private var task: Task<Void, Never>?

    init(settle: @escaping @Sendable ([TriedLetter]) async throws -> Void, logger: Logger) {
        self.settle = settle
        self.logger = logger
    }

    func add(_ letters: [TriedLetter]) {
        tried += letters
        if task == nil { task = Task { await drain() } }
    }

    /// Returns when everything is written down, or could not be for a minute: then the claims run out, and the letters are
    /// repeated under their Message-ID.
    func finish() async {
        while let task { await task.value }
    }

    private func drain() async {
        while !tried.isEmpty {
            let some = tried
            tried = []
            for attempt in 1...30 {
                do {
                    try await settle(some)
                    break
                } catch {
                    logger.warning(
                        "letters were sent and are not written down yet", metadata: ["letters": "\(some.count)", "error": "\(error)"])
                    if attempt < 30 { try? await Task.sleep(for: .seconds(2)) }
                }
            }
        }
        task = nil
    }
}
