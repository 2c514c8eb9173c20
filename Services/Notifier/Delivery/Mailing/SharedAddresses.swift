import Foundation
import Kernel
import Postgres

/// Lets people who share an address get once what each of them would be sent: the first one's letter serves all.
enum SharedAddresses {
    /// Something that is about to be mailed to one person.
    struct Mail: Sendable, Hashable {
        fileprivate let id: UUID
        fileprivate let person: UUID
        fileprivate let since: Date
        fileprivate let until: Date

        /// - Parameters:
        ///   - subject: the notice, message or child that it is about.
        ///   - telling: equal for two readers only if their letters say the same of it.
        ///   - period: the time of which a digest tells; nil for what tells of one thing.
        init(
            to person: UUID, at address: String, about subject: UUID, telling: String,
            period: (since: Date, until: Date)? = nil,
            now: Date
        ) {
            id = .derived(from: subject, "\(address.lowercased())\n\(telling)")
            self.person = person
            since = period?.since ?? Date(timeIntervalSince1970: 0)
            until = period?.until ?? now
        }
    }

    /// Notes these as mailed.
    ///
    /// - Returns: those that another person's letter has covered, each with the moment up to which that letter tells.
    static func covered(among mails: [Mail], in tx: borrowing Transaction) throws -> [Mail: Date] {
        guard !mails.isEmpty else { return [:] }
        // In an order that is the same in every copy, so that copies never wait in a ring.
        let firsts: [Mail] = Dictionary(mails.map { ($0.id, $0) }) {
            ($1.since, $1.person) < ($0.since, $0.person) ? $1 : $0
        }
        .values.sorted { $0.id < $1.id }
        let rows: [(UUID, UUID, Date, Date)] = try tx.rows(
            """
            insert into mailed as known (id, person_id, since, until)
            select * from unnest(\(firsts.map(\.id)), \(firsts.map(\.person)),
                \(firsts.map(\.since)), \(firsts.map(\.until)))
            on conflict (id) do update set person_id = known.person_id
            returning id, person_id, since, until
            """, as: UUID.self, UUID.self, Date.self, Date.self)
        let known: [UUID: (person: UUID, since: Date, until: Date)] = Dictionary(
            rows.map { ($0.0, ($0.1, $0.2, $0.3)) }
        ) { $1 }
        var covered: [Mail: Date] = [:]
        for mail in mails {
            // The database rounds a moment.
            guard let first = known[mail.id], first.person != mail.person, first.since <= mail.since + 0.001 else {
                continue
            }
            covered[mail] = first.until
        }
        return covered
    }

    /// Forgets what is older than any letter that can still be written.
    static func sweep(at now: Date, in database: Database) async throws {
        try await Batches().delete(from: "mailed", where: "until < \(now - 3 * 86_400)", orderedBy: "until", in: database)
    }
}
