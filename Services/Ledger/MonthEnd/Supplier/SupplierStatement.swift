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

    /// Reads the statement for the requested months; by default for the calendar year so far.
    static func of(_ visit: Visit, _ database: Database) async throws -> SupplierStatement {
        let school = try visit.uuid("school")
        let present = Month(of: visit.today)
        return try await database.read { tx in
            let contract = try SupplyContract(for: visit, month: present, in: tx)
            let account = try SupplierAccounts(of: school, in: tx).account(of: contract.chosen.id)
            let earliest = (account.acts.map(\.month) + account.payments.map { Month(of: $0.paidOn) }).reduce(present, min)
            let last = min(visit.query(query.last) ?? present, present)
            let january = Month(of: Day(year: last.year, month: 1, day: 1) ?? last.first)
            let first = min(visit.query(query.first) ?? min(max(january, earliest), last), present)
            return SupplierStatement(account, min(first, last)...max(first, last), earliest: earliest, contract, visit)
        }
    }

    private init(_ account: SupplierAccount, _ months: ClosedRange<Month>, earliest: Month, _ contract: SupplyContract, _ visit: Visit) {
        (first, last, self.earliest, self.contract) = (months.lowerBound, months.upperBound, earliest, contract)
        end = min(months.upperBound.next.first - 1, visit.today)
        opening = account.debt(after: months.lowerBound.previous)
        closing = account.debt(after: months.upperBound)
        let acts = account.acts.filter { months.contains($0.month) && ($0.total != .zero || $0.shares.amount != .zero) }
        let served = acts.flatMap { act -> [Line] in
            let title = visit.title(ofAct: act.month)
            let whole = Line(
                day: min(act.day, visit.today), title: act.isClosed ? title : "\(title) (\(visit.tr("not closed")))",
                address: ActPage.address(contract.school, act.month, contract: contract.link), served: act.shares.amount, paid: nil)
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
        if closing == .zero { return visit.tr("On %@ neither side owes anything.", end.dotted) }
        return closing > .zero
            ? visit.tr("On %@ the supplier is owed %@.", end.dotted, sum)
            : visit.tr("On %@ the supplier holds an advance of %@.", end.dotted, sum)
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
        let part = Paper.Part(blocks: blocks, signatures: contract.signatures(visit, customer: contract.signers.chiefAccountant))
        return Paper(
            title: visit.tr("Reconciliation statement"), school: contract.schoolName, period: period, asOf: visit.today, parts: [part])
    }
}
