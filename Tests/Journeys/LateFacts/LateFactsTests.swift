import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen
@testable import Ledger

@Suite("Two months of facts, on time and late") struct LateFactsTests {
    @Test(
        "SM-3, SM-5, SM-10, SM-12, AC-11, AC-12, SC-08, EX-9: whenever facts come, all sums are the model's, and closed papers stay",
        arguments: Seeds.of(0..<8), [false, true])
    func history(seed: Int, isLate: Bool) async throws {
        let history = MealHistory(seed: seed)
        let model = MealModel(history)
        let money = MoneyHistory(seed: seed, isLate: isLate)
        try await PlayedHistory.play(history, as: isLate ? history.late(seed: seed) : history.onTime, with: money) { played in
            let sums: [String: Int64] = try await played.sums()
            let expected: [String: Int64] = model.sums(with: money)
            for name in Set(sums.keys).union(expected.keys).sorted() {
                expectEqual(sums[name], expected[name], "\(name)")
            }
            try await played.expectPapers()
            // A recount would hide a wrongly divided charge, so on time only a refund or a return may cause one.
            try await expectEqual(played.recountedDays().isSubset(of: model.unsettled), !isLate)
        }
    }
}

/// Canteen and Ledger after a history.
private struct PlayedHistory: Sendable {
    private struct Closing: Sendable, Hashable {
        let school: Int
        let month: Int
    }

    private let canteens: TwoCanteens
    private let accountants: [AccountantAtWork]
    private var treasurers: TwoTreasurers
    /// The papers of each month as they were on the day of its closing.
    private var signed: [Closing: [String]] = [:]

    private var ledger: Database { canteens.site.ledger.database }

    static func play(
        _ history: MealHistory, as entries: [MealHistory.Entry], with money: MoneyHistory,
        then check: @escaping @Sendable (PlayedHistory) async throws -> Void
    ) async throws {
        try await TestDatabase.with(CanteenService.migrations) { canteen in
            try await TestDatabase.with(LedgerService.migrations) { ledger in
                let site = try await WeekSchool(canteen: canteen.database, ledger: ledger.database)
                let canteens = TwoCanteens(site: site)
                try await canteens.open()
                try await canteens.publishMenus(for: history)
                try await site.withPages(of: MealHistory.schools.map { (canteens.accountant(of: $0), []) }) {
                    browsers in
                    let accountants: [AccountantAtWork] = MealHistory.schools.map {
                        AccountantAtWork(browser: browsers[$0], school: canteens.school($0), site: site)
                    }
                    let treasurers = TwoTreasurers(money, canteens: canteens, accountants: accountants)
                    var played = PlayedHistory(canteens: canteens, accountants: accountants, treasurers: treasurers)
                    var waiting: ArraySlice<MealHistory.Entry> = entries[...]
                    for (hour, fact) in money.entries {
                        while let next = waiting.first, next.hour < hour { try await played.live(waiting.removeFirst()) }
                        canteens.setClock(hour: hour)
                        try await played.treasurers.enter(fact)
                    }
                    for entry in waiting { try await played.live(entry) }
                    try await played.finish()
                    try await played.treasurers.payEverything()
                    try await played.treasurers.expectBankAgrees()
                    try await check(played)
                }
                try await expect(ledger.database.read { try VerifyBooks.firstDifference(in: $0) } == nil)
            }
        }
    }

    private mutating func live(_ entry: MealHistory.Entry) async throws {
        canteens.setClock(hour: entry.hour)
        switch entry.fact {
        case .closed(let school, let month):
            let accountant: AccountantAtWork = accountants[school]
            try await chargeDeclined(at: school)
            try await accountant.endWaits()
            try await sumUp()
            try await recount(at: school, month: month)
            try await accountant.close(month: month)
            signed[Closing(school: school, month: month)] = try await accountant.papers(month: month)
        case .inHospital(let child, let days):
            let school: Int = MealHistory.firstSchool(of: child)
            let month: Int = try #require(MealHistory.months.firstIndex { $0.contains(days.lowerBound) })
            try await accountants[school].strike(
                TwoCanteens.day(days.lowerBound)...TwoCanteens.day(days.upperBound), month: month,
                isClosed: signed[Closing(school: school, month: month)] != nil)
        case .refunded(let sale, _, _) where sale.way == .withClass:
            try await chargeDeclined(at: sale.school)
            try await canteens.tell(entry.fact)
        default: try await canteens.tell(entry.fact)
        }
    }

