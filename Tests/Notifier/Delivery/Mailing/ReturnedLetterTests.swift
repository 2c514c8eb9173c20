import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Mail
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("Letters that do not arrive", .database(NotifierService.migrations)) struct ReturnedLetterTests {
    let school = SchoolOfTests()

    private func letter(_ kind: LetterKind = .digest, to email: String, of person: UUID = .v7()) -> QueuedLetter {
        let id = UUID.v7()
        return QueuedLetter(
            id: id, personID: person, kind: kind, email: email, subject: "Тема", text: "Текст", html: "<p>Текст</p>",
            name: "\(kind.rawValue).\(id.text)")
    }

    private func queue(_ letters: [QueuedLetter], at now: Date = Date()) async throws {
        try await school.database.transaction { try LetterQueue.add(letters, at: now, in: $0) }
    }

    private func states() async throws -> [String: Int] {
        Dictionary(
            try await school.database.rows("select state, count(*) from letter group by state", as: String.self, Int.self),
            uniquingKeysWith: { $1 })
    }

    /// As Postfix writes it.
    private func report(to address: String, action: String = "failed", status: String = "5.1.1", said: String = "550 5.1.1 User unknown")
        -> String
    {
        """
        Return-Path: <>
        From: MAILER-DAEMON@relay.test (Mail Delivery System)
        To: \(address)
        Subject: Undelivered Mail Returned to Sender
        Auto-Submitted: auto-replied
        MIME-Version: 1.0
        Content-Type: multipart/report; report-type=delivery-status; boundary="B"

        --B
        Content-Type: text/plain; charset=us-ascii

        I'm sorry to have to inform you that your message could not be delivered.

        --B
        Content-Type: message/delivery-status

        Reporting-MTA: dns; relay.test
        Arrival-Date: Fri, 20 Nov 2026 19:00:00 +0300 (MSK)

        Final-Recipient: rfc822; olga@example.org
        Action: \(action)
        Status: \(status)
        Diagnostic-Code: smtp; \(said)
            in virtual mailbox table

        --B
        Content-Type: text/rfc822-headers

        Subject: =?UTF-8?B?0JTQtdC90Yw=?=
        Status: 4.0.0

        --B--
        """
    }

    @Test("whatever a server writes as its reason can be stored") func reasons() throws {
        let address = "returns+0123456789abcdef0123456789abcdef@school.test"
        let zero = try #require(DeliveryReport(ReceivedLetter(Data(report(to: address, said: "550 User\0 unknown").utf8))))
        #expect(zero.reason.hasPrefix("550 User unknown"))
        let heavy = try #require(
            DeliveryReport(ReceivedLetter(Data(report(to: address, said: "a" + String(repeating: "\u{301}", count: 9000)).utf8))))
        expectEqual(heavy.reason, "failed")
    }

    @Test("a letter that comes back is known by its own mark, and nothing more goes where there is no mailbox") func comesBack()
        async throws
    {
        try await school.open()
        try await school.tell(school.mark("5"))
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("returned-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let server = try await MailServer("plain")
        var delivery = school.delivery(server)
        delivery.returns = ReturnAddress("Возврат <returned@school.test>")
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let worker = DigestWorker(digests: digests, delivery: delivery)
        let evening = school.evening
        try await expectEqual(worker.sendDue { evening }, 1)
        let way = try await server.taken(1)[0].from
        #expect(way.wholeMatch(of: /returned\+[0-9a-f]{32}@school\.test/) != nil, "\(way)")

        // A thank-you, a letter of nobody's, a server that still tries, and the answer; the last one twice.
        let letters = [
            "From: olga@example.org\nTo: returned@school.test\nSubject: Re\n\nСпасибо!\n.\n",
            report(to: "returned+\(String(repeating: "a", count: 32))@school.test"), report(to: way, action: "delayed", status: "4.4.1"),
            report(to: way), report(to: way),
        ]
        for (number, text) in letters.enumerated() {
            try text.write(to: folder.appendingPathComponent("\(number)"), atomically: true, encoding: .utf8)
        }
        let script = Repository.file("Tests/Support/pop3_server.py").path
        let mailbox = try await ServingProgram(try TestServers.python, [script, folder.path])
        let collector = MailCollector(
            url: "pop3://127.0.0.1:\(mailbox.port)", user: "returned@school.test", password: "right horse", requiresTLS: false)
        let returned = CollectReturned(context: JobContext(school.database, Outbox(service: "test")), mailbox: collector)
        defer { withExtendedLifetime((mailbox, server)) {} }
        try await expectEqual(returned.collect(), 1)
        try await eventually { try FileManager.default.contentsOfDirectory(atPath: folder.path).isEmpty }
        try await expectEqual(returned.collect(), 0)
        try await expectEqual(states(), ["returned": 1])
        // The thank-you and the letter of nobody's.
        try await expectEqual(school.database.read { try UnclearReturn.count(in: $0) }, 2)

        // The next day there is news, and no letter; the page says why, and that is mended there.
        try await school.tell(school.mark("4"))
        let tomorrow = evening.addingTimeInterval(86_400)
        try await expectEqual(worker.sendDue { tomorrow }, 0)
        let mother = school.mother
        let reached = try await school.database.read { try AlertChannel.email.reached([mother], in: $0) }
        #expect(reached.isEmpty)
        let school = school
        try await school.withClient { client in
            for path in ["/notifier/home", "/notifier/letters", "/notifier/subscription"] {
                let page = try await school.get(client, path, school.mother).1
                #expect(page.contains("Письма на olga@example.org возвращались"), "\(path)")
            }
        }
        try await school.database.transaction { try ReturnedAddresses.forget(mother, in: $0) }
        // The first letter told all up to a moment that has not come yet.
        try await school.database.execute("update digest set until = until - interval '1 minute'")
        try await expectEqual(worker.sendDue { tomorrow }, 1)
    }

    @Test(
        "what a server says decides: no mailbox at once, a full one after three days, and a letter that was not liked never",
        arguments: [("5.1.1", 1), ("5.2.1", 1), ("5.2.2", 3), ("4.4.7", 3), ("5.7.1", nil), ("5.1.8", nil)] as [(String, Int?)])
    func verdicts(status: String, days: Int?) async throws {
        let person = UUID.v7()
        let address = "Olga@Example.org"
        let start = Date()
        var stoppedAfter: Int?
        for day in 1...5 where stoppedAfter == nil {
            // Three letters a day tell no more than one.
            for hour in 0...2 {
                let now = start.addingTimeInterval(Double(day) * 86_400 + Double(hour))
                let one = ReturnedAddresses.Returned(personID: person, address: address, diagnosis: MailDiagnosis(status), reason: status)
                try await school.database.transaction { try ReturnedAddresses.note([one], at: now, in: $0) }
            }
            let stopped = try await school.database.rows("select stopped_at is not null from returned_address", as: Bool.self)
            if stopped == [true] { stoppedAfter = day }
        }
        expectEqual(stoppedAfter, days)
    }

    @Test("a moody relay refuses, greylists, stalls and drops: nothing is lost, and nothing arrives as two letters") func moody()
        async throws
    {
        let letters = (0..<20).map { letter(to: "p\($0)@example.org") }
        var now = Date()
        try await queue(letters, at: now)
        let server = try await MailServer("moody")
        let relay = MailRelay(url: "smtp://127.0.0.1:\(server.port)", requiresTLS: false, connections: 4, patience: .seconds(2))
        let delivery = LetterDelivery(
            database: school.database, outbox: Outbox(service: "notifier"), mailer: Mailer(relay, logger: Logger(label: "mail")),
            from: MailAddress("zvonok@school.test"), publicAddress: "https://school.test", logger: Logger(label: "test"))
        for _ in 1...12 {
            guard try await states()["waiting", default: 0] > 0 else { break }
            let moment = now
            _ = try await delivery.sendWaiting { moment }
            now += 3600
        }
        try await expectEqual(states(), ["sent": 14, "refused": 6])
        let taken = try server.taken
        // Mail programs show one letter for one Message-ID, however often it comes.
        expect(Set(taken.map(\.id)).count == 14 && Set(taken.flatMap(\.to)).count == 14)
        expectEqual(taken.count, 14 + 4)
    }

    @Test("a domain gets so many letters a minute, whoever sends them; who waits for a way in waits for none of them") func pace()
        async throws
    {
        let start = Date()
        let letters = (0..<25).map { letter(to: "p\($0)@Example.org") } + (0..<5).map { letter(to: "p\($0)@other.test") }
        try await queue(letters, at: start)
        let pace = LetterPace(perMinute: 10)
        let workers = [UUID(), UUID()]
        let database = school.database
        func go(_ worker: UUID, at now: Date) async throws -> [QueuedLetter] {
            try await database.transaction { tx in
                let claimed = try LetterQueue.claim(at: now, by: worker, limit: 40, in: tx)
                let ready = try pace.ready(claimed, at: now, by: worker, in: tx)
                _ = try LetterQueue.settle(ready.map { TriedLetter(letter: $0, outcome: .sent) }, at: now, in: tx)
                return ready
            }
        }
        let first = try await go(workers[0], at: start)
        expect(first.count == 15 && first.count { $0.email.hasSuffix("@other.test") } == 5)
        try await expect(go(workers[1], at: start).isEmpty)
        try await queue([letter(.access, to: "late@example.org")], at: start)
        try await expectEqual(go(workers[1], at: start).map(\.kind), [.access])
        var sent = Set(first.map(\.id))
        for minute in 1...4 {
            var ofMinute = 0
            for second in stride(from: 0, to: 60, by: 20) {
                let some = try await go(workers[second / 20 % 2], at: start.addingTimeInterval(Double(minute * 60 + second)))
                #expect(sent.isDisjoint(with: some.map(\.id)))
                sent.formUnion(some.map(\.id))
                ofMinute += some.count
            }
            #expect(ofMinute <= 20)
        }
        expectEqual(sent.count, 30)
        try await expectEqual(states(), ["sent": 31])
    }
}
