import Foundation
import Kernel
import Support
import Tables
import Testing

@testable import Ledger

@Suite("A transfer between two owners of one account at the Treasury") struct SharedAccountTests {
    private static let shared: String = "03234643450000007300"
    private static let bank: String = "40702810500000000777"
    private static let payer: String = "7707083893"
    private static let payee: String = "7736050003"
    private static let bothDays: String = "ДатаСписано=20.11.2026\nДатаПоступило=20.11.2026"
    private static let doubt: String = "does not say whether it came in"

    private static func document(_ roubles: Int, _ fields: String...) -> String {
        let text: String = fields.joined(separator: "\n")
        return "СекцияДокумент=Платежное поручение\nНомер=7\nДата=20.11.2026\nСумма=\(roubles).00\n\(text)\nКонецДокумента\n"
    }

    private static func transfer(days: String = bothDays) -> String {
        document(300, days, "ПлательщикСчет=\(shared)", "ПлательщикИНН=\(payer)", "ПолучательСчет=\(shared)", "ПолучательИНН=\(payee)")
    }

    private static func balances(from opening: Int, to closing: Int) -> String {
        "СекцияРасчСчет\nДатаНачала=20.11.2026\nНачальныйОстаток=\(opening).00\nКонечныйОстаток=\(closing).00\nКонецРасчСчет\n"
    }

    private static func read(_ parts: String...) throws -> BankStatement {
        try BankStatement.read(Data("1CClientBankExchange\nРасчСчет=\(shared)\n\(parts.joined())КонецФайла\n".utf8))
    }

    private static func check(_ register: BankStatement, of owner: String, incoming: [Int64], outgoing: [Int64]) {
        expectEqual(register.lines.map(\.amount.kopecks), incoming)
        expectEqual(register.debits.map(\.amount.kopecks), outgoing)
        expectEqual(register.periods.map(\.owner.inn), [owner])
        expectEqual(register.periods.map(\.turnover.kopecks), [incoming.reduce(0, +) - outgoing.reduce(0, +)])
        expectEqual(register.account.lines.joined().contains(doubt), owner.isEmpty)
    }

    @Test("EX-9: the balances tell the payee's statement from the payer's", arguments: [true, false])
    func byBalances(hasDays: Bool) throws {
        let transfer: String = Self.transfer(days: hasDays ? Self.bothDays : "")
        try Self.check(Self.read(Self.balances(from: 500, to: 800), transfer), of: Self.payee, incoming: [30_000], outgoing: [])
        try Self.check(Self.read(Self.balances(from: 500, to: 200), transfer), of: Self.payer, incoming: [], outgoing: [30_000])
    }

    @Test("EX-9: without balances, the statement's other documents name its owner") func byOtherDocuments() throws {
        func fee(of owner: String) -> String {
            Self.document(10, "ДатаСписано=20.11.2026", "ПлательщикСчет=\(Self.shared)", "ПлательщикИНН=\(owner)")
        }
        try Self.check(Self.read(Self.transfer(), fee(of: Self.payee)), of: Self.payee, incoming: [30_000], outgoing: [1_000])
        try Self.check(Self.read(Self.transfer(), fee(of: Self.payer)), of: Self.payer, incoming: [], outgoing: [30_000, 1_000])
    }

    @Test("EX-9: the balances outweigh a parent's payment that names the other owner's INN") func mistyped() throws {
        let paid: String = Self.document(50, "ПлательщикСчет=\(Self.bank)", "ПолучательСчет=\(Self.shared)", "ПолучательИНН=\(Self.payee)")
        let register: BankStatement = try Self.read(Self.balances(from: 500, to: 250), Self.transfer(), paid)
        Self.check(register, of: Self.payer, incoming: [5_000], outgoing: [30_000])
    }

    @Test("EX-9: a statement that does not show its owner credits nothing and says so, and a file of orders is refused")
    func unknown() throws {
        try Self.check(Self.read(Self.transfer()), of: "", incoming: [], outgoing: [30_000])
        let order: String = Self.document(10, "ПлательщикСчет=\(Self.shared)", "ПлательщикИНН=\(Self.payee)", "ПолучательСчет=\(Self.bank)")
        expectNil(try? Self.read(Self.transfer(days: ""), order))
    }
}
