import Foundation
import Kernel

@testable import Ledger

/// A bank that knows only the payments that it has carried out, and writes weekly statements of them for 1C.
struct SimulatedBank: Sendable {
    struct Party: Sendable, Equatable {
        let name: String
        var inn: String = ""
        var account: String = ""
    }

    struct Payment: Sendable {
        enum Kind: Sendable {
            /// Carried out from the file of one of Zvonok's orders.
            case order
            /// A supplier's return of an overpayment, which names no pupil's account.
            case unclear
            case other
        }

        let kind: Kind
        let number: Int
        let day: Int
        var kopecks: Int64
        let payer: Party
        let payee: Party
        let purpose: String
    }

    static let weeks: [ClosedRange<Int>] = stride(from: 0, through: MealHistory.lastDay, by: 7).map {
        $0...min($0 + 6, MealHistory.lastDay)
    }
    private static let opening: Int64 = 1_000_000_000

    var payments: [Payment] = []

    func balance(of owner: Party, before day: Int) -> Int64 {
        payments.filter { $0.day < day }.reduce(Self.opening) { sum, payment in
            sum + (payment.payee == owner ? payment.kopecks : 0) - (payment.payer == owner ? payment.kopecks : 0)
        }
    }

    func statement(of owner: Party, for days: ClosedRange<Int>) -> Data {
        var lines: [String] = [
            "1CClientBankExchange", "ВерсияФормата=1.03", "РасчСчет=\(owner.account)", "СекцияРасчСчет",
            "ДатаНачала=\(TwoCanteens.day(days.lowerBound).dotted)", "ДатаКонца=\(TwoCanteens.day(days.upperBound).dotted)",
            "РасчСчет=\(owner.account)", "НачальныйОстаток=\(Money(kopecks: balance(of: owner, before: days.lowerBound)))",
            "КонечныйОстаток=\(Money(kopecks: balance(of: owner, before: days.upperBound + 1)))", "КонецРасчСчет",
        ]
        for payment in payments where days.contains(payment.day) && [payment.payer, payment.payee].contains(owner) {
            let day: String = TwoCanteens.day(payment.day).dotted
            lines += [
                "СекцияДокумент=Платежное поручение", "Номер=\(payment.number)", "Дата=\(day)", "Сумма=\(Money(kopecks: payment.kopecks))",
                "\(payment.payer == owner ? "ДатаСписано" : "ДатаПоступило")=\(day)", "Плательщик=\(payment.payer.name)",
                "ПлательщикИНН=\(payment.payer.inn)", "ПлательщикСчет=\(payment.payer.account)", "Получатель=\(payment.payee.name)",
                "ПолучательИНН=\(payment.payee.inn)", "ПолучательСчет=\(payment.payee.account)", "НазначениеПлатежа=\(payment.purpose)",
                "КонецДокумента",
            ]
        }
        return Data((lines + ["КонецФайла"]).joined(separator: "\r\n").utf8)
    }
}
