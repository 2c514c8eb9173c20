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

/// An incoming payment as a bank's statement has it.
private struct Paid: Sendable {
    var number = 1
    var day = "20.11.2026"
    let roubles: Int64
    var payer = "Агеева Мария Петровна"
    let purpose: String

    /// - Parameter isOtherProgram: whether it is written as another bank's program writes the same payment.
    func text(isOtherProgram: Bool) -> String {
        let name: String = isOtherProgram ? "ИНН 770000000000 \(payer.uppercased())" : payer
        let words: String =
            isOtherProgram
            ? "НазначениеПлатежа1=\(purpose.prefix { $0 != " " })\nНазначениеПлатежа2=\(purpose.drop { $0 != " " })"
            : "НазначениеПлатежа=\(purpose)"
        return """
            СекцияДокумент=Платежное поручение
            Номер=\(number)
            Дата=\(day)
            Сумма=\(roubles).00
            Плательщик=\(name)
            \(words)
            КонецДокумента

            """
    }
}

private func statement(_ payments: [Paid], isOtherProgram: Bool = false) -> Data {
    let documents: String = payments.map { $0.text(isOtherProgram: isOtherProgram) }.joined()
    return Data("1CClientBankExchange\nВерсияФормата=1.03\n\(documents)КонецФайла\n".utf8)
}

extension SchoolOfTests {
    fileprivate func introduce() async throws {
        let told = SchoolChanged(
            schoolID: school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [])
        try await database.transaction { try Directory.apply([Told(told)], in: $0) }
    }

    fileprivate func place(_ child: UUID, number: Int, at other: UUID? = nil, ended: Bool = false) async throws {
        let pupil = PupilChanged(
            personID: child, version: 2, schoolID: other ?? school, accountNumber: "027000000\(number)",
            pupilCode: "I44F2EUE\(number)", ended: ended)
        try await database.transaction { try WhenPupilAppears(pupil: pupil, version: 2).react(in: $0, outbox, at: now) }
    }

    /// Loads a statement under a partner, or under the bank of the school that brings it.
    fileprivate func load(_ file: Data, under partner: Partner? = nil, at other: UUID? = nil) async throws {
        let register: any PaymentFile = try PaymentFiles.read(file, name: "")
        let bringer = RegisterBringer(school: other ?? school, desks: [other ?? school])
        try await database.transaction { tx in
            guard let bank = try partner ?? SchoolBank.open(other ?? school, in: tx, at: now) else { return }
            try (register as? BankStatement)?.bring(of: bank, file: "kl_to_1c.txt", by: bringer, in: tx, at: now)
            try (register as? PartnerRegister)?.bring(of: bank, file: "kl_to_1c.txt", by: bringer, in: tx, at: now)
        }
    }

    fileprivate func queue(at other: UUID? = nil) async throws -> PaymentQueue {
        try await database.read { try PaymentQueue(at: other ?? school, in: $0, at: now) }
    }

    /// - Returns: whether it was not refused.
    @discardableResult
    fileprivate func settle(_ payment: ListedPayment, _ decision: DecidePayment.Decision) async throws -> Bool {
        let decide = DecidePayment(
            partner: payment.partnerName, number: payment.number, school: payment.school, decision: decision,
            by: accountant)
        do {
            try await database.transaction { try decide.run(in: $0, outbox, at: now) }
            return true
        } catch is DecidePayment.Refusal {
            return false
        }
    }

    fileprivate func credit(_ payment: ListedPayment) async throws {
        _ = try await CreditByRegister(partner: payment.partnerName, number: payment.number, schoolID: payment.school)
            .runUnlessRefused(in: database, outbox, at: now)
    }

    fileprivate func roubles() async throws -> [Int64] {
        var sums: [Int64] = []
        for child in children { sums.append((try await account(child)?.balance.kopecks ?? 0) / 100) }
        return sums
    }
}

