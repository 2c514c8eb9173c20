import Foundation
import Kernel
import Tables

/// How a statement's report names a payment. The file's reader and its importer spell it alike, so one can withdraw the other's notes.
struct PaymentMention: Hashable {
    /// Its number, day and sum.
    let values: [String]

    var place: Sentence { Sentence("Payment %@ of %@, %@ ₽", all: values) }

    var mayBeCash: Sentence {
        Sentence("Payment %@ of %@, %@ ₽, speaks of cash: it waits unless it is the desk's recorded cash.", all: values)
    }

    var namesNoAccount: Sentence {
        Sentence("Payment %@ of %@, %@ ₽: its purpose names no single account, so it waits for a decision.", all: values)
    }

    /// A day or a sum that cannot be read stays as it is written.
    init(number: String, day: String, sum: String) {
        let significant: Substring = number.drop { $0 == "0" }
        let amount: String = PartnerWords.amount(sum).map { "\($0)" } ?? sum
        values = [
            significant.isEmpty ? "0" : String(significant), PartnerRegister.day(day)?.dotted ?? String(day.prefix(20)),
            String(CellValue.decimal.shown(amount).prefix(20)),
        ]
    }

    init(_ line: BankStatement.Line) { self.init(number: line.number, day: line.day.iso, sum: "\(line.amount)") }

    init(_ debit: BankDebit) { self.init(number: "\(debit.document)", day: debit.dated.iso, sum: "\(debit.amount)") }
}
