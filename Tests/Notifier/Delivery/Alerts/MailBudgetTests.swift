import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Instant mail is news to its reader", .database(NotifierService.migrations)) struct MailBudgetTests {
    private let mail = FamilyMail()
    private var day: Day { mail.school.day }

    @Test("a seeded month: one e-mail on a school day, one more for an unexplained absence, and none for the mother's own deeds")
    func month() async throws {
        var dice = SeededGenerator(seed: 114)
        let days = Array((day - 18)...(day + 9))
        try await mail.open(days.filter { $0.weekday <= 5 })
        try await mail.school.database.execute("update child_account set balance_kopecks = 900000")
        var kinds: Set<Int> = []
        var isTopUpUntold = false
        for day in days {
            var alerts: [String] = []
            let kind = day.weekday > 5 ? -1 : dice.below(4)
            kinds.insert(kind)
            if kind == 0 { alerts += try await mail.report(illnessOn: day) }
            if kind == 0 || kind == 1 {
                for number in 1...5 { alerts += try await mail.enter(.absent, in: number, on: day) }
            } else if kind > 1 {
                alerts += try await mail.tell(.entered(place: ""), .attendance, at: mail.at(day, 8, 10))
                let mark = Notice.Mark(subject: "Физика", lessonNumber: 3, value: "\(2 + dice.below(4))")
                alerts += try await mail.tell(.mark(mark), .diary, at: mail.at(day, 11))
                alerts += try await mail.tell(.left(place: ""), .attendance, at: mail.at(day, 14))
            }
            if day.weekday == 6 || dice.chance(25) {
                alerts += try await mail.tell(.topUp(amount: Money(roubles: 500), method: .bankCard), .money, at: mail.at(day, 15))
                isTopUpUntold = true
            }
            if kind > 1, dice.chance(30) {
                for news in [Notice.ServiceNews.subscribed, .charged(amount: Money(roubles: 300))] {
                    alerts += try await mail.tell(.service(news, title: "Хор"), .money, at: mail.at(day, 16), by: mail.school.mother)
                }
            }
            let digests = try await mail.digests(on: day)
            expectEqual(alerts.count, (kind == 1 ? 1 : 0), "\(day.iso): \(alerts)")
            expectEqual(digests.count, (kind < 0 ? 0 : 1), "\(day.iso): \(digests)")
            guard let digest = digests.first else { continue }
            expectEqual(digest.contains("пополнен"), isTopUpUntold, "\(day.iso): \(digest)")
            isTopUpUntold = false
        }
        expectEqual(kinds, [-1, 0, 1, 2, 3])
    }

    @Test("an unexplained absence says so and leads to the note, and a child who was seen and is missing again raises another alert")
    func missingAgain() async throws {
        try await mail.open([day])
        let first = try await mail.enter(.absent, in: 1, on: day)
        let link = "/journal/children/\(mail.school.masha.text)/absence?day=\(day.iso)"
        expectEqual(first.map { $0.contains("причина школе неизвестна") && $0.contains(link) }, [true])
        _ = try await mail.tell(.entered(place: ""), .attendance, at: mail.at(day, 10, 20))
        // The second lesson's teacher enters it after the child has come.
        try await expectEqual(mail.enter(.absent, in: 2, on: day, at: mail.at(day, 10, 50)), [])
        try await expectEqual(mail.enter(.absent, in: 4, on: day).count, 1)
        try await expectEqual(mail.enter(.absent, in: 5, on: day), [])
    }

    @Test("under a note only «н/п» is mailed, once") func notAccepted() async throws {
        try await mail.open([day])
        try await expectEqual(mail.report(illnessOn: day), [])
        try await expectEqual(mail.enter(.excused, .illness, in: 1, on: day), [])
        try await expectEqual(mail.enter(.absent, in: 2, on: day), [])
        let refused = try await mail.enter(.absent, .notValid, in: 2, on: day, version: 2, at: mail.at(day, 10, 10))
        expectEqual(refused.map { $0.contains("не счёл причину уважительной") && !$0.contains("/absence") }, [true])
        try await expectEqual(mail.enter(.absent, .notValid, in: 3, on: day), [])
    }

    @Test("when the lesson that was alerted is withdrawn, the lessons for which it stood are told") func withdrawn() async throws {
        try await mail.open([day])
        try await expectEqual(mail.enter(.absent, in: 1, on: day).count, 1)
        try await expectEqual(mail.enter(.absent, in: 2, on: day), [])
        let letters = try await mail.enter(.present, in: 1, on: day, version: 2, at: mail.at(day, 10)).joined()
        #expect(letters.contains("Школа сняла отметку") && letters.contains("биология"), "\(letters)")
    }

    @Test("a reader who chooses confirmations gets her top-ups and her own payments, and another's payment always comes")
    func chosen() async throws {
        try await mail.open([day])
        let charge = Notice.Facts.service(.charged(amount: Money(roubles: 300)), title: "Хор")
        try await expectEqual(mail.tell(charge, .money, at: mail.at(day, 9), by: .v7()).count, 1)
        try await mail.school.database.transaction { [school = mail.school] in
            try AlertChoices.choose([(school.masha, .confirmations, .email, true)], for: school.mother, in: $0)
        }
        try await expectEqual(mail.tell(charge, .money, at: mail.at(day, 10), by: mail.school.mother).count, 1)
        try await expectEqual(mail.tell(.topUp(amount: Money(roubles: 500), method: .cashDesk), .money, at: mail.at(day, 11)).count, 1)
    }
}
