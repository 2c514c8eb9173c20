import Foundation
import Kernel
import Mail
import Postgres
import Web

/// Answers a reply to the e-mail about a message, once, with the link to the page on which the message can be answered.
struct AnswerReplies: Sendable {
    /// An answer that has waited for the mail server this long is dropped.
    private static let lifetime: TimeInterval = 3 * 86_400

    let pages: Pages
    let publicAddress: String

    /// The e-mail to which somebody has replied.
    private struct Original {
        let id: UUID
        let personID: UUID
        let email: String
        let path: String
        let hasLostGrounds: Bool
    }

    /// Queues the answer, unless the e-mail has had one or its recipient may no longer be written to.
    ///
    /// - Returns: whether this is a person's reply to the e-mail about a message, from the address to which that e-mail went.
    func take(_ reply: ReceivedLetter, at now: Date, in tx: borrowing Transaction) throws -> Bool {
        guard !reply.isFromProgram, let original = try Self.original(of: reply, at: now, in: tx),
            MailAddress(written: reply.fields["from"] ?? "").address.lowercased() == MailAddress(original.email).address.lowercased()
        else { return false }
        guard try Self.mayAnswer(original, in: tx), let reader = try MailReaders.of([original.personID], in: tx)[original.personID]
        else { return true }
        let words: Words = Words(catalogue: pages.catalogue, language: reader.language, zone: .moscow)
        let content: ReplyAnswer = ReplyAnswer(link: publicAddress + original.path, words)
        // The identifier is derived, so a second reply queues nothing.
        let id: UUID = .derived(from: original.id, "answer to a reply")
        let answer: QueuedLetter = QueuedLetter(
            id: id, personID: original.personID, kind: .message, email: original.email, subject: content.subject,
            text: pages.render(content, template: "access/text", language: reader.language) ?? "",
            html: pages.render(content, template: "access/html", language: reader.language) ?? "", name: "answer.\(id.text)",
            expiresAt: now.addingTimeInterval(Self.lifetime),
            inReplyTo: reply.fields["message-id"]?.firstMatch(of: #/<[A-Za-z0-9!#$%&'*+\/=?^_`{|}~.@-]{3,250}>/#).map { String($0.0) } ?? ""
        )
        try LetterQueue.add([answer], at: now, in: tx)
        return true
    }

    /// Finds the e-mail by the token in the reply's address, or else by the Message-ID that the reply names.
    private static func original(of reply: ReceivedLetter, at now: Date, in tx: borrowing Transaction) throws -> Original? {
        let recipients: String = ["to", "cc", "delivered-to"].compactMap { reply.fields[$0] }.joined(separator: " ")
        let condition: SQL
        if let token = ReturnAddress.token(in: recipients) {
            condition = "l.return_token = \(token)"
        } else if let named = reply.fields["in-reply-to"]?.firstMatch(of: #/<(message\.[0-9a-f-]{36}\.([0-9a-f-]{36}))@/#),
            let person = UUID(uuidString: String(named.2))
        {
            condition = "l.person_id = \(person) and l.name = \(String(named.1))"
        } else {
            return nil
        }
        return try tx.record(
            """
            select l.id, l.person_id, l.email, l.reply_path, (\(DeliveryGrounds.areLost(of: "l", at: now))) is true as has_lost_grounds
            from letter l where \(condition) and l.reply_path is not null and (l.state = 'sent' or l.may_have_arrived)
            """
        ) { row in
            try Original(
                id: row["id"], personID: row["person_id"], email: row["email"], path: row["reply_path"],
                hasLostGrounds: row["has_lost_grounds"])
        }
    }

    /// Returns whether the recipient still has the rights, the consent and the address with which the e-mail was sent.
    private static func mayAnswer(_ original: Original, in tx: borrowing Transaction) throws -> Bool {
        let person: UUID = original.personID
        guard !original.hasLostGrounds, try !LetterConsents(of: [person], in: tx).stop(lettersTo: person),
            let addresses = try ContactAddress.emails(of: [person], in: tx)[person]
        else { return false }
        return addresses.own == original.email || addresses.applied.values.contains(original.email)
    }
}

/// The template data of the answer, which has the layout of a sign-in e-mail. It names nobody and quotes nothing.
private struct ReplyAnswer: Sendable {
    let subject: String
    let greeting: String
    let paragraphs: [String]
    let link: String?
    let button: String
    let closing: String
    let brand: String

    init(link: String, _ words: Words) {
        subject = words.tr("Your reply was not delivered")
        greeting = words.tr("Hello")
        paragraphs = [
            words.tr("You replied to an e-mail about a message, but replies by e-mail reach nobody. Please write it again in your account.")
        ]
        self.link = link
        button = words.tr("Answer in your account")
        closing = words.tr("This is an automatic answer. Please do not reply to it.")
        brand = words.tr("Zvonok")
    }
}