    /// Only December is recounted, to which the accountants' first page leads.
    ///
    /// One school's recount may wait for the other's, so there are two rounds.
    private func finish() async throws {
        let end: Int = MealHistory.lastDay * 24
        canteens.setClock(hour: end + 12)
        for school in accountants.indices { try await chargeDeclined(at: school) }
        for accountant in accountants { try await accountant.endWaits() }
        try await sumUp()
        canteens.setClock(hour: end + 13)
        for school in Array(accountants.indices) + accountants.indices { try await recount(at: school, month: 2) }
        try await sumUp()
        for school in accountants.indices {
            for month in AccountantAtWork.months.indices {
                try await expect(!recount(at: school, month: month), "nothing had led to month \(month)")
            }
        }
    }

    /// Charges what the checks list as declined. Before and after, each confirmed meal is either listed or in exactly one act.
    private func chargeDeclined(at school: Int) async throws {
        let accountant: AccountantAtWork = accountants[school]
        for isCharged in [false, true] {
            var listed: Set<UUID> = []
            for month in AccountantAtWork.months.indices {
                let checks: String = accountant.page("month/checks", of: "canteen", month: month)
                listed.formUnion(try await accountant.browser.declinedMeals(at: checks))
            }
            expect(!isCharged || listed.isEmpty, "\(listed)")
            let attempts: [(UUID, UUID)] = try await canteens.site.canteen.database.rows(
                """
                select s.id, a.charge_id from sale s join attempt a on a.sale_id = s.id
                where s.school_id = \(accountant.school) and s.class_id is not null
                """, as: UUID.self, UUID.self)
            let supplier: UUID = OrganisationAccount.supplier.id(of: accountant.school)
            let inActs: [UUID] = try await ledger.rows(
                "select charge_id from meal_line where kind = 'charge' and supplier_id = \(supplier)", as: UUID.self)
            for (sale, own) in Dictionary(grouping: attempts, by: \.0) {
                let charges: [UUID] = own.map(\.1)
                expectEqual(charges.count(where: listed.contains) + inActs.count(where: charges.contains), 1, "sale \(sale)")
            }
            guard !listed.isEmpty else { return }
            for month in AccountantAtWork.months.indices {
                try await accountant.browser.decideDeclined(
                    Array(listed), "charge", at: accountant.page("month/declined", of: "canteen", month: month))
                try await canteens.site.deliver()
            }
        }
    }

    /// Posts the corrections that today's facts call for in a month and in the flagged accounts, and returns whether there were any.
    @discardableResult
    private func recount(at school: Int, month: Int) async throws -> Bool {
        let id: UUID = canteens.school(school)
        let accountant: UUID = canteens.accountant(of: school)
        let now: Date = canteens.site.now
        let outbox: Outbox = canteens.site.ledger.outbox
        let differences: [Recount.Difference] = try await ledger.read { tx in
            let today: Day = try Directory.zone(of: id, in: tx).day(of: now)
            return try Recount(of: id, month: Month(AccountantAtWork.months[month]), today: today, in: tx).differences
        }
        for (_, own) in Dictionary(grouping: differences, by: \.charge.accountID).sorted(by: { $0.key < $1.key }) {
            let meals: RecountMeals = RecountMeals(school: id, seen: own, reason: "По документам", by: accountant)
            _ = try await ledger.transaction { try meals.run(in: $0, outbox, at: now) }
        }
        try await canteens.site.deliver()
        return !differences.isEmpty
    }

