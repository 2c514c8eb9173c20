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

private let ours: String = "40802810500000000777"
private let ourINN: String = "500100732259"

/// Returns the balances of some days of November.
private func days(_ range: ClosedRange<Int>, from opening: Int, to closing: Int) -> String {
    """
    СекцияРасчСчет
    ДатаНачала=\(range.lowerBound).11.2026
    ДатаКонца=\(range.upperBound).11.2026
    РасчСчет=\(ours)
    НачальныйОстаток=\(opening).00
    КонечныйОстаток=\(closing).00
    КонецРасчСчет

    """
}

private func outgoing(_ number: Int, _ roubles: Int, on day: Int, to account: String = SupplierPaymentTests.account) -> String {
    """
    СекцияДокумент=Платежное поручение
    Номер=\(number)
    Дата=\(day).11.2026
    Сумма=\(roubles).00
    ДатаСписано=\(day).11.2026
    ПлательщикСчет=\(ours)
    ПлательщикИНН=\(ourINN)
    Получатель=Окладова Нина
    ПолучательСчет=\(account)
    НазначениеПлатежа=Перечисление Окладовой
    КонецДокумента

    """
}

private func incoming(
    _ number: Int, _ roubles: Int, _ purpose: String, on day: Int = 20, from payer: String = "Школа № 5", to account: String = ours
) -> String {
    """
    СекцияДокумент=Платежное поручение
    Номер=\(number)
    Дата=\(day).11.2026
    Сумма=\(roubles).00
    ДатаПоступило=\(day).11.2026
    Плательщик=\(payer)
    ПолучательСчет=\(account)
    НазначениеПлатежа=\(purpose)
    КонецДокумента

    """
}

private func statement(_ parts: String..., of account: String = ours) -> Data {
    Data("1CClientBankExchange\nВерсияФормата=1.03\nРасчСчет=\(account)\n\(parts.joined())КонецФайла\n".utf8)
}

private func party(_ inn: String, _ account: String) -> BankParty {
    BankParty(name: "", inn: inn, kpp: "", account: account, bank: "", city: "", bic: "", correspondent: "")
}

/// An accountant at her pages.
private struct Desk {
    let school: SchoolOfTests
    let browser: Browser

    var root: String { "/ledger/schools/\(school.school.text)" }

    init(_ cabinet: Cabinet) async throws {
        school = cabinet.school
        browser = try await cabinet.bookkeeper()
    }

    func preview(_ file: Data) async throws -> String {
        let sent: Browser.Seen = try await browser.post(
            root + "/register-lists", ["about": SchoolBank.choice], file: "file", named: "kl_to_1c.txt", file)
        return try #require(sent.location)
    }

    func load(_ file: Data) async throws { _ = try await browser.post(preview(file)) }

    func bank() async throws -> BankAgreement {
        let found: BankAgreement? = try await school.database.read { try BankAgreement(of: school.school, on: school.today, in: $0) }
        return try #require(found)
    }

    func differences() async throws -> [String] { try await bank().open.filter { $0.kind != .lateStatement }.map { "\($0.sentence)" } }
}

extension SchoolOfTests {
    /// Loads a statement as the accountant of any school, and returns the payments that wait there.
    fileprivate func bring(_ file: Data, at desk: UUID) async throws -> [ListedPayment] {
        let register: BankStatement = try BankStatement.read(file)
        return try await database.transaction { tx in
            guard let bank = try SchoolBank.open(desk, in: tx, at: now) else { return [] }
            try register.bring(of: bank, file: "", by: RegisterBringer(school: desk, desks: [desk], person: accountant), in: tx, at: now)
            return try ListedPayment.waiting(at: desk, in: tx)
        }
    }
}

@Suite("The chain of a bank's statements") struct BankChainTests {
    private static func gaps(_ files: Data...) throws -> [String] {
        let periods: [BankPeriod] = try files.flatMap { try BankStatement.read($0).periods }
        return BankChain.all(of: periods).flatMap(\.gaps).map { "\($0.first.iso) \($0.last.iso) \($0.amount.kopecks)" }
    }

