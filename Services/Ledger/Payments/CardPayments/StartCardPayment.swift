import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A guardian decides to pay by card: the attempt is written down before anybody is asked for anything (AC-02).
///
/// The id is made by the form before it is sent, so a form sent twice is one payment.
struct StartCardPayment: Equatable {
    let id: UUID
    let child: UUID
    let amount: Money
    /// The fee that the payer has seen, for all children; another one by now is refused, not charged.
    let fee: Money
    /// Where a receipt goes, if the school makes them.
    let email: String?
    let by: UUID
    /// The number of the installation's shop, which takes the payment of a school without its own.
    var installationShop: String?
    var isBySBP: Bool = false
    /// The other children that the same payment is for. The caller has checked that the payer may pay for each.
    var others: [Part] = []

    /// One child's sum.
    struct Part: Equatable, Sendable {
        let child: UUID
        let amount: Money
    }

    private var parts: [Part] { [Part(child: child, amount: amount)] + others }

    /// - Returns: the row of `child`.
    /// - Throws: ``CardPaymentRefused``.
    func run(in transaction: borrowing Transaction, at now: Date) throws -> CardPayment {
        guard parts.allSatisfy({ $0.amount >= CardRules.least && $0.amount <= CardRules.most }),
            parts.count <= CardRules.mostChildren, Set(parts.map(\.child)).count == parts.count
        else { throw CardPaymentRefused.notAnAmount }
        // Locked, so that two forms at a time see and count each other.
        let locked = try transaction.lockedAccounts(ofChildren: parts.map(\.child), at: now)
        let accounts: [Account] = parts.compactMap { locked[$0.child] }
        guard let account = accounts.first, accounts.count == parts.count else { throw CardPaymentRefused.noAccount }
        if let known = try stored(in: transaction) { return known }
        guard accounts.allSatisfy(\.isOpen) else { throw CardPaymentRefused.accountClosed }
        for (part, own) in zip(parts, accounts) {
            // The least payment by card may be more than a small debt.
            let beyondLeast: Money = part.amount > CardRules.least ? part.amount : Money(kopecks: 1)
            guard try !transaction.closingForbids(beyondLeast, on: own) else { throw CardPaymentRefused.schoolClosed }
            let waiting: Int = try transaction.waitingCardPayments(of: part.child).count
            guard waiting < CardRules.mostOpen else { throw CardPaymentRefused.tooManyOpen }
        }
        let terms = try transaction.cardTerms(of: account.schoolID)
        guard terms.isOpen else { throw CardPaymentRefused.notTaken }
        for other in accounts.dropFirst() {
            guard try transaction.canSharePayment(account.schoolID, with: other.schoolID) else {
                throw CardPaymentRefused.otherShop
            }
        }
        let fees: [Money] = parts.map { CardRules.fee(of: $0.amount, at: terms.fee) }
        guard fees.total == fee else { throw CardPaymentRefused.feeChanged }
        let receipt: CardReceipt? = try receipt(for: accounts, terms)
        let ownShop: String? = try transaction.ownShop(of: account.schoolID)?.number
        for (index, part) in parts.enumerated() {
            let rowID: UUID = index == 0 ? id : CardPayment.id(inOrder: id, of: part.child)
            try transaction.execute(
                """
                insert into card_payment (id, account_id, person_id, school_id, by_id, amount, fee, receipt, state, ask_at, made_at,
                    shop, order_id, by_sbp)
                values (\(rowID), \(accounts[index].id), \(part.child), \(accounts[index].schoolID), \(by),
                    \(part.amount), \(fees[index]), \(receipt.map { JSON($0) }), 'asked',
                    \(now + CardRules.pause(afterAsks: 0)), \(now),
                    \(ownShop ?? installationShop), \(others.isEmpty ? nil : id), \(isBySBP))
                on conflict do nothing
                """)
        }
        // Another child's form has taken the id at this moment.
        guard let kept = try stored(in: transaction) else { throw CardPaymentRefused.repeatedWithOtherContents }
        return kept
    }

    /// The payment with this id, if it is the same one.
    private func stored(in transaction: borrowing Transaction) throws -> CardPayment? {
        guard let known = try transaction.sharedPayment(of: id) else { return nil }
        guard known.first.id == id, known.first.child == child, known.first.by == by, known.rows.count == parts.count,
            known.rows.allSatisfy({ parts.contains(Part(child: $0.child, amount: $0.amount)) })
        else { throw CardPaymentRefused.repeatedWithOtherContents }
        return known.first
    }

    private func receipt(for accounts: [Account], _ terms: CardTerms) throws -> CardReceipt? {
        guard terms.receipts, let taxSystem = terms.taxSystem else { return nil }
        guard let email, Self.isAddress(email) else { throw CardPaymentRefused.noAddress }
        let numbers: String = accounts.map(\.number).joined(separator: ", ")
        return CardReceipt(
            email: email, line: "Аванс, \(others.isEmpty ? "лицевой счёт" : "лицевые счета") \(numbers)",
            taxSystem: taxSystem, vat: terms.vat, mode: terms.receiptMode)
    }

    /// Whether a receipt can be sent there: something on both sides of one @, no spaces.
    static func isAddress(_ text: String) -> Bool {
        text.count <= 128 && text.wholeMatch(of: /[^@\s<>,;]+@[^@\s<>,;]+\.[^@\s<>,;.]{2,}/) != nil
    }
}

/// Why no payment was begun.
enum CardPaymentRefused: Error, Equatable {
    case notAnAmount, noAccount, accountClosed, schoolClosed
    /// The school takes no cards.
    case notTaken
    /// The fee is not the one that the payer has seen.
    case feeChanged
    /// There is no address for the receipt.
    case noAddress
    /// So many payments of the account wait for the payer already.
    case tooManyOpen
    /// Another child's school has another shop, fee or receipts.
    case otherShop
    case repeatedWithOtherContents
}

extension Transaction {
    /// Whether one payment with one receipt can be for pupils of both schools.
    func canSharePayment(_ school: UUID, with other: UUID) throws -> Bool {
        guard school != other else { return true }
        guard try ownShop(of: school)?.number == ownShop(of: other)?.number else { return false }
        return try cardTerms(of: school) == cardTerms(of: other)
    }

    /// The accounts of these children by child, locked in the order of their ids.
    func lockedAccounts(ofChildren children: [UUID], at now: Date) throws -> [UUID: Account] {
        let found: [UUID] = try rows(
            "select person_id from meals_account where person_id = any(\(children)) order by id for update",
            as: UUID.self)
        var accounts: [UUID: Account] = [:]
        for child in found { accounts[child] = try account(of: child, at: now) }
        return accounts
    }
}
