import Files
import Foundation
import Kernel
import Postgres
import Web

/// The messages of a thread as they are shown. Live updates replace this part of the page, and never the reply field.
struct ThreadView: Encodable, Sendable {
    struct Bubble: Encodable, Sendable {
        let id: UUID
        /// The heading above a day's first message.
        let day: String?
        let author: String
        let isOwn: Bool
        let isNew: Bool
        /// Nil if it repeats the text or the subject before it.
        let subject: String?
        let said: [TextPiece]
        let link: String?
        let signature: String?
        let files: [AttachedLink]
        /// The time, whether it went to many, and whether it is read.
        let facts: String
    }

    let bubbles: [Bubble]
    /// What a screen reader says when a message arrives.
    let arrival: String?

    /// - Parameter name: the other person's name.
    init(_ thread: MessageThread, with name: String, for visit: Visit, in tx: borrowing Transaction) throws {
        let files: [UUID: [AttachedFile]] = try AttachedFile.on(thread.entries.map(\.message).filter { $0.files > 0 }.map(\.id), in: tx)
        let previous: [Message?] = [nil] + thread.entries.map(\.message)
        bubbles = zip(thread.entries, previous).map { entry, before in
            let message: Message = entry.message
            let day: Day = visit.zone.day(of: message.sentAt)
            let isSameDay: Bool = before.map { visit.zone.day(of: $0.sentAt) } == day
            let address: String = Routes.address("/notifier/messages/{message}", message.id)
            let facts: [String?] = [
                visit.format.time(message.sentAt), entry.isShared ? visit.tr("sent to several people") : nil,
                message.isOwn && entry.isReadByPartner ? visit.tr("seen") : nil,
            ]
            let attached: [AttachedFile] = files[message.id] ?? []
            let isRepeated: Bool = [before?.subject, attached.first?.name].contains(message.subject)
            return Bubble(
                id: message.id, day: isSameDay ? nil : visit.format.date(day, thisYear: visit.today.year),
                author: message.isOwn ? visit.tr("You") : name, isOwn: message.isOwn, isNew: !message.isOwn && message.readAt == nil,
                subject: isRepeated ? nil : message.ownSubject, said: TextPiece.all(of: message.text),
                link: message.link.flatMap(WebLink.address), signature: message.signature,
                files: attached.map { $0.link(below: address, for: visit) }, facts: facts.compactMap(\.self).joined(separator: " · "))
        }
        arrival = bubbles.last?.isNew == true ? thread.entries.last.map { "\(name): \($0.message.preview)" } : nil
    }
}

extension Message {
    /// The subject, unless it is only the beginning of what was written.
    var ownSubject: String? {
        let beginning: Substring = subject.hasSuffix("…") ? subject.dropLast() : subject[...]
        return (text.isEmpty ? link ?? "" : text).hasPrefix(beginning) ? nil : subject
    }

    /// The beginning of the message on one line.
    var preview: String {
        let line: String = (text.isEmpty ? subject : text).prefix(400).split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return line.count > 120 ? line.prefix(120) + "…" : line
    }
}
