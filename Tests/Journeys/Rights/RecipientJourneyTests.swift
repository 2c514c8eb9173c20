import Foundation
import HTTPTypes
import Kernel
import Logging
import Mail
import Postgres
import Support
import Testing

@testable import Notifier

@Suite("Rights end for those who receive too", .serialized) struct RecipientJourneyTests {
    private enum Act: CaseIterable {
        case writeToFather, writeToMother, writeToTeacher, askForMoney, payOut, sendMail
    }

    @Test("ID-30: after a parent's or a teacher's rights end, no message, queued e-mail or money reaches them", arguments: Seeds.of(0..<8))
    func nothingArrives(seed: Int) async throws {
        let server = try await MailServer("plain")
        defer { server.stop() }
        try await RightsSchool.with { school in
            var dice = SeededGenerator(seed: seed)
            let notifier = school.portal.six.member("notifier")
            let delivery = LetterDelivery(
                database: notifier.database, outbox: notifier.outbox,
                mailer: Mailer(
                    MailRelay(url: "smtp://127.0.0.1:\(server.port)", requiresTLS: false, connections: 1), logger: Logger(label: "mail")),
                from: MailAddress("zvonok@school.test"), publicAddress: "https://school.test", logger: Logger(label: "test"))
            for name in ["FATHER", "MOTHER", "TEACHER"] {
                try await notifier.database.execute(
                    """
                    insert into contact (person_id, email, email_confirmed, language, version)
                    values (\(school.id(name)), \("\(name.lowercased())@example.org"), true, 'ru', 99)
                    on conflict (person_id) do update set email = excluded.email, email_confirmed = true
                    """)
                try await school.send(as: name, "/notifier/subscription/copies", ["copies": "on"])
            }
            let fathers = try await school.thread(with: "FATHER")
            let mothers = try await school.thread(with: "MOTHER")
            try await school.topUp(3000)

            /// How many messages and e-mails a person has got, and for the father how many payouts.
            func received(by name: String) async throws -> [Int] {
                let copies: SQL = "select count(*) from message_copy where person_id = \(school.id(name)) and not is_sent"
                let payouts: SQL = "select count(*) from cash_out where asked_by = \(school.id(name)) and state = 'paid'"
                return try await school.rows(at: "notifier", copies, as: Int.self) + school.rows(at: "ledger", payouts, as: Int.self)
                    + [server.taken.count { $0.to == ["\(name.lowercased())@example.org"] }]
            }
            func perform(_ act: Act) async throws {
                switch act {
                case .writeToFather: _ = try await school.browser("TEACHER").post("\(fathers)/replies", ["text": "Отцу"])
                case .writeToMother: _ = try await school.browser("TEACHER").post("\(mothers)/replies", ["text": "Матери"])
                case .writeToTeacher: _ = try await school.browser("MOTHER").post("\(mothers)/replies", ["text": "Учителю"])
                case .askForMoney:
                    _ = try await school.browser("FATHER").post("/ledger/children/\(school.boy)/cash-outs", school.payoutForm(10))
                case .payOut:
                    for request in try await school.rows(at: "ledger", "select id from cash_out", as: UUID.self) {
                        _ = try await school.browser("HEAD").post(
                            "/ledger/schools/\(school.school)/cash-outs/\(request.text)/payment", ["paper": "7"])
                    }
                // Quiet hours and a teacher's hours for messages are over by then.
                case .sendMail: _ = try await delivery.sendWaiting { Date() + 4 * 86_400 }
                }
            }

            var atEnding: [String: [Int]] = [:]
            for name in ["FATHER", "TEACHER"].shuffled(using: &dice) {
                let pending: [Act] = name == "FATHER" ? [.writeToFather, .askForMoney] : [.writeToTeacher]
                let random: [Act] = (0..<Int.random(in: 0...8, using: &dice)).compactMap { _ in Act.allCases.randomElement(using: &dice) }
                for act in random + pending { try await perform(act) }
                try await name == "FATHER" ? school.endFathersRights() : school.dismissTeacher()
                atEnding[name] = try await received(by: name)
                for act in Act.allCases.shuffled(using: &dice) + [.sendMail] { try await perform(act) }
            }
            for (name, counts) in atEnding { try await expectEqual(received(by: name), counts, "seed \(seed): \(name)") }
            try await expect(received(by: "MOTHER")[2] > 0, "seed \(seed): the mother's mail still comes")
            try await expect(school.rows(at: "notifier", "select count(*) from letter where state = 'withdrawn'", as: Int.self) != [0])

            try await school.send(as: "HEAD", "\(school.fathersPage)/rights/restoration")
            try await perform(.payOut)
            try await expectEqual(school.money(), [3000 - 10 * (atEnding["FATHER"]?[1] ?? 0), 0], "seed \(seed)")
        }
    }

    @Test("MS-04: a thread names the child whom a father has lost, and offers the class teacher when a teacher has left") func threads()
        async throws
    {
        try await RightsSchool.with(hasSisterHere: true) { school in
            let fathers = try await school.thread(with: "FATHER")
            let mothers = try await school.thread(with: "MOTHER")
            try await school.endFathersRights()
            try await expect(school.page(as: "TEACHER", fathers).contains("Не пишите здесь об этом ребёнке: Агеев Иван"))
            try await expect(!school.page(as: "TEACHER", mothers).contains("Не пишите здесь"))
            let stale = try await school.browser("TEACHER").post("\(fathers)/replies", ["text": "Об Иване", "unwarned": "yes"])
            expect(stale.status == .unprocessableContent && stale.body.contains("Об Иване") && !stale.body.contains("unwarned"))
            try await expect(school.page(as: "TEACHER", mothers).contains(#"name="unwarned" value="yes""#))
            try await school.send(as: "TEACHER", "\(fathers)/replies", ["text": "О Еве"])

            try await school.dismissTeacher()
            let closed = try await school.page(as: "MOTHER", mothers)
            expect(closed.contains("Здравствуйте") && closed.contains("Написать классному руководителю") && !closed.contains("/replies"))
        }
    }

    @Test("MS-04: the former school is warned too, and does not learn the child's new class") func afterTransfer() async throws {
        try await RightsSchool.with(hasSisterHere: true) { school in
            let fathers = try await school.thread(with: "FATHER")
            try await school.transferBoy()
            try await school.send(as: "FAR", "\(school.fathersPage)/rights", school.courtPaper(from: school.today))
            try await expect(school.page(as: "TEACHER", fathers).contains("Не пишите здесь об этом ребёнке: Агеев Иван. "))
        }
    }

    @Test("MS-12: the appeal of a father who has lost his rights gets no answer, and the school can close it") func appeal() async throws {
        try await RightsSchool.with { school in
            let form = ["addressee": "school", "school": school.school, "subject": "Вопрос", "text": "Где он живёт?"]
            let appeal = try await school.send(as: "FATHER", "/notifier/appeals", form)
            try await school.endFathersRights()
            try await expectEqual(school.browser("HEAD").post(appeal, ["text": "На Садовой"]).status, .unprocessableContent)
            try await expectEqual(school.browser("FATHER").post(appeal, ["text": "Жду"]).status, .unprocessableContent)
            try await expect(!school.page(as: "FATHER", appeal).contains("Садовой"))
            try await school.send(as: "HEAD", "\(appeal)/state", ["state": "closed"])
        }
    }
}
