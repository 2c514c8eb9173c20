import Foundation
import Logging
import Support
import Testing

@testable import Mail

@Suite("DKIM") struct DomainKeyTests {
    private func key() async throws -> DomainKey {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).pem").path
        defer { try? FileManager.default.removeItem(atPath: file) }
        try await ChildProcess.run("/usr/bin/openssl", ["genrsa", "-out", file, "2048"])
        return try DomainKey(pem: String(contentsOfFile: file, encoding: .utf8), selector: "zvonok")
    }

    private func letter(_ number: Int, subject: String) -> Letter {
        Letter(
            from: MailAddress("school@example.org", name: "Звонок, школа «Набережная»"), to: MailAddress("olga@example.org", name: "Ольга"),
            subject: subject, text: String(repeating: ".\nМаша вошла  в 8:09. \n\n", count: number * 7), html: "<p>Маша</p>\r\n\r\n",
            messageID: "digest.\(number)@example.org", date: Date(timeIntervalSince1970: 1_795_000_000),
            fields: [("List-Unsubscribe", "<https://zvonok.example.org/u/1>"), ("List-Unsubscribe-Post", "List-Unsubscribe=One-Click")])
    }

    @Test("a signature holds for an independent reader, as the letter arrives") func holds() async throws {
        let key = try await key()
        let server = try await MailServer("signed", record: key.record)
        let relay = MailRelay(url: "smtp://127.0.0.1:\(server.port)", requiresTLS: false, connections: 1)
        let mailer = Mailer(relay, signedBy: key, logger: Logger(label: "mail"))
        let subjects = ["Маша: пятница, 20 ноября — оценки, обед и всё, что случилось за день", "Plain  with   spaces ", "x"]
        for (number, subject) in subjects.enumerated() { try await mailer.send(letter(number, subject: subject)) }
        let taken = try await server.taken(3)
        expectEqual(taken.map(\.isSigned), [true, true, true])
        // Another's key signs for nobody.
        let stranger = Mailer(relay, signedBy: try await self.key(), logger: Logger(label: "mail"))
        try await stranger.send(letter(1, subject: "x"))
        try await expectEqual(server.taken(4)[3].isSigned, false)
    }
}
