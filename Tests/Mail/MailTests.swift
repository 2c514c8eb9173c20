import Foundation
import Logging
import Support
import Testing

@testable import Mail

/// A letter with everything that can go wrong in one.
private func letter(_ number: Int = 1) -> Letter {
    Letter(
        from: MailAddress("school@example.org", name: "Звонок, школа «Набережная»"),
        to: MailAddress("olga@example.org", name: "Ольга Сергеевна"),
        subject: "Маша и Егор: пятница, 20 ноября — оценки, обед и всё, что случилось за день",
        text: "Маша вошла в 8:09.\n.\nТочка на строке.", html: "<p>Маша вошла в <b>8:09</b>.</p>",
        messageID: "digest.\(number)@example.org", date: Date(timeIntervalSince1970: 1_795_000_000),
        fields: [("List-Unsubscribe", "<https://zvonok.example.org/u/1>")])
}

private func mailer(_ server: MailServer, tls: Bool = false, password: String? = nil, authority: String? = nil, name: String = "127.0.0.1")
    -> Mailer
{
    Mailer(
        MailRelay(
            url: "smtp://\(name):\(server.port)", user: password == nil ? nil : "zvonok", password: password,
            requiresTLS: tls, authorityFile: authority, connections: 1),
        logger: Logger(label: "mail"))
}

@Suite struct MailTests {
    @Test("a letter arrives in both forms, in Cyrillic, under its own Message-ID") func arrives() async throws {
        let server = try await MailServer("plain")
        try await mailer(server).send(letter())
        let taken = try await server.taken(1)[0]
        #expect(taken.subject == letter().subject)
        // Python's reader puts a space between two encoded words of a name, against RFC 2047.
        #expect(taken.sender.replacing(" ", with: "").contains("Звонок,школа«Набережная»"))
        #expect(taken.type == "multipart/alternative")
        #expect(taken.parts["text/plain"]?.contains("Точка на строке.") == true)
        #expect(taken.parts["text/html"] == "<p>Маша вошла в <b>8:09</b>.</p>" || taken.parts["text/html"]?.hasPrefix("<p>Маша") == true)
        #expect(taken.id == "<digest.1@example.org>")
        #expect(taken.unsubscribe == "<https://zvonok.example.org/u/1>")
    }

    @Test("many letters go over one connection") func reuses() async throws {
        let server = try await MailServer("plain")
        let mailer = mailer(server)
        for number in 1...20 { try await mailer.send(letter(number)) }
        expectEqual(Set(try await server.taken(20).map(\.peer)).count, 1)
    }

