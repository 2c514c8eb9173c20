import Directory
import Events
import Files
import Foundation
import Kernel
import Postgres
import Web

/// The page of one message in the user's mailbox; opening it marks it as read.
struct MessagePage: Page {
    /// An earlier message of the thread that the user still has.
    struct Earlier: Encodable, Sendable, Equatable {
        let who: String
        let time: String
        let text: String
        let said: [TextPiece]
        let address: String
    }

    static let template = "messages/show"
    let title: String
    let section = "messages"
    let id: UUID
    let box: String
    /// The sender, or the recipients if the user wrote the message.
    let who: String
    let time: String
    let text: String
    /// The text with its web addresses as links.
    let said: [TextPiece]
    /// The page on the web that was attached.
    let link: String?
    let signature: String?
    let files: [AttachedLink]
    let hasFiles: Bool
    let answer: String?
    /// Why it cannot be answered.
    let silence: String?
    /// How many of those it went to have opened it.
    let readers: String?
    let earlier: [Earlier]
    let hasEarlier: Bool
    let done: String?
}

extension MessagePage {
    static func of(_ message: Message, for visit: Visit, in tx: borrowing Transaction) throws -> MessagePage {
        let id = message.id
        let today = visit.today
        let box = Mailbox(owner: visit.viewer.personID)
        let chain = try box.chain(before: message, in: tx)
        let people = try Correspondents(of: Set([message.writtenBy] + chain.map(\.writtenBy)), for: visit, in: tx)
        let files = try AttachedFile.on([id], in: tx)[id] ?? []
        let mayAnswer = try AddressBook.addressees(answering: message, as: visit.viewer, at: visit.now, on: today, in: tx) != nil
        let opened = message.isOwn ? try Mailbox.readers(of: [id], in: tx)[id] : nil
        return MessagePage(
            title: message.subject, id: id, box: message.isOwn ? "sent" : "received",
            who: message.isOwn
                ? visit.tr("To: %@", try Addressed([message], on: today, in: tx).line(message, maximumNames: 40, visit))
                : people.line(message.writtenBy, visit), time: visit.format.moment(message.sentAt, now: visit.now), text: message.text,
            said: TextPiece.all(of: message.text), link: message.link.flatMap(WebLink.address), signature: message.signature,
            files: files.map { $0.link(below: Routes.address("/notifier/messages/{message}", id), for: visit) },
            hasFiles: !files.isEmpty, answer: mayAnswer ? Routes.address("/notifier/messages/new", query: ["answers": id]) : nil,
            silence: message.isOwn || mayAnswer ? nil : try silence(about: message, visit, in: tx),
            readers: opened.map { visit.tr("Read by %@ of %@", $0.read, $0.all) },
            earlier: chain.map {
                Earlier(
                    who: people.name($0.writtenBy, visit), time: visit.format.moment($0.sentAt, now: visit.now), text: $0.text,
                    said: TextPiece.all(of: $0.text), address: Routes.address("/notifier/messages/{message}", $0.id))
            }, hasEarlier: !chain.isEmpty, done: visit.isAsked(.done) ? visit.tr("It is sent.") : nil)
    }

    /// Returns the explanation why the user cannot reply; a pupil is told if the parents got the message too.
    private static func silence(about message: Message, _ visit: Visit, in tx: borrowing Transaction) throws -> String {
        guard visit.viewer.isPupil else { return visit.tr("You cannot write to this person any more.") }
        let parents = try Directory.guardians(of: visit.viewer.personID, topic: .messages, on: visit.today, in: tx)
        let copy = try tx.first(
            "select person_id from message_copy where message_id = \(message.id) and person_id = any(\(parents)) limit 1", as: UUID.self)
        return copy == nil
            ? visit.tr("You cannot write to this person any more.") : visit.tr("Your parents have this message too, and can answer it.")
    }
}
