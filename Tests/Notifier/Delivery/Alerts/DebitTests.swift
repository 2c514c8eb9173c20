import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Automatic debits", .database(NotifierService.migrations)) struct DebitTests {
    let school = SchoolOfTests()

    private func news(_ step: AutoTopUpStep, to payer: UUID, cause: AutoTopUpCause? = nil) -> AutoTopUpStepped {
        AutoTopUpStepped(
            stepID: .v7(), step: step, personID: school.masha, payerID: payer, schoolID: school.school,
            amount: Money(roubles: 500), below: Money(roubles: 300), card: "4477",
            dueAt: step == .warning ? school.at(15) : nil, cause: cause, at: school.at(12))
    }

    private func tell(_ news: AutoTopUpStepped, at hour: Int = 12, sendsMail: Bool = true) async throws {
        let parts: Parts = try await school.parts
        let payers = TellPayer(pages: parts.pages, publicAddress: parts.publicAddress, sendsMail: sendsMail)
        let now: Date = school.at(hour)
        try await school.database.transaction { try payers.tell(news, at: now, in: $0, parts.outbox) }
    }

    private func letters() async throws -> [(UUID, String, String)] {
        try await school.database.rows(
            "select person_id, subject, body_text from letter", as: UUID.self, String.self, String.self)
    }

    private func answers() async throws -> [String] {
        try await school.database.rows("select routing_key from outbox", as: String.self)
    }

    @Test("a top-up that an order has suspended is not said to be off, nor to wait for a yes") func suspended() async throws {
        try await school.open()
        try await tell(news(.paused, to: school.mother, cause: .accountClosed))
        let (_, subject, text) = try #require(try await letters().first)
        expect(subject == "Маша: автопополнение приостановлено" && text.contains("Если школа отменит приказ"))
    }

    @Test("a pause after a cash-out says so, and not that records were restored") func intervention() async throws {
        try await school.open()
        try await tell(
            AutoTopUpStepped(
                stepID: .v7(), step: .paused, personID: school.masha, payerID: school.mother, schoolID: school.school,
                amount: Money(roubles: 500), below: Money(roubles: 300), intervention: .cashOut, at: school.at(12)))
        let (_, _, text) = try #require(try await letters().first)
        #expect(text.contains("заявление на выплату") && !text.contains("восстановл"))
        let resumed: AutoTopUpPauseChanged = AutoTopUpPauseChanged(
            autoTopUpID: .v7(), version: 2, personID: school.masha, payerID: school.mother, ended: true)
        try await school.database.transaction { try NotifierHearings.remember(pause: Received(resumed), in: $0) }
        try await expectEqual(school.database.rows("select state from letter", as: String.self), ["withdrawn"])
    }

    @Test("the payer is warned once, though he has turned alerts about money off") func warning() async throws {
        try await school.open()
        try await school.database.transaction { [school] tx in
            try AlertChoices.choose([(school.masha, .money, .email, false)], for: school.mother, in: tx)
        }
        let warning: AutoTopUpStepped = news(.warning, to: school.mother)
        for _ in 1...2 { try await tell(warning) }
        let sent: [(UUID, String, String)] = try await letters()
        let (reader, subject, text) = try #require(sent.first)
        expect(sent.count == 1 && reader == school.mother && subject == "Маша: автопополнение спишет 500\u{a0}₽")
        #expect(text.contains("с карты ···· 4477") && text.contains("15:00"))
        #expect(text.contains("https://school.test/ledger/children/\(school.masha.text)/auto-top-up"))
        try await expect(answers().contains(DebitWarningQueued.name))
    }

    @Test("a warning that is late, or can reach nobody, is not answered") func unanswered() async throws {
        try await school.open()
        try await tell(news(.warning, to: school.mother), at: 14)
        try await tell(news(.warning, to: school.mother), sendsMail: false)
        try await tell(news(.warning, to: school.aunt))
        try await expect(letters().isEmpty)
        try await expect(answers().isEmpty)
    }

    @Test("who has lost his access reads of the end without the child's name") func stranger() async throws {
        try await school.open()
        try await school.database.transaction { [mother = school.mother] tx in
            try Directory.apply([Told(RightsChanged(personID: mother, version: 2, roles: [], children: []))], in: tx)
        }
        try await tell(news(.ended, to: school.mother, cause: .guardianshipEnded))
        let (_, subject, text) = try #require(try await letters().first)
        expect(subject == "Автопополнение отключено" && !text.contains("Маша") && !text.contains(school.masha.text))
    }

    @Test(
        "the sum that is filled in is the debt and ten school days, in hundreds",
        arguments: [(50, 0, 500), (-130, 0, 700), (50, 128, 1300), (-90, 128, 1400), (-90_000, 128, 15_000)]
            as [(Int64, Int64, Int64)])
    func offer(_ free: Int64, _ daily: Int64, _ sum: Int64) {
        let lunch = MoneyForecast.Purchase(day: school.day - 1, share: Money(roubles: daily), isClassMeal: true)
        let forecast = MoneyForecast(free: Money(roubles: free), of: MoneyForecast.Diner(purchases: [lunch]), today: school.day)
        let offer = TopUpOffer(child: school.masha, free: Money(roubles: free), forecast: forecast)
        expect(offer.sum == Money(roubles: sum) && offer.path.hasSuffix("/top-up?amount=\(sum)"))
    }
}
