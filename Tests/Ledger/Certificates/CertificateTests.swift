import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Nominal of a certificate") struct NominalTests {
    private func day(_ iso: String) -> Day { Day(iso) ?? Day(daysSince1970: 0) }

    private func balance(_ yearly: Int64, chosenOn: Day? = nil, frozen: Int64? = nil, used: Int64 = 0, on day: Day) -> CertificateBalance {
        let own = CertificateYear(year: 2026, chosenOn: chosenOn, frozen: frozen.map(Money.init(kopecks:)), reserved: Money(kopecks: used))
        return CertificateBalance(own: own, terms: CertificateYearTerms(year: 2026, nominal: Money(kopecks: yearly)), on: day)
    }

    @Test(
        "D-06, CE-14: the share of the months left, this one included, rounded down to kopecks",
        arguments: [("2026-01-01", 1_200_00), ("2026-01-31", 1_200_00), ("2026-02-01", 1_100_00), ("2026-11-20", 200_00), ("2026-12-31", 100_00)])
    func shrinks(_ iso: String, _ kopecks: Int64) {
        #expect(balance(1_200_00, on: day(iso)).nominal == Money(kopecks: kopecks))
    }

    @Test("D-06, SE-03: it never grows, never exceeds the year's, and after a choice it stays", arguments: UInt64(1)...100)
    func neverGrows(_ seed: UInt64) throws {
        var dice = SeededGenerator(seed: seed)
        let yearly = Int64.random(in: 0...5_000_000, using: &dice)
        let chosen = Bool.random(using: &dice) ? day("2026-01-01") + Int.random(in: 0...364, using: &dice) : nil
        var last = Money(kopecks: yearly)
        for number in 0..<365 {
            let today = day("2026-01-01") + number
            let shown = try #require(balance(yearly, chosenOn: chosen, on: today).nominal)
            #expect(shown <= last && shown >= .zero)
            if let chosen, today > chosen { #expect(shown == balance(yearly, chosenOn: chosen, on: chosen).nominal) }
            last = shown
        }
        #expect(balance(yearly, on: day("2026-11-20")).forecast(from: day("2026-11-20")).map(\.month) == [11, 12])
    }

    @Test("D-06: rounding is down: a third of a kopeck is nobody's")
    func rounding() {
        #expect(balance(100, on: day("2026-12-01")).nominal == Money(kopecks: 8))
    }

    @Test("CE-12: a coming year is whole, and nothing is left of a past one")
    func otherYears() {
        #expect(balance(1_200_00, on: day("2025-12-20")).free == Money(kopecks: 1_200_00))
        #expect(balance(1_200_00, chosenOn: day("2026-01-10"), on: day("2027-01-01")).free == .zero)
    }

    @Test("CE-7: a frozen balance does not fall with the nominal, rises with it, and is never below what is reserved")
    func frozen() {
        let (chosen, later) = (day("2026-09-01"), day("2026-11-20"))
        let free = [1_000_000, 300_000, 1_200_000].map { balance($0, chosenOn: chosen, frozen: 333_333, used: 300_000, on: later).free }
        #expect(free.map(\.kopecks) == [33_333, 33_333, 100_000])
        let corrected = balance(300_000, chosenOn: chosen, used: 300_000, on: later)
        #expect(corrected.nominal == Money(kopecks: 300_000) && corrected.free == .zero)
    }

    @Test("CE-2: a certificate lasts until the day before the child is eighteen")
    func lastDay() {
        #expect(["2010-01-01", "2008-02-29"].map { RegisterCertificate.lastDay(born: day($0)).iso } == ["2027-12-31", "2026-02-28"])
    }
}

