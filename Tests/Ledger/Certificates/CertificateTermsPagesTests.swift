import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Pages of a register of certificates", .database(LedgerService.migrations)) struct CertificateTermsPagesTests {
    let school = SchoolOfTests()

    @Test("CE-1, SE-02, SE-06: the authorised body sets the terms that families see; a school in its municipality sets none")
    func terms() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let official = UUID.v7()
            let register = RegisterOfTests(school: school)
            let city = register.municipality
            try await register.place(school.school, inMunicipality: true, version: 1)
            let rights = RightsChanged(
                personID: official, version: 1, roles: [RoleHeld(schoolID: city, role: .authorisedBody)], children: [])
            try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            let (body, accountant, mother) = try await (cabinet.reader(official), cabinet.accountant(), cabinet.mother())
            let path = "/ledger/schools/\(city.text)/certificate-terms"
            try await expectEqual(body.get("/ledger/certificate-terms").status, .seeOther)
            let form = ["year": "2026", "nominal": "12 000", "programmes": "2", "cap": "5000000", "rate-arts": "120"]
            for wrong in [["year": "2025"], ["year": "2028"], ["nominal": "-1"], ["rate-sport": "0"], ["cap": "много"]] {
                try await expectEqual(body.post(path, form.merging(wrong) { $1 }).status, .unprocessableContent, "\(wrong)")
            }
            try await expectEqual(body.post(path, form).status, .seeOther)
            try await expectEqual(body.post(path, ["year": "2026", "programmes": ""]).status, .seeOther)
            try await expectEqual(body.post(path, ["year": "2027", "nominal": "13000"]).status, .seeOther)
            try await expectEqual(
                body.post(path + "/regulation", ["excerpt": "Номинал <не> деньги.", "contact": "Спутник"]).status, .seeOther)
            let told = try #require(try await register.last(CertificateTermsChanged.self, city))
            let rates = [CertificateRate(direction: "arts", perHour: .roubles(120))]
            expectEqual(
                told.years,
                [
                    CertificateYearTerms(year: 2026, nominal: .roubles(12_000), cap: .roubles(5_000_000), rates: rates),
                    CertificateYearTerms(year: 2027, nominal: .roubles(13_000)),
                ])
            let page = try await body.get(path + "?year=2027")
            expect(page.status == .ok && page.body.contains("Условия на 2027 год") && page.body.contains("Художественная"))
            #expect(!page.body.contains("[[") && page.body.contains("&lt;не&gt;"))

            try await register.decide(.issue, school.masha, "0512345678", register: city)
            let family = try await mother.get("/ledger/children/\(school.masha.text)/certificate").body
            for text in ["№ 0512345678", "2000\u{a0}₽", "ещё не активирован", "Спутник"] { #expect(family.contains(text), "\(text)") }

            let own = "/ledger/schools/\(school.school.text)"
            try await expectEqual(accountant.post(path, form).status, .notFound)
            try await expectEqual(body.post(own + "/certificate-terms", form).status, .notFound)
            for end in ["terms", "regulation", "cap"] {
                try await expectEqual(accountant.post("\(own)/certificate-\(end)", form).status, .conflict)
            }
            for address in ["/ledger/certificates"] + ["terms", "regulation", "requests"].map({ "\(own)/certificate-\($0)" }) {
                try await expect(accountant.get(address).body.contains("Город Озёрск"), "\(address)")
            }
            try await expect(!accountant.get("/ledger/certificates").body.contains("action=\"/ledger/certificates\""))
            let entry = ["account": "0270000001", "year": "2026", "number": "0512345678", "nominal": "1"]
            try await expectEqual(accountant.post("/ledger/certificates", entry).status, .unprocessableContent)
        }
    }

    @Test("CE-3, D-05: a school without a municipality decides requests and disagreements by pupil code")
    func requests() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let register = RegisterOfTests(school: school)
            try await register.place(school.school, inMunicipality: false, version: 1)
            try await register.type("0512345678", for: school.masha, lastDay: school.today + 900)
            try await register.type("0512345678", for: school.egor)
            try await register.type("0600000001", for: school.timur, wasActivated: true)
            try await register.print("0700000001", for: school.timur)
            let accountant = try await cabinet.accountant()
            let path = "/ledger/schools/\(school.school.text)/certificate-requests"
            try await expect(accountant.get("/ledger/certificates").body.contains("Запросы и расхождения в номерах: 3"))
            try await expect(accountant.get("/ledger/certificates").body.contains("action=\"/ledger/certificates\""))
            let page = try await accountant.get(path).body
            for text in ["I44F2EUE1", "попросила активировать № 0512345678", "напечатан № 0700000001", (school.today + 900).iso] {
                #expect(page.contains(text), "\(text)")
            }
            #expect(!page.contains("Маша") && !page.contains("[["))
            try await expect(!accountant.get(path + "?q=I44F2EUE2").body.contains("I44F2EUE1"))
            let form = ["account": "I44F2EUE1", "action": "activate", "number": "0512-345-678"]
            try await expectEqual(cabinet.reader(cabinet.otherAccountant).post(path, form).status, .notFound)
            try await expectEqual(accountant.post(path, form).status, .seeOther)
            let brother = try await accountant.post(path, form.merging(["account": "I44F2EUE2"]) { $1 })
            expect(brother.status == .unprocessableContent && brother.body.contains("Такой же номер есть у другого ребёнка"))
            try await expectEqual(accountant.post(path, ["account": "I44F2EUE2", "action": "decline"]).status, .unprocessableContent)
            try await expectEqual(
                accountant.post(path, ["account": "I44F2EUE2", "action": "decline", "reason": "Это номер сестры"]).status,
                .seeOther)
            try await expectEqual(
                accountant.post(path, ["account": "I44F2EUE3", "action": "settle", "number": "0700000001"]).status, .seeOther)
            try await expect(accountant.get(path).body.contains("Ничего не ждёт решения."))
            try await expectEqual(register.told(school.masha)?.state, .active)
            try await expectEqual(register.told(school.egor)?.declined?.reason, "Это номер сестры")
            try await expectEqual(register.told(school.timur)?.number, "0700000001")
        }
    }
}
