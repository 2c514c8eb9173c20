import Foundation
import Kernel

/// A payment order as 1С and banks' programs exchange it: 1CClientBankExchange 1.03 (EX-8).
struct PaymentOrder: Sendable {
    let number: Int
    let day: Day
    let amount: Money
    let payer: BankParty
    let payee: BankParty
    /// What is paid for, in Russian as banks need it.
    let subject: String
    /// The rate of the VAT that the amount includes; nil without VAT.
    var vatPercent: Int?
    /// The budget classification code (КБК) of the payer's expense; empty where he has none.
    var expenseCode = ""
    /// Field 20; nil unless the payment is a person's income.
    var incomeCode: IncomeCode?

    /// The sentence about VAT that ends the purpose.
    private static func vat(in amount: Money, percent vatPercent: Int?) -> String {
        guard let vatPercent else { return "Без НДС." }
        return "В том числе НДС \(vatPercent)% - \(IncludedVAT.amount(in: amount, percent: vatPercent)) руб."
    }

    var purpose: String { Self.purpose(of: subject, amount: amount, vatPercent: vatPercent, expenseCode: expenseCode) }

    /// Returns a payment's purpose. Banks take 210 characters, so a longer subject is cut.
    ///
    /// The format's field for a КБК is the payee's; the payer's stands here, in brackets before the text.
    static func purpose(of subject: String, amount: Money, vatPercent: Int?, expenseCode: String = "") -> String {
        let vat: String = Self.vat(in: amount, percent: vatPercent)
        let code: String = expenseCode.isEmpty ? "" : "(КБК \(expenseCode)) "
        let text: Substring = subject.prefix(max(0, 208 - code.count - vat.count))
        return "\(code)\(text)\(text.hasSuffix(".") ? "" : ".") \(vat)"
    }

    /// The file, in Windows-1251.
    func bytes(madeOn today: Day) -> Data {
        let head: [(String, String)] = [
            ("ВерсияФормата", "1.03"), ("Кодировка", "Windows"), ("Отправитель", "Звонок"), ("Получатель", ""),
            ("ДатаСоздания", today.dotted), ("ДатаНачала", day.dotted), ("ДатаКонца", day.dotted),
            ("РасчСчет", payer.account), ("Документ", "Платежное поручение"), ("СекцияДокумент", "Платежное поручение"),
            ("Номер", "\(number)"), ("Дата", day.dotted), ("Сумма", amount.description),
        ]
        let sides: [(String, String)] = Self.fields(of: payer, "Плательщик") + Self.fields(of: payee, "Получатель")
        let tail: [(String, String)] = [("ВидОплаты", "01"), ("Очередность", "5"), ("НазначениеПлатежа", purpose)]
        let income: [(String, String)] = incomeCode.map { [("КодНазПлатежа", "\($0.rawValue)")] } ?? []
        let fields: [String] = (head + sides + treasuryFields + income + tail).map { "\($0)=\(Self.value($1))" }
        let lines: [String] = ["1CClientBankExchange"] + fields + ["КонецДокумента", "КонецФайла", ""]
        return Data(TextEncoding.windows1251.encode(lines.joined(separator: "\r\n")) ?? [])
    }

    /// Fields 101, 104 to 109 and 22 of a payment to the Treasury; none for a payee without a КБК.
    ///
    /// Status 08 is a payment that is neither tax nor customs duty. The format still calls the ОКТМО «ОКАТО».
    private var treasuryFields: [(String, String)] {
        guard !payee.kbk.isEmpty else { return [] }
        return [
            ("СтатусСоставителя", "08"), ("ПоказательКБК", payee.kbk), ("ОКАТО", payee.oktmo),
            ("ПоказательОснования", "0"), ("ПоказательПериода", "0"), ("ПоказательНомера", "0"),
            ("ПоказательДаты", "0"), ("Код", "0"),
        ]
    }

    private static func fields(of party: BankParty, _ role: String) -> [(String, String)] {
        let named: String = party.inn.isEmpty ? party.name : "ИНН \(party.inn) \(party.name)"
        let fields: [(String, String)] = [
            ("Счет", party.account), ("", named), ("ИНН", party.inn.isEmpty ? "0" : party.inn), ("1", party.name),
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
            sign.value < 32 || sign.value == 127 ? " " : TextEncoding.windows1251.encode(String(sign)) == nil ? "?" : String(sign)
        }
        return signs.joined().replacing(/(?i)(Секция|Конец)(Документ|РасчСчет|Файл)/) {
            "\($0.output.1) \($0.output.2)"
        }
    }
}

extension Day {
    /// The day as documents write it: `20.11.2026`.
    var dotted: String { iso.split(separator: "-").reversed().joined(separator: ".") }
}