    /// The jobs of every three minutes.
    private func sumUp() async throws {
        let parts: Parts = canteens.site.ledger
        _ = try await PublishMealMonths(context: JobContext(ledger, parts.outbox, logger: parts.logger))
            .round(at: canteens.site.now + 60)
        _ = try await OwedCompensation(context: JobContext(canteens.site.canteen)).round(at: canteens.site.now)
        try await canteens.site.deliver()
    }

    /// The sums of balances, acts and lists of compensation, under the model's names.
    func sums() async throws -> [String: Int64] {
        var sums: [String: Int64] = try await treasurers.contracts().merging(treasurers.sums) { $1 }
        for child in MealHistory.grades.indices {
            let account: Account? = try await ledger.read {
                try $0.account(of: canteens.child(child), at: canteens.site.now)
            }
            let paidIn: Int64 = TwoCanteens.paidIn(for: child) + MoneyHistory.added(to: child)
            sums["family \(child)"] = try paidIn - #require(account).balance.kopecks
        }
        for (school, accountant) in accountants.enumerated() {
            var all = Shares()
            for month in AccountantAtWork.months.indices {
                all = try await all + act(of: accountant, month: month)
                sums["compensation \(school)", default: 0] += try await accountant.compensation(month: month).total
            }
            sums["supplier \(school)"] = all.amount.kopecks
            for fund in [Fund.federal, .regional, .municipal] {
                sums["\(fund.rawValue) budget \(school)"] = all.part(of: fund).kopecks
            }
            try await expectEqual(booked(.supplier, of: accountant.school), all.amount)
            try await expectEqual(booked(.municipality, of: accountant.school), -all.budget)
        }
        return sums.filter { $0.value != 0 }
    }

    /// Closed papers read as they were signed, and in every month act, report and sheets claim the same of the budget.
    func expectPapers() async throws {
        for (closing, papers) in signed {
            let now: [String] = try await accountants[closing.school].papers(month: closing.month)
            for (before, after) in zip(papers, now) { expectEqual(before, after, "\(closing)") }
        }
        for accountant in accountants {
            for month in AccountantAtWork.months.indices {
                let report: MonthPages.Report = try await accountant.browser.monthPage(
                    accountant.page("meal-report", of: "ledger", month: month), as: MonthPages.Report.self)
                let sheets: MonthPages.Sheets = try await accountant.browser.monthPage(
                    accountant.page("meal-sheets", of: "canteen", month: month), as: MonthPages.Sheets.self)
                let claimed: Int64 = try await act(of: accountant, month: month).budget.kopecks
                expectEqual(report.total.amount, claimed, "month \(month)")
                expectEqual(sheets.classes?.total?.budget ?? 0, claimed, "month \(month)")
                expectEqual(sheets.agreement.differences, [], "month \(month)")
            }
        }
    }

    func recountedDays() async throws -> Set<MealModel.ChildDay> {
        let accounts: [UUID] = MealHistory.grades.indices.map { Account.id(of: canteens.child($0)) }
        let rows: [(UUID, Day)] = try await ledger.rows(
            "select account_id, day from correction where subject = 'meal'", as: UUID.self, Day.self)
        return Set(
            try rows.map { account, day in
                MealModel.ChildDay(
                    child: try #require(accounts.firstIndex(of: account)), day: TwoCanteens.day(0).days(until: day))
            })
    }

    private func act(of accountant: AccountantAtWork, month: Int) async throws -> Shares {
        let asked: Month = try #require(Month(AccountantAtWork.months[month]))
        return try await ledger.read { try $0.supplierAct(of: accountant.school, month: asked).shares }
    }

    private func booked(_ account: OrganisationAccount, of school: UUID) async throws -> Money {
        try await ledger.rows("select amount from leg where account_id = \(account.id(of: school))", as: Money.self)
            .total
    }
}
