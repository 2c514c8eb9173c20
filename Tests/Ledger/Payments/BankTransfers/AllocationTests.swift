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

/// An accountant at the pages of her school's bank payments.
private struct BankDesk: Sendable {
    let school: SchoolOfTests
    let browser: Browser

    var bank: String { "school-" + school.school.text.replacing("-", with: "") }

    init(_ cabinet: Cabinet) async throws {
        school = cabinet.school
        let told = SchoolChanged(
            schoolID: cabinet.school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [])
        try await cabinet.school.database.transaction { try Directory.apply([Told(told)], in: $0) }
        browser = try await cabinet.accountant()
    }

    func address(_ number: Int) -> String { "/ledger/schools/\(school.school.text)/registers/\(number)" }

    func load(_ text: String, under partner: Partner? = nil) async throws {
        let register: any PaymentFile = try PaymentFiles.read(Data(text.utf8), name: "")
        let bringer = RegisterBringer(school: school.school, desks: [school.school])
        try await school.database.transaction { tx in
            guard let bank = try partner ?? SchoolBank.open(school.school, in: tx, at: school.now) else { return }
            _ = try register.bringAndReport(of: bank, file: "", days: [], by: bringer, in: tx, at: school.now)
        }
    }

    /// A statement of one payment of 700 roubles.
    static func statement(_ number: Int, payer: String = "Агеева Нина", purpose: String = "За питание") -> String {
        """
        1CClientBankExchange\nСекцияДокумент=Платежное поручение\nНомер=\(number)\nДата=20.11.2026\nСумма=700.00
        Плательщик=\(payer)\nНазначениеПлатежа=\(purpose)\nКонецДокумента\nКонецФайла
        """
    }

    @discardableResult
    func send(_ number: Int, _ fields: [String: String], to act: String = "allocation") async throws -> Browser.Seen {
        try await browser.post("\(address(number))/\(act)", fields.merging(["partner": bank]) { own, _ in own })
    }

