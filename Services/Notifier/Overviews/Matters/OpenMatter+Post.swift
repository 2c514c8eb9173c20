import Foundation
import Web

/// Unread messages, and answers to a reader's appeals.
extension OpenMatter {
    /// Returns the matters of a page, which names the sender and subject of the newest threads and counts the other messages.
    static func all(of post: UnreadPost, limit: Int, _ words: Words) -> [OpenMatter] {
        let answers: [OpenMatter] = post.answers.prefix(limit).map { id, subject in
            OpenMatter(
                kind: .appealAnswer, headline: subject, detail: words.tr("answered"),
                link: Matter.Link(title: words.tr("Read it"), path: Routes.address("/notifier/appeals/{appeal}", id)))
        }
        let threads: [OpenMatter] = post.threads.prefix(limit).map { thread in
            OpenMatter(
                kind: .message, headline: thread.subject, detail: words.tr("message from: %@", thread.sender),
                link: Matter.Link(title: words.tr("Read it"), path: thread.address), since: thread.since)
        }
        return answers + threads + messages(count: post.messages - post.threads.prefix(limit).map(\.count).reduce(0, +), words)
    }

    /// Returns one matter that counts unread messages and quotes nothing of them; none for a count of zero.
    static func messages(count: Int, from threads: [(sender: String, message: UUID)] = [], _ words: Words) -> [OpenMatter] {
        guard count > 0 else { return [] }
        let path: String = threads.count == 1 ? Routes.address("/notifier/messages/{message}", threads[0].message) : "/notifier/messages"
        let link: Matter.Link = Matter.Link(title: words.tr("Read it"), path: path)
        let senders: [String] = threads.map(\.sender).filter { !$0.isEmpty }
        let names: String = senders.prefix(3).joined(separator: ", ") + (senders.count > 3 ? "…" : "")
        let detail: String? =
            senders.count > 1 ? words.tr("messages from: %@", names) : senders.first.map { words.tr("message from: %@", $0) }
        return [OpenMatter(kind: .message, headline: words.trn(count, "%d new message", "%d new messages"), detail: detail, link: link)]
    }
}
