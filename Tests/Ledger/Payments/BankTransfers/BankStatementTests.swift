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

private let ours = "40703810000000000001"

private func document(_ number: Int, _ sum: String, _ purpose: String, day: String = "20.11.2026", isOutgoing: Bool = false) -> String {
    let other = "40817810000000000002"
    return """
        СекцияДокумент=Платежное поручение
        Номер=\(number)
        Дата=\(day)
        Сумма=\(sum)
        Плательщик=Иванов "Пётр
        ПлательщикСчет=\(isOutgoing ? ours : other)
        ПолучательСчет=\(isOutgoing ? other : ours)
        НазначениеПлатежа=\(purpose)
        КонецДокумента

        """
}

private func statement(_ documents: String..., end: String = "КонецФайла\n") -> Data {
    let text = "1CClientBankExchange\nВерсияФормата=1.03\nКодировка=Windows\nРасчСчет=\(ours)\n" + documents.joined() + end
    return Data(TextEncoding.windows1251.encode(text.replacing("\n", with: "\r\n")) ?? [])
}

@Suite("The file of a bank's statement") struct BankStatementFileTests {
    @Test(
        "EX-9: the purpose names the account, or none",
        arguments: [
            ("Питание, лицевой счёт 0270000001", "0270000001"), ("ЛС0270000001;ИНН 7700000000", "0270000001"),
            ("л/с 0270 000 001 за ноябрь", "0270000001"), ("за обеды 0270000001, тел. 9160000001", "0270000001"),
            ("л/с 0270000001 и 0270000002", ""), ("по договору № 0270000001", ""), ("счёт 40817810000000000002", ""), ("питание", ""),
        ])
    func purposes(_ text: String, _ account: String) { expectEqual(StatementFile.account(in: text) ?? "", account) }

    @Test("a register is read as spreadsheets spell it, but a sum that may be another is refused") func spellings() throws {
        let rows: [String] = [
            "txn_id;date;account;sum", "100.234;2026/11/20;270 000 001;1.250,25", "2;20.11.2026;270000001;1.250",
            "3;20.11.2026;270000001;1.25E+03",
        ]
        let register: PartnerRegister = try PartnerRegister.read(Data(rows.joined(separator: "\n").utf8), name: "register.csv")
        let lines: [String] = register.lines.map { "\($0.number) \($0.day.iso) \($0.account) \($0.amount)" }
        expectEqual(lines, ["100234 2026-11-20 0270000001 1250.25"])
        expectEqual(register.faults.map(\.line), [3, 4])
    }

