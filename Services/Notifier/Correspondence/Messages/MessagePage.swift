import Directory
import Events
import Files
import Foundation
import Kernel
import Postgres
import Web

/// A message within its thread, above the reply field. The fields up to `done` describe that one message, for programs.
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
    /// The other person's name, or the subject of a message to many.
    let heading: String
    let caption: String?
    let thread: ThreadView
    /// The URLs of the thread's neighbouring pages.
    let older: String?
    let newer: String?
    /// The URL of the thread's updates; only on its newest page.
    let live: String?
    let reply: ReplyForm?
    /// Why there is no reply field.
    let closed: String?
    /// Whom a family can write to instead of a teacher who has left.
    let instead: [PresentTeacher]
    /// The list from which the reader came, as a URL and as the fields of a form.
    let back: String
    let place: [MailboxPlace.HiddenField]
}

extension MessagePage {
    /// Reads the page of the route's message, with the thread that it shows.
    static func read(_ form: FormRenderer, in tx: borrowing Transaction) throws -> (page: MessagePage, thread: MessageThread) {
        let owner: UUID = form.visit.viewer.personID
        guard let message = try Mailbox(owner: owner).message(form.visit.uuid("message"), in: tx) else { throw Problem.notFound }
        let thread: MessageThread = try MessageThread(of: message, .page, owner: owner, in: tx)
        return (try of(message, thread, form, in: tx), thread)
    }

    private static func of(
        _ message: Message, _ thread: MessageThread, _ form: FormRenderer, in tx: borrowing Transaction
    ) throws -> MessagePage {
        let visit: Visit = form.visit
        let id = message.id
        let today = visit.today
        let place: MailboxPlace = MailboxPlace(visit.queryReader)
        func address(_ other: UUID) -> String { Routes.address("/notifier/messages/{message}", other) + place.queryString }
        func addressees(_ one: Message, _ tx: borrowing Transaction) throws -> AddressBook.Addressees? {
            try AddressBook.addressees(answering: one, as: visit.viewer, at: visit.now, on: today, in: tx)
        }
        let chain = visit.wantsJSON ? try Mailbox(owner: visit.viewer.personID).chain(before: message, in: tx) : []
        let people = try Correspondents(of: Set([thread.partner ?? message.writtenBy] + chain.map(\.writtenBy)), for: visit, in: tx)
        let name: String? = thread.partner.map { people.name($0, visit) }
        let view: ThreadView = try ThreadView(thread, with: name ?? "", for: visit, in: tx)
        let files: [AttachedLink] = view.bubbles.first { $0.id == id }?.files ?? []
        let answered: Message = thread.answered ?? message
        let to: AddressBook.Addressees? = try addressees(answered, tx)
        let mayAnswer: Bool = try !message.isOwn && (answered.schools == message.schools ? to : addressees(message, tx)) != nil
        let readers: String? = message.isOwn ? try readers(of: message, thread, visit, in: tx) : nil
        let who: String =
            message.isOwn
            ? visit.tr("To: %@", try name ?? Addressed([message], on: today, in: tx).line(message, maximumNames: 40, visit))
            : people.line(message.writtenBy, visit)
        let closed: String? = to == nil ? try silence(about: answered, visit, in: tx) : nil
        var warning: String?
        var instead: [PresentTeacher] = []
        if let partner = answered.partner {
            warning = to == nil ? nil : try Readership.warning(about: partner, for: visit, in: tx)
            instead = to == nil ? try PresentTeacher.all(after: partner, in: answered, for: visit, in: tx) : []
        }
        let live: String = Routes.address("/notifier/messages/{message}/live", id, query: ["first": thread.entries.first?.message.id])
        return MessagePage(
            title: message.subject, id: id, box: message.isOwn ? "sent" : "received", who: who,
            time: visit.format.moment(message.sentAt, now: visit.now), text: message.text,
            said: TextPiece.all(of: message.text), link: message.link.flatMap(WebLink.address), signature: message.signature,
            files: files, hasFiles: !files.isEmpty,
            answer: mayAnswer ? Routes.address("/notifier/messages/new", query: ["answers": id]) : nil,
            silence: message.isOwn || mayAnswer ? nil : answered.id == id ? closed : try silence(about: message, visit, in: tx),
            readers: readers,
            earlier: chain.map {
                Earlier(
                    who: people.name($0.writtenBy, visit), time: visit.format.moment($0.sentAt, now: visit.now), text: $0.text,
                    said: TextPiece.all(of: $0.text), address: Routes.address("/notifier/messages/{message}", $0.id))
            }, hasEarlier: !chain.isEmpty, done: visit.isAsked(.done) ? visit.tr("Message sent.") : nil,
            heading: name ?? message.subject,
            caption: thread.partner.map { people.what($0, visit) } ?? [who, readers].compactMap(\.self).joined(separator: " · "),
            thread: view, older: thread.older.map(address), newer: thread.newer.map(address),
            live: name != nil && thread.newer == nil ? live : nil,
            // A reply that was refused keeps its field, so that the text is not lost.
            reply: to == nil && form.typed == nil
                ? nil : ReplyForm(answering: answered, of: thread, isCopied: (to?.people.count ?? 0) > 1, warning: warning, form),
            closed: instead.isEmpty ? closed : visit.tr("This person no longer works at the school."), instead: instead,
            back: place.address, place: place.fields)
    }

    private static func readers(of own: Message, _ thread: MessageThread, _ visit: Visit, in tx: borrowing Transaction) throws -> String? {
        let opened: (read: Int, all: Int)? =
            own.partner == nil
            ? try Mailbox.readers(of: [own.id], in: tx)[own.id]
            : (thread.entries.count { $0.message.id == own.id && $0.isReadByPartner }, 1)
        return opened.map { visit.tr("Read by %@ of %@", $0.read, $0.all) }
    }

    /// Returns the explanation why the user cannot reply; a pupil is told if the parents got the message too.
    private static func silence(about message: Message, _ visit: Visit, in tx: borrowing Transaction) throws -> String {
        guard message.partner != nil else {
            return visit.tr("Each reply comes as a conversation of its own. The other recipients do not see it.")
        }
        guard visit.viewer.isPupil else { return visit.tr("This person no longer gets messages here.") }
        let parents = try Directory.guardians(of: visit.viewer.personID, topic: .messages, on: visit.today, in: tx)
        let copy = try tx.first(
            "select person_id from message_copy where message_id = \(message.id) and person_id = any(\(parents)) limit 1", as: UUID.self)
        return copy == nil
            ? visit.tr("This person no longer gets messages here.") : visit.tr("Your parents have this message too, and can answer it.")
    }
}
