import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// A missing statement, or something in which the bank and the books differ.
struct BankDifference: Sendable {
    enum Kind: Sendable {
        /// No statement has come for the latest days. The earlier ones may still agree.
        case lateStatement
        case gap, order
        /// The credited and recognised payments of a statement exceed its own total.
        case excess
    }

    let kind: Kind
    /// Names it with its sums, so that an explanation ends when the difference changes.
    let subject: String
    let sentence: Sentence
    var order: UUID?
    /// The page of its order.
    var address: String?
    var explanation: String?
}

/// Whether a school's bank agrees with its books.
///
/// It does when each statement opens with the previous closing balance, none exceeds its total, and no line or order is unmatched.
struct BankAgreement: Sendable {
    static let address: String = "/ledger/desk/bank"
    /// How many working days another holder's payment may take to arrive.
    private static let daysOnTheWay: Int = 3

    let chains: [BankChain]
    /// The explained ones too.
    let differences: [BankDifference]
    /// How many incoming lines of statements are neither credited nor set aside.
    let waitingLines: Int

    var open: [BankDifference] { differences.filter { $0.explanation == nil } }
    var agrees: Bool { waitingLines == 0 && open.allSatisfy { $0.kind == .lateStatement } }

    /// Returns nil for a school that has loaded no statement of a named bank account.
    init?(of school: UUID, on today: Day, in tx: borrowing Transaction) throws {
        let chains: [BankChain] = try BankChain.all(of: school, in: tx)
        guard !chains.isEmpty else { return nil }
        let orders: [BankOrder] = try BankOrder.unsettled(of: school, in: tx)
        let found: [BankDifference] =
            chains.flatMap { Self.differences(in: $0, on: today) } + orders.compactMap { Self.difference(of: $0, chains, at: school) }
        let notes: [(subject: String?, reason: String?, waiting: Int, excesses: [Money], days: [Day])] = try tx.records(
            """
            select e.subject, e.reason, waiting.count, beyond.excesses, beyond.days from (
                select count(*) from register_line l
                join statement_payment s on s.partner_id = l.partner_id and s.number = l.number
                left join partner_payment p on p.partner_id = l.partner_id and p.number = l.number
                \(ListedPayment.decision)
                where l.school_id = \(school) and p.number is null and d.number is null
            ) waiting cross join (
                select coalesce(array_agg(excess order by excess), '{}') as excesses, coalesce(array_agg(day order by excess), '{}') as days
                from (\(HeldPayments.acceptedBeyondTotals(at: school))) accepted
            ) beyond left join bank_explanation e
                on e.school_id = \(school) and (e.subject = any(\(found.map(\.subject))) or e.subject like 'excess %')
            """
        ) { try ($0["subject"], $0["reason"], $0["count"], $0["excesses"], $0["days"]) }
        let excesses: [BankDifference] = notes.first.map { zip($0.excesses, $0.days).map(Self.difference(ofExcess:until:)) } ?? []
        self.chains = chains
        waitingLines = notes.first?.waiting ?? 0
        differences = (found + excesses).map { difference in
            var explained: BankDifference = difference
            explained.explanation = notes.first { $0.subject == difference.subject }?.reason
            return explained
        }
    }

    /// Returns the verdict as one sentence.
    func verdict(_ visit: Visit) -> String {
        guard agrees, let last = chains.map(\.last).max() else { return visit.tr("The bank does not agree with the books.") }
        guard chains.allSatisfy({ $0.balance != nil }) else {
            return visit.tr("Lines and orders agree up to %@. Statements without balances cannot show a forgotten day.", visit.date(last))
        }
        return visit.tr("The bank agrees with the books up to %@.", visit.date(last))
    }

