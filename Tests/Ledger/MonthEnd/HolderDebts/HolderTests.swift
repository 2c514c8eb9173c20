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

@Suite("Holders of the parents' money", .database(LedgerService.migrations)) struct HolderTests {
    let school = SchoolOfTests()

    private static func debts(_ school: SchoolOfTests) async throws -> [HolderDebt] {
        try await school.database.read { try HolderDebt.all(under: SupplyTerms(of: school.school, in: $0), on: school.today, in: $0) }
    }

    @Test("SC-01, SC-08: a moved balance is owed to the new school and paid once, and moving back makes the opposite debt")
    func move() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let other = SchoolChanged(schoolID: .v7(), version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [])
            func move(to target: UUID, version: Int64) async throws {
                let pupil = PupilChanged(
                    personID: school.masha, version: version, schoolID: target, accountNumber: "0270000001", pupilCode: "I44F2EUE1")
                try await school.database.transaction { tx in
                    try Directory.apply([Told(other)], in: tx)
                    try WhenPupilAppears(pupil: pupil, version: version).react(in: tx, school.outbox, at: school.now)
                }
            }
            try await school.topUp(school.masha, 3_000)
            for _ in 1...2 { try await move(to: other.schoolID, version: 5) }
            let root: String = "/ledger/schools/\(school.school.text)/holders"
            try await expect(accountant.get(root).body.contains("Школа → Лицей"))
            try await expect(accountant.get("/ledger/desk").body.contains("Деньги родителей к перечислению"))
            let path: String = try await "\(root)/debts/\(#require(Self.debts(school).first).id.text)"
            for (amount, status) in [("3000,01", 422), ("3000", 303), ("1", 422)] {
                let form: [String: String] = ["id": UUID.v7().text, "amount": amount, "number": "\(amount.count)", "day": "20.11.2026"]
                try await expectEqual(
                    accountant.post("\(path)/orders", SupplierPaymentTests.payer.merging(form) { $1 }).status.code, status)
            }
            let order: String = try await "\(path)/orders/\(#require(Self.debts(school).first?.orders.first).id.text)"
            try await move(to: school.school, version: 6)
            try await expectEqual(Self.debts(school).map { "\($0.debtor.name) \($0.ordered)" }, ["Школа 3000.00"])
            try await expect(accountant.get(root).body.contains("поручение больше долга"))
            try await move(to: other.schoolID, version: 7)
            _ = try await accountant.post("\(order)/payment", [:])
            try await expectEqual(Self.debts(school).map(\.unpaid), [.zero])
            try await school.decide([school.charge(school.masha, 100)])
            try await move(to: school.school, version: 8)
            try await expectEqual(Self.debts(school).map { "\($0.debtor.name) \($0.unpaid)" }, ["Лицей 2900.00"])
            try await expect(accountant.get(path).body.contains("бухгалтер другой школы"))
            _ = try await accountant.post("\(order)/cancellation", [:])
            try await expectEqual(Self.debts(school).map { "\($0.debtor.name) \($0.unpaid)" }, ["Школа 100.00"])
        }
    }

    @Test("SC-08, SM-12: a supplier who takes the parents' money is owed only public money, owes the services', and a signed act stays")
    func supplier() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let root: String = "/ledger/schools/\(school.school.text)"
            let start: Date = SchoolZone.moscow.start(of: school.october.first)
            try await school.topUp(school.masha, 500, at: start)
            try await school.database.transaction { tx in
                try GrantSubsidy(
                    id: .v7(), child: school.masha, title: "Питание", certificate: "1", issuer: "УСЗН", validFrom: school.october.first,
                    validUntil: school.today, purpose: .collective, amount: .roubles(10), rhythm: .once, by: school.accountant
                ).run(in: tx, at: start)
            }
            try await school.lunch(school.masha, on: school.october.first, "все", 11_000, rate: 7_000)
            try await expectEqual(accountant.post("\(root)/holders", ["kind": "supplier"]).status, .unprocessableContent)
            _ = try await accountant.post("\(root)/supplier/details", SupplierPaymentTests.supplier)
            let office: RightsChanged = RightsChanged(
                personID: .v7(), version: 1, roles: [RoleHeld(schoolID: school.school, role: .secretary, classID: nil)], children: [],
                ended: false)
            try await school.database.transaction { try Directory.apply([Told(office)], in: $0) }
            let secretary: Browser = try await cabinet.reader(office.personID)
            try await expectEqual(secretary.get("\(root)/holders/name").body, "")
            try await school.closeOctober()
            let signed: String = try await accountant.get("\(root)/act.json?month=2026-10").body
            try await expect(accountant.get("/ledger/desk").body.contains("кто получает деньги"))
            try await expectEqual(accountant.post("\(root)/holders", ["kind": "supplier"]).status, .seeOther)
            try await expect(!accountant.get("/ledger/desk").body.contains("кто получает деньги"))
            try await school.lunch(school.masha, on: school.today, "все", 11_000)
            try await expect(accountant.get("\(root)/supplier.json").body.contains(#""debt":8000"#))
            try await expect(accountant.get("\(root)/act?month=2026-11").body.contains("Зачтено из денег"))
            try await expectEqual(accountant.get("\(root)/act.json?month=2026-10").body, signed)
            try await school.database.transaction { tx in
                let provider: UUID = try tx.openProvider("ИП Кузнецов", of: school.school, at: school.now)
                let account: UUID = Account.id(of: school.masha)
                let legs: [Posting.Leg] = [.meals(account, .roubles(-60)), .organisation(provider, .roubles(60))]
                try tx.post(
                    Posting(id: .v7(), kind: .payout, accountID: account, amount: .roubles(60), day: school.today, by: nil, legs: legs),
                    at: school.now)
            }
            _ = try await accountant.post("\(root)/supplier/contracts", ContractTests.successor)
            try await expectEqual(Self.debts(school).map { "\($0.creditor.name) \($0.unpaid)" }, ["ООО «Каша» 470.00", "Школа 60.00"])
            try await expectEqual(secretary.get("\(root)/holders/name").body, "ООО «Каша», ИНН 0001000010")
            let printed: String = try await PrintedText.pages(of: accountant.bytes("\(root)/act.pdf?month=2026-11")).joined()
            #expect(printed.contains("10.11.2026 – 30.11.2026"))
        }
    }

    @Test("AC-03: an account at the Treasury needs its codes, and the family's code and page have them") func treasury() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            let path: String = "/ledger/schools/\(cabinet.school.school.text)/paying-in/details"
            var form: [String: String] = [
                "name": "УФК (Школа)", "inn": "7707083893", "kpp": "770701001", "account": "03224643450000007300", "bank": "Банк России",
                "bic": "004525988", "correspondent": "40102810545370000003", "kbk": "", "oktmo": "",
            ]
            try await expect(accountant.post(path, form).body.contains("только с КБК и ОКТМО"))
            form.merge(["kbk": "000 0000 0000000000 130", "oktmo": "45 382 000"]) { $1 }
            try await expectEqual(accountant.post(path, form).status, .seeOther)
            let page: String = try await cabinet.mother().get("/ledger/children/\(cabinet.school.masha.text)/top-up.json").body
            #expect(page.contains("|CBC=00000000000000000130|OKTMO=45382000|") && page.contains("Корреспондентский счёт"))
        }
    }
}