    @Test("a refusal for good, a refusal for now and a lost answer are told apart") func failures() async throws {
        let refusing = try await MailServer("refuse")
        await #expect(throws: MailFailure.refused(code: 550, text: "550 5.1.1 no such user here")) {
            try await mailer(refusing).send(letter())
        }
        let putting = try await MailServer("later")
        await #expect(throws: MailFailure.later(code: 451, text: "451 4.7.1 come back later")) {
            try await mailer(putting).send(letter())
        }
        let vanishing = try await MailServer("vanish")
        await #expect { try await mailer(vanishing).send(letter()) } throws: { error in
            if case MailFailure.unknown = error { true } else { false }
        }
        // A server that nobody holds is stopped.
        for server in [refusing, putting, vanishing] { server.stop() }
        let gone = try await MailServer("plain")
        gone.stop()
        await #expect { try await mailer(gone).send(letter()) } throws: { error in
            if case MailFailure.unreachable = error { true } else { false }
        }
    }

    @Test("a 5xx that speaks of us drops no letter; one about recipient or content does", arguments: [
        ("door", 554, true), ("password", 530, true), ("sender", 553, true), ("refuse", 550, false),
    ])
    func aboutUs(mode: String, code: Int, isAboutUs: Bool) async throws {
        let server = try await MailServer(mode)
        await #expect { try await mailer(server).send(letter()) } throws: { error in
            switch error as? MailFailure {
            case .unwelcome(let found, let text): isAboutUs && found == code && text.hasPrefix("\(code) 5.7.")
            case .refused(let found, _): !isAboutUs && found == code
            default: false
            }
        }
    }

    @Test("we say hello by a full name", arguments: [nil, "cabinet.school.example"]) func hello(name: String?) async throws {
        let server = try await MailServer("full-name")
        let relay = MailRelay(url: "smtp://127.0.0.1:\(server.port)/", requiresTLS: false, connections: 1, ownName: name ?? "bare")
        let mailer = Mailer(relay, logger: Logger(label: "mail"))
        guard let name else {
            await #expect { try await mailer.send(letter()) } throws: { ($0 as? MailFailure)?.isAboutUs == true }
            return
        }
        try await mailer.send(letter())
        try await expectEqual(server.taken(1)[0].hello, name)
    }

    @Test("a server may take ten minutes for a letter; one that never answers may have taken it") func patience() async throws {
        #expect(MailRelay(url: "smtp://relay").patience >= .seconds(600))
        let server = try await MailServer("silent")
        let relay = MailRelay(url: "smtp://127.0.0.1:\(server.port)", requiresTLS: false, connections: 1, patience: .seconds(1))
        await #expect { try await Mailer(relay, logger: Logger(label: "mail")).send(letter()) } throws: { error in
            if case MailFailure.unknown = error { true } else { false }
        }
    }

    @Test("what a refusal is about: words of servers that are in use", arguments: [
        (MailRefusal.Step.recipient, "550 5.1.1 <x@y.ru>: Recipient address rejected: User unknown in local recipient table", true),
        (.recipient, "550 5.7.1 No such user!", true), (.recipient, "550 mailbox unavailable", true),
        (.recipient, "550 5.5.0 Requested action not taken: mailbox unavailable", true), (.recipient, "552 5.2.2 Mailbox full", true),
        (.recipient, "550 5.4.1 Recipient address rejected: Access denied", true), (.recipient, "556 5.1.10 no mail is taken there", true),
        (.recipient, "554 5.7.1 <sender@y.ru>: Relay access denied", false), (.recipient, "550 relay not permitted", false),
        (.recipient, "550 authentication required", false), (.recipient, "553 5.1.8 <a@b>: Sender address rejected: Domain not found", false),
        (.recipient, "554 5.7.1 Service unavailable; Client host [192.0.2.7] blocked", false), (.recipient, "503 5.5.1 send MAIL first", false),
        (.recipient, "553 sorry, that domain isn't in my list of allowed hosts (#5.7.1)", false),
        (.sender, "552 5.3.4 Message size exceeds fixed limit", true), (.sender, "550 5.1.1 no such user", false),
        (.content, "550 5.7.26 This mail is unauthenticated", false), (.content, "552 5.7.0 This message was blocked", true),
        (.content, "554 Message rejected: Email address is not verified", false), (.door, "554 go away", false),
    ])
    func words(step: MailRefusal.Step, text: String, isAboutLetter: Bool) {
        #expect(MailRefusal(step: step, code: Int(text.prefix(3)) ?? 0, text: text).isAboutLetter == isAboutLetter)
    }

    @Test("TLS and authentication: the right name and password pass, a wrong name or password does not") func security() async throws {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString).path
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try await ChildProcess.run(
            "/usr/bin/openssl",
            [
                "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2", "-subj", "/CN=localhost",
                "-addext", "subjectAltName=DNS:localhost", "-keyout", "\(folder)/key.pem", "-out", "\(folder)/cert.pem",
            ])
        let certificate = (file: "\(folder)/cert.pem", key: "\(folder)/key.pem")
        let server = try await MailServer("tls", certificate: certificate)
        try await mailer(server, tls: true, password: "right horse", authority: certificate.file, name: "localhost").send(letter())
        try await expect(server.taken(1)[0].tls)
        for wrong in [
            mailer(server, tls: true, password: "wrong", authority: certificate.file, name: "localhost"),
            mailer(server, tls: true, password: "right horse", authority: certificate.file, name: "127.0.0.1"),
            mailer(server, tls: true, password: "right horse", authority: nil, name: "localhost"),
        ] {
            await #expect(throws: (any Error).self) { try await wrong.send(letter()) }
        }
        try await expectEqual(server.taken(1).count, 1)
    }

    @Test("no header can be smuggled in by a value") func noInjection() {
        let evil = Letter(
            from: MailAddress("a@example.org"), to: MailAddress("b@example.org", name: "x\r\nBcc: all@example.org"),
            subject: "hi\r\nBcc: all@example.org", text: "", html: "", messageID: "1@x", date: .now)
        #expect(evil.headerLines.allSatisfy { !$0.contains("\n") })
    }

    @Test("a sender is written with a name or without", arguments: [
        ("Звонок <zvonok@example.org>", "Звонок", "zvonok@example.org"), ("zvonok@example.org", "?", "zvonok@example.org"),
        ("\"Школа 7\" <a@b.example>", "Школа 7", "a@b.example"), (" <a@b.example> ", "?", "a@b.example"),
    ])
    func written(text: String, name: String, address: String) {
        let read = MailAddress(written: text, name: "?")
        #expect(read.name == name && read.address == address && read.domain == address.split(separator: "@")[1])
    }

    @Test("long Cyrillic subjects are cut into words of at most 75 characters") func encodedWords() {
        for line in HeaderText.unstructured(String(repeating: "Пятница ", count: 40)).components(separatedBy: "\r\n ") {
            #expect(line.count <= 75)
        }
    }
}
