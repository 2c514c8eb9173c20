import Foundation
import Postgres

/// The limit of e-mails that all instances send in any 24 hours, with a share reserved for sign-in e-mails.
struct DailyQuota: Sendable, Equatable {
    let letters: Int
    /// The part of the quota that only sign-in e-mails may use.
    let forAccess: Int

    /// - Parameter share: in percent; it is rounded up, and leaves the other kinds one letter at least.
    init(letters: Int, signInShare share: Int) {
        self.letters = min(max(1, letters), 1_000_000_000)
        forAccess = min(self.letters - 1, (self.letters * min(max(0, share), 100) + 99) / 100)
    }

    /// The quota used in the last 24 hours, by sign-in e-mails and by all others.
    struct Use: Sendable, Equatable {
        var access = 0
        var others = 0
    }

    /// Returns the quota used in the last 24 hours; e-mails that the relay did not accept do not count.
    static func use(at now: Date, without ids: [UUID] = [], in tx: borrowing Transaction) throws -> Use {
        let counts = try tx.first(
            """
            select count(*) filter (where kind = 'access'), count(*) filter (where kind <> 'access') from letter
            where admitted_at > \(now.addingTimeInterval(-86_400)) and id <> all(\(ids))
                and (state in ('sent', 'returned') or state = 'sending' and claimed_until > \(now) or may_have_arrived)
            """, as: Int.self, Int.self)
        return Use(access: counts?.0 ?? 0, others: counts?.1 ?? 0)
    }

    func hasRoom(for kind: LetterKind, after use: Use) -> Bool {
        kind == .access ? use.access + use.others < letters : max(use.access, forAccess) + use.others < letters
    }

    /// Returns the claimed e-mails that fit into the quota, in their order, and counts them against it.
    func admit(_ claimed: [QueuedLetter], at now: Date, in tx: borrowing Transaction) throws -> [QueuedLetter] {
        // One copy counts at a time.
        try tx.execute("select from mail_relay for update")
        var use = try Self.use(at: now, without: claimed.map(\.id), in: tx)
        var admitted: [QueuedLetter] = []
        for letter in claimed where hasRoom(for: letter.kind, after: use) {
            if letter.kind == .access { use.access += 1 } else { use.others += 1 }
            admitted.append(letter)
        }
        if !admitted.isEmpty { try tx.execute("update letter set admitted_at = \(now) where id = any(\(admitted.map(\.id)))") }
        return admitted
    }

    /// Returns how many due e-mails are waiting because the quota is used up.
    func waiting(at now: Date, after use: Use, in tx: borrowing Transaction) throws -> Int {
        let full = LetterKind.allCases.filter { !hasRoom(for: $0, after: use) }
        guard !full.isEmpty else { return 0 }
        return try tx.first(
            "select count(*) from letter where state = 'waiting' and kind = any(\(full.map(\.rawValue))) and try_after <= \(now)",
            as: Int.self)
            ?? 0
    }
}
