import Foundation
import Kernel
import Tables

/// Reads a bank's statement in the format 1CClientBankExchange (EX-8).
///
/// An incoming payment whose purpose names no single account gets none, so it waits for the accountant. Of a payer only the name
/// is read, and an organisation's INN.
struct StatementFile {
    struct Document {
        let line: Int
        var fields: [String: String] = [:]

        subscript(_ key: String) -> String { fields[key] ?? "" }

        /// The bank accounts of one side: «Плательщик» or «Получатель».
        func accounts(of side: String) -> Set<String> { Set([self[side + "Счет"], self[side + "РасчСчет"]]).subtracting([""]) }

        func inn(of side: String) -> String { StatementPayee(in: self[side + "ИНН"]).inn }
    }

    private static let read: Set = [
        "Номер", "Дата", "Сумма", "ДатаПоступило", "ДатаСписано", "НазначениеПлатежа", "Плательщик", "Плательщик1",
        "РасчСчет", "Получатель", "ПолучательИНН", "ПолучательСчет", "ПолучательРасчСчет", incomeKey, outgoKey,
        "ПлательщикИНН", "ДатаНачала", "ДатаКонца", "НачальныйОстаток", "КонечныйОстаток",
    ]
    /// Enough for a section a day for ten years.
    private static let mostSections: Int = 4_000
    private static let incomeKey: String = "ВсегоПоступило"
    private static let outgoKey: String = "ВсегоСписано"

    private(set) var documents: [Document] = []
    /// The sections that give an account's days and balances.
    private(set) var sections: [Document] = []
    /// The fields outside all sections.
    private(set) var head: Document = Document(line: 1)
    /// The lines of the head that name an account.
    private(set) var accountLines: [Document] = []
    /// The bank accounts that the statement is for.
    private(set) var own: Set<String> = []
    /// The owner's INN for each account that has transfers between its owners, where the statement shows whose it is.
    private(set) var owners: [String: String] = [:]
    /// The bank's own totals of incoming and of outgoing money by their key, one for each day or account.
    private var totals: [String: [String]] = [:]
    /// The fields of the incoming payments so far.
    private var seen: Set<[String: String]> = []
    private var otherKeys: Set<String> = []
    private var account = CellAccount()
    private var faults: [PartnerRegister.Fault] = []

    /// - Returns: nil for a file that is no statement.
    static func read(_ file: TableFile) throws(FileRefused) -> BankStatement? {
        guard let text = file.plainText, text.drop(while: { $0.isWhitespace || $0 == "\u{feff}" }).hasPrefix("1CClientBankExchange") else {
            return nil
        }
        var budget = file.budget
        try budget.spend(cells: text.count(where: \.isNewline))
        var reader: StatementFile = try StatementFile(text)
        let lines: [BankStatement.Line] = reader.documents.compactMap { reader.line(of: $0) }
        let debits: [BankDebit] = reader.debits
        let hasPayments: Bool = !lines.isEmpty || !reader.faults.isEmpty || !debits.isEmpty
        let periods: [BankPeriod] = reader.periods(hasPayments: hasPayments)
        guard hasPayments || !periods.isEmpty else {
            throw FileRefused(Sentence("The statement has no incoming payment. Other documents in it: %@.", "\(reader.documents.count)"))
        }
        reader.noteRepeats(among: lines)
        reader.compareTotals(income: lines.map(\.amount).total)
        for period in periods { reader.compareBalances(of: period) }
        reader.account.skip(
            Sentence("Fields %@", reader.otherKeys.sorted().prefix(60).joined(separator: ", ")),
            cells: reader.otherKeys.isEmpty ? [] : ["…"],
            why: Sentence("Of a payment only the number, day, sum, payer, payee and purpose are read."))
        return BankStatement(
            fileName: file.name, lines: lines, periods: periods, debits: debits, statedIncome: reader.stated(incomeKey),
            faults: reader.faults, account: reader.account)
    }