    @Test("EX-9: a gap has its days and sum, and a statement fills it with or without balances") func gap() throws {
        let before: Data = statement(days(10...11, from: -5, to: 1000))
        let after: Data = statement(days(16...16, from: 1731, to: 1731))
        try expectEqual(Self.gaps(after, before), ["2026-11-12 2026-11-15 73100"])
        try expectEqual(Self.gaps(after, before, statement(days(11...13, from: 0, to: 1731))), [])
        try expectEqual(Self.gaps(after, before, statement(incoming(1, 731, "питание", on: 12))), [])
        try expectEqual(Self.gaps(after, before, statement(incoming(1, 700, "питание", on: 12))), ["2026-11-13 2026-11-15 3100"])
    }

    @Test("EX-9: days without movements are no gap, and a morning's statement needs the rest of its day") func partOfDay() throws {
        let morning: Data = statement(days(13...13, from: 0, to: 100))
        let next: Data = statement(days(14...16, from: 150, to: 150))
        try expectEqual(Self.gaps(morning, statement(days(16...16, from: 100, to: 100))), [])
        try expectEqual(Self.gaps(morning, next), ["2026-11-13 2026-11-13 5000"])
        try expectEqual(Self.gaps(statement(days(13...13, from: 0, to: 150)), morning, next), [])
    }

    @Test("EX-9: two owners of one account at the Treasury have a chain each") func owners() throws {
        let own: Data = statement(days(10...10, from: 50, to: 40), outgoing(1, 10, on: 10))
        let other: Data = statement(days(11...11, from: 900, to: 890), outgoing(1, 10, on: 11).replacing(ourINN, with: "7707083893"))
        try expectEqual(Self.gaps(own, other), [])
    }
}

