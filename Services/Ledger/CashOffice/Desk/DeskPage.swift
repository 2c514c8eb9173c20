import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// The accountant's «Сегодня», which lists what waits for her, and «Лицевой счёт», where she finds an account by its number or by the
/// ИДН and puts cash on it (AC-04).
///
/// Names are never shown here (D-05).
struct DeskPage: Page {
    struct Receipt: Encodable, Sendable, Equatable {
        let topUpID: UUID
        let time: String
        let receipt: String
        let accountNumberText: String
        let pupilCode: String
        let amount: Money
        let amountText: String
        /// Where it is printed, moved or reversed.
        let path: String
        let isReversed: Bool
        /// Where its money lies now; nil unless it was moved.
        let movedTo: String?
    }

    /// What was typed, and what is wrong with it.
    struct Typed: Encodable, Sendable, Equatable {
        var id: UUID
        var amount = ""
        var receipt = ""
        var amountError: String?
        var receiptError: String?
        var formError: String?
    }

    /// What waits for the reader at her schools.
    struct Queues: Sendable {
        var lines: [WaitingLine] = []
        var bankVerdicts: [String] = []
        var allSchools: String?
    }

    static let template = "desk/show"
    let title: String
    let section: String
    /// Whether the page is «Сегодня» rather than «Лицевой счёт».
    let isToday: Bool
    let code: String
    let codeError: String?
    /// Where the account opens, if it is at another of the reader's schools.
    let elsewherePath: String?
    /// The notice that the account was found by its number in the former system.
    let formerNotice: String?
    let purse: Purse?
    /// Whether the account belongs to a member of staff.
    let isStaff: Bool
    let form: Typed
    let formPath: String?
    /// A sentence about the top-up just made.
    let done: String?
    /// Its receipt.
    let donePath: String?
    let receipts: [Receipt]
    let totalText: String
    let count: Int
    /// Nil where all of them are shown.
    let shownText: String?
    /// Where all of today's receipts are listed, page by page.
    let allPath: String
    /// What pupils who have left still have or owe; nil when nothing.
    let leavers: String?
    /// Where a bank's statement is loaded.
    let loadPath: String?
    /// The page of the desk's balance and of cash taken to the bank.
    let cashPath: String?
    /// The cash in the desk; nil for a reader with several desks, and until the school records cash taken to the bank.
    let cashText: String?
    /// What waits for the reader; empty while an account is shown.
    var waiting: [WaitingLine] = []
    /// Whether the bank agrees, for each school that loads statements.
    var bankVerdicts: [String] = []
    /// The address of the table of the reader's schools; nil if she has only one.
    var allSchools: String?
}

extension DeskPage {
    /// - Parameters:
    ///   - child: whose account the form is for, when it is shown again after an error.
    ///   - typed: what was typed then.
    ///   - queues: reads what waits for the reader, unless an account is shown.
    init(
        for visit: Visit, _ database: Database, child: UUID? = nil, typed: Typed? = nil,
        queues: @escaping @Sendable (borrowing Transaction) throws -> Queues = { _ in Queues() }
    ) async throws {
        let code = visit.query(DeskInputs.account) ?? ""
        let doneID = visit.query(DeskInputs.done)
        let isLookup: Bool = visit.query(DeskInputs.part) == DeskInputs.accountPart
        let isToday: Bool = !isLookup && code.isEmpty && child == nil && doneID == nil
        let read = try await database.read { tx -> Reading in
            let desks: [UUID] = try tx.deskSchools(of: visit.viewer.at(nil))
            let schools: Set<UUID> = Set(desks.filter(visit.viewer.isAt))
            var account: Account?
            var search: DeskSearch?
            if let child {
                account = try tx.account(of: child, at: visit.now)
            } else if !code.isEmpty {
                search = try DeskSearch(code, desks: desks, visit, in: tx)
                account = search?.account
            }
            if let found = account, !schools.contains(found.schoolID) { account = nil }
            return Reading(
                school: try account?.schoolID ?? visit.school(among: schools, in: tx),
                waiting: try account == nil && !isLookup ? queues(tx) : Queues(),
                account: account, search: search, receipts: try tx.receipts(of: Array(schools), at: visit.now, visit),
                taken: try tx.takenToday(of: Array(schools), visit), left: try LeaverTotals(of: Array(schools), in: tx),
                done: try doneID.flatMap { id in
                    try schools.compactMap { try DeskReceipt.of(id, at: $0, in: tx) }.first { $0.reversedAt == nil }
                })
        }
        var purse: Purse? = read.account.map { Purse($0, outlook: AccountOutlook(), for: visit) }
        if let account = read.account, !account.isStaff { purse?.statementPath = account.statementAddressForDesk }
        if let purse { visit.looks(at: purse.child) }
        self.init(
            title: isToday ? visit.tr("Today") : visit.tr("Personal account"), section: isToday ? "desk" : "account", isToday: isToday,
            code: purse?.accountNumber ?? code,
            codeError: read.search?.error(visit), elsewherePath: read.search?.address(of: code),
            formerNotice: read.search?.notice(about: code, visit),
            purse: purse, isStaff: read.account?.isStaff ?? false, form: typed ?? Typed(id: .v7(at: visit.now)),
            formPath: read.account.flatMap(Self.formAddress(of:)),
            done: read.done.map {
                visit.tr("%@ put on account %@, receipt no. %@.", visit.money($0.amount), $0.accountNumber.spacedNumber, $0.number)
            },
            donePath: read.done.map { Routes.address("/ledger/schools/{school}/receipts/{receipt}", $0.school, $0.id) },
            receipts: read.receipts, totalText: visit.money(read.taken.sum),
            count: read.taken.count,
            shownText: read.receipts.count == read.taken.count
                ? nil : visit.tr("Shown are the latest %@ of %@ receipts.", read.receipts.count, read.taken.count),
            allPath: Routes.address("/ledger/desk/receipts", query: ["day": visit.today]), leavers: read.left.words(visit),
            loadPath: read.school.map { ListDoor.registers.address(of: $0) },
            cashPath: read.school.map { Routes.address("/ledger/schools/{school}/cash", $0) },
            cashText: read.taken.inDesk.map { visit.money($0) }, waiting: read.waiting.lines, bankVerdicts: read.waiting.bankVerdicts,
            allSchools: read.waiting.allSchools)
    }

