import Directory
import Events
import Foundation
import Kernel
import Messaging
import Service
import Support
import Testing

@testable import Ledger
@testable import Postgres

@Suite("The register of certificates", .database(LedgerService.migrations)) struct CertificateRegisterTests {
    let school: SchoolOfTests
    let register: RegisterOfTests

    init() {
        school = SchoolOfTests()
        register = RegisterOfTests(school: school)
    }

    private func appear(_ pupil: PupilChanged) async throws {
        try await school.database.transaction { [school] tx in
            try PublishCertificates.follow(pupil, version: pupil.version, in: tx)
            try WhenPupilAppears(pupil: pupil, version: pupil.version).react(in: tx, school.outbox, at: school.now)
        }
    }

    @Test("CE-2: stored numbers give the same certificate in every order, before or after the pupil is known, and all are kept")
    func claims() async throws {
        for (place, order) in ["lji", "lij", "jli", "jil", "ilj", "ijl", "ji", "ij", "i"].enumerated() {
            let child = UUID.v7()
            let numbers: [Character: String] = ["l": "100000000\(place)", "j": "200000000\(place)", "i": "300000000\(place)"]
            if place.isMultiple(of: 2) { try await appear(school.pupil(child, number: place)) }
            for source in order + order.filter({ $0 != "l" }) {
                let number = try #require(numbers[source])
                switch source {
                case "l": try await register.enter(number, for: child)
                case "j": try await register.type(number, for: child, wasActivated: true)
                default: try await register.print(number, for: child)
                }
            }
            try await appear(school.pupil(child, number: place))
            try await register.round()
            let told = try #require(try await register.told(child))
            let expected = "lji".filter(order.contains).compactMap { numbers[$0] }
            expect(told.number == expected.first && told.state == (order == "i" ? .issued : .active), "\(order)")
            expectEqual(told.claims.map(\.number), order == "i" ? [] : expected, "\(order)")
        }
        try await expectEqual(register.round(), 0)
    }

    @Test("CE-3: a typed number waits and activates nothing; a declined request does not wait again when it is repeated")
    func requests() async throws {
        try await school.open()
        let masha = school.masha
        try await expectEqual(register.decide(.decline, masha), .noRequest)
        try await register.type("0512345678", for: masha, after: 2)
        try await register.type("0599999999", for: masha, after: 1)
        var told = try #require(try await register.told(masha))
        expect(
            told.state == .notIssued && told.number == nil && told.request == CertificateRequest(number: "0512345678", day: school.today))
        try await expect(register.decide(.decline, masha) == nil)
        try await register.type("0512345678", for: masha, after: 2)
        told = try #require(try await register.told(masha))
        expect(told.request == nil && told.declined?.reason == "Нет документов")
        try await register.type("0512345678", for: masha, after: 3)
        try await expect(register.told(masha)?.declined == nil)
        try await expect(register.decide(.activate, masha, "0512345678") == nil)
        told = try #require(try await register.told(masha))
        expect(told.isActive(on: school.today) && told.activatedOn == school.today && told.request == nil && told.number == "0512345678")
        try await expectEqual(school.database.rows("select distinct number from certificate_claim", as: String.self).count, 2)
    }

    @Test("CE-2, CE-3: a request without a number claims none, and the keeper's activation makes one")
    func withoutNumber() async throws {
        try await school.open()
        try await register.type("", for: school.masha)
        let asked: CertificateAccountChanged = try #require(try await register.told(school.masha))
        expect(asked.state == .notIssued && asked.request?.number == "" && asked.claims.isEmpty)
        try await expect(register.decide(.activate, school.masha) == nil)
        try await register.type("", for: school.masha, after: 5)
        let told: CertificateAccountChanged = try #require(try await register.told(school.masha))
        expect(told.isActive(on: school.today) && told.number?.count == 10 && told.request == nil)
    }

    @Test("CE-2: a command is checked against register, number and age, and counts once")
    func commands() async throws {
        try await school.open()
        let masha = school.masha
        let egor = school.egor
        let id = UUID.v7()
        try await expectEqual(register.decide(.issue, masha, register: .v7()), .otherRegister)
        try await expectEqual(register.decide(.issue, masha, "12345"), .badNumber)
        try await expectEqual(register.decide(.issue, masha, lastDay: school.today - 1), .tooOld)
        try await expectEqual(register.told(masha)?.state, .notIssued)
        try await expect(register.decide(.issue, masha, id: id) == nil)
        let issued = try #require(try await register.told(masha))
        expect(issued.state == .issued && issued.answer == CertificateAnswer(commandID: id))
        #expect(CertificateNumbers.isWellFormed(issued.number ?? ""))
        try await register.decide(.issue, masha, id: id)
        try await expectEqual(register.told(masha), issued)
        try await expectEqual(register.decide(.activate, masha, "0512345678"), .hasOtherNumber)
        for action in [CertificateAction.issue, .activate, .settle] {
            try await expectEqual(register.decide(action, egor, issued.number), .numberTaken)
        }
        await #expect(throws: EnterCertificate.NumberIsTaken.self) { try await register.enter(issued.number ?? "", for: egor) }
        await #expect(throws: NotYet.self) { try await register.decide(.issue, .v7()) }
        // A birthday that is corrected may end a certificate at once.
        try await expect(register.decide(.issue, masha, lastDay: school.today - 1) == nil)
        try await expectEqual(register.told(masha)?.hasExpired(on: school.today), true)
    }

    @Test("CE-2: of keepers who give one number to several children at once, one succeeds")
    func race() async throws {
        try await school.open()
        for attempt in 0..<5 {
            let refusals = try await withThrowingTaskGroup(of: CertificateRefusal?.self) { [register] group in
                for child in school.children { group.addTask { try await register.decide(.settle, child, "051234567\(attempt)") } }
                return try await group.reduce(into: [CertificateRefusal?]()) { $0.append($1) }
            }
            expectEqual(refusals.compactMap(\.self), [.numberTaken, .numberTaken])
        }
    }

    @Test("CE-2: one number at two children is listed at both until the keeper gives one of them another; erasure keeps only the number")
    func shared() async throws {
        try await school.open()
        let masha = school.masha
        let egor = school.egor
        for child in [masha, egor] { try await register.type("0512345678", for: child, wasActivated: true, lastDay: school.today + 900) }
        try await register.print("0700000001", for: egor)
        for child in [masha, egor] { try await expectEqual(register.told(child)?.isNumberShared, true) }
        try await expect(register.decide(.settle, egor, "0700000001") == nil)
        for child in [masha, egor] {
            let told = try #require(try await register.told(child))
            expect(!told.isNumberShared && told.claims.isEmpty && told.state == .active && told.activatedOn == nil)
        }
        try await school.database.transaction { [school] in try WhenChildIsForgotten.react(to: masha, in: $0, school.outbox, at: school.now)
        }
        try await register.type("0511111111", for: masha)
        let ended = try #require(try await register.told(masha))
        expect(ended.ended && ended.lastDay == nil && ended.request == nil && ended.number == "0512345678")
        try await expectEqual(register.decide(.issue, school.timur, "0512345678"), .numberTaken)
        let again = try await school.database.read { try CertificateStates.told(KeysetPage(limit: 10), in: $0) }
        for state in again { try await expectEqual(register.told(state.personID), state) }
        expectEqual(again.count, 3)
    }

    @Test("CE-1, CE-2, BY-20: a certificate follows its school into a municipality, its pupil out of it, and ends at eighteen")
    func places() async throws {
        try await school.open()
        let masha = school.masha
        let egor = school.egor
        let timur = school.timur
        let city = register.municipality
        func nominal(_ child: UUID) async throws -> Money? {
            try await register.last(CertificateChanged.self, child).flatMap { $0.isUsable ? $0.nominal : nil }
        }
        try await register.enter("0512345678", for: masha)
        try await register.decide(.activate, egor, lastDay: school.today + 3)
        try await register.decide(.issue, timur)
        try await register.set(city, nominal: 12_000)
        try await register.place(school.school, inMunicipality: true, version: 1)
        try await expectEqual(register.decide(.activate, timur), .otherRegister)
        try await register.round()
        try await expectEqual(register.told(egor)?.registerID, city)
        // An entered nominal stays, and a certificate that is only issued cannot pay.
        try await expectEqual([nominal(masha), nominal(egor), nominal(timur)], [.roubles(6000), .roubles(12_000), nil])
        try await register.set(city, nominal: 9000)
        try await register.decide(.activate, timur, register: city)
        try await register.round()
        try await expectEqual([nominal(egor), nominal(timur)], [.roubles(9000), .roubles(9000)])

        let other = UUID.v7()
        try await appear(PupilChanged(personID: timur, version: 2, schoolID: other, accountNumber: "0270000003", pupilCode: "I44F2EUE3"))
        try await register.round(daysLater: 3)
        try await expectEqual(register.told(timur)?.registerID, other)
        try await expectEqual([nominal(egor), nominal(timur)], [.roubles(9000), nil])
        try await register.round(daysLater: 4)
        try await expect(nominal(egor) == nil)
        try await register.place(school.school, inMunicipality: false, version: 2)
        try await register.round(daysLater: 4)
        try await expectEqual(register.told(masha)?.registerID, school.school)
        try await expectEqual(register.round(daysLater: 4), 0)
    }

    @Test("CE-3: a family's request waits at the new school from the moment of a move, though new terms come in between")
    func requestMoves() async throws {
        try await school.open()
        let (school, timur, other) = (school, school.timur, UUID.v7())
        func waiting() async throws -> [UUID: Int] {
            try await school.database.read { try RequestsPage.count(at: [school.school, other], in: $0) }
        }
        try await register.type("0512345678", for: timur)
        try await expectEqual(waiting(), [school.school: 1])
        try await appear(
            PupilChanged(personID: timur, version: 2, schoolID: other, accountNumber: "0270000003", pupilCode: "I44F2EUE3"))
        try await expectEqual(waiting(), [other: 1])
        _ = try await school.database.transaction {
            try CertificateNews.tellNominals(of: [timur], in: $0, school.outbox, at: school.now)
        }
        try await expectEqual(waiting(), [other: 1])
        try await register.round()
        try await expectEqual(waiting(), [other: 1])
        try await expectEqual(register.told(timur)?.registerID, other)
        try await expectEqual(register.round(), 0)
    }

    @Test("CE-7, CE-13, SE-05: the first reserve freezes the nominal; a cap is reached by a refusal, and cannot fall below what is used")
    func freezingAndCap() async throws {
        try await school.open()
        let (masha, id, school) = (school.masha, school.school, school)
        try await register.set(id, nominal: 12_000, cap: 1000)
        try await register.decide(.activate, masha)
        for day in [school.today, school.today + 30] {
            try await school.database.transaction { tx in
                try CertificateAccount.locked(masha, 2026, on: day, in: tx)?.freeze(in: tx)
                try CertificateAccount.tell(masha, in: tx, school.outbox, at: school.now)
            }
        }
        try await expectEqual(register.told(masha)?.years, [CertificateYear(year: 2026, chosenOn: school.today, frozen: .roubles(2000))])
        func isReached(used: Int64, refused: Money? = nil) async throws -> Bool? {
            try await school.database.transaction { tx in
                try tx.execute(
                    """
                    insert into funding_budget (register_id, year, reserved) values (\(id), 2026, \(Money.roubles(used)))
                    on conflict (register_id, year) do update set reserved = excluded.reserved
                    """)
                try CertificateTerms.locked(id, 2026, in: tx).review(refused: refused, in: tx, school.outbox)
            }
            return try await register.last(CertificateTermsChanged.self, id)?.terms(of: 2026)?.isCapReached
        }
        try await expectEqual(isReached(used: 900), false)
        try await expectEqual(isReached(used: 900, refused: .roubles(200)), true)
        try await expectEqual(isReached(used: 800), false)
        try await expectEqual(isReached(used: 1000), true)
        await #expect(throws: SetTerms.CapIsTooLow.self) { try await register.set(id, nominal: 12_000, cap: 999) }
        try await register.set(id, nominal: 12_000, cap: 1001)
        try await expectEqual(register.last(CertificateTermsChanged.self, id)?.terms(of: 2026)?.isCapReached, false)
    }
}

