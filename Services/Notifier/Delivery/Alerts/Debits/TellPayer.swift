import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Tells the payer of an automatic top-up, and nobody else, of each of its steps, whatever alerts he has chosen.
///
/// Ledger debits only after ``DebitWarningQueued``, so a payer who cannot be warned in time is not debited.
struct TellPayer: Sendable {
    /// A warning that would leave less time to stop the debit is not given; Ledger plans the debit anew.
    static let leastNotice: TimeInterval = 2 * 3600

    let pages: Pages
    let publicAddress: String
    /// Whether a mail server is configured: a letter that only lies in the queue warns nobody.
    let sendsMail: Bool

    /// The template data of the letter.
    private struct Letter: Sendable {
        let brand: String
        let subject: String
        let greeting: String
        let paragraphs: [String]
        let fact: String?
        let button: String
        let link: String?
        let closing: String
    }

    /// A step in its payer's words.
    private struct Message {
        let news: AutoTopUpStepped
        let words: Words
        /// Nil where the payer may no longer read of the child.
        let childName: String?
        let path: String?
        let notBefore: Date
        let expiresAt: Date

        /// A payer who may not read the child's money is told only about his own card.
        var grounds: DeliveryGrounds { path == nil ? .ownAccount : .children([news.personID: [.money]]) }

        /// The key by which a request to confirm is withdrawn; nil for any other step.
        var pause: UUID? { news.step == .paused && news.cause == nil ? TellPayer.pause(of: news.personID) : nil }
    }

    private static func pause(of child: UUID) -> UUID { .derived(from: child, "paused top-up") }

    /// Withdraws a payer's unsent requests to confirm a child's automatic top-up.
    static func withdrawRequests(about child: UUID, from payer: UUID, in tx: borrowing Transaction) throws {
        let key: UUID = pause(of: child)
        let letters: [UUID] = try tx.rows(
            "select id from letter where person_id = \(payer) and state = 'waiting' and split_part(name, '.', 3) = \(key.text)",
            as: UUID.self)
        try LetterQueue.withdraw(letters, in: tx)
        try PingQueue.withdraw([key], from: [payer], in: tx)
    }

    var hearing: Hearing {
        Hearing(
            queue: "notifier.debits", afterBatch: { _ in UrgentLetters.asked.fire() },
            [.each(AutoTopUpStepped.self) { heard, tx, outbox in try tell(heard.event, at: Date(), in: tx, outbox) }])
    }

    func tell(_ news: AutoTopUpStepped, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let latest: Date = news.step == .warning ? (news.dueAt ?? news.at) - Self.leastNotice : .distantFuture
        let unnamed: Set<UUID> = try LetterConsents.takenBack(among: [news.payerID, news.personID], in: tx)
        guard now <= latest, !unnamed.contains(news.payerID) else { return }
        let zone: SchoolZone = try Directory.zone(of: news.schoolID, in: tx)
        let language: Language = try Language.ofReaders([news.payerID], in: tx)[news.payerID] ?? .russian
        let mayRead: Bool = try Directory.grants(of: [news.payerID], on: zone.day(of: now), in: tx)
            .contains { $0.childID == news.personID && $0.topics.contains(.money) }
        let name: String? = try Directory.child(news.personID, in: tx)?.name?.given
        let hours: QuietHours = try QuietHours.of([news.payerID], in: tx)[news.payerID] ?? .usual
        let message = Message(
            news: news, words: Words(catalogue: pages.catalogue, language: language, zone: zone),
            childName: mayRead && unnamed.isEmpty ? name : nil,
            path: mayRead ? Routes.address("/ledger/children/{child}/auto-top-up", news.personID) : nil,
            notBefore: min(latest, hours.next(after: now, in: zone)),
            expiresAt: news.step == .warning ? latest + Self.leastNotice : now + 7 * 86_400)
        let letters: [QueuedLetter] = try letters(of: message, in: tx)
        let pings: [Ping] = try pings(of: message, in: tx)
        try LetterQueue.add(letters, at: now, in: tx)
        try PingQueue.add(pings, at: now, in: tx)
        if news.step == .warning, !letters.isEmpty || !pings.isEmpty {
            try outbox.publish(DebitWarningQueued(debitID: news.stepID, at: now), in: tx)
        }
    }

    private func letters(of message: Message, in tx: borrowing Transaction) throws -> [QueuedLetter] {
        let news: AutoTopUpStepped = message.news
        let words: Words = message.words
        guard sendsMail,
            let email = try ContactAddress.emails(of: [news.payerID], in: tx)[news.payerID]?.of(news.schoolID)
        else { return [] }
        let said = DebitWords(news, words)
        let letter = Letter(
            brand: words.tr("Zvonok"),
            subject: message.childName.map { "\($0): \(words.subjectInSentence(said.headline))" } ?? said.headline,
            greeting: words.tr("Hello"), paragraphs: said.paragraphs, fact: nil, button: said.button,
            link: message.path.map { publicAddress + $0 },
            closing: words.tr("You get this e-mail because you set up automatic top-up."))
        return [
            QueuedLetter(
                id: .derived(from: news.stepID, "letter"), personID: news.payerID, kind: .alert, email: email,
                subject: letter.subject,
                text: pages.render(letter, template: "access/text", language: words.language) ?? "",
                html: pages.render(letter, template: "access/html", language: words.language) ?? "",
                name: ["debit", news.stepID.text, message.pause?.text].compactMap(\.self).joined(separator: "."),
                expiresAt: message.expiresAt, notBefore: message.notBefore, grounds: message.grounds)
        ]
    }

    /// Every browser of his is told; the gateway, which may cost the school money, only if he has chosen it.
    private func pings(of message: Message, in tx: borrowing Transaction) throws -> [Ping] {
        let news: AutoTopUpStepped = message.news
        let said = DebitWords(news, message.words)
        var devices: [UUID?] = try PushDevice.of([news.payerID], in: tx).map(\.id)
        if try AlertChoices(of: [news.payerID], in: tx).isOn(
            .money, by: .gateway, for: news.payerID, about: news.personID),
            try AlertChannel.gateway.reach([news.payerID], in: tx).gets(news.payerID, from: news.schoolID)
        {
            devices.append(nil)
        }
        let text = PingText(
            from: message.childName ?? message.words.tr("Zvonok"),
            text: ([said.headline] + said.paragraphs.prefix(1)).joined(separator: ". "))
        return devices.map { device in
            var ping: Ping = Ping(
                id: .derived(from: news.stepID, "ping \(device?.text ?? "gateway")"), personID: news.payerID,
                channel: device == nil ? .gateway : .push, deviceID: device, kind: .money, title: text.title,
                text: text.text, path: message.path ?? "/", expiresAt: message.expiresAt, notBefore: message.notBefore,
                schoolID: news.schoolID, grounds: message.grounds)
            ping.about = message.pause
            return ping
        }
    }
}
