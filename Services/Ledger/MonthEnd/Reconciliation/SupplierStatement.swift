import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// The reconciliation statement (акт сверки) of some months: what was owed before, acts, payments, and what is owed after.
struct SupplierStatement: Sendable {
    struct Line: Sendable {
        let day: Day
        let title: String
        let address: String?
        /// An act's total; nil for a payment, which has `paid` instead.
        let served: Money?
        let paid: Money?
    }

    struct Query: Inputs {
        let first = Input.month("first", .tr("From the month"))
        let last = Input.month("last", .tr("To the month"))
        let contract: Input<UUID?> = MealContract.input
    }

    static let query = Query()
    let contract: SupplyContract
    let first: Month
    let last: Month
    /// The month of the supplier's first act or payment, or the current month if there is none.
    let earliest: Month
    /// The period's last day, or today.
    let end: Day
    let opening: Money
    let closing: Money
    let lines: [Line]
    /// The warning shown when the statement includes a month that is not closed.
    let unfinished: String?
    /// The sum of the personal accounts at the period's end; nil unless the supplier holds the parents' money on that day.
    private(set) var held: Money?
    /// The debts of the parents' balances at the period's end, which the acts and payments leave out.
    private(set) var balanceDebts: SupplierBalances?
    /// The caterer whose office reads the statement; nil for the school's staff.
    let caterer: UUID?

    static func of(_ visit: Visit, _ database: Database) async throws -> SupplierStatement {
        try await database.read { try of(visit.uuid("school"), caterer: nil, visit, in: $0) }
    }

    /// Reads the statement for the requested months; by default for the calendar year so far.
    static func of(_ school: UUID, caterer: UUID?, _ visit: Visit, in tx: borrowing Transaction) throws -> SupplierStatement {
        let present = Month(of: visit.today)
        let contract = try SupplyContract(for: visit, month: present, at: school, in: tx)
        let account = try SupplierAccounts(of: school, in: tx).account(of: contract.chosen.id)
        let earliest = (account.acts.map(\.month) + account.payments.map { Month(of: $0.paidOn) }).reduce(present, min)
        let last = min(visit.query(query.last) ?? present, present)
        let january = Month(of: Day(year: last.year, month: 1, day: 1) ?? last.first)
        let first = min(visit.query(query.first) ?? min(max(january, earliest), last), present)
        var statement = SupplierStatement(account, min(first, last)...max(first, last), earliest: earliest, contract, caterer, visit)
        let end: Day = statement.end
        if contract.terms.holders.kind(on: end) == .supplier, contract.terms.contract(on: end).id == contract.chosen.id {
            statement.held = try balances(of: school, at: Directory.zone(of: school, in: tx).start(of: end + 1), in: tx)
        }
        statement.balanceDebts = try SupplierBalances(
            of: contract.chosen, under: contract.terms, today: visit.today, end: end < visit.today ? end : nil, in: tx)
        return statement
    }

    /// Returns the sum of the personal accounts that a school had at a moment, without subsidies.
    private static func balances(of school: UUID, at moment: Date, in tx: borrowing Transaction) throws -> Money {
        let sum: Money? = try tx.first(
            """
            select coalesce(sum(m.balance - later.moved), 0)::bigint from \(EarlierAccounts.of(school, at: moment)) m
            cross join lateral (
                select coalesce(sum(moved), 0) as moved from (
                    select moved, made_at from account_line
                    where line_of = m.id and position > (select \(EarlierPlace.ofLines(of: "m.id", before: moment))) offset 0
                ) line where made_at >= \(moment)
            ) later
            """, as: Money.self)
        return sum ?? .zero
    }