    private init(_ text: String) throws(FileRefused) {
        let cutOff = FileRefused(Sentence("The statement is not whole: get it from the bank again."))
        var open: Document?
        var isEnded = false
        var isInSection: Bool = false
        for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).enumerated() {
            let name = line.prefix { $0 != "=" }
            let key = String(name).trimmingCharacters(in: .whitespaces.union(["\u{feff}", "\u{1a}"]))
            let value = String(line.dropFirst(name.count + 1)).trimmingCharacters(in: .whitespaces)
            if !key.isEmpty { isEnded = key == "КонецФайла" }
            switch key {
            case "", "1CClientBankExchange", "КонецФайла": continue
            case "СекцияРасчСчет":
                guard sections.count < Self.mostSections else { throw TableLimits.tooLarge }
                sections.append(Document(line: index + 1))
                isInSection = true
            case "КонецРасчСчет": isInSection = false
            case "СекцияДокумент":
                guard open == nil else { throw cutOff }
                open = Document(line: index + 1)
            case "КонецДокумента":
                guard let document = open else { throw cutOff }
                guard documents.count < TableLimits.rows else { throw TableLimits.tooLarge }
                documents.append(document)
                open = nil
            case _ where name.endIndex == line.endIndex:
                account.skip(row: index + 1, cells: [key], why: Sentence("It is no field of a statement."))
            case _ where !value.isEmpty:
                if open == nil, key == "РасчСчет", own.insert(value).inserted, !isInSection {
                    accountLines.append(Document(line: index + 1, fields: [key: value]))
                }
                if open == nil, isInSection { sections[sections.count - 1].fields[key] = value }
                if open == nil, !isInSection { head.fields[key] = value }
                if open == nil, [Self.incomeKey, Self.outgoKey].contains(key) {
                    guard totals[key, default: []].count < Self.mostSections else { throw TableLimits.tooLarge }
                    totals[key, default: []].append(value)
                }
                open?.fields[key] = value
                if !Self.read.contains(key), !key.hasPrefix("НазначениеПлатежа") { otherKeys.insert(String(key.prefix(40))) }
            default: continue
            }
        }
        guard open == nil, isEnded else { throw cutOff }
        owners = ownersOfSharedAccounts()
    }

    private mutating func noteRepeats(among lines: [BankStatement.Line]) {
        let isHeld: Bool = stated(Self.incomeKey).map { $0 < lines.map(\.amount).total } ?? false
        for line in lines where line.isRepeat {
            let values: [String] = PaymentMention(line).values
            account.guess(
                isHeld
                    ? Sentence("Payment %@ of %@, %@ ₽, stands in the statement more than once: a repeat is decided singly.", all: values)
                    : Sentence("Payment %@ of %@, %@ ₽, stands in the statement more than once: each one counts.", all: values))
        }
    }

    /// Notes in the import report if a total of the bank's differs. A bank may leave some documents out.
    private mutating func compareTotals(income: Money) {
        if let said = stated(Self.incomeKey), said != income {
            account.guess(Sentence("The statement says that %@ ₽ came in, and its incoming payments make %@ ₽.", all: shown(said, income)))
        }
        let outgo: Money = documents.filter { isOutgoing($0) }.compactMap { Money($0["Сумма"]) }.total
        if let said = stated(Self.outgoKey), said != outgo {
            account.guess(Sentence("The statement says that %@ ₽ went out, and its outgoing payments make %@ ₽.", all: shown(said, outgo)))
        }
    }

    /// Returns the sum of the bank's totals of one kind; nil if it has none, or one is unreadable.
    private func stated(_ key: String) -> Money? {
        let sums: [Money] = (totals[key] ?? []).compactMap { Money($0) }
        return sums.count == totals[key]?.count ? sums.total : nil
    }

    /// Notes a period whose payments do not lead from its opening balance to its closing one.
    private mutating func compareBalances(of period: BankPeriod) {
        guard let opening = period.opening, let closing = period.closing, opening + period.turnover != closing else { return }
        account.guess(
            Sentence(
                "The statement gives account %@ on %@ a balance of %@ ₽, and its payments lead to %@ ₽.",
                all: [period.owner.account, period.last.dotted] + shown(closing, opening + period.turnover)))
    }

    private func shown(_ sums: Money...) -> [String] { sums.map { CellValue.decimal.shown("\($0)") } }

    /// Some banks write into an incoming payment when the payer's own bank has debited it.
    func isOutgoing(_ document: Document) -> Bool {
        if let shared = sharedAccount(of: document) { return owners[shared] != document.inn(of: "Получатель") }
        guard own.isDisjoint(with: document.accounts(of: "Плательщик")) else { return !isCreditedFromSameAccount(document) }
        let isDebited: Bool = !document["ДатаСписано"].isEmpty && document["ДатаПоступило"].isEmpty
        return isDebited && own.isDisjoint(with: document.accounts(of: "Получатель"))
    }

    /// A bank may name the owner's account on both sides of a cash deposit, and organisations share an account at the Treasury.
    private func isCreditedFromSameAccount(_ document: Document) -> Bool {
        let payers: Set<String> = document.accounts(of: "Плательщик").intersection(own)
        return payers == document.accounts(of: "Получатель").intersection(own) && !document["ДатаПоступило"].isEmpty
    }

    /// Returns the account of a transfer between two of its owners whose days do not tell the direction; nil for other documents.
    func sharedAccount(of document: Document) -> String? {
        let isDebited: Bool = !document["ДатаСписано"].isEmpty
        // A file with neither days nor balances holds orders for the bank.
        guard isDebited != document["ДатаПоступило"].isEmpty, isDebited || !sections.isEmpty else { return nil }
        let payers: Set<String> = document.accounts(of: "Плательщик").intersection(own)
        let inns: Set<String> = Set([document["ПлательщикИНН"], document["ПолучательИНН"]]).subtracting([""])
        return inns.count == 2 && payers == document.accounts(of: "Получатель").intersection(own) ? payers.min() : nil
    }

    /// Returns nil for an outgoing payment, one to another account, and one whose day or sum cannot be read.
    private mutating func line(of document: Document) -> BankStatement.Line? {
        let payer = document.accounts(of: "Плательщик")
        let payee = document.accounts(of: "Получатель")
        let number = String(document["Номер"].prefix(40))
        let sum = document["Сумма"]
        let day = document["ДатаПоступило"].isEmpty ? document["Дата"] : document["ДатаПоступило"]
        let digits = String(number.filter { $0.isASCII && $0.isNumber }.suffix(20))
        let mention: PaymentMention = PaymentMention(number: digits, day: day, sum: sum)
        let place: Sentence = mention.place
        let isToUs = !own.isDisjoint(with: payee)
        if isOutgoing(document) {
            if let shared = sharedAccount(of: document), owners[shared] != document.inn(of: "Плательщик") {
                account.guess(Sentence("Payment %@ of %@, %@ ₽: the statement does not say whether it came in.", all: place.values))
            }
            let debited: Sentence = debit(of: document).map { PaymentMention($0).place } ?? place
            account.skip(debited, cells: ["…"], why: Sentence("It is an outgoing payment: nothing is credited."))
            return nil
        }
        if !own.isEmpty, !payee.isEmpty, !isToUs {
            account.skip(place, cells: ["…"], why: Sentence("It goes to another bank account than the statement's: nothing is credited."))
            return nil
        }
        let lines = (1...6).map { document["НазначениеПлатежа\($0)"] }.joined(separator: " ")
        let purpose: String = document["НазначениеПлатежа"].isEmpty ? lines : document["НазначениеПлатежа"]
        var named = Self.account(in: purpose)
        let isIncoming = isToUs || !document["ДатаПоступило"].isEmpty && document["ДатаСписано"].isEmpty
        let name: String = document["Плательщик1"].isEmpty ? document["Плательщик"] : document["Плательщик1"]
        if named == nil, AcquirerTransfer.matches(PayerWords(payer: name, purpose: purpose)) {
            account.guess(Sentence("Payment %@ of %@, %@ ₽, is ЮKassa's transfer of card payments: it is not credited.", all: place.values))
        } else if named == nil, CashDeposit.speaksOfCash(PayerWords(purpose: purpose)) {
            account.guess(mention.mayBeCash)
        } else if named == nil {
            account.guess(mention.namesNoAccount)
        } else if !isIncoming, !payer.isEmpty || !payee.isEmpty {
            named = nil
            account.guess(
                Sentence("Payment %@ of %@, %@ ₽: the statement does not say whether it came in.", all: place.values))
        } else if !isIncoming {
            account.guess(Sentence("Payments that name neither side are read as incoming."))
        }
        let isRepeat: Bool = !seen.insert(document.fields).inserted
        guard let received = PartnerRegister.day(day) else {
            faults.append(.init(line: document.line, why: Sentence("«%@» is no day: write it like 14.05.2026.", String(day.prefix(40)))))
            return nil
        }
        guard let amount = PartnerWords.amount(NumberSpelling.sum(sum).filter { !$0.isWhitespace }), amount > .zero else {
            faults.append(.init(line: document.line, why: Sentence("«%@» is no sum.", String(sum.prefix(40)))))
            return nil
        }
        // A person's INN has twelve digits, and is not read.
        let inn: String = document.inn(of: "Плательщик")
        return BankStatement.Line(
            number: digits.isEmpty ? "0" : digits, day: received, account: named ?? "", amount: amount, dated: Self.day(document["Дата"]),
            words: PayerWords(payer: PayerWords.line(name), purpose: PayerWords.line(purpose)), payee: receiver(of: document),
            payerINN: inn.count == 10 ? inn : "", isRepeat: isRepeat)
    }

    /// A document that does not name its payee's account has reached the statement's, if that has only one.
    private func receiver(of document: Document) -> StatementPayee {
        let named: [String] = ["ПолучательСчет", "ПолучательРасчСчет", "ПолучательИНН", "Получатель"].map { document[$0] }
        return StatementPayee(in: (named + (own.count == 1 ? Array(own) : [])).map { $0.prefix(200) }.joined(separator: " "))
    }

    /// The one account number in the purpose of a payment: ten digits that are not called a tax number, a phone or a contract.
    static func account(in purpose: String) -> String? {
        var found: Set<String> = []
        var label = ""
        var words = purpose.prefix(1000).lowercased().split { !$0.isLetter && !$0.isNumber }[...]
        while let word = words.popFirst() {
            let letters = word.prefix(while: \.isLetter)
            if !letters.isEmpty { label = String(letters) }
            var digits = String(word.dropFirst(letters.count))
            let isAccount = ["с", "лс", "сч", "счет", "счёт", "счету", "счёту"].contains(label)
            // «л/с 0270 000 001», as the pages show it.
            while isAccount, !digits.isEmpty, let next = words.first, next.allSatisfy(\.isNumber), digits.count + next.count <= 10 {
                digits += words.removeFirst()
            }
            let isOther = ["инн", "тел", "дог", "паспорт", "серт", "контракт"].contains(where: label.hasPrefix)
            if PartnerWords.isAccount(digits), !isOther { found.insert(digits) }
        }
        return found.count == 1 ? found.first : nil
    }
}
