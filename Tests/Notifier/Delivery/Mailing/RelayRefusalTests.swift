import CoreMetrics
import Foundation
import Kernel
import Logging
import Mail
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("A relay that refuses", .database(NotifierService.migrations)) struct RelayRefusalTests {
    let school = SchoolOfTests()
    let now = Date()

    private func attempts() async throws -> [Int] {
        try await school.database.rows("select sum(attempts)::bigint from letter", as: Int.self)
    }

    @Test(
        "a block keeps every letter, pauses long and tells the operator; when the relay relents, each arrives once",
        arguments: [
            ("DATA", "554 5.7.1 Message rejected under suspicion of SPAM; https://ya.example/1"),
            ("DATA", "550 spam message rejected. Please visit http://help.example/errors"),
            ("DATA", "550-5.4.5 Daily user sending limit exceeded. For more information\n550 5.4.5 see the help"),
            ("MAIL", "550 5.4.5 Daily user sending quota exceeded"), ("DATA", "554 Transaction failed"), ("RCPT", "550 5.1.1 No such user"),
        ])
    func blocks(step: String, answer: String) async throws {
        try await school.queue(to: addresses(30), at: now)
        let server = try await MailServer(answering: answer, at: step, after: 3)
        var delivery = school.delivery(server)
        delivery.width = 1
        try await expectEqual(delivery.sendWaiting { now }, .init(sent: 3, isShut: true))
        try await school.queue(.access, to: ["new@example.org"], at: now)
        try await expectEqual(delivery.sendWaiting { now }.sent, 0)
        try await expectEqual(school.letterStates(), ["sent": 3, "waiting": 28])
        try await expect(school.stoppedAddresses().isEmpty)
        let complaint = try #require(try await school.complaint(of: "letters"))
        #expect(complaint.contains("28 wait, paused until") && complaint.contains(answer.prefix(20)), "\(complaint)")
        let metrics = NotedMetrics()
        try await withMetricsFactory(metrics) {
            try await MeasureLetters(context: JobContext(school.database, Outbox(service: "test"))).measure(at: now)
        }
        expectEqual(metrics.values("notifier_letter_kinds_paused"), [2])

        // Nobody asks the relay during the pause, and the way into the cabinet is the first to try again.
        server.relent()
        let asked = try await attempts()
        try await expectEqual(delivery.sendWaiting { now + 590 }.sent, 0)
        try await expectEqual(attempts(), asked)
        try await expectEqual(delivery.sendWaiting { now + 3590 }.sent, 1)
        try await expectEqual(delivery.sendWaiting { now + 3610 }.sent, 27)
        let taken = try await server.taken(31)
        expect(taken.count == 31 && Set(taken.map(\.id)).count == 31)
        try await expect(school.complaint(of: "letters") == nil)
    }

    @Test("a block of days pauses longer each time and loses nothing, and the operator can end the pause") func lasts() async throws {
        try await school.queue(to: addresses(60), at: now)
        let server = try await MailServer(answering: "554 5.7.1 suspicion of SPAM", at: "DATA")
        let delivery = school.delivery(server)
        var moment = now
        for hours in [1.0, 2, 4, 8, 16, 24] {
            let start = moment
            try await expect(delivery.sendWaiting { start }.isShut)
            let pause = try #require(try await school.database.read { try LetterPause.all(at: start, in: $0) }.first)
            #expect(abs(pause.until.timeIntervalSince(start) - hours * 3600) < 1)
            if hours < 24 { moment = pause.until + 1 }
        }
        server.relent()
        let end = moment + 60
        _ = try await school.database.transaction { try LetterPause.endAll(at: end, in: $0) }
        try await expectEqual(delivery.sendWaiting { end }.sent, 60)
    }

    @Test("the evening's letters that are built during a pause wait, and are not offered to the relay") func built() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let evening = school.evening
        try await school.queue(to: ["first@example.org"], at: evening)
        let server = try await MailServer(answering: "550 5.4.5 Daily user sending limit exceeded", at: "DATA")
        let delivery = school.delivery(server)
        try await expect(delivery.sendWaiting { evening }.isShut)
        server.relent()
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        try await expectEqual(DigestWorker(digests: digests, delivery: delivery).sendDue { evening }, 0)
        try await expectEqual(delivery.sendWaiting { evening + 3601 }.sent, 2)
    }

    @Test("a refusal ends a letter as far as the relay takes others: dead addresses at the second, no reason at the third, spam never")
    func believed() async throws {
        let answers = Dictionary(
            addresses(6, at: "dead.test").map { ($0, LetterOutcome.refused("550 5.7.1 No such user!")) } + [
                ("odd@example.org", .refused("550 Denied")), ("spam@example.org", .held("554 5.7.1 SPAM")),
            ]
        ) { $1 }
        try await school.queue(to: Array(answers.keys), at: now)
        var ended: [Int] = []
        for day in 0..<4 {
            let moment = now + Double(day) * 90_000
            let worker = UUID()
            let good = try await school.queue(to: ["good@example.org"], at: moment)[0]
            try await school.database.transaction { tx in
                let refused = try LetterQueue.claim(at: moment, by: worker, in: tx).compactMap { letter in
                    answers[letter.email].map { TriedLetter(letter: letter, outcome: $0) }
                }
                let judged = try RelayRefusals.judge(refused + [TriedLetter(letter: good, outcome: .sent)], at: moment, in: tx)
                _ = try LetterQueue.settle(judged, at: moment, in: tx)
                try expect(LetterPause.all(at: moment, in: tx).isEmpty)
            }
            ended.append(try await school.letterStates()["refused"] ?? 0)
        }
        expectEqual(ended, [0, 6, 7, 7])
    }

    @Test("Yandex's «550 5.7.1 No such user!» stops the address") func noSuchUser() async throws {
        try await school.queue(to: ["gone@example.org"], at: now)
        let server = try await MailServer(answering: "550 5.7.1 No such user!", at: "RCPT")
        _ = try await school.delivery(server).sendWaiting { now }
        server.stop()
        try await expectEqual(school.letterStates(), ["refused": 1])
        try await expectEqual(school.stoppedAddresses(), ["gone@example.org"])
        try await expect(school.complaint(of: "letters") == nil)
    }

    @Test("the daily quota holds for two copies at once, keeps a share for signing in, and loses nothing") func quota() async throws {
        try await school.queue(to: addresses(25), at: now)
        let server = try await MailServer("plain")
        let copies = (0..<2).map { _ in
            var delivery = school.delivery(server)
            delivery.quota = DailyQuota(letters: 20, signInShare: 10)
            return delivery
        }
        async let first = copies[0].sendWaiting(portion: 7) { now }
        async let second = copies[1].sendWaiting(portion: 7) { now }
        try await expectEqual(first.sent + second.sent, 18)
        let complaint = try await school.complaint(of: "letters", ["mail.dailyQuota": "20"])
        expectEqual(complaint?.contains("7 wait, mail.dailyQuota has no room: 18 of 20"), true, "\(complaint ?? "")")
        try await school.queue(.access, to: addresses(3), at: now)
        try await expectEqual(copies[0].sendWaiting { now }.sent, 2)
        try await expectEqual(copies[1].sendWaiting { now + 86_000 }.sent, 0)
        try await expectEqual(copies[1].sendWaiting { now + 86_401 }.sent, 8)
        try await expectEqual(server.taken(28).count, 28)
    }

    @Test("a signing key that is no file is named with the cause") func missingKey() async throws {
        let settings = ["mail.url": "smtp://127.0.0.1:1", "mail.from": "zvonok@school.test", "mail.dkimKey": "/no/such.pem"]
        let parts = try await NotifierService.parts(database: school.database, settings: settings)
        expectEqual(MailSettings(parts.configuration)?.fault?.hasSuffix("/no/such.pem: there is no such file"), true)
    }

    @Test("send-test shows the envelope and the relay's answer; Cyrillic domains are punycode in envelope, headers and signature")
    func trial() async throws {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).pem").path
        defer { try? FileManager.default.removeItem(atPath: file) }
        try await ChildProcess.run("/usr/bin/openssl", ["genrsa", "-out", file, "2048"])
        let key = try DomainKey(pem: String(contentsOfFile: file, encoding: .utf8), selector: "zvonok")
        func send(_ server: MailServer) async throws -> (lines: [String], isTaken: Bool) {
            let settings = [
                "mail.url": "smtp://127.0.0.1:\(server.port)", "mail.requireTLS": "false", "mail.from": "Школа <zvonok@почта.example>",
                "mail.returns": "back@почта.example", "mail.dkimKey": file,
            ]
            let address = try #require(EmailAddress("ivan@пример.рф"))
            return try await SendTestCommand.send(to: address, NotifierService.parts(database: school.database, settings: settings))
        }
        let taking = try await MailServer("signed", record: key.record)
        let refusing = try await MailServer("sender")
        defer { withExtendedLifetime((taking, refusing)) {} }
        let sent = try await send(taking)
        expect(sent.isTaken && sent.lines.last == "the mail server took the letter: 250 taken")
        let letter = try await taking.taken(1)[0]
        expect(letter.to == ["ivan@xn--e1afmkfd.xn--p1ai"] && letter.from.hasSuffix("@xn--80a1acny.example"))
        expect(letter.isSigned == true && letter.head.allSatisfy(\.isASCII) && letter.subject == "Проверочное письмо")
        for piece in ["To: <ivan@xn--e1afmkfd.xn--p1ai>", "<zvonok@xn--80a1acny.example>", "d=xn--80a1acny.example;"] {
            #expect(letter.head.contains(piece), "\(piece)")
        }
        let refused = try await send(refusing)
        expect(
            !refused.isTaken && refused.lines.contains { $0.contains("553 5.7.1") } && refused.lines.last?.contains("mail.returns") == true)
    }
}
