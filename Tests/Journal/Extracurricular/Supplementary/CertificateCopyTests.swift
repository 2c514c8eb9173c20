import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalSupplementary

/// Journal's copies of what Ledger and Identity own, and the numbers that it carries to Ledger.
@Suite("Copies of certificates", .serialized, .database(JournalService.migrations)) struct CertificateCopyTests {
    private let palace = Palace()
    private var school: School { palace.school }
    private let today = SchoolZone.moscow.day(of: School.noon)

    private func copy() async throws -> CertificateCopy {
        try await school.database.read { [school] in try CertificateCopy.of(school.masha, in: $0) }
    }

    private func told() async throws -> [CertificateTyped] {
        try await LedgerDouble(palace: palace).published(CertificateTyped.self, about: school.masha)
    }

    private func round(afterHours hours: Double) async throws -> Int {
        try await TypedCertificateRound(context: JobContext(school.database, school.outbox))
            .round(at: School.noon + hours * 3600)
    }

    private func account(
        _ version: Int64, _ state: CertificateState, number: String? = nil, lastDay: Day? = nil, request: CertificateRequest? = nil,
        declined: CertificateDecline? = nil, claims: [CertificateClaim] = [], ended: Bool = false
    ) -> CertificateAccountChanged {
        CertificateAccountChanged(
            personID: school.masha, version: version, registerID: school.school, number: number, state: state, lastDay: lastDay,
            request: request, declined: declined, claims: claims, ended: ended)
    }

    /// Stores a certificate as the released version did, and moves it by the statement of the migration.
    private func activatedBeforeTheUpgrade() async throws {
        let path = Repository.file("Services/Journal/Migrations/390-copies-of-certificates.sql")
        let text = try String(contentsOf: path.standardized, encoding: .utf8)
        let move = String(try #require(text.firstMatch(of: /insert into typed_certificate[^;]+/)).output)
        try await school.database.execute(
            """
            insert into child_certificate (person_id, number, full_name, born_on, presence, set_by, set_at)
            values (\(school.masha), '0512345678', 'Белова Мария Петровна', '2013-10-03', 'name', \(school.mother), \(School.noon - 86_400))
            """)
        try await school.database.execute("\(unescaped: move)")
    }

    private func request(_ number: String) async throws -> Bool {
        try await school.database.transaction { [school, today] in
            try TypedCertificates.request(number, for: school.masha, on: today, at: School.noon, in: $0, outbox: school.outbox)
        }
    }

    private func named(_ name: String, _ number: String) async throws -> UUID? {
        let today = SchoolZone.moscow.day(of: School.noon)
        return try await school.database.read { try ChildCertificate.named(name, number: number, on: today, in: $0)?.childID }
    }

    @Test("CE-2, SE-01: what a family had activated stays active until Ledger says so itself, and Ledger's number replaces it")
    func upgrade() async throws {
        try await palace.open()
        try await activatedBeforeTheUpgrade()
        try await expect(copy().isActive(on: today))
        try await expectEqual(named("белова мария петровна", "0512345678"), school.masha)
        try await expectEqual(round(afterHours: 0), 1)
        try await expectEqual(round(afterHours: 0.5), 0)
        let typed = try #require(try await told().first)
        expect(typed.wasActivated && typed.number == "0512345678" && typed.lastDay == Day("2031-10-02"))

        // Ledger is upgraded later, and has not heard it.
        try await palace.hear(account(1, .issued, number: "4702118635"))
        let between = try await copy()
        expect(between.isActive(on: today) && between.number == "4702118635")
        try await expectEqual(round(afterHours: 1), 1)
        try await expectEqual(round(afterHours: 48), 0, "Ledger has spoken, so it listens")
        try await expectEqual(told(), [typed, typed])

        try await palace.hear(account(2, .active, number: "4702118635", lastDay: today))
        let after = try await copy()
        expect(after.activatedNumber == nil && after.isActive(on: today) && !after.isActive(on: today + 1))
        try await expectEqual(named("Белова Маша Петровна", "4702118635"), school.masha)
        try await expect(named("Белова Маша Петровна", "0512345678") == nil)
    }

    @Test("an activation that Ledger has answered was told once") func toldOnce() async throws {
        try await palace.open()
        try await activatedBeforeTheUpgrade()
        try await expectEqual(round(afterHours: 0), 1)
        try await palace.hear(account(1, .active, number: "4702118635", claims: [CertificateClaim(source: .journal, number: "0512345678")]))
        try await expectEqual(round(afterHours: 48), 0)
        let again = try await school.database.read { try TypedCertificates.page(KeysetPage(limit: 10), in: $0) }
        try await expectEqual(told(), again)
    }

    @Test("CE-3: a typed number activates nothing, waits once, and can be typed again after the keeper's no") func requests() async throws {
        try await palace.open()
        for _ in 1...2 { try await expect(request("0512345678")) }
        let sent = try await copy()
        expect(sent.requestedNumber == "0512345678" && sent.number == nil && !sent.isActive(on: today))
        try await palace.hear(account(1, .notIssued, request: CertificateRequest(number: "0512345678", day: today)))
        try await expect(request("0512345678"))
        try await expectEqual(round(afterHours: 48), 0)
        try await palace.hear(account(2, .notIssued, declined: CertificateDecline(reason: "Это номер брата", day: today)))
        try await expect(copy().requestedNumber == nil)
        try await expect(request("0512345678"))
        try await palace.hear(account(3, .active, number: "4702118635"))
        try await expect(copy().requestedNumber == nil)
        try await expect(!request("4702118635"))
        let told = try await told()
        expect(told.map(\.version) == [2, 3] && told.allSatisfy { !$0.wasActivated })
    }

    @Test("only a newer state changes a copy, and one that has ended keeps an older one out") func versions() async throws {
        try await palace.open()
        try await palace.setTerms([CertificateYearTerms(year: 2026, nominal: Money(roubles: 12_000))], contact: "новый", version: 2)
        try await palace.setTerms([], contact: "старый", version: 1)
        let unknown = try await copy()
        expect(unknown.terms?.contact == "новый" && unknown.balance(of: 2026, on: today).nominal == nil)
        try await palace.hear(account(2, .active, number: "4702118635"))
        try await palace.hear(account(1, .issued, number: "0512345678"))
        let known = try await copy()
        expect(known.number == "4702118635" && known.balance(of: 2026, on: today).free == Money(roubles: 2000))
        try await palace.hear(account(3, .notIssued, ended: true))
        try await palace.hear(account(2, .active, number: "4702118635"))
        try await expect(copy().account == nil)
    }

    @Test("ID-39, SE-10: data for applications are each guardian's own, bring their address, and go when they end") func particulars()
        async throws
    {
        try await palace.open()
        func hear(_ version: Int64, _ passport: String?, ended: Bool = false) async throws -> ApplicationData? {
            let said = ParticularsChanged(
                particularsID: .v7(), guardianID: school.mother, childID: school.masha, version: version,
                address: passport.map { "Лесная, \($0)" }, passport: passport, ended: ended)
            return try await school.database.transaction { [school] tx in
                try ApplicationData.remember(Received(said), in: tx)
                return try ApplicationData.of(guardian: school.mother, child: school.masha, in: tx)
            }
        }
        try await expectEqual(hear(2, "2"), ApplicationData(passport: "2"))
        try await expectEqual(hear(1, "1"), ApplicationData(passport: "2"))
        let others = try await school.database.read { [school] in
            try ApplicationData.of(guardian: school.otherMother, child: school.masha, in: $0)
        }
        expectNil(others)
        try await expect(hear(3, nil, ended: true) == nil)
        try await expect(hear(2, "2") == nil)
        try await expectEqual(school.database.rows("select typed from convenient_address", as: String.self), ["Лесная, 2"])
    }
}