    /// Returns the lines of the accountant's first page: each missing or faulty statement, and the count of differing orders.
    func waiting(_ visit: Visit) -> [WaitingLine] {
        let missing: [WaitingLine] = open.filter { $0.kind != .order }.map {
            WaitingLine(title: visit.tr($0.sentence), count: 1, address: Self.address)
        }
        let orders: Int = open.count { $0.kind == .order }
        return missing + [WaitingLine(title: visit.tr("Orders in which the bank does not agree"), count: orders, address: Self.address)]
    }

    private static func differences(in chain: BankChain, on today: Day) -> [BankDifference] {
        let owner: String = "\(chain.owner.account) \(chain.owner.inn)"
        let ending: String = String(chain.owner.account.suffix(4))
        var found: [BankDifference] = chain.gaps.map { gap in
            BankDifference(
                kind: .gap, subject: "gap \(chain.owner.account) \(gap.first.iso) \(gap.last.iso) \(gap.amount.kopecks)",
                sentence: Sentence(
                    "The statement of account …%@ for %@ is missing: the balance has changed by %@ ₽.", ending,
                    text(of: gap.first...gap.last), text(of: gap.amount)))
        }
        if let days = chain.missingDays(on: today) {
            let sentence: Sentence = Sentence("The statement of account …%@ for %@ is not loaded yet.", ending, text(of: days))
            found.append(BankDifference(kind: .lateStatement, subject: "after \(owner) \(chain.last.iso)", sentence: sentence))
        }
        return found
    }

    private static func difference(ofExcess excess: Money, until day: Day) -> BankDifference {
        let sentence: Sentence = Sentence(
            "The payments of the statement for %@ exceed its own total by %@ ₽. Check the credited and set-aside ones with the bank.",
            day.dotted, text(of: excess))
        return BankDifference(kind: .excess, subject: "excess \(day.iso) \(excess.kopecks)", sentence: sentence)
    }

    /// Says that the bank has paid another sum than the books count for an order; nil if it has not.
    static func otherSum(of order: BankOrder) -> Sentence? {
        guard let paid = order.paid, !order.stands || paid != order.amount else { return nil }
        let both: [String] = ["\(order.number)", order.day.dotted, text(of: order.amount), text(of: paid)]
        return order.stands
            ? Sentence("Order no. %@ of %@ is for %@ ₽, but the bank has paid %@ ₽.", all: both)
            : Sentence("Order no. %@ of %@ for %@ ₽ is cancelled, but the bank has paid %@ ₽.", all: both)
    }

    private static func difference(of order: BankOrder, _ chains: [BankChain], at school: UUID) -> BankDifference? {
        let named: [String] = ["\(order.number)", order.day.dotted, text(of: order.amount)]
        let sentence: Sentence
        if order.paid != nil {
            sentence =
                otherSum(of: order) ?? Sentence("The bank has paid order no. %@ of %@ for %@ ₽, which is not marked as paid.", all: named)
        } else {
            let isIncoming: Bool = order.kind == .incoming
            let due: Day = isIncoming ? order.day.adding(workingDays: daysOnTheWay) : order.day
            let isCovered: Bool = chains.contains { chain in
                (order.account.isEmpty || order.account == chain.owner.account) && chain.first <= order.day && due <= chain.last
            }
            guard isCovered, order.isMarked || !isIncoming else { return nil }
            sentence = Sentence("Order no. %@ of %@ for %@ ₽ is in no statement.", all: named)
        }
        let subject: String = "\(order.kind.rawValue) \(order.id.text) \(order.stands) \(order.paid?.kopecks ?? 0)"
        return BankDifference(kind: .order, subject: subject, sentence: sentence, order: order.id, address: order.address(at: school))
    }

    private static func text(of amount: Money) -> String { (amount < .zero ? "−" : "") + CellValue.decimal.shown("\(amount.absolute)") }

    private static func text(of days: ClosedRange<Day>) -> String {
        days.lowerBound == days.upperBound ? days.lowerBound.dotted : "\(days.lowerBound.dotted) – \(days.upperBound.dotted)"
    }
}
