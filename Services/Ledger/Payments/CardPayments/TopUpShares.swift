import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The reader's other children for whom he can pay together with one child, and the sums that he has typed for them.
struct TopUpShares: Sendable {
    /// Found by the reader's rights, never by the form.
    let accounts: [Account]
    /// What waits for money on each of them.
    private(set) var dues: [UUID: [UnpaidDue]] = [:]

    init(with account: Account, for visit: Visit, in transaction: borrowing Transaction) throws {
        // The children's other parent can read a shared payment, and must not read of a staff account.
        guard !account.isStaff else {
            self.accounts = []
            return
        }
        let children: [UUID] = try Directory.children(of: visit.viewer, .topUpByCard, at: visit.now, in: transaction)
            .map(\.id).filter { $0 != account.personID }
        let found: [Account] = children.isEmpty ? [] : try transaction.accounts(.children(children), at: visit.now)
        var accounts: [Account] = []
        for child in children {
            guard let other = found.first(where: { $0.personID == child }), other.isOpen,
                try transaction.canSharePayment(account.schoolID, with: other.schoolID)
            else { continue }
            accounts.append(other)
        }
        self.accounts = accounts
        if !accounts.isEmpty { dues = try transaction.outlooks(of: accounts.map(\.id), on: account.today).mapValues(\.dues) }
    }

    /// The balance of one of the accounts, and what is owed on it.
    func hint(about account: Account, _ visit: Visit) -> String {
        let owed: OwedView? = OwedView(dues[account.id] ?? [], on: account, visit)
        return visit.tr("The account has %@", visit.money(account.balance)) + (owed.map { ". \($0.heading)" } ?? "")
    }

    static func input(for child: UUID) -> Input<String> { CardInputs.share.row(child.text) }

    /// Returns the sums that are filled in. A wrong one, or one for anybody else, adds its error to `errors`.
    func parts(in reader: FormReader, noting errors: inout FieldErrors) -> [StartCardPayment.Part] {
        let visit: Visit = reader.visit
        func typed(_ row: String) -> String { reader[CardInputs.share.row(row)] ?? "" }
        let known: Set<String> = Set(accounts.map(\.personID.text))
        if reader.rows(of: CardInputs.share).contains(where: { !known.contains($0) && !typed($0).isEmpty }) {
            errors[CardInputs.amount] = Self.apartWords(visit)
        }
        var parts: [StartCardPayment.Part] = []
        for child in accounts.map(\.personID) where !typed(child.text).isEmpty && Money(typed(child.text)) != .zero {
            if parts.count + 1 >= CardRules.mostChildren {
                errors[Self.input(for: child)] = visit.tr("One payment is for up to %@ children.", CardRules.mostChildren)
            } else if let amount = CardPage.amount(typed(child.text)) {
                parts.append(StartCardPayment.Part(child: child, amount: amount))
            } else {
                errors[Self.input(for: child)] = CardPage.sumWords(visit)
            }
        }
        return parts
    }

    static func apartWords(_ visit: Visit) -> String {
        visit.tr("One of these accounts cannot be topped up in this payment. Check the amounts.")
    }
}
