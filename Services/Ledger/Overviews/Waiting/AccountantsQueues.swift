import Foundation
import Kernel
import Postgres
import Web

/// Counts what waits for an accountant at one school. «Сегодня», her first page, lists the lines that are not zero.
struct AccountantsQueues {
    private struct Counts: Record {
        var cashOuts: Int = 0
        var cardDifferences: Int = 0
        var formerStaff: Int = 0
        var lostPayments: Int = 0
        var hasCrossingsOrOrders: Bool = false
        var missingDeposits: Int = 0
        var openingLists: Int = 0
        var isPayoutAsked: Bool = false
        var elsewhere: [WaitingElsewhere] = []

        init() {}

        init(row: DatabaseRow) throws {
            cashOuts = try row["cash_outs"]
            cardDifferences = try row["card_differences"]
            formerStaff = try row["former_staff"]
            lostPayments = try row["lost_payments"]
            hasCrossingsOrOrders = try row["may_owe"]
            missingDeposits = try row["missing_deposits"]
            openingLists = try row["opening_lists"]
            isPayoutAsked = try row["is_payout_asked"]
            elsewhere = try row["elsewhere", as: JSON<[WaitingElsewhere]>.self].value
        }
    }

    let school: UUID
    /// Nil for a school that loads no statements.
    let bank: BankAgreement?
    let visit: Visit
    /// The accountant's other schools, whose lines come last.
    var others: [UUID] = []

    /// Returns one line for each queue, the most urgent first. Every count reads one school's rows alone.
    func lines(in tx: borrowing Transaction) throws -> [WaitingLine] {
        var lines: [WaitingLine] = []
        let counts: Counts = try readCounts(in: tx)
        lines.append(
            WaitingLine(
                title: visit.tr("Payments that the restore took away"), count: counts.lostPayments,
                address: LostPaymentsPage.address(school)))
        lines.append(
            WaitingLine(
                title: visit.tr("Opening balances to confirm"), count: counts.openingLists,
                address: Routes.address("/ledger/schools/{school}/opening-balances", school)))
        lines.append(
            try WaitingLine(
                title: visit.tr("Payouts of set-aside money to confirm"),
                count: counts.isPayoutAsked ? SetAsideMoney(of: school, in: tx).asked.count : 0,
                address: Routes.address("/ledger/schools/{school}/opening-balances", school)))
        lines.append(WaitingLine(title: visit.tr("Requests for money back"), count: counts.cashOuts, address: "/ledger/cash-outs"))
        lines += try bankPayments(in: tx)
        lines += bank?.waiting(visit) ?? []
        lines.append(
            WaitingLine(
                title: visit.tr("Cash that no statement shows"), count: counts.missingDeposits,
                address: Routes.address("/ledger/schools/{school}/cash", school)))
        lines.append(
            WaitingLine(
                title: visit.tr("Differences with ЮKassa"), count: counts.cardDifferences,
                address: CardDifferencesPage.address(school)))
        lines.append(try refunds(in: tx))

        // Corrections.
        lines.append(try recounts(in: tx))

        // The month.
        let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
        lines += try caterers(under: terms, in: tx)
        lines += try MonthsToClose(of: school, before: Month(of: visit.today), in: tx).lines(visit)

        // What is still to be paid.
        lines += try payments(in: tx)
        lines += try holders(counts, under: terms, in: tx)
        lines.append(
            WaitingLine(title: visit.tr("Former staff with money or a debt"), count: counts.formerStaff, address: "/canteen/staff-accounts")
        )

        // Certificates.
        lines.append(
            WaitingLine(
                title: visit.tr("Registers of certificates to close or pay"),
                count: try WaitingRegister.all(of: school, on: visit.today, in: tx).count,
                address: Routes.address("/ledger/schools/{school}/certificate-money", school)))

        return lines + counts.elsewhere.flatMap { $0.lines(visit) }
    }

    /// Returns the lines of a holder without an admission, of contracts that admissions call for, and of meals in another's act.
    private func caterers(under terms: SupplyTerms, in tx: borrowing Transaction) throws -> [WaitingLine] {
        let all: [ActDisagreement] = try ActDisagreement.all(under: terms, in: tx)
        let undecided: [String: [ActDisagreement]] = Dictionary(grouping: all.filter { !$0.isDecided }, by: \.catererName)
        let acts: [WaitingLine] = undecided.sorted { $0.key < $1.key }.map { name, acts in
            WaitingLine(
                title: visit.tr("Another supplier's acts with meals of days when %@ was admitted", name), count: acts.count,
                address: ActDisagreement.address(at: school))
        }
        let offers: [ContractOffer] = try ContractOffer.all(under: terms, all, visit, in: tx)
        let holder: [WaitingLine] =
            terms.warningAboutAdmission(visit).map { [WaitingLine(title: $0, count: 1, address: "/ledger/desk/registers")] } ?? []
        return holder + offers.map { WaitingLine(title: $0.title, count: 1, address: $0.address) } + acts
    }

