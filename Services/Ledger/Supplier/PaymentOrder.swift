import Foundation
import Kernel

/// A payment order as 1С and banks' programs exchange it: 1CClientBankExchange 1.03 (EX-8).
struct PaymentOrder: Sendable {
    let payment: SupplierPayment
    let payer: SupplyParty
    let supplier: SupplyParty

    /// The payment's purpose, in Russian as banks need it; they take 210 characters.
    var purpose: String {
        let what = payment.month.map { "Оплата за питание обучающихся по акту № \($0.iso) от \(($0.next.first - 1).dotted)" }
        let vat = supplier.vat(in: payment.amount).map { "В том числе НДС \(supplier.vatPercent ?? 0)% - \($0) руб." }
        let contract = supplier.contract.isEmpty ? "" : ", договор \(supplier.contract)"
        return "\(what ?? "Аванс за питание обучающихся")\(contract)\(contract.hasSuffix(".") ? "" : ".") \(vat ?? "Без НДС.")"
    }

    /// The file, in Windows-1251.
    func bytes(madeOn today: Day) -> Data {
        let head: [(String, String)] = [
            ("ВерсияФормата", "1.03"), ("Кодировка", "Windows"), ("Отправитель", "Звонок"), ("Получатель", ""),
            ("ДатаСоздания", today.dotted), ("ДатаНачала", payment.paidOn.dotted), ("ДатаКонца", payment.paidOn.dotted),
            ("РасчСчет", payer.account), ("Документ", "Платежное поручение"), ("СекцияДокумент", "Платежное поручение"),
            ("Номер", "\(payment.number)"), ("Дата", payment.paidOn.dotted), ("Сумма", payment.amount.description),
        ]
        let tail: [(String, String)] = [("ВидОплаты", "01"), ("Очередность", "5"), ("НазначениеПлатежа", purpose)]
        let fields = head + Self.fields(of: payer, "Плательщик") + Self.fields(of: supplier, "Получатель") + tail
        let lines = ["1CClientBankExchange"] + fields.map { "\($0)=\(Self.value($1))" } + ["КонецДокумента", "КонецФайла", ""]
        return Data(Windows1251.encode(lines.joined(separator: "\r\n")) ?? [])
    }

    private static func fields(of party: SupplyParty, _ role: String) -> [(String, String)] {
        let fields: [(String, String)] = [
            ("Счет", party.account), ("", "ИНН \(party.inn) \(party.name)"), ("ИНН", party.inn), ("1", party.name),
            ("РасчСчет", party.account), ("Банк1", party.bank), ("Банк2", party.city), ("БИК", party.bic),
            ("Корсчет", party.correspondent), ("КПП", party.kpp.isEmpty ? "0" : party.kpp),
        ]
        return fields.map { (role + $0, $1) }
    }

    /// Sanitizes a field's value so that it stays within its line.
    ///
    /// The words that begin and end a section are broken up, as some programs look for them anywhere in a line.
    private static func value(_ text: String) -> String {
        let signs = text.unicodeScalars.map { sign -> String in
            sign.value < 32 || sign.value == 127 ? " " : Windows1251.encode(String(sign)) == nil ? "?" : String(sign)
        }
        return signs.joined().replacing(/(?i)(Секция|Конец)(Документ|РасчСчет|Файл)/) { "\($0.output.1) \($0.output.2)" }
    }
}

extension Day {
    /// The day as documents write it: `20.11.2026`.
    var dotted: String { iso.split(separator: "-").reversed().joined(separator: ".") }
}