    private init(
        _ account: SupplierAccount, _ months: ClosedRange<Month>, earliest: Month, _ contract: SupplyContract, _ caterer: UUID?,
        _ visit: Visit
    ) {
        (first, last, self.earliest, self.contract) = (months.lowerBound, months.upperBound, earliest, contract)
        self.caterer = caterer
        end = min(months.upperBound.next.first - 1, visit.today)
        opening = account.debt(after: months.lowerBound.previous)
        closing = account.debt(after: months.upperBound)
        let acts = account.acts.filter { months.contains($0.month) && ($0.total != .zero || $0.shares.amount != .zero) }
        let served = acts.flatMap { act -> [Line] in
            let title = visit.title(ofAct: act.month)
            let inOffice: String? = caterer.map {
                Routes.address("/ledger/caterers/{caterer}/act", $0, query: ["month": act.month.iso, "contract-id": contract.chosen.id])
            }
            let whole = Line(
                day: min(act.day, visit.today), title: act.isClosed ? title : "\(title) (\(visit.tr("not closed")))",
                address: inOffice ?? ActPage.address(contract.school, act.month, contract: contract.link), served: act.shares.amount,
                paid: nil)
            let received: [(title: String, sum: Money)] = [
                (visit.tr("Cash that the supplier took at the till"), act.shares.cash),
                (visit.tr("Set off against money paid in to the supplier"), act.shares.withSupplier),
            ]
            let setOff: [Line] = received.filter { $0.sum != .zero }.map {
                Line(day: whole.day, title: $0.title, address: whole.address, served: nil, paid: $0.sum)
            }
            return [whole] + setOff
        }
        let paid = account.payments.filter { months.contains(Month(of: $0.paidOn)) }.map { payment in
            let page = Routes.address("/ledger/schools/{school}/supplier/payments/{order}", contract.school, payment.reverses ?? payment.id)
            let title: String = visit.title(of: payment) + (payment.isReturn ? " · \(visit.object(of: payment))" : "")
            return Line(
                day: payment.paidOn, title: title, address: contract.isAccountant ? page : nil, served: nil,
                paid: payment.amount)
        }
        lines = (paid + served).sorted { $0.day < $1.day }
        unfinished = acts.allSatisfy(\.isClosed) ? nil : visit.tr("With months that are not closed: their acts may still change.")
    }

    var served: Money { lines.compactMap(\.served).total }
    var paid: Money { lines.compactMap(\.paid).total }
    var period: String { "\(first.first.dotted) – \(end.dotted)" }

    /// Returns the sentence on who owes whom at the period's end.
    func verdict(_ visit: Visit) -> String {
        let sum = "\(visit.plain(closing.absolute))\u{a0}₽"
        if closing == .zero, balanceDebts?.isEmpty == false { return visit.tr("On %@ nothing is owed under the acts.", end.dotted) }
        if closing == .zero { return visit.tr("On %@ neither side owes anything.", end.dotted) }
        return closing > .zero
            ? visit.tr("On %@ the supplier is owed %@.", end.dotted, sum)
            : visit.tr("On %@ the supplier holds an advance of %@.", end.dotted, sum)
    }

    /// Returns the sentence on the parents' money that the supplier holds at the period's end.
    func heldWords(_ visit: Visit) -> String? {
        held.map { visit.tr("On %@ the personal accounts whose money the supplier holds add up to %@.", end.dotted, visit.money($0)) }
    }

    func paper(_ visit: Visit) -> Paper {
        func cell(_ sum: Money?) -> TableCell { sum.map { .money($0) } ?? .empty }
        var rows = [TableRow([.day(first.first), .text(visit.tr("Opening balance")), .empty, .empty, .money(opening)], .total)]
        var balance = opening
        for line in lines {
            balance += (line.served ?? .zero) - (line.paid ?? .zero)
            rows.append(TableRow([.day(line.day), .text(line.title), cell(line.served), cell(line.paid), .money(balance)]))
        }
        rows.append(TableRow([.empty, .text(visit.tr("Turnover")), .money(served), .money(paid)], .total))
        rows.append(TableRow([.day(end), .text(visit.tr("Closing balance")), .empty, .empty, .money(closing)], .total))
        let table = DataTable(
            name: visit.tr("Reconciliation statement"),
            columns: [
                .init(visit.tr("Date"), .figure), .init(visit.tr("Document")), .init(visit.tr("Served, ₽"), .figure),
                .init(visit.tr("Paid, ₽"), .figure), .init(visit.tr("Owed to the supplier, ₽"), .figure),
            ], rows: rows, repeatedColumns: 2)
        var blocks: [Paper.Block] = unfinished.map { [.notice($0)] } ?? []
        blocks += contract.facts(visit)
        blocks += [.table(table), .text(verdict(visit)), .fact(visit.tr("The sum in words"), .text(closing.absolute.inRussianWords))]
        blocks += (balanceDebts?.sentences(on: end, visit) ?? []).map { .text($0) }
        if let words: String = heldWords(visit) { blocks.append(.text(words)) }
        let part = Paper.Part(blocks: blocks, signatures: contract.signatures(visit, customer: contract.signers.chiefAccountant))
        return Paper(
            title: visit.tr("Reconciliation statement"), school: contract.schoolName, period: period, asOf: visit.today, parts: [part])
    }
}
