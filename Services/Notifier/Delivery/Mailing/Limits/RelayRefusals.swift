import Foundation
import Mail
import Postgres

/// Decides which of the relay's refusals end a letter, and when letters pause.
///
/// A relay that has blocked its customer refuses every letter, in whatever words. So a refusal is believed only as far as the relay is
/// seen to take other letters, and one about spam or a limit never ends a letter.
struct RelayRefusals {
    /// The number of consecutive refusals from which the relay is blamed, whatever reasons it gives.
    static let run = 5
    /// How often an e-mail must be refused without a reason, with others accepted in between, before it is given up.
    private static let withoutReason = 3

    private var run: Int
    private var recoveries: Int
    private var isRefusing: Bool

    /// Returns the attempts, with each refusal that is not yet trusted changed to `held`; also starts and ends pauses.
    static func judge(_ tried: [TriedLetter], at now: Date, in tx: borrowing Transaction) throws -> [TriedLetter] {
        let taken = Array(Set(tried.filter { $0.outcome == .sent }.map(\.letter.kind)))
        guard tried.contains(where: { $0.outcome.refusal != nil }) else {
            if !taken.isEmpty {
                try tx.execute("update mail_relay set run = 0, is_refusing = false, recoveries = recoveries + 1 where is_refusing")
            }
            try LetterPause.end(taken, overBy: now, in: tx)
            return tried
        }
        let row = try tx.first("select run, recoveries, is_refusing from mail_relay for update", as: Int.self, Int.self, Bool.self)
        var relay = RelayRefusals(run: row?.0 ?? 0, recoveries: row?.1 ?? 0, isRefusing: row?.2 ?? false)
        var judged: [TriedLetter] = []
        var inARow: [TriedLetter] = []
        for one in tried {
            if one.outcome.refusal != nil {
                inARow.append(one)
                continue
            }
            if one.outcome == .sent {
                judged += try relay.judge(inARow: inARow, in: tx)
                inARow = []
                relay = RelayRefusals(run: 0, recoveries: relay.recoveries + (relay.isRefusing ? 1 : 0), isRefusing: false)
            }
            judged.append(one)
        }
        let before = relay.run
        judged += try relay.judge(inARow: inARow, in: tx)
        // Letters that were refused before start no pause: a few bad ones would hold all others up at every repeat.
        let pausing = relay.run > before && relay.run >= run ? inARow : tried.filter(\.outcome.isOverLimit)
        try LetterPause.end(taken, overBy: now, in: tx)
        try LetterPause.begin(pausing, at: now, in: tx)
        try tx.execute("update mail_relay set run = \(relay.run), is_refusing = \(relay.isRefusing), recoveries = \(relay.recoveries)")
        return judged
    }

    private mutating func judge(inARow refused: [TriedLetter], in tx: borrowing Transaction) throws -> [TriedLetter] {
        guard !refused.isEmpty else { return [] }
        let ids = refused.map(\.letter.id)
        run += try tx.first("select count(*) from letter where id = any(\(ids)) and refusals = 0", as: Int.self) ?? 0
        isRefusing = true
        let counts = try tx.rows(
            """
            update letter set refusals = refusals + (refused_in is distinct from \(recoveries))::integer, refused_in = \(recoveries)
            where id = any(\(ids)) returning id, refusals
            """, as: UUID.self, Int.self)
        let refusals = Dictionary(counts, uniquingKeysWith: max)
        let isRun = run >= Self.run
        return refused.map { one in
            guard case .refused(let reason) = one.outcome else { return one }
            let count = refusals[one.letter.id] ?? 0
            let isBelieved = MailDiagnosis(reason) == .unknown ? !isRun && count >= Self.withoutReason : !isRun || count > 1
            return isBelieved ? one : TriedLetter(letter: one.letter, outcome: .held(reason, isAboutUs: isRun))
        }
    }
}