    @Test("EX-8, EX-9: outgoing payments are named and are no lines; a statement that is cut off, or has nothing incoming, is refused")
    func lines() throws {
        let paid = document(1, "300.00", "л/с 0270000001")
        let refund = document(2, "50.00", "Возврат, л/с 0270000001", isOutgoing: true)
        let register = try BankStatement.read(statement(paid, refund, document(3, "7.50", "питание")))
        expect(register.faults.isEmpty && register.lines.map { "\($0.account) \($0.amount.kopecks)" } == ["0270000001 30000", " 750"])
        let said = register.account.lines.joined(separator: "\n")
        for words in ["Payment 2 of 20.11.2026, 50,00 ₽ (…): It is an outgoing", "7,50 ₽: its", "ПлательщикСчет"] {
            #expect(said.contains(words), "\(words)")
        }
        for (file, words) in [(statement(paid, end: ""), "not whole"), (statement(refund), "no incoming payment")] {
            expectEqual(#expect(throws: FileRefused.self) { try BankStatement.read(file) }?.description.contains(words), true)
        }
    }

    @Test("A payment that stands twice and a total that differs are told") func doubts() throws {
        func said(_ total: String, _ documents: String) throws -> String {
            let file = statement("СекцияРасчСчет\nВсегоПоступило=\(total)\nКонецРасчСчет\n", documents)
            return try BankStatement.read(file).account.lines.joined(separator: "\n")
        }
        let paid = document(1, "300.00", "л/с 0270000001")
        let sound = try said("300", paid)
        let doubled = try said("300.00", paid + paid)
        #expect(!sound.contains("came in") && !sound.contains("more than once"))
        #expect(doubled.contains("300,00 ₽ came in, and its incoming payments make 600,00 ₽") && doubled.contains("more than once"))
    }

    @Test("What went out and the closing balance are compared with the payments") func turnover() throws {
        func said(_ documents: String) throws -> String {
            let section: String = """
                СекцияРасчСчет
                ДатаНачала=20.11.2026
                РасчСчет=\(ours)
                НачальныйОстаток=1000.00
                ВсегоСписано=100.00
                КонечныйОстаток=1200.00
                КонецРасчСчет

                """
            let register: BankStatement = try BankStatement.read(statement(section, documents))
            expect(register.faults.isEmpty)
            return register.account.lines.joined(separator: "\n")
        }
        let paid: String = document(1, "300.00", "л/с 0270000001")
        let sound: String = try said(paid + document(2, "100.00", "за питание", isOutgoing: true))
        expect(!sound.contains("went out") && !sound.contains("a balance of"), "\(sound)")
        let short: String = try said(paid)
        expect(short.contains("100,00 ₽ went out, and its outgoing payments make 0,00 ₽"), "\(short)")
        expect(short.contains("a balance of 1200,00 ₽, and its payments lead to 1300,00 ₽"), "\(short)")
    }

    @Test("EX-9: documents that are numbered from 1 keep their numbers, also in what is kept for the preview")
    func numberedFromOne() throws {
        let read: BankStatement = try .read(statement(document(1, "3.00", "л/с 0270000001"), document(2, "1 004,50", "л/с 0270000001")))
        let stored: BankStatement = try JSONDecoder().decode(BankStatement.self, from: JSONEncoder().encode(read.withoutExcerpts))
        expectEqual(stored.lines.map { "\($0.number) \($0.amount) \($0.payee.account)" }, ["1 3.00 \(ours)", "2 1004.50 \(ours)"])
        expectEqual(stored.periods, read.periods)
        let damaged: BankStatement = try .read(statement(document(1, "0", "питание"), document(2, "5", "питание", day: "вчера")))
        expectEqual(damaged.faults.map(\.line), [5, 14])
    }

    @Test("Nothing that is added to a register, a list of subsidies or a calendar vanishes")
    func addedCells() async {
        let sample = SampleBook("Номер платежа;Дата;Лицевой счёт;Сумма\n1;20.11.2026;0270000001;10")
        let vanished = await AddedCells.vanished(from: sample) { xlsx in
            let register = try PartnerRegister.read(xlsx, name: "list.xlsx")
            return (register.account.lines + register.faults.map { "row \($0.line)" }).joined(separator: "\n")
        }
        expectEqual(vanished, [])
        for (kind, sample) in [
            (LedgerLists.subsidies, "Лицевой счёт;Дотация;Справка;Сумма\n0270000001;Обеды;17;80"),
            (LedgerLists.calendar, "Дата;Учимся как;Название\n04.11.2026;выходной;Праздник"),
        ] {
            // These importers take a row or refuse it by its number.
            let vanished = await AddedCells.vanished(from: SampleBook(sample), seeds: 0..<16) { xlsx in
                let list = try NamedRows(xlsx, name: "list.xlsx", as: kind)
                return (list.account.lines + (list.rows.map(\.line) + list.damage.map(\.line)).map { "row \($0)" }).joined(separator: "\n")
            }
            expectEqual(vanished, [], "\(kind.name)")
        }
    }
}

@Suite("A bank's statement as a register", .database(LedgerService.migrations)) struct BankStatementTests {
    let school = SchoolOfTests()

    @Test("EX-9: a payment is credited once, whichever statements have it and whoever else has used its number")
    func once() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let partner = TerminalOfTests.partner(.osmp)
            let terminal = try await cabinet.terminal(partner)
            _ = try await terminal.pay("555", "0270000003", "5.00")
            func credit(_ file: Data) async throws -> Int {
                let register = try BankStatement.read(file)
                return try await school.database.transaction { tx in
                    try register.bring(of: partner, file: "kl_to_1c.txt", in: tx, at: school.now)
                    let waiting = try tx.creditableByRegister(of: partner)
                    for (number, id) in waiting {
                        _ = try CreditByRegister(partner: partner.name, number: number, schoolID: id).run(
                            in: tx, school.outbox, at: school.now)
                    }
                    return waiting.count
                }
            }
            let first = document(1, "300.00", "л/с 0270000001")
            let second = document(1, "200.00", "л/с 0270000002")
            let online = document(555, "5.00", "л/с 0270000003", day: "23.11.2026")
            let unclear = document(1, "9.00", "питание")
            let later = document(1, "300.00", "л/с 0270000001", day: "23.11.2026")
            try await expectEqual(credit(statement(first)), 1)
            try await expectEqual(credit(statement(unclear, second, first, first, online)), 2)
            try await expectEqual(credit(statement(later, first, online, first, second, unclear)), 1)
            try await expectEqual(credit(statement(second, unclear, first, first, later, online)), 0)
            let sums = try await school.database.read { try $0.rows("select amount from partner_payment order by 1", as: Money.self) }
            expectEqual(sums, [5, 200, 300, 300, 300].map { Money.roubles($0) })
        }
    }

    @Test("Another school's payment of the same number and day neither keeps a statement out nor is replaced by it")
    func sameNumberElsewhere() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let partner = TerminalOfTests.partner(.osmp)
            _ = try await cabinet.terminal(partner)
            let other = UUID.v7()
            let known = try BankStatement.read(statement(document(1, "300.00", "л/с 0270000001")))
            let new = try BankStatement.read(statement(document(1, "9.00", "питание")))
            let bringer = RegisterBringer(school: other, desks: [other])
            let sums = try await school.database.transaction { tx -> [[Money]] in
                try known.bring(of: partner, file: "", in: tx, at: school.now)
                try new.bring(of: partner, file: "", by: bringer, in: tx, at: school.now)
                return try [school.school, other].map { try ListedPayment.waiting(at: $0, in: tx).map(\.amount) }
            }
            expectEqual(sums, [[.roubles(300)], [.roubles(9)]])
        }
    }

    @Test("The page shows a statement first and keeps no payer's bank account; the form that stores at once names what it has not used")
    func pages() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            _ = try await cabinet.terminal(TerminalOfTests.partner(.osmp))
            let told = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            try await school.database.transaction { try Directory.apply([Told(told)], in: $0) }
            let accountant = try await cabinet.accountant()
            let file = statement(
                document(1, "300.00", "л/с 0270000001"), document(1, "9.00", "питание"), document(2, "50.00", "возврат", isOutgoing: true))
            func bring(_ path: String, _ fields: [String: String]) async throws -> String {
                try #require(try await accountant.post(path, fields, file: "file", named: "kl_to_1c.txt", file).location)
            }
            let desk = "/ledger/desk/registers"
            let previews = [
                try await bring("/ledger/schools/\(school.school.text)/register-lists", ["about": "osmp"]),
                try await bring(desk, ["partner": "osmp", "look": "yes"]),
            ]
            for address in previews {
                let seen = try await accountant.get(address).body
                for text in ["исходящий", "300,00", "ждёт", "Загрузить</button>"] { #expect(seen.contains(text), "\(text)") }
            }
            try await expect(!accountant.get(desk).body.contains("счёт не определён"))
            _ = try await accountant.post(previews[0])
            try await expect(accountant.get(desk).body.contains("счёт не определён"))
            try await expect(accountant.get(try await bring(desk, ["partner": "osmp"])).body.contains("исходящий"))
            let kept = try await school.database.read {
                try $0.rows("select convert_from(content, 'UTF8') || to_jsonb(b)::text from brought_list b", as: String.self)
            }
            expect(kept.count == 3 && !kept.joined().contains("40817810000000000002"))
        }
    }
}
