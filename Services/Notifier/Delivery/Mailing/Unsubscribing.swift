import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page of one-click unsubscribing.
struct UnsubscribePage: Page {
    static let template = "letters/unsubscribe"
    let title: String
    let section = ""
    let action: String
    let isDone: Bool
}

/// Ends the letters from within a mail program, without signing in (RFC 8058).
struct Unsubscribing: Sendable {
    let database: Database

    /// Only shows the question, because mail scanners follow every link.
    func ask(_ visit: Visit) async throws -> UnsubscribePage {
        let token = try visit.uuid("token")
        let known = try await database.rows("select person_id from letter_choice where unsubscribe_token = \(token)", as: UUID.self)
        guard !known.isEmpty else { throw Problem.notFound }
        return page(visit, token, isDone: false)
    }

    /// Stops the digests at once, without a question or a redirect; repeating it changes nothing.
    func unsubscribe(_ visit: Visit) async throws -> UnsubscribePage {
        let token = try visit.uuid("token")
        let known = try await database.transaction { tx in
            let people = try tx.rows(
                "update letter_choice set rhythm = 'never', changed_at = now() where unsubscribe_token = \(token) returning person_id",
                as: UUID.self)
            try QueuedDigests.withdraw(from: people, in: tx)
            return !people.isEmpty
        }
        guard known else { throw Problem.notFound }
        return page(visit, token, isDone: true)
    }

    private func page(_ visit: Visit, _ token: UUID, isDone: Bool) -> UnsubscribePage {
        UnsubscribePage(title: visit.tr("Letters"), action: visit.path, isDone: isDone)
    }

    /// Returns the path of the unsubscribe link for a kind of e-mail.
    static func path(_ token: UUID, _ kind: LetterKind) -> String {
        switch kind {
        case .access, .digest: Routes.address("/notifier/unsubscribe/{token}", token)
        case .alert: Routes.address("/notifier/unsubscribe/{token}/{kind}", token, "alerts")
        case .announcement: Routes.address("/notifier/unsubscribe/{token}/{kind}", token, "announcements")
        case .message: Routes.address("/notifier/unsubscribe/{token}/{kind}", token, "messages")
        }
    }

    /// Ends the letters of one kind; the evening letter still comes.
    func unsubscribeFromKind(_ visit: Visit) async throws -> UnsubscribePage {
        let token = try visit.uuid("token")
        let name = try visit.parameter("kind")
        let kinds = name == "alerts" ? AlertKind.ofChildren : AlertKind.ofOneself.filter { $0.rawValue == name }
        guard !kinds.isEmpty else { throw Problem.notFound }
        try await database.transaction { tx in
            guard let person = try tx.first("select person_id from letter_choice where unsubscribe_token = \(token)", as: UUID.self) else {
                throw Problem.notFound
            }
            let children = name == "alerts" ? try Directory.grants(of: [person], on: visit.today, in: tx).map(\.childID) : [person]
            let off = children.flatMap { child in kinds.map { (child: child, kind: $0, channel: AlertChannel.email, isOn: false) } }
            try AlertChoices.choose(off, for: person, in: tx)
            if kinds.contains(.messages) { try AlertChoices.chooseMessageNotes(false, for: person, in: tx) }
        }
        return page(visit, token, isDone: true)
    }
}
