import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Web

/// The scheduled job that turns due alerts into e-mails, one for all that have gathered (BY-13).
///
/// Alerts wait through quiet hours, and are dropped if outdated, expired or no longer open to the recipient.
struct SendAlerts: ScheduledJob {
    static let name = "alerts"

    let context: JobContext
    let pages: Pages
    let publicAddress: String
    var pause: Duration { .seconds(10) }

    /// The minimum time between two alert letters to one person; alerts in between go into the next letter.
    static let apart: TimeInterval = 600
    private static let portion = 100

    func round(at _: Date) async throws -> Int {
        let due: SQL = "select person_id from alert where state = 'waiting' and channel = 'email'"
        return try await Round.together("reader", due: due, in: database) { readers in
            var count = 0
            while true {
                let told = try await send(to: readers, at: Date())
                count += told.letters
                if told.people < Self.portion { return count }
            }
        }
    }

    /// - Returns: how many people were looked at, and how many letters came of it.
    func send(to readers: ItemFilter = .all, at now: Date) async throws -> (people: Int, letters: Int) {
        let sender = self
        return try await database.transaction { tx in
            // Copies share the people: whose alerts one is at, the others pass by.
            let claimed = try tx.rows(
                """
                select person_id from alert where state = 'waiting' and channel = 'email' and due_at <= \(now) and \(readers.allows("person_id"))
                order by due_at limit 1000 for update skip locked
                """, as: UUID.self)
            let people = Array(Set(claimed).sorted().prefix(Self.portion))
            guard !people.isEmpty else { return (0, 0) }
            // What has not gathered long enough goes along, except a mark that can still be undone.
            let waiting = try tx.rows(
                """
                select person_id, notice_id, kind from alert
                where person_id = any(\(people)) and state = 'waiting' and channel = 'email' and (held_until is null or held_until <= \(now))
                for update skip locked
                """, as: UUID.self, UUID.self, String.self
            ).map { person, notice, kind in (person: person, notice: notice, kind: kind) }
            let due = try DueAlerts(waiting, by: .email, at: now, in: tx)
            var posts: [Post] = []
            for person in people {
                switch due.fate(of: person, at: now) {
                case .later(let moment):
                    let notices = waiting.filter { $0.person == person }.map(\.notice)
                    try tx.execute(
                        "update alert set due_at = \(moment) where person_id = \(person) and notice_id = any(\(notices)) and channel = 'email'"
                    )
                case .now(let told, let dropped):
                    try Self.end(told.map(\.id), of: person, "told", at: now, in: tx)
                    try Self.end(dropped, of: person, "dropped", at: now, in: tx)
                    for (address, notices) in Dictionary(grouping: told, by: { due.address(of: person, for: $0) }) {
                        if let address { posts.append(Post(person: person, address: address, notices: notices)) }
                    }
                }
            }
            let letters: [QueuedLetter] = try sender.letters(posts, due, at: now, in: tx)
            try LetterQueue.add(letters, at: now, in: tx)
            return (people.count, letters.count)
        }
    }

    /// What one person is to be told at one address.
    private struct Post {
        let person: UUID
        let address: String
        let notices: [Notice]
    }

    /// Writes the letters, without what another reader at the same address is told in the same words.
    private func letters(_ posts: [Post], _ due: DueAlerts, at now: Date, in tx: borrowing Transaction) throws
        -> [QueuedLetter]
    {
        func mail(_ notice: Notice, _ post: Post) -> SharedAddresses.Mail {
            let line: String = due.words(for: post.person, pages.catalogue).lineWithValue(notice, isWoman: false)
            return SharedAddresses.Mail(
                to: post.person, at: post.address, about: notice.id, telling: "\(notice.version) \(line)", now: now)
        }
        let covered: [SharedAddresses.Mail: Date] = try SharedAddresses.covered(
            among: posts.flatMap { post in post.notices.map { mail($0, post) } }, in: tx)
        return posts.compactMap { post in
            let news: [Notice] = post.notices.filter { covered[mail($0, post)] == nil }
            return news.isEmpty ? nil : letter(news, to: post.person, post.address, due, at: now)
        }
    }

    private static func end(_ notices: [UUID], of person: UUID, _ state: String, at now: Date, in tx: borrowing Transaction) throws {
        guard !notices.isEmpty else { return }
        try tx.execute(
            """
            update alert set state = \(state), ended_at = \(now)
            where person_id = \(person) and notice_id = any(\(notices)) and state = 'waiting' and channel = 'email'
            """)
    }

    private func letter(_ told: [Notice], to person: UUID, _ address: String, _ due: DueAlerts, at now: Date) -> QueuedLetter {
        let reader = due.readers[person]
        let words = due.words(for: person, pages.catalogue)
        let token = reader?.token ?? UUID()
        let content = AlertLetter(told, to: person, due, site: publicAddress, token: token, words)
        return QueuedLetter(
            id: .v7(at: now), personID: person, kind: .alert, email: address, subject: content.subject,
            text: pages.render(content, template: "alert/text", language: words.language) ?? "",
            html: pages.render(content, template: "alert/html", language: words.language) ?? "",
            // One letter for what it tells, however often it is begun.
            name: "alert.\(UUID.derived(from: person, told.map { "\($0.id.text) \($0.version)" }.sorted().joined()).text)",
            unsubscribeToken: token, expiresAt: now.addingTimeInterval(AlertKind.marks.lifetime),
            grounds: due.grounds(of: told, for: person))
    }
}
