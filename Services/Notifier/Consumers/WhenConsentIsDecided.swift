import Directory
import Events
import Foundation
import Messaging
import Postgres

/// A consent is given, taken back, or asked for without an answer: letters that stand on one that is not there do not go out (ID-38).
enum WhenConsentIsDecided {
    static func remember(_ received: [Received<ConsentChanged>], in tx: borrowing Transaction) throws {
        var newest: [UUID: Received<ConsentChanged>] = [:]
        for one in received where (newest[one.event.consentID]?.version ?? .min) < one.version { newest[one.event.consentID] = one }
        let known = newest.values.sorted { $0.event.consentID.uuidString < $1.event.consentID.uuidString }
        guard !known.isEmpty else { return }
        let changed = try tx.rows(
            """
            insert into consent as known (person_id, kind, holds, version)
            select * from unnest(\(known.map(\.event.personID)), \(known.map(\.event.kind.rawValue)), \(known.map { $0.event.holds && !$0.event.ended }),
                \(known.map(\.version)))
            on conflict (person_id, kind) do update set holds = excluded.holds, version = excluded.version
            where excluded.version > known.version
            returning person_id, kind, holds
            """, as: UUID.self, String.self, Bool.self)
        let missing = changed.compactMap { person, kind, holds in kind == ConsentKind.personalData.rawValue && !holds ? person : nil }
        try takeBack(missing, in: tx)
    }

    /// What has been written and not sent yet stands on a consent too; the next letter tells the rest.
    static func takeBack(_ missing: [UUID], in tx: borrowing Transaction) throws {
        guard !missing.isEmpty else { return }
        let readers = try missing.map { (child: $0, readers: try Directory.everybodyLetIn(to: [$0], in: tx)) }
        let consents = try LetterConsents(of: missing + readers.flatMap(\.readers), in: tx)
        let own = missing.filter(consents.stop(lettersTo:))
        let told = readers.flatMap { child, readers in readers.filter { consents.stop(lettersAbout: child, to: $0) } }
        try QueuedDigests.withdraw(from: Set(own + told).sorted(), in: tx)
    }
}