    private static func formAddress(of account: Account) -> String? {
        guard account.isOpen else { return nil }
        guard account.isStaff else { return Routes.address("/ledger/children/{child}/top-ups", account.personID) }
        return Routes.address(
            "/ledger/schools/{school}/staff-accounts/{number}/top-ups", account.schoolID, account.number)
    }

    private struct Reading: Sendable {
        let school: UUID?
        let waiting: Queues
        let account: Account?
        let search: DeskSearch?
        let receipts: [Receipt]
        let taken: (sum: Money, count: Int, inDesk: Money?)
        let left: LeaverTotals
        let done: DeskReceipt?
    }
}

extension Transaction {
    /// The top-ups that the desks of these schools took today.
    private func taken(of schools: [UUID], at now: Date) -> SQL {
        """
        school_books b join receipt r on r.desk_id = b.cash_desk_id join transfer t on t.id = r.transfer_id
            and b.school_id = any(\(schools)) and t.business_on = (\(now) at time zone b.time_zone)::date
            and r.taken_at > \(now)::timestamptz - interval '2 days'
        left join transfer back on back.returns = t.id
        """
    }

    fileprivate func takenToday(of schools: [UUID], _ visit: Visit) throws -> (sum: Money, count: Int, inDesk: Money?) {
        let inDesk: SQL = schools.count == 1 ? DeskBalance.selectIfKept(after: visit.today, at: schools[0]) : "select null::bigint"
        return try first(
            """
            select coalesce(sum(t.amount) filter (where back.id is null), 0)::bigint, count(*), (\(inDesk))
            from \(taken(of: schools, at: visit.now))
            """, as: Money.self, Int.self, Money?.self) ?? (.zero, 0, nil)
    }

    /// The latest of them, newest first.
    fileprivate func receipts(of schools: [UUID], at now: Date, _ visit: Visit) throws -> [DeskPage.Receipt] {
        try records(
            """
            select t.id, t.made_at, b.time_zone, t.receipt, m.number, m.pupil_code, t.amount, b.school_id,
                back.id is not null as is_reversed, \(DirectPayment.holders) as holders
            from \(taken(of: schools, at: now)) join meals_account m on m.id = t.account_id
            order by t.made_at desc limit 500
            """
        ) { row in
            let number = try row["number", as: String.self]
            let amount = try row["amount", as: Money.self]
            return try DeskPage.Receipt(
                topUpID: row["id"],
                time: visit.time(row["made_at", as: Date.self], in: SchoolZone(row["time_zone", as: String.self]) ?? .moscow),
                receipt: row["receipt"], accountNumberText: number.spacedNumber, pupilCode: row["pupil_code"],
                amount: amount, amountText: visit.plain(amount),
                path: Routes.address(
                    "/ledger/schools/{school}/receipts/{receipt}", row["school_id", as: UUID.self], row["id", as: UUID.self]),
                isReversed: row["is_reversed"], movedTo: PaymentWhereabouts.words(holders: row["holders"], paid: number, visit))
        }
    }
}