    /// Returns the fields that confirm a preview; nil if none is shown.
    func confirmation(_ number: Int, _ fields: [String: String]) async throws -> [String: String]? {
        let pieces: [String] = try await send(number, fields).body.components(separatedBy: #"name="seen" value=""#)
        return pieces.dropFirst().first.map { fields.merging(["seen": String($0.prefix(36)), "reason": "Это Агеев"]) { $1 } }
    }

    func creditAll() async throws { _ = try await browser.post("/ledger/schools/\(school.school.text)/register-credits") }

    func doubts() async throws -> [PaymentQueue.Doubt] {
        try await school.database.read { try PaymentQueue(at: school.school, in: $0, at: school.now) }.unclear.map(\.doubt)
    }

    func roubles() async throws -> [Int64] {
        try await school.database.rows("select balance / 100 from meals_account order by number limit 3", as: Int64.self)
    }
}

@Suite("Bank payments that are moved or divided", .database(LedgerService.migrations)) struct AllocationTests {
    let school = SchoolOfTests()

    @Test("EX-9, D-05: a spent payment is moved after a preview and with a reason, which no family reads") func move() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: BankDesk = try await BankDesk(cabinet)
            try await desk.load(BankDesk.statement(1))
            try await desk.send(1, ["account": "0270000001"], to: "assignment")
            let wish: [String: String] = ["account-1": "0270 000 003"]
            let early: [String: String] = try #require(try await desk.confirmation(1, wish))
            try await school.decide([school.charge(school.masha, 80)])
            let warned: Browser.Seen = try await desk.send(1, early)
            expectEqual(warned.status, .unprocessableContent)
            for text in ["будет долг 80", "I44F2EUE3", "/account-owner", "Это Агеев"] { #expect(warned.body.contains(text), "\(text)") }
            let sure: [String: String] = try #require(try await desk.confirmation(1, wish))
            let slips: [[String: String]] = [
                ["reason": ""], ["amount-1": "699"], ["amount-1": "-1"], ["account-1": "0279999999"], ["account-2": "0270000002"],
                ["amount-1": "1", "account-2": "i44f2eue3"], ["amount-1": "700", "account-6": "0270000002"], ["amount-2": "5"],
            ]
            for slip in slips { try await expectEqual(desk.send(1, sure.merging(slip) { $1 }).status, .unprocessableContent, "\(slip)") }
            let before: Int = try await school.said().count
            for _ in 1...2 { try await expectEqual(desk.send(1, sure).status, .seeOther) }
            try await expectEqual(desk.roubles(), [-80, 0, 700])
            try await expectEqual(Array(school.said().dropFirst(before)), [MoneyMoved.name, AccountChanged.name, TopUpPosted.name])

            let statement: String = try await cabinet.mother().get("/ledger/children/\(school.masha.text)/statement").body
            #expect(statement.contains("зачисленный по ошибке") && !statement.contains("Агеев"))
            try await expect(desk.browser.get("\(desk.address(1))?partner=\(desk.bank)").body.contains("Это Агеев"))
            let other: Browser = try await cabinet.reader(cabinet.otherAccountant)
            for query in ["code=0270000003", "amount=700&day=2026-11-20"] {
                try await expect(desk.browser.get("/ledger/desk/bank-payments?\(query)").body.contains(desk.address(1)))
                try await expect(!other.get("/ledger/desk/bank-payments?\(query)").body.contains(desk.address(1)))
            }
            try await desk.load(BankDesk.statement(2))
            let next: String = try await desk.browser.get("\(desk.address(2))?partner=\(desk.bank)").body
            expect(next.contains(#"value="0270000003""#) && !next.contains(#"value="0270000001""#) && next.contains("Другие платежи"))
            try await desk.load(BankDesk.statement(3, purpose: "л/с 0270000002 и л/с 0270000001"))
            let division: String = try await desk.browser.get("\(desk.address(3))/allocation?partner=\(desk.bank)").body
            expectEqual(division.components(separatedBy: #"value="027000000"#).dropFirst().map(\.first), ["2", "1"])
        }
    }

    @Test("SC-08: a transfer to the former holder is his debt while it is credited, and the desk warns of his QR code")
    func formerHolder() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: BankDesk = try await BankDesk(cabinet)
            let agent: [String: String] = SupplierPaymentTests.payer
            let forms: [(String, [String: String])] = [
                ("supplier/details", SupplierPaymentTests.supplier), ("paying-in/details", agent),
                ("holders", agent.merging(["kind": "agent"]) { $1 }), ("holders", ["kind": "supplier", "starts": "10.11.2026"]),
            ]
            for (path, form) in forms {
                try await expectEqual(desk.browser.post("/ledger/schools/\(school.school.text)/\(path)", form).status, .seeOther, "\(path)")
            }
            try await expect(desk.browser.get("/ledger/desk").body.contains("указана другая организация"))
            func debts() async throws -> [String] {
                try await school.database.read {
                    try HolderDebt.all(under: SupplyTerms(of: school.school, in: $0), on: school.today, in: $0)
                }.map { "\($0.debtor.kind) \($0.unpaid)" }
            }
            let payees: [String] = ["ПолучательСчет=40802810500000000777", "Получатель=ИНН 500100732259 ИП", "ПолучательИНН=7707083893"]
            for (number, payee) in zip(1..., payees) { try await desk.load(BankDesk.statement(number, purpose: "За питание\n\(payee)")) }
            try await expectEqual(debts(), [])
            for number in 1...3 { try await desk.send(number, ["account": "027000000\(number)"], to: "assignment") }
            try await expectEqual(debts(), ["agent 1400.00"])
            try await desk.send(1, #require(try await desk.confirmation(1, ["off": "yes"])))
            try await expectEqual(debts(), ["agent 700.00"])
        }
    }

    @Test("EX-9: money moves once, whichever forms are sent twice, at once or long after", arguments: Seeds.of(UInt64(1)...8))
    func once(_ seed: UInt64) async throws {
        try await Cabinet.story(school) { cabinet in
            var dice = SeededGenerator(seed: seed)
            let desk: BankDesk = try await BankDesk(cabinet)
            var model: [Int: [Int64]] = [:]
            var sent: [(number: Int, fields: [String: String])] = []
            for _ in 1...14 {
                let number: Int = Int.random(in: 1...3, using: &dice)
                try await desk.load(BankDesk.statement(number))
                let children: [Int] = Array([0, 1, 2].shuffled(using: &dice).prefix(Int.random(in: 0...3, using: &dice)))
                var parts: [Int64] = [0, 0, 0]
                var fields: [String: String] = children.isEmpty ? ["off": "yes"] : [:]
                for (row, child) in children.enumerated() {
                    parts[child] = child == children.last ? 700 - parts.reduce(0, +) : Int64.random(in: 1...2, using: &dice) * 100
                    fields["account-\(row + 1)"] = "027000000\(child + 1)"
                    if row > 0 { fields["amount-\(row + 1)"] = "\(parts[child])" }
                }
                var presses: [(number: Int, fields: [String: String])] = Array(sent.shuffled(using: &dice).prefix(2))
                if let sure = try await desk.confirmation(number, fields) {
                    presses += [(number, sure), (number, sure)]
                    sent.append((number, sure))
                }
                try await withThrowingTaskGroup(of: Void.self) { group in
                    for press in presses { group.addTask { try await expect(desk.send(press.number, press.fields).status.code < 500) } }
                    try await group.waitForAll()
                }
                model[number] = parts
                if !children.isEmpty { try await desk.send(number, ["account": "0270000001"], to: "assignment") }
                let expected: [Int64] = (0...2).map { child in model.values.reduce(0) { $0 + $1[child] } }
                try await expectEqual(desk.roubles(), expected, "seed \(seed)")
            }
            try await expectEqual(school.firstDifference(), nil)
        }
    }

    @Test("AC-03: a terminal's payment can be moved before any register lists it") func online() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: BankDesk = try await BankDesk(cabinet)
            let partner: Partner = TerminalOfTests.partner(.osmp)
            let pay = PartnerPay(number: "5", account: "0270000001", amount: .roubles(50), dated: "20261120120000", day: school.today)
            try await school.database.transaction { tx in
                try tx.keep(partner, at: school.now)
                _ = try TakePartnerPayment(partner: partner, payment: pay).run(in: tx, school.outbox, at: school.now)
            }
            for query in ["code=0270000001", "amount=50"] {
                try await expect(desk.browser.get("/ledger/desk/bank-payments?\(query)").body.contains(desk.address(5)))
            }
            let sure: [String: String]? = try await desk.confirmation(5, ["partner": partner.name, "account-1": "0270000002"])
            try await desk.send(5, try #require(sure))
            try await expectEqual(desk.roubles(), [0, 50, 0])
        }
    }

    @Test("EX-9: a register and a statement of different days credit one payment once", arguments: [true, false], [true, false])
    func differentDays(isStatementFirst: Bool, isOnePartner: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: BankDesk = try await BankDesk(cabinet)
            let partner: Partner = TerminalOfTests.partner(.osmp)
            try await school.database.transaction { try $0.keep(partner, at: school.now) }
            let files: [(String, Partner?)] = [
                (BankDesk.statement(1, purpose: "л/с 0270000001"), isOnePartner ? partner : nil),
                ("txn_id,date,account,sum\n777,2026-11-17,0270000001,700\n700,2026-10-17,0270000001,700\n", partner),
            ]
            for (text, under) in isStatementFirst ? files : files.reversed() {
                try await desk.load(text, under: under)
                try await desk.creditAll()
            }
            try await expectEqual(desk.roubles(), [1400, 0, 0])
            try await expectEqual(desk.doubts(), [.maybeCredited])
        }
    }

    @Test("EX-9: the acquirer's transfer does not wait, unless the accountant says so; a parent's wallet does") func acquirer() async throws
    {
        try await Cabinet.story(school) { cabinet in
            let desk: BankDesk = try await BankDesk(cabinet)
            let payer = "ООО НКО \"ЮМани\""
            let transfer: String = BankDesk.statement(1, payer: payer, purpose: "По договору НЭК.123456.01 по реестру за 19.11.2026")
            try await desk.load(transfer)
            try await desk.load(BankDesk.statement(2, payer: payer, purpose: "За питание Агеева по договору 5"))
            try await expectEqual(desk.doubts().count, 1)
            try await expect(desk.browser.get("/ledger/desk/registers").body.contains("перечисление ЮKassa"))
            try await desk.send(1, [:], to: "reopening")
            try await desk.load(transfer)
            try await expectEqual(desk.doubts().count, 2)
        }
    }

    @Test("EX-9: a payment that is moved away is not replaced from a card until its payer says yes") func autoTopUp() async throws {
        let family: PayingFamily = PayingFamily()
        let school: SchoolOfTests = family.school
        try await Cabinet.story(school) { cabinet in
            let desk: BankDesk = try await BankDesk(cabinet)
            try await desk.load(BankDesk.statement(1))
            try await desk.send(1, ["account": "0270000001"], to: "assignment")
            try await family.agree(school.mother)
            try await desk.send(1, try #require(try await desk.confirmation(1, ["account-1": "0270000003"])))
            try await family.live(day: 1)
            try await expectEqual(family.told(), ["paused paymentMoved"])
            try await school.database.transaction { try AutoTopUp.resume(of: school.mother, for: school.masha, in: $0) }
            try await family.live(day: 2)
            try await expectEqual(desk.roubles(), [500, 0, 700])
        }
    }

    @Test("EX-9, SC-08: a school owes another just that part of a payment which lies on its pupil's account", arguments: [true, false])
    func twoHolders(isDividedAtOnce: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: BankDesk = try await BankDesk(cabinet)
            let other: SchoolChanged = SchoolChanged(
                schoolID: .v7(), version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [])
            let pupil: PupilChanged = PupilChanged(
                personID: school.egor, version: 5, schoolID: other.schoolID, accountNumber: "0270000002", pupilCode: "I44F2EUE2")
            try await school.database.transaction { tx in
                try Directory.apply([Told(other)], in: tx)
                try WhenPupilAppears(pupil: pupil, version: 5).react(in: tx, school.outbox, at: school.now)
            }
            // The smaller part of a divided payment is posted in another way than the rest.
            var owed: [Int: Int64] = [:]
            let firstParts: [Int64] = isDividedAtOnce ? [200, 500] : [0, 700]
            for (number, part) in zip([1, 2, 1, 2, 1, 2], firstParts + [700, 300, 0, 0]) {
                try await desk.load(BankDesk.statement(number))
                var wish: [String: String] = ["account-1": part == 700 ? "0270000002" : "0270000001"]
                if part % 700 != 0 { wish.merge(["account-2": "0270000002", "amount-2": "\(part)"]) { $1 } }
                try await desk.send(number, try #require(try await desk.confirmation(number, wish)))
                owed[number] = part
                let debts: [HolderDebt] = try await school.database.read {
                    try HolderDebt.all(under: SupplyTerms(of: school.school, in: $0), on: school.today, in: $0)
                }
                expectEqual(debts.map { $0.debtor.name == "Школа" ? $0.unpaid : -$0.unpaid }.total, .roubles(owed.values.reduce(0, +)))
            }
            try await expectEqual(school.firstDifference(), nil)
        }
    }
}
