import Foundation
import Kernel
import Logging
import Support
import Testing

@testable import Mail

@Suite("What a mail server's answer means") struct MailDiagnosisTests {
    private static let answers: [(String, MailDiagnosis)] = [
        ("554 5.7.1 Message rejected under suspicion of SPAM; https://ya.example/1 1795000000-abc", .spam),
        ("550 spam message rejected. Please visit http://help.example/errors or report details to abuse@corp.example", .spam),
        ("554 5.7.1 Service unavailable; Client host [192.0.2.7] blocked using zen.spamhaus.org", .spam),
        ("550-5.4.5 Daily user sending limit exceeded. For more information on 5.4.5 sending limits go to", .limit),
        ("550 5.4.5 no more", .limit), ("451 Ratelimit exceeded for mailbox", .limit), ("550 5.1.1 too many recipients this hour", .limit),
        ("550 5.7.1 No such user!", .noMailbox), ("550 5.1.1 <spam@spam.example>: gone", .noMailbox),
        ("550 Message was not accepted -- invalid mailbox. Local mailbox a@b.example is unavailable: user not found", .noMailbox),
        ("host antispam.example [5.7.26.1]: 550 User unknown", .noMailbox), ("550 Нет такого ящика", .noMailbox),
        ("450 4.1.1 Recipient address rejected: User unknown", .troubledMailbox),
        ("552 5.2.2 Mailbox size limit exceeded", .troubledMailbox),
        ("550 5.2.1 The user is receiving mail at a rate that prevents more", .troubledMailbox),
        ("550 mailbox unavailable", .troubledMailbox),
        ("550 Please fix reverse DNS for 192.0.2.7", .sender), ("553 5.7.1 Sender address rejected: user not found", .sender),
        ("550 Sender verify failed: Unrouteable address", .sender), ("550 5.1.8 no such user", .sender),
        ("552 5.3.4 Message size exceeds fixed limit", .content), ("550 5.0.0 Denied", .unknown), ("", .unknown),
    ]

    @Test("words go before the status, and what is said of the sender before what is said of the recipient") func words() {
        for (answer, diagnosis) in Self.answers { expectEqual(MailDiagnosis(answer), diagnosis, "\(answer)") }
    }

    @Test("a bounce's own status counts where the answer tells nothing") func reported() {
        expectEqual(MailDiagnosis("550 go away", reported: DeliveryStatus(in: "5.1.1")), .noMailbox)
        expectEqual(MailDiagnosis("550 go away", reported: DeliveryStatus(in: "5.0.0")), .unknown)
        expectEqual(MailDiagnosis("550 5.7.25 go away", reported: DeliveryStatus(in: "5.1.1")), .sender)
    }

    @Test("spam and limits block the sender at every step", arguments: [MailRefusal.Step.door, .sender, .recipient, .content])
    func blocks(step: MailRefusal.Step) {
        for (answer, diagnosis) in Self.answers where diagnosis == .spam || diagnosis == .limit {
            expectEqual(MailRefusal(step: step, code: 550, text: answer).failure, .blocked(code: 550, text: answer))
        }
    }

    @Test("every address that is accepted travels in ASCII, and one that cannot is not accepted") func accepted() {
        for (typed, sent) in [
            ("Ivan@ПРИМЕР.РФ", "Ivan@xn--e1afmkfd.xn--p1ai"), ("a@ёлка.рф", "a@xn--80atc1g.xn--p1ai"), ("a@Example.org", "a@example.org"),
            ("a@е\u{308}лка.рф", "a@xn--80atc1g.xn--p1ai"), ("a@xn--e1afmkfd.xn--p1ai", "a@xn--e1afmkfd.xn--p1ai"),
        ] {
            expectEqual(EmailAddress(typed).map { MailAddress($0.text).address }, sent)
        }
        // The first has 62 letters, and more than 63 in punycode.
        for typed in ["a@\(String(repeating: "яю", count: 31)).рф", "иван@пример.рф", "a@при мер.рф", "a@пример..рф", "a@при%41мер.рф"] {
            expectNil(EmailAddress(typed), "\(typed)")
        }
    }

    @Test("an address without a form in ASCII is refused, and the server is not asked") func unconvertible() async throws {
        let server = try await MailServer("plain")
        let mailer = Mailer(MailRelay(url: "smtp://127.0.0.1:\(server.port)", requiresTLS: false), logger: Logger(label: "mail"))
        func letter(to address: String) -> Letter {
            Letter(
                from: MailAddress("a@example.org"), to: MailAddress(address), subject: "x", text: "", html: "", messageID: "1@x", date: .now
            )
        }
        await #expect { try await mailer.send(letter(to: "a@пример..рф")) } throws: { MailDiagnosis("\($0)") == .noMailbox }
        try await expectEqual(mailer.send(letter(to: "a@пример.рф")), "250 taken")
        try await expectEqual(server.taken(1).map(\.to), [["a@xn--e1afmkfd.xn--p1ai"]])
    }
}
