import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("Contracts and certificates", .database(NotifierService.migrations)) struct CountDownTests {
    let school = SchoolOfTests()
    private let id = UUID.v7()

    private func tell(_ version: Int64, _ state: EnrolmentState) async throws {
        let enrolment = EnrolmentChanged(
            enrolmentID: id, version: version, personID: school.masha, schoolID: school.school, programme: "Плавание", state: state,
            isCertified: true, from: school.day + 40, until: school.day + 100, objectionUntil: school.day + 7, at: school.at(10),
            day: school.day, ended: state == .left)
        try await school.database.transaction { try NewsOfEnrolments.tell([Received(enrolment)], in: $0) }
    }

    /// Of how many contracts parents are reminded some days after the prolongation, at an hour.
    private func reminded(after days: Int, at hour: Int) async throws -> Int {
        let now = SchoolZone.moscow.date(school.day + days, TimeOfDay(hour: hour, minute: 0) ?? .midnight)
        return try await CountDownProlongations(context: JobContext(school.database, Outbox(service: "test"))).round(at: now)
    }

    @Test("BY-20, SE-17: parents are reminded on days 1, 4 and 6 of the seven, once each, by day and by mail") func steps() async throws {
        try await school.open()
        for _ in 1...2 { try await tell(1, .prolonged) }
        var days: [Int] = []
        for day in 0...9 {
            try await expectEqual(reminded(after: day, at: 8), 0)
            if try await reminded(after: day, at: 10) == 1 { days.append(day) }
            try await expectEqual(reminded(after: day, at: 15), 0)
        }
        expectEqual(days, CountDownProlongations.steps)
        let mother = school.mother
        let alerts = try await school.database.rows(
            "select channel from alert where person_id = \(mother) and kind = \(AlertKind.contracts.rawValue)", as: String.self)
        expectEqual(alerts, ["email", "email", "email"])
        let told = try await school.database.rows(
            "select day from notice where kind = 'enrolment' and not ended order by day", as: Day.self)
        expectEqual(told, [0, 1, 4, 6].map { school.day + $0 })
    }

    @Test("BY-20: a day on which nothing ran is made up for; whoever has refused hears no more of it") func refused() async throws {
        try await school.open()
        try await tell(1, .prolonged)
        try await expectEqual(reminded(after: 5, at: 10), 1)
        try await tell(2, .left)
        try await expectEqual(reminded(after: 6, at: 10), 0)
        // What comes late wakes nothing.
        try await tell(1, .prolonged)
        try await expectEqual(reminded(after: 6, at: 12), 0)
        try await expect(school.database.rows("select id from notice where not ended", as: UUID.self).isEmpty)
    }

    /// What the certificate of a child can pay, as Ledger tells it.
    private func certificate(_ version: Int64, chosenOn: Day? = nil) async throws {
        let change = CertificateChanged(
            personID: school.masha, version: version, schoolID: school.school, year: 2026, nominal: Money(roubles: 12_000),
            chosenOn: chosenOn, isUsable: true)
        try await school.database.transaction { try CountDownNominals.remember(Received(change), in: $0) }
    }

    @Test("BY-20, SE-03: before a certificate pays less, parents read it in the evening letter, until a programme is chosen")
    func nominal() async throws {
        try await school.open()
        for _ in 1...2 { try await certificate(1) }
        let countdown = CountDownNominals(context: JobContext(school.database, Outbox(service: "test")))
        var days: [Int] = []
        for day in 1...30 {
            for hour in [8, 10, 15] {
                let now = SchoolZone.moscow.date(school.day - 20 + day, TimeOfDay(hour: hour, minute: 0) ?? .midnight)
                if try await countdown.round(at: now) == 1 { days.append(day) }
            }
        }
        expectEqual(days, [24, 27, 29])
        let masha = school.masha
        let told = try await school.database.read { try Notice.of([masha], on: Day("2026-11-24") ?? Day(daysSince1970: 0), in: $0) }
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        expectEqual(
            told.map { words.line($0, isWoman: true, showsMoney: true).replacing("\u{a0}", with: " ") },
            [
                "До 30 ноября включительно сертификат может оплатить 2000 ₽, потом 1000 ₽: программа ещё не выбрана"
            ])
        // No letter of its own: it is in the evening's.
        try await expect(school.database.rows("select notice_id from alert", as: UUID.self).isEmpty)
        try await certificate(2, chosenOn: school.day)
        try await expect(school.database.rows("select id from notice where not ended", as: UUID.self).isEmpty)
        let december = SchoolZone.moscow.date(school.day + 35, TimeOfDay(hour: 10, minute: 0) ?? .midnight)
        try await expectEqual(countdown.round(at: december), 0)
    }

    @Test("every month has its last day") func months() throws {
        let months = [
            ("2026-01-01", "2026-01-31"), ("2026-02-28", "2026-02-28"), ("2028-02-01", "2028-02-29"), ("2026-12-31", "2026-12-31"),
        ]
        for (iso, last) in months {
            let day = try #require(Day(iso))
            expectEqual(CountDownNominals.lastDay(ofMonthWith: day).iso, last)
        }
    }

    @Test("ID-30: whom a family let in to the diary reads nothing of contracts") func secondAdult() {
        let notice = Notice(
            id: .v7(), childID: school.masha, schoolID: school.school, day: school.day, at: school.at(10), audience: .guardians,
            topic: .certificate, facts: .enrolment(.enrolled, programme: "Робототехника", objectionUntil: nil), version: 1)
        #expect(!Sharing(guardianWith: [.diary, .money]).shows(notice) && Sharing(guardianWith: [.certificate]).shows(notice))
    }
}