@Suite("Whether the bank agrees", .database(LedgerService.migrations)) struct BankAgreementTests {
    let school: SchoolOfTests = SchoolOfTests()

    @Test("EX-9: a clean statement is chosen on the first page, loaded and credited") func morning() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            try await expect(desk.browser.get("/ledger/desk").body.contains(#"action="\#(desk.root)/register-lists""#))
            let preview: String = try await desk.preview(
                statement(days(19...19, from: 0, to: 300), incoming(1, 300, "л/с 0270000001", on: 19)))
            try await expect(desk.browser.get(preview).body.contains("нет в реквизитах школы"))
            _ = try await desk.browser.post(preview)
            try await expect(desk.browser.get(preview).body.contains(#"action="\#(desk.root)/register-credits""#))
            try await expect(!desk.bank().agrees)
            let credited: Browser.Seen = try await desk.browser.post(desk.root + "/register-credits")
            let result: String = try #require(credited.location)
            try await expect(desk.browser.get(result).body.contains("Банк сходится с учётом"))
            try await expectEqual(desk.bank().open.count, 0)
        }
    }

    @Test("EX-9: a forgotten day is named until it is explained, and only its school's accountant explains it") func explained()
        async throws
    {
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            try await desk.load(statement(days(16...16, from: 1000, to: 1000)))
            try await expect(desk.browser.get("/ledger/desk").body.contains("за 17.11.2026 – 19.11.2026"))
            try await desk.load(statement(days(18...19, from: 1731, to: 1731)))
            for page in ["/ledger/desk", BankAgreement.address] {
                try await expect(desk.browser.get(page).body.contains("за 17.11.2026: остаток изменился на 731,00"))
            }
            let subject: String = try await desk.bank().open.map(\.subject).joined()
            let path: String = desk.root + "/bank-explanations"
            let form: [String: String] = ["subject": subject, "reason": "Грант"]
            try await expect(cabinet.reader(cabinet.otherAccountant).post(path, form).status != .seeOther)
            for refused in [["subject": subject, "reason": " "], ["subject": "gap", "reason": "Грант"]] {
                try await expectEqual(desk.browser.post(path, refused).status, .unprocessableContent)
            }
            try await expect(!desk.bank().agrees)
            for _ in 1...2 { try await expectEqual(desk.browser.post(path, form).status, .seeOther) }
            try await expect(desk.bank().agrees)
            try await expect(desk.browser.get(BankAgreement.address).body.contains("Грант"))
        }
    }

    @Test("EX-9: another sum is only reported, an older order needs no line, and a salary is kept without a name") func sums() async throws
    {
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            let school: SchoolOfTests = cabinet.school
            try await school.lunch(school.masha, on: school.october.first, "все", 100_000, rate: 100_000)
            for side in [SupplierPaymentTests.supplier, SupplierPaymentTests.payer] {
                _ = try await desk.browser.post(desk.root + "/supplier/details", side)
            }
            for (number, amount, day) in [("1", "100", "10"), ("2", "400", "18"), ("3", "50", "18")] {
                let form: [String: String] = [
                    "id": UUID.v7().text, "month": "2026-10", "amount": amount, "day": "\(day).11.2026", "number": number,
                ]
                try await expectEqual(desk.browser.post(desk.root + "/supplier/payments", form).status, .seeOther)
            }
            let salary: String = outgoing(3, 50, on: 18, to: "40817810000000000002")
            for _ in 1...2 { try await desk.load(statement(days(18...18, from: 9000, to: 4950), outgoing(2, 4000, on: 18), salary)) }
            let said: [String] = try await desk.differences()
            expectEqual(said.count, 2)
            expectEqual(said.first?.contains("is for 400,00 ₽, but the bank has paid 4"), true)
            expectEqual(said.last, "Order no. 3 of 18.11.2026 for 50,00 ₽ is in no statement.")
            try await expect(!desk.browser.get("/ledger/desk/registers").body.contains("Банк сходится"))
            let orders: [UUID] = try await school.database.rows("select id from supplier_payment order by number", as: UUID.self)
            let pages: [String] = ["/supplier"] + orders.map { "/supplier/payments/\($0.text)" }
            for (page, differs) in zip(pages, [true, false, true, false]) {
                try await expectEqual(desk.browser.get(desk.root + page).body.contains("в учёте не отражена"), differs, "\(page)")
            }
            let same: String = try await desk.browser.get(desk.preview(statement(outgoing(2, 4000, on: 18)))).body
            for text in ["Что изменит выписка", "сопоставлен с поручением", "Поручение № 2"] { expect(same.contains(text), "\(text)") }
            for text in ["он не зачисляется", "Поручение № 3"] { expect(!same.contains(text), "\(text)") }
            let other: String = try await desk.browser.get(desk.preview(statement(salary))).body
            expect(other.contains("он не зачисляется") && !other.contains("Поручение №"))
            try await desk.load(statement(outgoing(3, 50, on: 19)))
            try await expectEqual(desk.differences().count, 1)
            let kept: [String] = try await school.database.read {
                try $0.rows(
                    "select convert_from(content, 'UTF8') from brought_list union all select d::text from bank_debit d", as: String.self)
            }
            for word in ["Окладов", "40817810000000000002"] { expect(!kept.joined().contains(word), "\(word)") }
        }
    }

    @Test("EX-9: without a preview, too, an outgoing line that has its order is reported as matched and not as unused")
    func oneStep() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            let school: SchoolOfTests = cabinet.school
            try await school.lunch(school.masha, on: school.october.first, "все", 100_000, rate: 100_000)
            for side in [SupplierPaymentTests.supplier, SupplierPaymentTests.payer] {
                _ = try await desk.browser.post(desk.root + "/supplier/details", side)
            }
            let order: [String: String] = ["id": UUID.v7().text, "month": "2026-10", "amount": "400", "day": "18.11.2026", "number": "2"]
            try await expectEqual(desk.browser.post(desk.root + "/supplier/payments", order).status, .seeOther)
            let bank: Partner = TerminalOfTests.partner(.osmp, name: "sber", method: .bankRegister)
            try await school.database.transaction { try $0.keep(bank, at: school.now) }
            let file: Data = statement(outgoing(2, 400, on: 18), outgoing(3, 50, on: 18, to: "40817810000000000002"))
            let register: BankStatement = try BankStatement.read(file)
            // As the operator's command loads it, without and with `--school`.
            for (named, unused) in [(nil, ["2", "3"]), (school.school, ["3"])] as [(UUID?, [String])] {
                let report: CellAccount = try await school.database.transaction {
                    try register.bringAndReport(of: bank, file: "", by: RegisterBringer(school: named), in: $0, at: school.now)
                }
                expectEqual(report.unused.filter { $0.place.values.count == 3 }.map { $0.place.values[0] }, unused)
                let note: String = "note: Outgoing payment 2 of 18.11.2026, 400,00 ₽, is matched to the school's order of that number."
                expectEqual(report.lines.contains(note), named != nil)
            }
            let sent: Browser.Seen = try await desk.browser.post(
                "/ledger/desk/registers", ["partner": bank.name], file: "file", named: "kl_to_1c.txt", file)
            let page: String = try await desk.browser.get(try #require(sent.location)).body
            for text in ["сопоставлен с поручением", "сопоставлено с поручениями: 1"] { expect(page.contains(text), "\(text)") }
            expectEqual(page.components(separatedBy: "он не зачисляется").count, 2)
        }
    }

    @Test("EX-9, AC-04: the preview says whether a line is the desk's cash, also with the owner's account on both sides")
    func cash() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            let line: String = incoming(5, 700, "Взнос наличных").replacing("Плательщик=", with: "ПлательщикСчет=\(ours)\nПлательщик=")
            let preview: String = try await desk.preview(statement(days(20...20, from: 0, to: 700), line))
            let before: String = try await desk.browser.get(preview).body
            expect(before.contains("не распознан как сдача наличных") && !before.contains("исходящий"))
            try await cabinet.school.topUp(cabinet.school.masha, 700)
            let deposit: [String: String] = ["id": UUID.v7().text, "amount": "700", "day": "20.11.2026"]
            try await expectEqual(desk.browser.post(desk.root + "/cash/deposits", deposit).status, .seeOther)
            for title in ["Что изменит выписка", "Выписка загружена"] {
                let seen: String = try await desk.browser.get(preview).body
                for text in [title, "₽, распознан как сдача наличных"] { expect(seen.contains(text), "\(text)") }
                for text in ["не распознан", "ждёт решения"] { expect(!seen.contains(text), "\(text)") }
                _ = try await desk.browser.post(preview)
            }
            try await expect(desk.bank().agrees)
        }
    }

    @Test("EX-9, BY-04: a line marks its order once, in either sequence, and the order's own file marks nothing", arguments: [false, true])
    func marks(isLate: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            let school: SchoolOfTests = cabinet.school
            let cashOut: UUID = .v7()
            let due: CompensationChanged = CompensationChanged(
                compensationID: .v7(), version: 1, schoolID: school.school, personID: school.masha, month: school.october.first,
                amount: .roubles(700), owed: nil)
            try await school.topUp(school.masha, 500)
            try await school.database.transaction { tx in
                try KnownCompensation.remember(due, version: 1, in: tx)
                try AskCashOut(id: cashOut, child: school.masha, amount: .roubles(200), way: .bank, details: "р/с", by: school.mother)
                    .run(in: tx, school.outbox, at: school.now)
            }
            let file: Data = statement(days(20...20, from: 900, to: 0), outgoing(11, 200, on: 20), outgoing(12, 700, on: 20))
            if isLate { try await desk.load(file) }
            for (id, number) in [(cashOut, "11"), (due.compensationID, "12")] {
                let form: [String: String] = [
                    "name": "Домова Ирина", "account": SupplierPaymentTests.account, "bic": "044525225", "bank": "ПАО Сбербанк",
                    "city": "г. Москва", "correspondent": "30101810400000000225", "number": number, "day": "20.11.2026",
                ]
                try await expectEqual(desk.browser.post("\(desk.root)/payouts/\(id.text)/order", form).status, .seeOther)
            }
            func papers() async throws -> [String?] {
                try await school.database.read { try $0.compensations(of: school.school).map(\.paper) }
            }
            let unsent: Data = statement(outgoing(12, 700, on: 20).replacing("ДатаСписано=20.11.2026\n", with: ""))
            expectNil(try? PaymentFiles.read(unsent, name: "").listed)
            _ = try await desk.browser.get(desk.preview(file))
            try await expectEqual(papers(), [isLate ? "12" : nil])
            try await expectEqual(school.account(school.masha)?.balance, .roubles(isLate ? 300 : 500))
            for _ in 1...2 { try await desk.load(file) }
            try await expectEqual(papers(), ["12"])
            try await expectEqual(school.account(school.masha)?.balance, .roubles(300))
            try await expect(desk.bank().agrees)
            _ = try await desk.browser.post("\(desk.root)/payouts/\(due.compensationID.text)/unmarking", [:])
            try await desk.load(file)
            try await expectEqual(papers(), [nil])
            try await expectEqual(
                desk.differences(), ["The bank has paid order no. 12 of 20.11.2026 for 700,00 ₽, which is not marked as paid."])
        }
    }

    @Test(
        "EX-9, SC-08: the money that follows a moved pupil pays the debt if its sum is right, and cannot be credited",
        arguments: [(7, 3000), (812, 3000), (7, 300)], [false, true])
    func moved(sent: (Int, Int), isLate: Bool) async throws {
        let (number, roubles): (Int, Int) = sent
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            let school: SchoolOfTests = cabinet.school
            let other: SchoolChanged = SchoolChanged(
                schoolID: .v7(), version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [])
            let pupil: PupilChanged = PupilChanged(
                personID: school.masha, version: 5, schoolID: other.schoolID, accountNumber: "0270000001", pupilCode: "I44F2EUE1")
            try await school.topUp(school.masha, 3_000)
            try await school.database.transaction { tx in
                try Directory.apply([Told(other)], in: tx)
                try WhenPupilAppears(pupil: pupil, version: 5).react(in: tx, school.outbox, at: school.now)
            }
            func debt() async throws -> HolderDebt {
                let debts: [HolderDebt] = try await school.database.read {
                    try HolderDebt.all(under: SupplyTerms(of: school.school, in: $0), on: school.today, in: $0)
                }
                return try #require(debts.first)
            }
            let file: Data = statement(incoming(7, 3000, "За обеды", from: "Агеева Мария"), incoming(number, roubles, OwnTransfers.subject))
            if isLate { try await expectEqual(school.bring(file, at: other.schoolID).count, 2) }
            let form: [String: String] = ["id": UUID.v7().text, "amount": "3000", "number": "7", "day": "20.11.2026"]
            let orders: String = try await "\(desk.root)/holders/debts/\(debt().id.text)/orders"
            try await expectEqual(desk.browser.post(orders, SupplierPaymentTests.payer.merging(form) { $1 }).status, .seeOther)
            try await expectEqual(debt().unpaid, isLate && roubles == 3000 ? .zero : .roubles(3_000))
            for _ in 1...2 { try await expectEqual(school.bring(file, at: other.schoolID).map(\.words.payer), ["Агеева Мария"]) }
            try await expectEqual(debt().unpaid, roubles == 3000 ? .zero : .roubles(3_000))
            let (decided, bank) = try await school.database.read { tx in
                try (
                    ListedPayment.decided(at: other.schoolID, since: school.now - 1, in: tx),
                    BankAgreement(of: other.schoolID, on: school.today, in: tx)
                )
            }
            expectEqual(bank?.open.count, roubles == 3000 ? 0 : 1)
            let line: ListedPayment = try #require(decided.first)
            for decision in [DecidePayment.Decision.reopen, .assign("0270000001")] {
                let decide: DecidePayment = DecidePayment(
                    partner: line.partnerName, number: line.number, school: line.school, decision: decision, by: school.accountant)
                await #expect(throws: DecidePayment.Refusal.settledAlready) {
                    try await school.database.transaction { try decide.run(in: $0, school.outbox, at: school.now) }
                }
            }
            try await expectEqual(school.account(school.masha)?.balance, .roubles(3_000))
        }
    }

    @Test("EX-9, IN-3: a former operator's order is expected among the incoming lines, and the school's own among the outgoing ones")
    func directions() async throws {
        try await Cabinet.story(school) { cabinet in
            let desk: Desk = try await Desk(cabinet)
            let school: SchoolOfTests = cabinet.school
            func order(_ number: Int, from kind: MoneyHolder.Kind, inn: String, to account: String) async throws {
                let debtor = MoneyHolder(school: school.school, kind: kind, name: "Должник", details: party(inn, ""))
                let creditor = MoneyHolder(school: school.school, kind: account == ours ? .school : .supplier, name: "", details: nil)
                let payee: BankParty = party("", account)
                try await school.database.transaction { tx in
                    _ = try tx.execute(
                        """
                        insert into holder_order (id, school_id, other_school_id, debtor, creditor, number, day, amount, payee, made_by,
                            made_at, marked_by, marked_at)
                        values (\(UUID.v7()), \(school.school), \(school.school), \(JSON(debtor)), \(JSON(creditor)), \(number),
                            '2026-11-10', 30000, \(JSON(payee)), \(school.accountant), \(school.now), \(school.accountant), \(school.now))
                        """)
                }
            }
            func missing(_ numbers: Int...) -> [String] { numbers.map { "Order no. \($0) of 10.11.2026 for 300,00 ₽ is in no statement." } }
            try await order(1, from: .agent, inn: "7707083893", to: ours)
            try await order(2, from: .agent, inn: "7707083893", to: SupplierPaymentTests.account)
            try await order(3, from: .school, inn: ourINN, to: SupplierPaymentTests.account)
            // The school loads the statements of this agent, whose details have no account.
            try await order(4, from: .agent, inn: ourINN, to: SupplierPaymentTests.account)
            // The school's own payment has the number and the payee of the operator's order.
            try await desk.load(statement(days(10...19, from: 900, to: 850), outgoing(2, 50, on: 10)))
            try await expectEqual(desk.differences(), missing(1, 3, 4))
            try await desk.load(statement(incoming(1, 300, OwnTransfers.subject, on: 10)))
            try await expectEqual(desk.differences(), missing(3, 4))
            try await desk.load(statement(outgoing(3, 300, on: 10), outgoing(4, 300, on: 10)))
            try await expect(desk.bank().agrees)
        }
    }

    @Test("EX-9: a line repeats only a line to the same payee, and from the school of the same number") func repeats() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let elsewhere: String = "40703810000000000001"
            let first: Data = statement(incoming(1, 500, "Остатки"))
            let toOther: Data = statement(incoming(1, 500, "Остатки", to: elsewhere), of: elsewhere)
            let fromOther: Data = statement(incoming(1, 500, "Остатки", from: "Школа № 7"))
            let unnamed: Data = statement(incoming(1, 500, "Остатки", to: ""), of: "")
            var counts: [Int] = []
            for file in [first, toOther, fromOther, unnamed, fromOther, toOther, first] {
                counts.append(try await school.bring(file, at: school.school).count)
            }
            expectEqual(counts, [1, 2, 3, 3, 3, 3, 3])
        }
    }
}
