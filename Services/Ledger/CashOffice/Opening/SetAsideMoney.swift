import Events
import Foundation
import Kernel
import Postgres

/// The money of a school's opening balances that is on no account, because its rows match no pupil (IN-6).
///
/// Of the confirmed lists that have a row, the one that was sent last counts. A row that is posted or paid out never returns.
struct SetAsideMoney: Sendable {
    struct Row: Sendable {
        let id: UUID
        let listID: UUID
        let act: Day
        let sentAt: Date
        let formerNumber: String?
        /// Zero once a list has posted it.
        let amount: Money
    }

    struct RowPayout: Sendable, Record {
        let rowID: UUID
        let listID: UUID
        let amount: Money
        let askedBy: UUID
        /// Nil until the accountant has confirmed it.
        let paidOn: Day?
        let paper: String?
        let isByOperator: Bool

        init(row: DatabaseRow) throws {
            rowID = try row["row_id"]
            listID = try row["list_id"]
            amount = try row["amount"]
            askedBy = try row["asked_by"]
            paidOn = try row["paid_on"]
            paper = try row["paper"]
            isByOperator = try row["is_by_operator"]
        }
    }

    /// What confirming a list does to the set-aside money.
    struct Change: Sendable, Equatable {
        /// By its new and corrected rows.
        var added: Money = .zero
        /// What the rows that it posts have had.
        var posted: Money = .zero
    }

    /// The rows as the lists so far have left them.
    private struct State: Sendable {
        var latest: [UUID: Row] = [:]
        var posted: Set<UUID> = []

        mutating func apply(_ list: OpeningList, paid: [UUID: RowPayout]) -> Change {
            var change: Change = Change()
            for row in list.setAsideRows ?? [] where !posted.contains(row.id) {
                let known: Row? = latest[row.id]
                if let known, known.listID == paid[row.id]?.listID || known.sentAt > list.sentAt && !row.isPosted { continue }
                if row.isPosted {
                    posted.insert(row.id)
                    change.posted += known?.amount ?? .zero
                } else {
                    change.added += row.amount - (known?.amount ?? .zero)
                }
                latest[row.id] = Row(
                    id: row.id, listID: list.id, act: list.day, sentAt: list.sentAt, formerNumber: row.formerNumber,
                    amount: row.isPosted ? .zero : row.amount)
            }
            return change
        }
    }

    /// The rows that are neither posted nor paid out, the largest first.
    let rows: [Row]
    /// What confirming each list has added to the sum.
    let changes: [UUID: Money]
    /// The confirmed payouts by their rows.
    let paid: [UUID: RowPayout]
    /// The requests that wait, the oldest first. One lapses when its row is posted or gets another sum.
    let asked: [(payout: RowPayout, row: Row)]
    /// The confirmed payouts with their rows, the latest request first.
    let paidRows: [(payout: RowPayout, row: Row)]
    private let confirmed: [OpeningList]
    private let state: State

    var total: Money { rows.map(\.amount).total }

    /// - Parameter lists: all of one school's.
    init(_ lists: [OpeningList], in tx: borrowing Transaction) throws {
        confirmed = lists.confirmed
        var payouts: [RowPayout] = []
        if let list = confirmed.first(where: { $0.setAsideRows?.isEmpty == false }) {
            payouts = try tx.records(
                """
                select row_id, list_id, amount, asked_by, paid_on, paper, is_by_operator from set_aside_payout
                where school_id = \(list.school) order by asked_at, row_id
                """, as: RowPayout.self)
        }
        let paid: [UUID: RowPayout] = Dictionary(uniqueKeysWithValues: payouts.filter { $0.paidOn != nil }.map { ($0.rowID, $0) })
        var state: State = State()
        var changes: [UUID: Money] = [:]
        for list in confirmed {
            let change: Change = state.apply(list, paid: paid)
            if change != Change() { changes[list.id] = change.added - change.posted }
        }
        let latest: [UUID: Row] = state.latest
        self.state = state
        self.paid = paid
        self.changes = changes
        rows = latest.values.filter { $0.amount != .zero && paid[$0.id] == nil }.sorted { ($0.amount, $0.id) > ($1.amount, $1.id) }
        paidRows = payouts.reversed().filter { $0.paidOn != nil }.compactMap { payout in latest[payout.rowID].map { (payout, $0) } }
        asked = payouts.compactMap { payout in
            guard payout.paidOn == nil, let row = latest[payout.rowID], row.amount == payout.amount else { return nil }
            return (payout, row)
        }
    }

    init(of school: UUID, in tx: borrowing Transaction) throws { try self.init(OpeningList.all(of: school, in: tx), in: tx) }

    /// Returns what confirming a waiting list would do.
    func change(by list: OpeningList) -> Change {
        var state: State = state
        return list.setAsideRows == nil ? Change(added: list.setAside) : state.apply(list, paid: paid)
    }

    /// Returns the sum as it was when a day began.
    func total(before day: Day) -> Money {
        let brought: Money = confirmed.filter { $0.postedOn ?? day < day }.compactMap { changes[$0.id] }.total
        return brought - paid.values.filter { $0.paidOn ?? day < day }.map(\.amount).total
    }

    /// Whether a list would put money on an account that its family has been paid already.
    func isPaidAgain(by list: OpeningList) -> Bool {
        list.setAsideRows?.contains { $0.isPosted && $0.amount > .zero && paid[$0.id] != nil } ?? false
    }
}