@Suite("Certificates", .database(LedgerService.migrations)) struct CertificateTests {
    let school = SchoolOfTests()

    @Test("SE-03: a certificate that pays a programme shrinks no more, whether it was entered before or after; a free one changes nothing")
    func choosing() async throws {
        let (child, other, database, outbox) = (UUID.v7(), UUID.v7(), TestDatabase.current.database, Outbox(service: "ledger"))
        let day = try #require(Day("2026-11-20"))
        let (newYear, end) = (try #require(Day("2027-01-01")), try #require(Day("2027-05-31")))
        func enter(_ child: UUID, _ year: Int) async throws {
            let certificate = EnterCertificate(
                child: child, school: .v7(), year: year, number: child.text, nominal: Money(kopecks: 1_200_000), programmes: 2,
                chosenOn: nil, by: .v7())
            try await database.transaction { [outbox] in try certificate.run(in: $0, outbox, at: Date()) }
        }
        func enrol(_ child: UUID, from first: Day, _ state: EnrolmentState, isCertified: Bool = true) async throws {
            let enrolment = EnrolmentChanged(
                enrolmentID: .v7(), version: 1, personID: child, schoolID: .v7(), programme: "Робототехника", state: state,
                isCertified: isCertified, from: first, until: end, at: Date(), day: day)
            for _ in 1...2 { try await database.transaction { [outbox] in try WhenProgrammeIsChosen(enrolment).react(in: $0, outbox) } }
        }
        func chosen(_ child: UUID) async throws -> [String?] {
            try await database.rows("select chosen_on::text from certificate where person_id = \(child) order by year", as: String?.self)
        }
        try await enter(child, 2026)
        try await enrol(child, from: day, .enrolled, isCertified: false)
        try await enrol(child, from: day, .rejected)
        try await expectEqual(chosen(child), [nil])
        try await enrol(child, from: day, .enrolled)
        try await enrol(child, from: newYear, .prolonged)
        try await enter(child, 2027)
        try await expectEqual(chosen(child), ["2026-11-20", "2027-01-01"])
        try await enrol(other, from: day, .enrolled)
        try await enter(other, 2026)
        try await expectEqual(chosen(other), ["2026-11-20"])
    }

    @Test("BY-20: every change of what a certificate can pay is told in its order: this year's, and from New Year the next one's")
    func told() async throws {
        try await school.open()
        let (child, place, database, outbox, now) = (school.masha, school.school, school.database, school.outbox, school.now)
        let round = PublishCertificates(context: JobContext(database, outbox))
        func enter(_ year: Int, _ roubles: Int64) async throws {
            let certificate = EnterCertificate(
                child: child, school: place, year: year, number: "0512345678", nominal: Money(roubles: roubles), programmes: 2,
                chosenOn: nil, by: .v7())
            // All in the same moment: what is written later is newer all the same.
            try await database.transaction { try certificate.run(in: $0, outbox, at: now) }
        }
        var states: [CertificateChanged] = []
        func look() async throws { states += try await database.read { try CertificateNews.nominalsTold(KeysetPage(limit: 10), in: $0) } }
        try await enter(2026, 12_000)
        try await look()
        try await enter(2026, 10_000)
        try await look()
        let cap = NoteCap(school: place, year: 2026, isReached: true, by: .v7())
        try await database.transaction { try cap.run(in: $0, outbox, at: now) }
        try await round.round(at: now)
        try await look()
        try await enter(2027, 9_000)
        try await round.round(at: now + 45 * 86_400)
        try await look()
        #expect(states.map(\.nominal) == [12_000, 10_000, 10_000, 9_000].map { Money(roubles: $0) })
        #expect(states.map(\.isUsable) == [true, true, false, true] && states.map(\.year) == [2026, 2026, 2026, 2027])
        #expect(zip(states, states.dropFirst()).allSatisfy { $0.version < $1.version })
        let said = try await database.rows(
            "select convert_from(body, 'UTF8')::jsonb->'data'->>'version' from outbox where type = \(CertificateChanged.name)",
            as: String.self)
        #expect(Set(said) == Set(states.map { "\($0.version)" }))
    }

    @Test("SE-02 to SE-05: staff enters, the family sees the nominal shrink; when the limit is reached a message stands instead of figures")
    func pages() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let accountant = try await cabinet.accountant()
            let mother = try await cabinet.mother()
            let path = "/ledger/children/\(school.masha.text)/certificate"
            func note(isReached: Bool) async throws {
                let note = NoteCap(school: school.school, year: 2026, isReached: isReached, by: school.accountant)
                let (outbox, now) = (school.outbox, school.now)
                try await school.database.transaction { try note.run(in: $0, outbox, at: now) }
            }
            try await expect(mother.get(path).body.contains("На этот год сертификат не внесён."))
            let wrong = try await accountant.post("/ledger/certificates", ["account": "1", "year": "мало", "nominal": "-1", "chosen_on": "2025-01-01"])
            #expect(wrong.status == .unprocessableContent)
            for text in ["Сверьте цифры с договором.", "Укажите год.", "Укажите сумму от 0 до", "Заполните это поле.", "Укажите день того же года"] {
                #expect(wrong.body.contains(text), "\(text)")
            }
            let form = ["account": "0270000001", "year": "2026", "number": "0512345678", "nominal": "12000", "programmes": "2"]
            try await expectEqual(accountant.post("/ledger/certificates", form).status, .seeOther)
            let list = try await accountant.get("/ledger/certificates")
            #expect(list.status == .ok && list.body.contains("0512345678") && list.body.contains("2000,00") && !list.body.contains("Маша"))
            for (code, isFound) in [("i44f2eue1", true), ("0270+000+001", true), ("0270000002", false)] {
                try await expectEqual(accountant.get("/ledger/certificates?code=\(code)").body.contains("0512345678"), isFound, "\(code)")
            }
            let page = try await mother.get(path)
            #expect(page.status == .ok && !page.body.contains("[[") && !page.body.contains("{{"))
            for text in ["№ 0512345678", "2000\u{a0}₽", "12\u{a0}000\u{a0}₽", "Декабрь", "1000,00", "2 программы за счёт бюджета"] {
                #expect(page.body.contains(text), "\(text)")
            }
            try await note(isReached: true)
            let capped = try await mother.get(path)
            #expect(capped.body.contains("Муниципалитет уже распределил все деньги этого года") && !capped.body.contains("2000\u{a0}₽") && !capped.body.contains("12\u{a0}000"))
            try await expect(mother.get(path + ".json").body.contains("capMessage"))
            try await note(isReached: false)
            try await expectEqual(accountant.post("/ledger/certificates", form.merging(["chosen_on": "2026-06-15"]) { $1 }).status, .seeOther)
            let chosen = try await mother.get(path)
            #expect(chosen.body.contains("7000\u{a0}₽") && chosen.body.contains("больше не уменьшается"))
            try await expectEqual(mother.get("/ledger/certificates").status, .notFound)
            try await expectEqual(mother.post("/ledger/schools/\(school.school.text)/certificate-cap", ["reached": "true"]).status, .notFound)
        }
    }

    @Test("SE-06, SE-07: staff enters what the Regulation says and whom to ask; families read it behind the question mark")
    func regulation() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let itself = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            try await school.database.transaction { try Directory.apply([Told(itself)], in: $0) }
            let accountant = try await cabinet.accountant()
            let mother = try await cabinet.mother()
            let certificate = ["account": "0270000001", "year": "2026", "number": "0512345678", "nominal": "12000", "programmes": "2"]
            try await expectEqual(accountant.post("/ledger/certificates", certificate).status, .seeOther)
            let path = "/ledger/children/\(school.masha.text)/certificate"
            let before = try await mother.get(path)
            #expect(before.body.contains("организацию, которая ведёт их реестр") && !before.body.contains("Что сказано в Положении"))

            let regulation = "/ledger/schools/\(school.school.text)/certificate-regulation"
            try await expect(accountant.get("/ledger/certificates").body.contains(regulation))
            try await expectEqual(accountant.get(regulation).status, .ok)
            let long = try await accountant.post(regulation, ["excerpt": String(repeating: "п", count: 10_001), "contact": "Центр «Спутник»"])
            #expect(long.status == .unprocessableContent && long.body.contains("Центр «Спутник»"))
            let form = ["excerpt": "1.4. Сертификат выдаётся на год.\r\n1.5. Номинал <не> деньги.", "contact": "Центр «Спутник», +7 (000) 777-03-03"]
            try await expectEqual(accountant.post(regulation, form).status, .seeOther)
            let page = try await mother.get(path)
            #expect(page.status == .ok && !page.body.contains("[[") && !page.body.contains("{{"))
            for text in ["Что сказано в Положении", "1.4. Сертификат выдаётся на год.</p>", "&lt;не&gt;", "Центр «Спутник», +7 (000) 777-03-03"] {
                #expect(page.body.contains(text), "\(text)")
            }
            try await expectEqual(mother.get(regulation).status, .notFound)
            try await expectEqual(mother.post(regulation, form).status, .notFound)
        }
    }
}
