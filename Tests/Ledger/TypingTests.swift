import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Ledger

@Suite("Numbers and sums as people type them", .database(LedgerService.migrations)) struct TypingTests {
    let school = SchoolOfTests()

    /// Masha's account, as it is copied from a contract or a message.
    private static let spellings = ["0270000001", "0270-000-001", "0270 000 001", "№ 0270–000–001"]
    private static let subsidy = [
        "account": "0270000001", "title": "Питание", "certificate": "1577720574", "issuer": "УСЗН", "from": "2026-11-01",
        "until": "2027-05-31", "pays_for": "collective", "amount": "100", "every": "schoolDay",
    ]
    private static let certificate = ["account": "0270000001", "year": "2026", "number": "0512345678", "nominal": "12000"]

    private static func query(_ text: String) -> String { text.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "" }

    private func story(_ tell: @escaping @Sendable (Cabinet, Emulator) async throws -> Void) async throws {
        let emulator = try await Emulator()
        let settings = emulator.settings
        try await Cabinet.story(school, settings: settings) { cabinet in
            let told = SchoolChanged(
                schoolID: cabinet.school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [],
                ended: false)
            try await cabinet.school.database.transaction { try Directory.apply([Told(told)], in: $0) }
            try await tell(cabinet, emulator)
        }
    }

    /// Masha's mother pays by card.
    private static func pay(_ amount: String, _ cabinet: Cabinet, _ emulator: Emulator) async throws -> CardPayment {
        let school = cabinet.school
        let mother = try await cabinet.mother()
        let token = UUID.v7()
        _ = try await mother.post("/ledger/children/\(school.masha.text)/top-up", ["id": token.text, "amount": amount, "fee": "0"])
        let key = FormKey.made(of: token, at: school.school)
        let payment = try #require(try await school.database.read { try $0.cardPayment(.id(key)) })
        try await emulator.payer(try #require(payment.payAt), says: "pay")
        try await school.database.execute("update card_payment set asked_at = made_at - interval '5 s'")
        _ = try await mother.get(payment.path)
        return payment
    }

    @Test("An account is found by its number however the digits are grouped, and no other with it") func accountNumbers() async throws {
        try await story { cabinet, emulator in
            let school = cabinet.school
            let accountant = try await cabinet.accountant()
            let payment = try await Self.pay("100", cabinet, emulator)
            for (place, typed) in (Self.spellings + ["I44F2EUE1", "i44f2eue1", "Ш44А2УГУ1", "I44F2ЕUЕ1"]).enumerated() {
                let code = Self.query(typed)
                try await expect(accountant.get("/ledger/desk?code=\(code)").body.contains("\(school.masha.text)/top-ups"), "\(typed)")
                try await expect(accountant.get("/ledger/desk/cards?code=\(code)").body.contains(payment.id.text), "\(typed)")
                let subsidy = Self.subsidy.merging(["account": typed, "certificate": "17/\(place)"]) { $1 }
                try await expectEqual(accountant.post("/ledger/subsidies", subsidy).status, .seeOther, "\(typed)")
                let certificate = Self.certificate.merging(["account": typed]) { $1 }
                try await expectEqual(accountant.post("/ledger/certificates", certificate).status, .seeOther, "\(typed)")
            }
            try await expect(accountant.get("/ledger/desk?code=0270-000-009").body.contains("Сверьте цифры с договором."))
            try await expect(!accountant.get("/ledger/desk/cards?code=0270-000-002").body.contains(payment.id.text))
            // A payment's own number keeps its hyphens.
            try await expect(
                accountant.get("/ledger/desk/cards?code=\(payment.id.text)").body.contains("card-payments/\(payment.id.text)"))
        }
    }

    @Test("A certificate with its digits in groups is the one that is entered already, in the form and in a list")
    func certificateNumbers() async throws {
        try await story { cabinet, _ in
            let school = cabinet.school
            let accountant = try await cabinet.accountant()
            try await expectEqual(accountant.post("/ledger/subsidies", Self.subsidy).status, .seeOther)
            let again = try await accountant.post("/ledger/subsidies", Self.subsidy.merging(["certificate": "1577-720-574"]) { $1 })
            expect(again.status == .unprocessableContent && again.body.contains("По этой справке у ребёнка уже есть дотация."))
            let list = """
                account,title,certificate,issuer,valid_from,valid_until,pays_for,amount,every
                0270-000-001,Питание,1577-720-574,УСЗН,2026-11-01,2027-05-31,collective,100,schoolDay
                0270-000-001,Питание,1577-720-575,УСЗН,2026-11-01,2027-05-31,collective,200 руб,schoolDay
                """
            let areNew = try await school.database.transaction { tx in
                try NamedRows(text: list).rows.map { try ImportSubsidies.enter($0, in: tx, nil, at: school.now) }
            }
            expectEqual(areNew, [false, true])
        }
    }

    @Test("Every field for a sum takes it with its unit", arguments: [("200 руб", Int64(20_000)), ("17.5 р", 1_750)])
    func sums(_ typed: String, _ kopecks: Int64) async throws {
        try await story { cabinet, emulator in
            let school = cabinet.school
            let sum = Money(kopecks: kopecks)
            let mother = try await cabinet.mother()
            let accountant = try await cabinet.accountant()
            let home = "/ledger/children/\(school.masha.text)"
            let office = "/ledger/schools/\(school.school.text)"
            @discardableResult
            func send(_ reader: Browser, _ path: String, _ form: [String: String]) async throws -> String {
                let seen = try await reader.post(path, form)
                expectEqual(seen.status, .seeOther, "\(path)")
                return seen.location ?? ""
            }
            func stored(_ query: SQL) async throws -> [Money] { try await school.database.rows(query, as: Money.self) }
            try await school.topUp(school.masha, 1_000)
            let lunch = school.charge(school.masha, 300, what: "Обед")
            try await school.decide([lunch])

            let payment = try await Self.pay(typed, cabinet, emulator)
            try await expectEqual(school.account(school.masha)?.balance, .roubles(700) + sum)
            try await send(accountant, "\(office)/card-payments/\(payment.id.text)/refunds", ["amount": typed, "reason": "Ошиблись"])
            try await expectEqual(school.account(school.masha)?.balance, .roubles(700))
            try await send(accountant, "/ledger/children/\(school.timur.text)/top-ups", ["amount": typed, "receipt": "ПКО-1"])
            try await expectEqual(school.account(school.timur)?.balance, sum)
            try await send(mother, "\(home)/transfers", ["amount": typed, "to": school.egor.text])
            try await expectEqual(school.account(school.egor)?.balance, sum)
            try await send(mother, "\(home)/limit", ["limit": typed])
            try await expectEqual(stored("select daily_limit from meals_account where daily_limit is not null"), [sum])
            try await send(mother, "\(home)/low-balance", ["below": typed])
            try await expect(mother.get("\(home)/limit").body.contains("name=\"below\" type=\"text\" value=\"\(kopecks / 100)"))
            try await send(mother, "\(home)/cash-outs", ["amount": typed, "way": "cashDesk"])
            try await expectEqual(stored("select amount from cash_out"), [sum])
            try await send(mother, "\(home)/charges/\(lunch.chargeID.text)/refund", ["amount": typed, "reason": "Не брала"])
            try await expectEqual(stored("select amount from refund_request"), [sum])
            try await send(accountant, "/ledger/subsidies", Self.subsidy.merging(["amount": typed]) { $1 })
            try await expectEqual(stored("select amount from subsidy"), [sum])
            try await send(accountant, "/ledger/certificates", Self.certificate.merging(["nominal": typed]) { $1 })
            try await expectEqual(stored("select nominal from certificate"), [sum])
            let service = ["title": "Шахматы", "provider": "Школа", "rhythm": "month", "price": typed, "from": "2026-09-01"]
            let page = try await send(accountant, "\(office)/services", service)
            try await send(accountant, "\(page)/price", ["price": typed])
            expectEqual(Set(try await stored("select price from service_price")), [sum])
        }
    }

    @Test("A partner's program keeps to its dialect: no groups of digits, no units") func partners() async throws {
        try await Cabinet.story(school) { cabinet in
            let terminal = try await cabinet.terminal(TerminalOfTests.partner(.osmp))
            try await expectEqual(terminal.pay("1", "0270-000-001", "200")["result"], "4")
            expect(!terminal.isCredited(try await terminal.pay("2", "0270000001", Self.query("200 руб"))))
            try await expectEqual(cabinet.school.account(cabinet.school.masha)?.balance, .zero)
            expect(terminal.isCredited(try await terminal.pay("3", "0270000001", "200")))
        }
    }
}
