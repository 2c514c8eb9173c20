import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

private let formerOperator: BankParty = BankParty(
    name: "Аксиома", inn: "7707083893", kpp: "", account: "", bank: "", city: "", bic: "", correspondent: "")

extension SchoolOfTests {
    fileprivate func rowID(_ place: Int) -> UUID { .derived(from: school, "row \(place)") }

    /// Returns a list whose row at each place is set aside, posted to the child at that place, or left out for nil.
    fileprivate func listOfRows(_ rows: [(roubles: Int64, isPosted: Bool)?], minute: Int = 0) -> OpeningListSent {
        let aside: [OpeningListSent.SetAsideRow] = rows.enumerated().compactMap { place, row in
            row.map { .init(id: rowID(place), amount: Money(roubles: $0.roubles), isPosted: $0.isPosted) }
        }
        let balances: [OpeningListSent.Balance] = zip(children, rows).compactMap { child, row in
            row.flatMap { $0.isPosted ? .init(personID: child, amount: Money(roubles: $0.roubles)) : nil }
        }
        return OpeningListSent(
            listID: .derived(from: school, "list \(minute)"), schoolID: school, day: today - 5, balances: balances,
            setAside: aside.filter { !$0.isPosted }.map(\.amount).total, setAsideRows: aside, sentBy: .v7(),
            sentAt: now + Double(minute * 60))
    }

    /// Returns whether the list is confirmed.
    @discardableResult
    fileprivate func confirm(_ list: OpeningListSent, second: Int = 0) async throws -> Bool {
        let decide: DecideOpeningList = DecideOpeningList(
            list: list.listID, school: school, decision: .confirm(formerOperator: formerOperator), by: accountant)
        try await database.transaction { try WhenOpeningListIsSent.remember(list, in: $0, outbox) }
        do {
            try await database.transaction { try decide.run(in: $0, outbox, at: now + Double(second)) }
        } catch DecideOpeningList.Refusal.paidOut {
            return false
        }
        return true
    }

    @discardableResult
    fileprivate func take(_ step: PayOutSetAsideRow.Step, row: Int = 0, by: UUID) async throws -> PayOutSetAsideRow.Refusal? {
        let payout: PayOutSetAsideRow = PayOutSetAsideRow(row: rowID(row), school: school, step: step, by: by)
        do { try await database.transaction { try payout.run(in: $0, outbox, at: now) } } catch let refusal as PayOutSetAsideRow.Refusal {
            return refusal
        }
        return nil
    }

    fileprivate func debts(on day: Day? = nil) async throws -> [HolderDebt] {
        try await database.read { try HolderDebt.all(under: SupplyTerms(of: school, in: $0), on: day ?? today, in: $0) }
    }

    fileprivate func setAside() async throws -> SetAsideMoney { try await database.read { try SetAsideMoney(of: school, in: $0) } }
}

