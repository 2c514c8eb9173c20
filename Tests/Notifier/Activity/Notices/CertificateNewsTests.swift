import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("News of certificates", .database(NotifierService.migrations)) struct CertificateNewsTests {
    let school = SchoolOfTests()
    private let contract = UUID.v7()

    private func fund(_ version: Int64, _ state: FundingState, refusal: FundingRefusal? = nil, at time: Date = Date()) async throws {
        let funding = FundingChanged(
            contractID: contract, version: version, requestVersion: 1, personID: school.masha, organisationID: school.school,
            programme: "Плавание", state: state, refusal: refusal, year: 2026, price: Money(roubles: 500),
            normativeCost: Money(roubles: 400),
            certificatePart: Money(roubles: 400), parentsPart: Money(roubles: 100))
        try await school.database.transaction { try NewsOfCertificates.tell(Received(funding, time: time), in: $0) }
    }

    /// What the mother is alerted of by mail, in its order.
    private func alerts() async throws -> [String] {
        let mother = school.mother
        let ids = try await school.database.rows(
            "select notice_id from alert where person_id = \(mother) and channel = 'email' order by happened_at", as: UUID.self)
        let notices = try await school.database.read { try Notice.these(ids, in: $0) }
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        return ids.flatMap { id in notices.filter { $0.id == id } }
            .map { words.line($0, isWoman: true, showsMoney: true).replacing("\u{a0}", with: " ") }
    }

    @Test("CE-3, BY-20: the keeper's answer is told once; a certificate that was active before, or long ago, is no news")
    func answers() async throws {
        try await school.open()
        let today = SchoolZone.moscow.day(of: Date())
        func hear(_ child: UUID, _ version: Int64, activatedOn: Day? = nil, declined: String? = nil) async throws {
            let state = CertificateAccountChanged(
                personID: child, version: version, registerID: school.school, number: "0512345678",
                state: declined == nil ? .active : .issued,
                activatedOn: activatedOn, declined: declined.map { CertificateDecline(reason: $0, day: today) })
            try await school.database.transaction { try NewsOfCertificates.tell(Received(state), in: $0) }
        }
        try await hear(school.egor, 1)
        try await hear(school.egor, 2, activatedOn: today - 30)
        try await hear(school.masha, 2, declined: "нет документов")
        for version in Int64(3)...5 { try await hear(school.masha, version, activatedOn: today) }
        try await hear(school.masha, 1, declined: "поздно")
        try await expectEqual(
            alerts(),
            [
                "Запрос на активацию сертификата отклонён: нет документов", "Сертификат дополнительного образования активирован",
            ])
    }

    @Test("CE-7, CE-13, BY-20: a refusal, a split that waits and the reserve are told once each, and a late message tells nothing")
    func money() async throws {
        try await school.open()
        try await fund(2, .refused, refusal: .cap)
        for _ in 1...2 { try await fund(3, .needsConsent) }
        for version in Int64(4)...6 { try await fund(version, .reserved) }
        try await fund(1, .refused, refusal: .notActive)
        try await expectEqual(
            alerts(),
            [
                "Сертификат не может оплатить программу «Плавание»: муниципалитет уже распределил деньги этого года",
                "Договор по программе «Плавание» ждёт вашего согласия: доплата составит 100 ₽",
                "Программа «Плавание»: сертификат оплатит 400 ₽, ваша доплата — 100 ₽",
            ])
    }

    @Test("CE-7, SE-17: a split and a prolongation stand among what waits until they are decided, for parents alone")
    func home() async throws {
        try await school.open()
        try await fund(1, .needsConsent, at: school.at(10) - 30 * 86_400)
        for (programme, daysAgo) in [("Шахматы", 7), ("Танцы", 8)] {
            let day = school.day - daysAgo
            let prolonged = EnrolmentChanged(
                enrolmentID: .v7(), version: 1, personID: school.masha, schoolID: school.school, programme: programme, state: .prolonged,
                isCertified: true, from: school.day + 42, until: school.day + 100, objectionUntil: day + 7, at: school.at(10), day: day)
            try await school.database.transaction { try NewsOfEnrolments.tell([Received(prolonged)], in: $0) }
        }
        func page(_ reader: UUID) async throws -> String {
            try await school.withClient { [school] in try await school.get($0, "/notifier/home", reader).1 }
        }
        let home = try await page(school.mother)
        #expect(home.contains("ждёт вашего согласия") && home.contains("/contracts/\(contract.text)"))
        expect(home.contains("Шахматы") && home.contains("/journal/contracts?tab=waiting") && !home.contains("Танцы"))
        for reader in [school.masha, school.aunt] {
            let other = try await page(reader)
            #expect(!other.contains("Плавание") && !other.contains("Шахматы"))
        }
        try await fund(2, .reserved, at: school.at(10) - 86_400)
        try await expect(!page(school.mother).contains("ждёт вашего согласия"))
    }
}
