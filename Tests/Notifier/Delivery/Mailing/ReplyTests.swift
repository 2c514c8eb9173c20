import Directory
import Events
import Foundation
import Kernel
import Mail
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Replies to the e-mail about a message", .database(NotifierService.migrations)) struct ReplyTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let message: UUID = .v7()
    private var link: String { "https://school.test/notifier/messages/\(message.text)" }

    /// Claims what waits, and notes it as sent.
    private func sent() async throws -> [QueuedLetter] {
        try await school.database.transaction { tx in
            let now: Date = Date()
            let letters: [QueuedLetter] = try LetterQueue.claim(at: now, by: UUID(), in: tx)
            _ = try LetterQueue.settle(letters.map { TriedLetter(letter: $0, outcome: .sent) }, at: now, in: tx)
            return letters
        }
    }

    private func copy(_ kind: LetterKind = .message, text: String = "Секрет") async throws -> QueuedLetter {
        try await school.open()
        let copies: SendCopies = SendCopies(pages: try await school.parts.pages, publicAddress: "https://school.test")
        let said = SendCopies.Said(
            id: message, kind: kind, title: "Тема", text: text, from: "Анна Ветрова", school: school.school, isPressing: true)
        _ = try await school.database.transaction { try copies.write(said, to: [school.mother], at: Date() - 1, in: $0) }
        return try #require(try await sent().first)
    }

    private func fields(of letter: QueuedLetter, _ settings: [String: String]) async throws -> [String: String] {
        let all: [String: String] = settings.merging(["mail.url": "smtp://127.0.0.1:1"]) { $1 }
        let delivery = try #require(LetterDelivery(try await NotifierService.parts(database: school.database, settings: all)))
        return Dictionary(delivery.letter(letter, at: Date()).fields.map { ($0.name, $0.value) }) { $1 }
    }

    /// Puts a reply into the mailbox, and returns what is sent because of it.
    private func reply(_ head: String, from: String = "Ольга <Olga@Example.org>") async throws -> [QueuedLetter] {
        let replies: AnswerReplies = AnswerReplies(pages: try await school.parts.pages, publicAddress: "https://school.test")
        let bytes: Data = Data("From: \(from)\n\(head)\nMessage-ID: <r1@example.org>\n\nПриду завтра.\n> Секрет\n".utf8)
        _ = try await school.database.transaction { try CollectReturned.take(bytes, answering: replies, at: Date() - 1, in: $0) }
        return try await sent()
    }

    private func address(of letter: QueuedLetter) -> String { "<returned+\(ReturnAddress.mark(letter.returnToken))@school.test>" }

    @Test("a copy and a note say that a reply reaches nobody, and direct it only to a mailbox that is read", arguments: ["Секрет", ""])
    func warning(text: String) async throws {
        let letter: QueuedLetter = try await copy(text: text)
        for form in [letter.text, letter.html] { #expect(form.contains("ответ никто не прочитает") && form.contains(link)) }
        let returns: [String: String] = ["mail.returns": "returned@school.test"]
        let box: [String: String] = ["mail.returnsBox": "pop3://127.0.0.1:1"]
        try await expectEqual(fields(of: letter, returns.merging(box) { $1 })["Reply-To"], address(of: letter))
        for settings in [returns, box, [:]] { try await expectEqual(fields(of: letter, settings)["Reply-To"], nil) }
    }

    @Test("a reply is answered once, with the link and no quotation, and is not stored", arguments: [true, false])
    func answered(hasToken: Bool) async throws {
        let letter: QueuedLetter = try await copy()
        let head: String = hasToken ? "To: \(address(of: letter))" : "To: zvonok@school.test\nIn-Reply-To: <\(letter.name)@school.test>"
        let answer: QueuedLetter = try #require(try await reply(head + "\nAuto-Submitted: no\nReply-To: other@example.org").first)
        expectEqual(answer.email, "olga@example.org")
        for form in [answer.text, answer.html] {
            #expect(form.contains(link) && !["Секрет", "Приду", "Тема", "Ветрова"].contains { form.contains($0) })
        }
        let header = try await fields(of: answer, ["mail.returns": "returned@school.test", "mail.returnsBox": "pop3://127.0.0.1:1"])
        expectEqual(["Auto-Submitted", "In-Reply-To", "Reply-To"].map { header[$0] }, ["auto-replied", "<r1@example.org>", nil])
        try await expectEqual(reply(head), [])
        try await expectEqual(school.database.read { try UnclearReturn.count(in: $0) }, 0)
        try await expectEqual(reply("To: \(address(of: answer))"), [])
    }

    @Test("neither a program nor another address is answered, and they do not use up the answer") func unanswered() async throws {
        let to: String = "To: \(address(of: try await copy()))"
        let signs: [String] = [
            "Auto-Submitted: auto-replied", "Auto-Submitted: auto-generated (filter)", "Precedence: Bulk", "List-Id: <class.example.org>",
            "Return-Path: <>", "X-Autoreply: yes", "Subject: Automatic reply: Re",
            "Subject: =?UTF-8?B?\(Data("Автоответ: в отпуске".utf8).base64EncodedString())?=",
            "Content-Type: multipart/report; report-type=disposition-notification",
        ]
        for sign in signs { try await expectEqual(reply("\(to)\n\(sign)"), [], "\(sign)") }
        for from in ["other@example.org", "\"olga@example.org\" <other@example.org>", "MAILER-DAEMON@example.org", ""] {
            try await expectEqual(reply(to, from: from), [], "\(from)")
        }
        try await expectEqual(reply(to).count, 1)
    }

    @Test("a reply to an announcement is not answered") func announcement() async throws {
        let letter: QueuedLetter = try await copy(.announcement)
        expect(letter.replyPath == nil && !letter.text.contains("никто не прочитает"))
        try await expectEqual(reply("To: \(address(of: letter))"), [])
    }

    @Test("ended rights and a replaced address get no answer", arguments: [true, false]) func ended(areRights: Bool) async throws {
        let letter: QueuedLetter = try await copy()
        let contact = ContactChanged(personID: school.mother, version: 2, email: "new@example.org", emailConfirmed: true, language: "ru")
        try await school.database.transaction { tx in
            guard areRights else { return try NotifierHearings.remember(contacts: [Received(contact)], in: tx) }
            try Directory.apply([Told(RightsChanged(personID: school.mother, version: 2, roles: [], children: []))], in: tx)
        }
        try await expectEqual(reply("To: \(address(of: letter))"), [])
    }
}
