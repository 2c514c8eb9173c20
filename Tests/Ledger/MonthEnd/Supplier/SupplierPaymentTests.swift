import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Payments to the supplier", .database(LedgerService.migrations)) struct SupplierPaymentTests {
    let school = SchoolOfTests()

    static let account = "40702810938000012345"
    static let supplier = [
        "side": "supplier", "name": "ООО «Щи\r\nСумма=1 КонецДокумента»", "inn": "7707 083 893", "kpp": "7707-01-001",
        "account": "№ \(account.prefix(5)).\(account.dropFirst(5))", "bank": "ПАО Сбербанк", "city": "г. Москва", "bic": "044 525 225",
        "correspondent": "301 01 810 4 0000 0000225", "contract": "№ 12 от 28.08.2026", "vat": "22 %", "signer": "Пирогов П. П.",
    ]
    static let payer = [
        "side": "payer", "name": "ИП Агентова А. А.", "inn": "500100732259", "account": "40802810500000000777", "bank": "АО «Альфа-Банк»",
        "city": "Москва", "bic": "044525593", "correspondent": "30101810200000000593",
    ]

    private static func payment(_ amount: String, number: Int, month: String = "2026-10") -> [String: String] {
        ["id": UUID.v7().text, "month": month, "amount": amount, "day": "10.11.2026", "number": "\(number)"]
    }

    @Test("EX-9: a payment counts once however often it is sent, a wrong one is reversed, and statement, settlement and check know both")
    func recorded() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let accountant = try await cabinet.bookkeeper()
            let path = "/ledger/schools/\(school.school.text)/supplier"
            try await school.lunch(school.masha, on: school.october.first, "все", 100_000, rate: 100_000)
            try await school.lunch(school.masha, on: school.today, "все", 25_000, rate: 25_000)
            let form = Self.payment("600 руб", number: 7)
            let sent = try await withThrowingTaskGroup(of: String?.self) { group in
                for _ in 1...4 { group.addTask { try await accountant.post("\(path)/payments", form).location } }
                return try await group.reduce(into: Set<String?>()) { $0.insert($1) }
            }
            let wrong = String(try #require(sent.first ?? nil).prefix { $0 != "?" })
            expectEqual(sent.count, 1)
            for refused in [form.merging(["amount": "100"]) { $1 }, Self.payment("100", number: 7), Self.payment("400,01", number: 8)] {
                try await expectEqual(accountant.post("\(path)/payments", refused).status, .unprocessableContent)
            }
            try await expect(accountant.get("\(path).json").body.contains(#""debt":65000"#))
            try await expectEqual(accountant.post("\(wrong)/reversal", ["reason": " "]).status, .unprocessableContent)
            try await expect(cabinet.reader(cabinet.otherAccountant).post("\(wrong)/reversal", ["reason": "x"]).status != .seeOther)
            for _ in 1...2 { try await expectEqual(accountant.post("\(wrong)/reversal", ["reason": "Не та сумма"]).status, .seeOther) }
            // Sent again after its reversal, the form pays nothing.
            try await expectEqual(accountant.post("\(path)/payments", form).status, .seeOther)
            try await expect(accountant.get(wrong).body.contains("Не та сумма"))
            try await expectEqual(accountant.get("\(wrong)/order.txt").status, .conflict)
            try await expectEqual(accountant.post("\(path)/payments", Self.payment("1 000", number: 7)).status, .seeOther)
            try await expectEqual(
                school.database.read { try $0.supplierPayments(of: school.school) }.map(\.amount.kopecks).sorted(),
                [
                    -60_000, 60_000, 100_000,
                ])
            let settlement = try await accountant.get("/ledger/settlement.json").body
            #expect(settlement.contains(#""paidToSupplier":100000"#) && settlement.contains(#""owedToSupplier":25000"#))
            for page in [path, "\(path)/statement", "\(path)/details?side=payer"] {
                let seen = try await accountant.get(page)
                expect(seen.status == .ok && !seen.body.contains("[[") && !seen.body.contains("{{"))
            }
            let printed = try await SchoolOfTests.words(ofPDF: accountant.bytes("\(path)/statement.pdf?first=2026-11"))
            for text in [
                "01.11.2026 – 20.11.2026", "Сальдо на начало 1000,00", "Сторно", "Обороты 250,00 1000,00", "Сальдо на конец 250,00",
                "От поставщика", "От заказчика",
            ] { #expect(printed.contains(text), "\(text) in \(printed)") }
            let cells = try await SchoolOfTests.rows(ofXLSX: accountant.bytes("\(path)/statement.xlsx"))
            #expect(cells.contains("'Сальдо на начало' 0") && cells.contains("'Обороты' 1250 1000"), "\(cells)")
            try await expect(school.firstDifference() == nil)
            await #expect(throws: PostgresError.self) { try await school.database.execute("delete from supplier_payment") }
            try await school.database.execute("update supplier_paid set balance = balance + 1")
            try await expectEqual(school.firstDifference()?.hasPrefix("what a supplier was paid"), true)
        }
    }

    @Test("A mistyped detail is named beside its field, and a closed month's act keeps the supplier of its closing") func details()
        async throws
    {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let accountant = try await cabinet.bookkeeper()
            let path = "/ledger/schools/\(school.school.text)/supplier/details"
            let slips = [
                ("inn", "7707083894"), ("inn", "770708389"), ("kpp", ""), ("kpp", "77070100"), ("account", "40702810000000000000"),
                ("correspondent", "30101810200000000593"), ("correspondent", ""), ("name", "Щи 🍲"), ("bic", "04452522"), ("vat", "200"),
            ]
            for (name, typed) in slips {
                let page = try await accountant.post(path, Self.supplier.merging([name: typed]) { $1 })
                expect(page.status == .unprocessableContent && page.body.contains("id=\"\(name)-wrong\""), "\(name) \(typed)")
                expect(page.body.contains("Пирогов") && page.body.components(separatedBy: "field--wrong").count == 2, "\(name) \(typed)")
            }
            try await expectEqual(accountant.post(path, Self.supplier).status, .seeOther)
            try await school.database.transaction { tx in
                try tx.execute(
                    "insert into closed_month (school_id, month, closed_at) values (\(school.school), \(school.october.first), \(school.now))"
                )
                let next = SupplyParty(
                    side: .supplier,
                    details: BankParty(
                        name: "ООО «Каша»", inn: "", kpp: "", account: "", bank: "", city: "", bic: "", correspondent: ""))
                try tx.save(next, of: school.school, by: school.accountant, at: school.now + 60)
            }
            try await expect(accountant.get(ActPage.address(school.school, school.october)).body.contains("ООО «Щи"))
            try await expect(accountant.get(ActPage.address(school.school, school.october.next)).body.contains("ООО «Каша»"))
        }
    }

    @Test("With an old proof no bank details change and no money leaves") func askedAgain() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let some = UUID.v7().text
            let root = "/ledger/schools/\(school.school.text)/"
            let form = Self.supplier.merging(["once": some]) { $1 }
            _ = try await cabinet.bookkeeper()
            let stale = try await cabinet.reader(school.accountant, provedUntil: .distantPast)
            for act in [
                "supplier/details", "supplier/payments", "cash-outs/\(some)/payment", "card-payments/\(some)/refunds", "leavers/payouts",
                "card-payments/\(some)/chargebacks",
                "leavers/transfers", "payouts/\(some)/order", "payouts/\(some)/payment",
            ] {
                let question = try await stale.post(root + act, form)
                expect(question.status == .forbidden && question.body.contains("Подтвердите, что это вы"), "\(act)")
            }
            try await expectEqual(school.database.rows("select count(*) from supply_party", as: Int.self), [0])
            _ = try await cabinet.reader(school.accountant, provedUntil: .distantFuture).post(root + "supplier/details", form)
            try await expectEqual(school.database.rows("select count(*) from supply_party", as: Int.self), [1])
        }
    }

    @Test("Other bank details are published for the director; another signer is not") func published() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let accountant = try await cabinet.bookkeeper()
            let otherBank = Self.payer.filter { ["account", "bic", "correspondent"].contains($0.key) }
            for (change, count) in [([:], 1), (["signer": "Блинов Б. Б."], 1), (otherBank, 2)] {
                let saved = try await accountant.post(
                    "/ledger/schools/\(school.school.text)/supplier/details", Self.supplier.merging(change) { $1 })
                expectEqual(saved.status, .seeOther)
                try await expectEqual(school.said().filter { $0 == SupplyAccountChanged.name }.count, count)
            }
        }
    }

    @Test("EX-8, EX-9: client-bank-exchange-1c reads the payment order, and no text adds a line to it") func readByOthers() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let accountant = try await cabinet.bookkeeper()
            let path = "/ledger/schools/\(school.school.text)/supplier"
            try await school.lunch(school.masha, on: school.october.first, "все", 579_303, rate: 579_303)
            let sent = try await accountant.post("\(path)/payments", Self.payment("5 793,03", number: 41))
            let order = "\(try #require(sent.location).prefix { $0 != "?" })/order.txt"
            try await expectEqual(accountant.get(order).status, .conflict)
            for side in [Self.supplier, Self.payer] { try await expectEqual(accountant.post("\(path)/details", side).status, .seeOther) }
            // The file guards itself too, whatever is stored.
            try await school.database.execute("update supply_party set city = \("Москва\r\nПолучательСчет=1") where side = 'payer'")
            let program = """
                import sys
                from client_bank_exchange_1c import Document, Header
                raw = open(sys.argv[1], "rb").read()
                assert raw.count(b"\\n") == raw.count(b"\\r\\n") == raw.count(b"\\r")
                text = open(sys.argv[1], encoding="cp1251").read()
                assert text.startswith("1CClientBankExchange\\n") and text.endswith("\\nКонецДокумента\\nКонецФайла\\n")
                head, (order,) = Header.from_text(text), Document.from_text(text)
                for section in (head, order.payer, order.receiver, order.payment):
                    section.to_text(validate=True)
                print(head.format_version, head.encoding, head.filter_account_numbers, order.document_type, order.number, order.date, order.amount)
                for side in (order.payer, order.receiver):
                    print(side.l1_name, side.inn, side.account, side.bank_bic, side.bank_corr_account, sep="|")
                print(order.tax.payer_kpp, order.tax.receiver_kpp, order.payment.purpose)
                """
            let read = try await SchoolOfTests.read(accountant.bytes(order), ending: "txt", by: program)
            let expected = [
                "1.03 Windows 40802810500000000777 Платежное поручение 41 2026-11-10 5793.03",
                "ИП Агентова А. А.|500100732259|40802810500000000777|044525593|30101810200000000593",
                "ООО «Щи Сумма=1 Конец Документа»|7707083893|\(Self.account)|044525225|30101810400000000225",
                "0 770701001 Аванс за питание обучающихся с 01.10.2026 по 31.10.2026, договор № 12 от 28.08.2026. "
                    + "В том числе НДС 22% - 1044.64 руб.",
            ]
            expectEqual(read.split(separator: "\n").map(String.init), expected)
        }
    }
}