/// The schema before the register. Accounts know when their pupils left (530), and a school has one for
/// write-offs (771), for today's program opens them.
private let beforeRegister = LedgerService.migrations.map { series in
    series.name == "ledger"
        ? Migrations(
            series.name,
            files: series.files.filter { $0.number < 380 || [530, 771].contains($0.number) }.map { ($0.name, $0.text) },
            functions: series.functions.filter { $0.name == "follow_school" }.map { ($0.name, $0.text) })
        : series
}

@Suite("Certificates of before", .database(beforeRegister)) struct CertificateUpgradeTests {
    let school = SchoolOfTests()

    /// Returns the schema in which an entered certificate could lack its place in the register.
    private static func withUnregisteredEntries(_ series: Migrations) -> Migrations {
        guard series.name == "ledger" else { return series }
        return Migrations(
            series.name, files: series.files.filter { $0.number < 2301 }.map { ($0.name, $0.text) },
            functions: series.functions.filter { !$0.text.contains("paying_budget") }.map { ($0.name, $0.text) })
    }

    @Test("CE-2: entered certificates, caps, Regulations and chosen programmes are all there after the upgrade, and are published")
    func upgrade() async throws {
        try await school.database.execute("alter table meals_account add column is_staff boolean not null default false")
        try await school.open()
        let masha = school.masha
        let egor = school.egor
        let timur = school.timur
        let id = school.school
        let now = school.now
        func enter(_ child: UUID, _ year: Int, _ number: String) async throws {
            try await school.database.execute(
                """
                insert into certificate (person_id, year, school_id, number, nominal, programmes, entered_by, entered_at)
                values (\(child), \(year), \(id), \(number), 1200000, 2, \(id), \(now))
                """)
        }
        try await enter(masha, 2025, "АБ-17")
        try await enter(masha, 2026, "0512345678")
        try await enter(egor, 2026, "0512345678")
        try await school.database.execute("insert into chosen_programme values (\(egor), 2026, '2026-09-01')")
        try await school.database.execute("insert into certificate_cap values (\(id), 2026, \(id), \(now))")
        try await school.database.execute("insert into certificate_regulation values (\(id), 'Положение', 'Центр', \(id), \(now))")
        try await school.database.execute("alter table meals_account drop column is_staff")
        try await Migrations.apply(LedgerService.migrations.map(Self.withUnregisteredEntries), to: school.database)
        try await enter(timur, 2025, "0700000009")
        try await enter(timur, 2026, "0700000001")
        try await Migrations.apply(LedgerService.migrations, to: school.database)
        let register = RegisterOfTests(school: school)
        try await register.round()

        let first = try #require(try await register.told(masha))
        expect(first.number == "0512345678" && first.state == .active && first.activatedOn == nil && first.isNumberShared)
        expectEqual(Set(first.claims.map(\.number)), ["0512345678", "АБ-17"])
        expectEqual(first.years, [2025, 2026].map { CertificateYear(year: $0, nominal: .roubles(12_000), programmes: 2) })
        try await expectEqual(register.told(egor)?.years.first?.chosenOn, Day("2026-09-01"))
        let late = try #require(try await register.told(timur))
        expect(late.number == "0700000001" && late.state == .active && late.activatedOn == nil)
        expectEqual(Set(late.claims.map(\.number)), ["0700000001", "0700000009"])
        let terms = try #require(try await register.last(CertificateTermsChanged.self, id))
        expect(
            terms.years == [CertificateYearTerms(year: 2026, isCapReached: true)] && terms.regulation == "Положение"
                && terms.contact == "Центр")
        // What Notifier has heard is not said again, and what has changed has a higher version than it had.
        try await expect(register.last(CertificateChanged.self, masha) == nil)
        try await expect(register.last(CertificateChanged.self, egor)?.version ?? 0 > Int64(now.timeIntervalSince1970 * 1000))
    }
}
