import Foundation
import Kernel
import Postgres
import Tables

/// What the books make of a statement's lines that credit nobody: cash from the desk, and the money of orders.
struct RecognisedLines {
    private static let mostNamed: Int = 10

    /// The orders that its outgoing lines have paid.
    private(set) var orders: Set<UUID> = []
    private(set) var matchedDebits: Int = 0
    private(set) var remarks: [Sentence] = []
    /// One for each waiting line that speaks of cash.
    private(set) var doubts: [Sentence] = []
    /// The notes of the file's reader that do not hold.
    private(set) var withdrawn: [Sentence] = []

    /// Reads the lines of a statement that has been brought in.
    ///
    /// - Parameter keys: those of its incoming lines, in their order.
    /// - Parameter school: nil where the operator names none, so that its outgoing lines are not kept.
    init(of statement: BankStatement, keys: [StatementNumbers.Key], at school: UUID?, in tx: borrowing Transaction) throws {
        try readIncoming(statement.lines, keys: keys, in: tx)
        if let school { try readOutgoing(statement.debits, at: school, in: tx) }
    }

    private mutating func readIncoming(_ lines: [BankStatement.Line], keys: [StatementNumbers.Key], in tx: borrowing Transaction) throws {
        let states: [(Bool, Bool, Bool, Bool)] = try tx.rows(
            """
            select d.deposit_id is not null, d.order_id is not null, d.number is null and p.number is null,
                exists (select from supplier_payment o where o.id = d.order_id)
            from unnest(\(keys.map(\.partnerID)), \(keys.map(\.number))) with ordinality as k(partner_id, number, place)
            left join register_line l on l.partner_id = k.partner_id and l.number = k.number
            left join partner_payment p on p.partner_id = k.partner_id and p.number = k.number
            \(ListedPayment.decision)
            order by k.place
            """, as: Bool.self, Bool.self, Bool.self, Bool.self)
        let waiting: Set<PaymentMention> = Set(zip(lines, states).filter { $0.1.2 }.map { PaymentMention($0.0) })
        for (line, (isDeposit, paysOrder, waits, paysSupplier)) in zip(lines, states) {
            let mention: PaymentMention = PaymentMention(line)
            let named: [String] = mention.values
            if isDeposit {
                remarks.append(Sentence("Payment %@ of %@, %@ ₽, is recognised as cash taken to the bank: it credits nobody.", all: named))
            } else if paysSupplier {
                remarks.append(Sentence("Payment %@ of %@, %@ ₽, is a school's payment to its supplier: it credits nobody.", all: named))
            } else if paysOrder {
                remarks.append(Sentence("Payment %@ of %@, %@ ₽, is recognised as another holder's order: it credits nobody.", all: named))
            }
            guard line.account.isEmpty else { continue }
            if !waiting.contains(mention) { withdrawn.append(mention.namesNoAccount) }
            guard CashDeposit.speaksOfCash(line.words) else { continue }
            withdrawn.append(mention.mayBeCash)
            guard waits else { continue }
            doubts.append(
                Sentence("Payment %@ of %@, %@ ₽, is not recognised as cash taken to the bank, so it waits for a decision.", all: named))
        }
    }

    private mutating func readOutgoing(_ debits: [BankDebit], at school: UUID, in tx: borrowing Transaction) throws {
        guard !debits.isEmpty else { return }
        let ids: [UUID] = KeepStatementFacts.ids(of: debits, at: school)
        let paid: [UUID: UUID] = try BankOrder.orders(ofDebits: ids, at: school, in: tx)
        orders = Set(paid.values)
        let matched: [PaymentMention] = zip(debits, ids).filter { paid[$0.1] != nil }.map { PaymentMention($0.0) }
        matchedDebits = matched.count
        withdrawn += matched.map(\.place)
        remarks += matched.prefix(Self.mostNamed).map {
            Sentence("Outgoing payment %@ of %@, %@ ₽, is matched to the school's order of that number.", all: $0.values)
        }
    }
}
