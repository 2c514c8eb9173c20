import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

extension DueGuardian {
    /// His letter, as it is compared with those of others at his address; nil if it tells of no child.
    func mail(from material: LetterMaterial, until: Date, now: Date, _ catalogue: Catalogue) -> SharedAddresses.Mail? {
        let children: [LetterMaterial.Child] = material.children(of: personID).filter { hears(of: $0.record.schoolID) }
        // What a member of the staff reads of his classes is his alone.
        guard let first = children.first, material.comings(for: personID, since: since).isEmpty else { return nil }
        let words: Words = Words(catalogue: catalogue, language: language, zone: zone)
        let asked: [OpenMatter] = material.openMatters(of: self, words).filter { $0.kind == .question || $0.kind == .pausedTopUp }
        let telling: [String] =
            [kind.rawValue, day.iso, language.rawValue] + children.map { "\($0.record.id.text) \($0.sharing)" }
            + material.announced(to: personID, since: since).map(\.id.text)
            + asked.map(\.link.path)
        return SharedAddresses.Mail(
            to: personID, at: email, about: first.record.id, telling: telling.joined(separator: "\n"),
            period: (since, until), now: now)
    }
}

extension Digests {
    /// Counts as sent the digests for which another reader's letter goes to the same address.
    ///
    /// Such a reader's next digest begins where that letter ends, so nothing is lost between their two hours.
    ///
    /// - Parameter mails: by the identifier of the digest.
    /// - Returns: the digests that need no letter.
    static func settleShared(_ mails: [UUID: SharedAddresses.Mail], at now: Date, in tx: borrowing Transaction) throws
        -> Set<UUID>
    {
        let covered: [SharedAddresses.Mail: Date] = try SharedAddresses.covered(among: Array(mails.values), in: tx)
        let shared: [(id: UUID, until: Date)] = mails.compactMap { id, mail in covered[mail].map { (id, $0) } }
        guard !shared.isEmpty else { return [] }
        try tx.execute(
            """
            update digest d set state = 'sent', sent_at = \(now), until = least(d.until, shared.until)
            from unnest(\(shared.map(\.id)), \(shared.map(\.until))) as shared (id, until) where d.id = shared.id
            """)
        return Set(shared.map(\.id))
    }
}