    private func payments(in tx: borrowing Transaction) throws -> [WaitingLine] {
        [
            WaitingLine(
                title: visit.tr("Compensation to be paid"), count: try tx.compensations(of: school).count(where: \.isWaiting),
                address: Routes.address("/ledger/schools/{school}/payouts", school)),
            WaitingLine(
                title: visit.tr("Supplier's acts to be paid"), count: try tx.unpaidActs(of: school),
                address: Routes.address("/ledger/schools/{school}/supplier", school)),
            WaitingLine(
                title: visit.tr("Organisations to be paid"),
                count: try tx.debtsToOthers(of: school).count { $0.unpaid > .zero },
                address: Routes.address("/ledger/schools/{school}/providers", school)),
        ]
    }

    /// The question about the holder is asked once a school has a supplier or an account for its families' payments.
    private func holders(_ counts: Counts, under terms: SupplyTerms, in tx: borrowing Transaction) throws -> [WaitingLine] {
        let isPaidByAgent: Bool = try tx.supplierPayments(under: terms).contains { $0.dueFrom != nil }
        let mayOwe: Bool = counts.hasCrossingsOrOrders || terms.hasOutsideHolder || isPaidByAgent
        let debts: [HolderDebt] = try mayOwe ? HolderDebt.all(under: terms, on: visit.today, in: tx) : []
        let isAsked: Bool = terms.holders.isEmpty && (terms.paidInto != nil || !terms.suppliers.isEmpty)
        let address: String = Routes.address("/ledger/schools/{school}/holders", school)
        return [
            WaitingLine(title: visit.tr("Say who receives the parents' money"), count: isAsked ? 1 : 0, address: address),
            WaitingLine(
                title: visit.tr("The families' QR code names another organisation"), count: terms.warningAboutCode(visit) == nil ? 0 : 1,
                address: "/ledger/desk/paying-in"),
            WaitingLine(
                title: visit.tr("Parents' money to be passed on"), count: debts.count { $0.debtor.school == school && $0.unpaid > .zero },
                address: address),
        ]
    }

    private func bankPayments(in tx: borrowing Transaction) throws -> [WaitingLine] {
        let queue = try PaymentQueue(at: school, in: tx, at: visit.now)
        let address = "/ledger/desk/registers"
        return [
            WaitingLine(title: visit.tr("Payments to credit"), count: queue.ready.count, address: address),
            WaitingLine(title: visit.tr("Unclear payments"), count: queue.unclear.count, address: address),
        ]
    }

    private func refunds(in tx: borrowing Transaction) throws -> WaitingLine {
        let count: Int = try WaitingRefunds.count(for: visit.viewer, at: school, in: tx)
        return WaitingLine(title: visit.tr("Requests for a refund"), count: count, address: "/ledger/refunds")
    }

    private func recounts(in tx: borrowing Transaction) throws -> WaitingLine {
        let recount = try Recount(of: school, month: nil, today: visit.today, in: tx)
        return WaitingLine(
            title: visit.tr("Accounts whose meals are to be recounted"), count: recount.undecidedAccounts,
            address: RecountPage.address(school, Month(of: visit.today)))
    }

    private func readCounts(in tx: borrowing Transaction) throws -> Counts {
        let counts: Counts? = try tx.record(
            """
            select (select count(*) from cash_out where school_id = \(school) and state = 'asked') as cash_outs,
                (select count(*) from card_difference where school_id = \(school) and ended_at is null) as card_differences,
                (select count(*) from lost_payment where school_id = \(school) and checked_at is null) as lost_payments,
                (select count(*) from meals_account where school_id = \(school) and is_staff and not is_open and balance <> 0)
                    as former_staff,
                exists (select from school_crossing where (from_school_id = \(school) or to_school_id = \(school)) and amount <> 0)
                    or exists (select from opening_list where school_id = \(school) and operator is not null)
                    or exists (select from cash_deposit where school_id = \(school) and cancelled_at is null and holder is not null)
                    or exists (select from holder_order where school_id = \(school) or other_school_id = \(school)) as may_owe,
                (select count(*) from opening_list where school_id = \(school) and is_confirmed is null) as opening_lists,
                exists (select from set_aside_payout where school_id = \(school) and confirmed_at is null) as is_payout_asked,
                \(CashDeposit.countOfMissing(at: school)) as missing_deposits,
                \(WaitingElsewhere.column(of: others)) as elsewhere
            """, as: Counts.self)
        return counts ?? Counts()
    }
}
