import Foundation
import Kernel

extension StatementFile {
    /// A file of orders for the bank looks like a statement, but has neither balances nor days of debiting.
    var debits: [BankDebit] {
        documents.filter { isOutgoing($0) && !(sections.isEmpty && $0["ДатаСписано"].isEmpty) }.compactMap(debit(of:))
    }

    /// An account without a section of its own gets a period only in a file with payments.
    func periods(hasPayments: Bool) -> [BankPeriod] {
        let described: Set<String> = Set(sections.map(writtenAccount(of:)))
        let bare: [Document] = hasPayments ? accountLines.filter { !described.contains($0["РасчСчет"]) } : []
        let movements: [String: [Movement]] = Dictionary(grouping: documents.flatMap(movements(of:)), by: \.account)
        return (bare + sections).compactMap { period(of: $0, movements) }
    }

    /// What a document does to one of the statement's accounts.
    private struct Movement {
        let account: String
        let inn: String
        let day: Day
        let amount: Money
    }

    private func movements(of document: Document) -> [Movement] {
        guard let amount = Money(document["Сумма"]) else { return [] }
        var payers: Set<String> = document.accounts(of: "Плательщик").intersection(own)
        var payees: Set<String> = document.accounts(of: "Получатель").intersection(own)
        if payers == payees {
            // Organisations share an account at the Treasury, and some banks name no side.
            let named: Set<String> = payers.isEmpty && own.count == 1 ? own : payers
            let isDebited: Bool = isOutgoing(document)
            payers = isDebited ? named : []
            payees = isDebited || payees.isEmpty && !document.accounts(of: "Получатель").isEmpty ? [] : named
        }
        func side(_ accounts: Set<String>, _ name: String, dayKey: String, _ amount: Money) -> [Movement] {
            guard let day = Self.day(document[dayKey]) ?? Self.day(document["Дата"]) else { return [] }
            // A transfer whose direction is unknown does not tell whose the statement is.
            let inn: String = sharedAccount(of: document).map { owners[$0] ?? "" } ?? document.inn(of: name)
            return accounts.map { Movement(account: $0, inn: inn, day: day, amount: amount) }
        }
        return side(payers, "Плательщик", dayKey: "ДатаСписано", -amount) + side(payees, "Получатель", dayKey: "ДатаПоступило", amount)
    }

    /// Finds whose statement this is, for each account with transfers between its owners.
    ///
    /// The owner is the one party for whom the balances add up, or else the one whom the account's other documents name.
    func ownersOfSharedAccounts() -> [String: String] {
        var gains: [String: [String: Money]] = [:]
        for document in documents {
            guard let shared = sharedAccount(of: document), let amount = Money(document["Сумма"]) else { continue }
            gains[shared, default: [:]][document.inn(of: "Получатель"), default: .zero] += amount
            gains[shared, default: [:]][document.inn(of: "Плательщик"), default: .zero] += -amount
        }
        guard !gains.isEmpty else { return [:] }
        var changes: [String: Money] = [:]
        for section in sections {
            guard let opening = Money(section["НачальныйОстаток"]), let closing = Money(section["КонечныйОстаток"]) else {
                continue
            }
            changes[writtenAccount(of: section), default: .zero] += closing - opening
        }
        let plain: [Document] = documents.filter { sharedAccount(of: $0) == nil }
        let others: [String: [Movement]] = Dictionary(grouping: plain.flatMap(movements(of:)), by: \.account)
        var found: [String: String] = [:]
        for (shared, parties) in gains {
            let moved: [Movement] = others[shared] ?? []
            let unexplained: Money? = changes[shared].map { $0 - moved.map(\.amount).total }
            let fitting: [String] = parties.filter { $0.value == unexplained }.map(\.key)
            let inn: String = fitting.count == 1 ? fitting[0] : Self.ownerINN(in: moved)
            if !inn.isEmpty { found[shared] = inn }
        }
        return found
    }

    /// Payers mistype the INN, so the owner's own documents count first, and then the most frequent one.
    private static func ownerINN(in movements: [Movement]) -> String {
        let named: [Movement] = movements.filter { !$0.inn.isEmpty }
        let sent: [Movement] = named.filter { $0.amount < .zero }
        let counts: [String: Int] = Dictionary((sent.isEmpty ? named : sent).map { ($0.inn, 1) }, uniquingKeysWith: +)
        return counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key ?? ""
    }

    private func writtenAccount(of section: Document) -> String {
        section["РасчСчет"].isEmpty && own.count == 1 ? own.first ?? "" : section["РасчСчет"]
    }

    private func period(of section: Document, _ movements: [String: [Movement]]) -> BankPeriod? {
        let written: String = writtenAccount(of: section)
        let account: String = StatementPayee(in: written).account
        let all: [Movement] = movements[written] ?? []
        let start: Day? = Self.day(section["ДатаНачала"])
        // The format lets a section of one day leave its last day out.
        guard !account.isEmpty, let first = start ?? Self.day(head["ДатаНачала"]) ?? all.lazy.map(\.day).min(),
            let last = Self.day(section["ДатаКонца"]) ?? start ?? Self.day(head["ДатаКонца"]) ?? all.lazy.map(\.day).max(), first <= last
        else { return nil }
        let inn: String = Self.ownerINN(in: all)
        let opening: Money? = Money(section["НачальныйОстаток"])
        let closing: Money? = Money(section["КонечныйОстаток"])
        return BankPeriod(
            owner: StatementPayee(account: account, inn: inn), first: first, last: last, opening: closing == nil ? nil : opening,
            closing: opening == nil ? nil : closing, turnover: all.filter { first <= $0.day && $0.day <= last }.map(\.amount).total)
    }

    func debit(of document: Document) -> BankDebit? {
        guard let dated = Self.day(document["Дата"]) ?? Self.day(document["ДатаСписано"]), let amount = Money(document["Сумма"]),
            amount > .zero
        else { return nil }
        func account(of side: String) -> String { StatementPayee(in: "\(document[side + "Счет"]) \(document[side + "РасчСчет"])").account }
        let digits: String = String(document["Номер"].filter { $0.isASCII && $0.isNumber }.suffix(6))
        return BankDebit(
            account: account(of: "Плательщик"), document: Int(digits) ?? 0, dated: dated, amount: amount,
            payeeEnding: String(account(of: "Получатель").suffix(4)))
    }

    static func day(_ text: String) -> Day? { text.isEmpty ? nil : PartnerRegister.day(text) }
}