@Suite("Set-aside money", .database(LedgerService.migrations)) struct SetAsideMoneyTests {
    let school: SchoolOfTests = SchoolOfTests()

    @Test("IN-6: the debt names it, and a second person confirms its payout", arguments: [false, true])
    func payingOut(isByOperator: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let root: String = "/ledger/schools/\(school.school.text)"
            let head: UUID = .v7()
            let rights: RightsChanged = RightsChanged(
                personID: head, version: 1, roles: [RoleHeld(schoolID: school.school, role: .director)], children: [])
            _ = try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            let director: Browser = try await cabinet.reader(head)
            try await school.confirm(school.listOfRows([(900, false), (350, true)]))
            let debt: HolderDebt = try #require(try await school.debts().first)
            expectEqual(debt.unpaid, Money(roubles: 1250))
            try await expect(accountant.get("\(root)/holders/debts/\(debt.id.text)").body.contains("Отложенные строки по акту"))

            let asking: [String: String] = ["row": school.rowID(0).text]
            let form: [String: String] = asking.merging(["paper": "17", "by-operator": "\(isByOperator)"]) { $1 }
            try await expectEqual(accountant.post("\(root)/set-aside/payout", form).status, .unprocessableContent)
            try await school.take(.ask, by: school.accountant)
            try await expectEqual(school.take(.confirm(paper: "17", isByOperator: false), by: school.accountant), .ownRequest)
            try await expectEqual(accountant.post("\(root)/set-aside/refusal", asking).status, .seeOther)
            try await expect(director.get("\(root)/set-aside").body.contains("Запросить выплату"))
            try await expectEqual(director.post("\(root)/set-aside", asking).status, .seeOther)
            try await expect(accountant.get("/ledger/desk").body.contains("Подтвердить выплату отложенных денег"))
            try await expect(accountant.get("\(root)/opening-balances").body.contains("Подтвердить выплату семье"))
            for _ in 1...2 { try await expectEqual(accountant.post("\(root)/set-aside/payout", form).status, .seeOther) }
            let page: String = try await accountant.get("\(root)/opening-balances").body
            for text in [school.rowID(0).text.suffix(6).uppercased(), "документ № 17"] { expect(page.contains(text)) }
            try await expectEqual(school.setAside().total, .zero)
            try await expectEqual(school.debts().map(\.unpaid), [Money(roubles: isByOperator ? 350 : 1250)])
            try await expectEqual(school.confirm(school.listOfRows([(900, true)], minute: 1)), false)
        }
    }

    @Test("IN-6: a waiting list is shown with what it changes in the set-aside money") func change() async throws {
        let school: SchoolOfTests = school
        try await school.open()
        try await school.confirm(school.listOfRows([(400, false), (80, false)]))
        for (minute, isPosted) in [(1, false), (2, true)] {
            let list: OpeningListSent = school.listOfRows([(400, isPosted), (80, false)], minute: minute)
            let change: SetAsideMoney.Change? = try await school.database.transaction { tx in
                try WhenOpeningListIsSent.remember(list, in: tx, school.outbox)
                let lists: [OpeningList] = try OpeningList.all(of: school.school, in: tx)
                return try lists.last.map(SetAsideMoney(lists, in: tx).change(by:))
            }
            expectEqual(change, SetAsideMoney.Change(posted: Money(roubles: isPosted ? 400 : 0)))
        }
    }

    @Test("IN-1: the accountant is warned of an opening balance that another school has posted") func movedPupil() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let list: OpeningListSent = school.listOfRows([(300, true)])
            try await school.database.transaction { tx in
                try tx.execute(
                    """
                    insert into opening_balance (account_id, school_id, amount, day, sent_at)
                    select id, gen_random_uuid(), 30000, \(list.day)::date, now() from meals_account where person_id = \(school.children[0])
                    """)
                try WhenOpeningListIsSent.remember(list, in: tx, school.outbox)
            }
            try await expect(accountant.get("/ledger/schools/\(school.school.text)/opening-balances").body.contains("другая школа уже"))
        }
    }

    @Test("IN-6: a list that was confirmed without its rows gains them, and a new holder is owed them") func stored() async throws {
        let school: SchoolOfTests = school
        try await school.open()
        let list: OpeningListSent = school.listOfRows([(900, false), (350, true)])
        try await school.confirm(
            OpeningListSent(
                listID: list.listID, schoolID: list.schoolID, day: list.day, balances: list.balances, setAside: list.setAside,
                sentBy: list.sentBy, sentAt: list.sentAt))
        try await expectEqual(school.debts().map(\.unpaid), [Money(roubles: 350)])
        try await school.confirm(list)
        try await expectEqual(school.debts().map(\.unpaid), [Money(roubles: 1250)])
        try await school.database.execute(
            """
            insert into money_holder (id, school_id, starts_on, kind, made_by, made_at)
            values (gen_random_uuid(), \(school.school), \(school.today + 1), 'supplier', \(school.accountant), \(school.now))
            """)
        try await expectEqual(school.debts(on: school.today + 1).map(\.unpaid), [Money(roubles: 1250), Money(roubles: 1250)])
    }

    @Test("IN-6: each row is set aside, posted or paid out once, in any order of lists and payouts", arguments: Seeds.of(UInt64(1)...3))
    func once(seed: UInt64) async throws {
        let school: SchoolOfTests = school
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        try await school.open()
        let sums: [Int64] = [100, 200, 400]
        let lists: [OpeningListSent] = (0..<6).map { minute in
            school.listOfRows(sums.map { dice.chance(30) ? nil : ($0, dice.chance(20)) }, minute: minute)
        }
        var known: [UUID: Money] = [:]
        for step in 1...14 {
            let list: OpeningListSent = lists[dice.below(lists.count)]
            if try await school.confirm(list, second: step) { for row in list.setAsideRows ?? [] { known[row.id] = row.amount } }
            let row: Int = dice.below(sums.count)
            if dice.chance(40) { try await school.take(.ask, row: row, by: school.mother) }
            if dice.chance(50) { try await school.take(.confirm(paper: "1", isByOperator: false), row: row, by: school.accountant) }
            let money: SetAsideMoney = try await school.setAside()
            var found: Money = money.total + money.paid.values.map(\.amount).total
            for child in school.children { found += try await school.account(child)?.balance ?? .zero }
            expectEqual(found, Array(known.values).total)
            try await expectEqual(school.debts().map(\.unpaid).total, found)
        }
        try await expectNil(school.firstDifference())
    }
}