@Suite("Payments that wait", .database(LedgerService.migrations)) struct UnclearPaymentTests {
    let school = SchoolOfTests()

    @Test("EX-9: without a partner, good payments are credited together and each unclear one has its exit")
    func pages() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            try await school.introduce()
            try await school.place(school.timur, number: 3, at: .v7())
            let accountant: Browser = try await cabinet.accountant()
            let root = "/ledger/schools/\(school.school.text)"
            let file: Data = statement([
                Paid(number: 11, roubles: 300, payer: "Белова Анна", purpose: "л/с 0270000001"),
                Paid(number: 12, roubles: 50, payer: "Белова Анна", purpose: "л/с 0270000003"),
                Paid(number: 13, roubles: 700, purpose: "Итого за питание <b>Агеева</b> Ивана; 5А"),
                Paid(number: 14, roubles: 20, payer: "Зуев Олег", purpose: "л/с 0270000902"),
                Paid(number: 15, roubles: 9000, payer: "ООО Ромашка", purpose: "Аренда зала"),
            ])
            let upload: Browser.Seen = try await accountant.post(
                root + "/register-lists", ["about": SchoolBank.choice], file: "file", named: "kl_to_1c.txt", file)
            _ = try await accountant.post(try #require(upload.location))
            let desk: String = try await accountant.get("/ledger/desk").body
            #expect(desk.contains(#"Платежи к зачислению</span> <span class="tag tag--wait">2<"#))
            #expect(desk.contains(#"Невыясненные платежи</span> <span class="tag tag--wait">3<"#))
            let list: String = try await accountant.get("/ledger/desk/registers").body
            for text in ["Агеева Мария", "&lt;b&gt;Агеева", "Аренда зала", "Зачислить все", "всего 350"] {
                #expect(list.contains(text), "\(text)")
            }
            for count in [2, 0] {
                let answer: Browser.Seen = try await accountant.post(root + "/register-credits")
                expectEqual(answer.location, "/ledger/desk/registers?credited=\(count)")
            }
            try await expectEqual(school.roubles(), [300, 0, 50])
            try await expect(accountant.get("/ledger/desk/registers").body.contains("за учеников другой школы"))

            let bank: String = try #require(try await school.queue().unclear.first).payment.partnerName
            func send(_ number: Int, _ act: String, _ fields: [String: String] = [:]) async throws -> Browser.Seen {
                try await accountant.post(
                    "\(root)/registers/\(number)/\(act)", fields.merging(["partner": bank]) { $1 })
            }
            let slip: String = try await accountant.get("\(root)/registers/14?partner=\(bank)").body
            #expect(slip.contains(#"name="account" value="0270000002""#) && slip.contains("одной опечаткой"))
            let other: Browser = try await cabinet.reader(cabinet.otherAccountant)
            try await expect(!other.get("/ledger/desk/registers").body.contains("Агеева"))
            try await expectEqual(other.get("\(root)/registers/13?partner=\(bank)").status, .notFound)
            try await expect(send(13, "assignment", ["account": "0279999999"]).body.contains("Такого счёта нет"))
            for _ in 1...2 {
                try await expectEqual(send(13, "assignment", ["account": "0270 000 002"]).status, .seeOther)
            }
            try await expect(send(13, "assignment", ["account": "0270000001"]).body.contains("уже принято решение"))
            try await expectEqual(send(13, "reopening").status, .unprocessableContent)
            let returned: String = try #require(try await send(14, "return", ["paper": "77"]).location)
            try await expect(accountant.get(returned).body.contains("поручением № 77"))
            try await expectEqual(send(14, "assignment", ["account": "0270000002"]).status, .unprocessableContent)
            for act in ["not-ours", "reopening", "not-ours"] { try await expectEqual(send(15, act).status, .seeOther) }
            try await expectEqual(school.roubles(), [300, 700, 50])
            let settled: String = try await accountant.get("/ledger/desk/registers").body
            #expect(settled.contains("расхождений нет") && !settled.contains("расходится"))
            try await expect(!accountant.get("/ledger/desk").body.contains("Невыясненные"))

            try await school.load(statement([Paid(number: 16, day: "23.11.2026", roubles: 5, purpose: "За Ваню")]))
            let again: String = try await accountant.get("\(root)/registers/16?partner=\(bank)").body
            #expect(again.contains(#"name="account" value="0270000002""#) && again.contains("уже пополнял"))
            try await expect(school.firstDifference() == nil)
        }
    }

    @Test("D-05: what a payer wrote goes with the crediting, a month after a decision, or with the child's data")
    func forgetting() async throws {
        try await school.open()
        let school: SchoolOfTests = school
        let file: Data = statement([
            Paid(number: 1, roubles: 1, purpose: "л/с 0270000001"), Paid(number: 2, roubles: 2, purpose: "За Машу"),
            Paid(number: 3, roubles: 3, purpose: "За Егора"), Paid(number: 4, roubles: 4, purpose: "За Тимура"),
        ])
        try await school.load(file)
        let queue: PaymentQueue = try await school.queue()
        try await school.credit(queue.ready[0])
        try await school.settle(queue.unclear[0].payment, .assign("0270000001"))
        try await school.settle(queue.unclear[1].payment, .assign("0270000002"))
        func kept(afterDays days: Double) async throws -> [String] {
            try await school.database.transaction { tx in
                _ = try TendRegisters.tend(in: tx, at: school.now + days * 86_400)
                return try tx.rows(
                    """
                    select number || case when payer is null and purpose is null then '' else ' words' end
                    from statement_payment where payer_digest <> '' or payer is not null order by number
                    """, as: String.self)
            }
        }
        try await expectEqual(kept(afterDays: 0), ["1", "2 words", "3 words", "4 words"])
        try await school.database.transaction { try WhatIsKept.book.forget(school.egor, in: $0) }
        try await school.load(file)
        try await expectEqual(kept(afterDays: 29), ["1", "2 words", "4 words"])
        try await expectEqual(kept(afterDays: 30), ["1", "2", "4 words"])
        try await expectEqual(kept(afterDays: 365), [])
        try await school.load(file)
        try await expectEqual(school.queue().unclear.map(\.payment.words.purpose), ["За Тимура"])
        try await expect(school.queue().ready.isEmpty)
    }

    @Test("EX-9: one statement at two schools: each payment waits at one, and a stranger's account is not credited")
    func twoSchools() async throws {
        try await school.open()
        let other: UUID = .v7()
        try await school.place(.v7(), number: 7, at: other)
        let file: Data = statement([Paid(roubles: 1, purpose: "л/с 0270000007"), Paid(roubles: 2, purpose: "Питание")])
        try await school.load(file)
        let first: PaymentQueue = try await school.queue()
        expect(first.ready.isEmpty && first.unclear.map(\.doubt) == [.unknownAccount, .noAccount])
        try await expect(!school.settle(first.unclear[1].payment, .assign("0270000007")))
        try await expect(school.queue(at: other).ready.isEmpty)
        try await school.load(file, at: other)
        try await expectEqual(school.queue(at: other).ready.count, 1)
        try await expect(school.queue(at: other).unclear.isEmpty)
        try await school.settle(first.unclear[1].payment, .notOurs)
        try await school.load(file)
        try await expect(school.queue().unclear.isEmpty)
        try await school.load(file, at: other)
        try await expectEqual(school.queue(at: other).unclear.map(\.payment.words.purpose), ["Питание"])
    }

    @Test("EX-9: lines without a school get one, and their statement under another partner adds none")
    func earlierLines() async throws {
        try await school.open()
        let school: SchoolOfTests = school
        let partner: Partner = TerminalOfTests.partner(.osmp)
        try await school.database.transaction { tx in
            try tx.keep(partner, at: school.now)
            try tx.execute("insert into register_day values (\(partner.id), '2026-11-20', '', \(school.now))")
            try tx.execute(
                """
                insert into register_line (partner_id, day, number, account_number, amount)
                select \(partner.id), '2026-11-20', * from (
                    values ('1', '0270000001', 100), ('2', '', 200), ('3', '0270000903', 300), ('4', '', 400)) line
                """)
            _ = try TendRegisters.tend(in: tx, at: school.now)
        }
        let queue: PaymentQueue = try await school.queue()
        try await school.credit(queue.ready[0])
        try await school.settle(queue.unclear[0].payment, .assign("0270000002"))
        try await school.settle(queue.unclear[1].payment, .assign("0270000003"))
        let purposes: [String] = ["л/с 0270000001", "За Егора", "л/с 0270000903", "За Машу"]
        try await school.load(
            statement(purposes.enumerated().map { Paid(number: $0 + 1, roubles: Int64($0 + 1), purpose: $1) }))
        try await expect(school.queue().ready.isEmpty)
        try await expectEqual(school.queue().unclear.map(\.payment.words.purpose), ["За Машу"])
        try await expectEqual(school.roubles(), [1, 2, 3])
    }

    @Test("BY-04: a leaver's debt is paid by bank; more than that takes the accountant's decision")
    func leaver() async throws {
        try await school.open()
        try await school.decide([school.charge(school.masha, 80, offline: school.today)])
        try await school.place(school.masha, number: 1, ended: true)
        let payments: [Paid] = [
            Paid(roubles: 80, purpose: "л/с 0270000001"), Paid(number: 2, roubles: 5, purpose: "л/с 0270000001"),
        ]
        try await school.load(statement(payments))
        let queue: PaymentQueue = try await school.queue()
        expect(queue.ready.map(\.amount) == [.roubles(80)] && queue.unclear.map(\.doubt) == [.closedAccount])
        try await school.credit(queue.ready[0])
        try await school.credit(queue.unclear[0].payment)
        try await expectEqual(school.roubles(), [0, 0, 0])
        try await school.settle(queue.unclear[0].payment, .assign("0270000001"))
        try await expectEqual(school.roubles(), [5, 0, 0])
    }

    @Test("BY-04: a leaver's later payments give the school back what it wrote off, and no more")
    func paidAfterWriteOff() async throws {
        try await school.open()
        let school: SchoolOfTests = school
        try await school.decide([school.charge(school.masha, 80, offline: school.today)])
        try await school.place(school.masha, number: 1, ended: true)
        let payments: [Paid] = [
            Paid(roubles: 30, purpose: "л/с 0270000001"), Paid(number: 2, roubles: 100, purpose: "л/с 0270000001"),
        ]
        try await school.load(statement(payments))
        let warned: Int = try await school.database.transaction { tx in
            guard let account = try tx.lockedAccount(.child(school.masha), at: school.now) else { return 0 }
            let waiting: [ListedPayment] = try LikelyAccounts.waiting(for: account, in: tx, at: school.now)
            try WriteOff(of: account, in: tx)
                .post(reason: "Приказ 5", by: school.accountant, in: tx, school.outbox, at: school.now)
            return waiting.count
        }
        expectEqual(warned, 2)
        var balances: [Int64] = []
        for payment in try await school.queue().unclear.map(\.payment) {
            for _ in 1...2 { try await school.settle(payment, .assign("0270000001")) }
            balances.append(try await school.roubles()[0])
        }
        expectEqual(balances, [0, 50])
        try await expect(school.firstDifference() == nil)
    }

    @Test("EX-9: another partner's register of a credited payment takes a decision, and is no other school's day")
    func twin() async throws {
        try await school.open()
        let school: SchoolOfTests = school
        let partner: Partner = TerminalOfTests.partner(.osmp)
        try await school.database.transaction { try $0.keep(partner, at: school.now) }
        try await school.load(statement([Paid(roubles: 40, purpose: "л/с 0270000001")]))
        try await school.load(Data("txn_id,date,account,sum\n777,2026-11-20,0270000001,40.00\n".utf8), under: partner)
        for payment in try await school.queue().ready { try await school.credit(payment) }
        try await expectEqual(school.roubles(), [40, 0, 0])
        let queue: PaymentQueue = try await school.queue()
        expectEqual(queue.unclear.map(\.doubt), [.maybeCredited])
        try await school.settle(try #require(queue.unclear.first).payment, .assign("0270000001"))
        try await expectEqual(school.roubles(), [80, 0, 0])
        try await expectEqual(school.database.read { try $0.registerDays(schools: [school.school]) }.count, 2)
        try await expect(school.database.read { try $0.registerDays(schools: [.v7()]) }.isEmpty)
    }

    @Test("EX-9: a payment is credited once, whoever presses what and whichever statement brings it", arguments: 0..<8)
    func once(seed: Int) async throws {
        try await school.open()
        let school: SchoolOfTests = school
        var random = SeededGenerator(seed: seed)
        let shell: Partner = TerminalOfTests.partner(.osmp)
        try await school.database.transaction { try $0.keep(shell, at: school.now) }
        // Few numbers, days and sums, so that many payments differ by their words alone.
        var payments: [Paid] = []
        var expected: [Int64] = [0, 0, 0]
        var meant: [String: Int] = [:]
        for letter in "абвгдежзиклмно" {
            let child: Int = Int.random(in: 1...3, using: &random)
            let kind: Int = Int.random(in: 0..<4, using: &random)
            let purpose: String = ["л/с 027000000\(child)", "л/с 027000090\(child)", "За питание", "За питание"][kind]
            let paid = Paid(
                number: Int.random(in: 1...2, using: &random),
                day: Bool.random(using: &random) ? "19.11.2026" : "20.11.2026",
                roubles: Int64.random(in: 1...2, using: &random), payer: "Плательщик \(letter)", purpose: purpose)
            let isTwin: Bool = payments.contains {
                ($0.number, $0.day, $0.roubles, $0.purpose) == (paid.number, paid.day, paid.roubles, purpose)
            }
            if kind < 2, isTwin { continue }
            payments.append(paid)
            expected[child - 1] += paid.roubles
            meant[PayerWords(payer: paid.payer).payerDigest] = child
        }
        var seen: [ListedPayment] = []
        for turn in 0..<10 {
            let count: Int = turn == 9 ? payments.count : Int.random(in: 1...payments.count, using: &random)
            let some: [Paid] = Array(payments.shuffled(using: &random).prefix(count))
            let file: Data = statement(some, isOtherProgram: Bool.random(using: &random))
            let partner: Partner? = Bool.random(using: &random) ? shell : nil
            // Buttons of pages that were opened long ago are pressed too, while the statement is loaded twice.
            let presses: [(ListedPayment, Int)] = seen.shuffled(using: &random).prefix(6).map {
                ($0, Int.random(in: 0..<5, using: &random))
            }
            try await withThrowingTaskGroup(of: Void.self) { [meant] group in
                group.addTask { try await school.load(file, under: partner) }
                group.addTask { try await school.load(file) }
                for (payment, button) in presses + presses {
                    let right = DecidePayment.Decision.assign("027000000\(meant[payment.payerDigest] ?? 0)")
                    let decisions: [DecidePayment.Decision] = [right, .notOurs, .returned(paper: nil), .reopen]
                    group.addTask {
                        if button == 4 { return try await school.credit(payment) }
                        try await school.settle(payment, decisions[button])
                    }
                }
                try await group.waitForAll()
            }
            seen += try await school.database.read { try ListedPayment.waiting(at: school.school, in: $0) }
            expect(zip(try await school.roubles(), expected).allSatisfy { $0 <= $1 })
        }
        for payment in seen {
            try await school.settle(payment, .reopen)
            try await school.settle(payment, .assign("027000000\(meant[payment.payerDigest] ?? 0)"))
        }
        try await expectEqual(school.roubles(), expected)
        try await expectEqual(
            school.database.rows("select count(*) from partner_payment", as: Int.self), [payments.count])
        try await expect(school.firstDifference() == nil)
    }

    @Test(
        "A slip is one digit wrong, missing or too many, or two that changed places",
        arguments: [
            ("0270391483", true), ("027039482", true), ("02703914821", true), ("0270319482", true),
            ("0270391482", false), ("0270391428", true), ("0270391599", false), ("", false), ("2070391428", false),
        ])
    func slips(_ written: String, _ isSlip: Bool) {
        expectEqual(LikelyAccounts.isOneSlip(written, from: "0270391482"), isSlip)
    }
}
