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
    /// Returns a list for the children in their order; nil omits a child.
    fileprivate func list(_ roubles: [Int64?], numbers: [String] = [], minute: Int = 0) -> OpeningListSent {
        let balances: [OpeningListSent.Balance] = roubles.enumerated().compactMap { place, sum in
            sum.map { .init(personID: children[place], amount: Money(roubles: $0), formerNumber: numbers.dropFirst(place).first) }
        }
        return OpeningListSent(
            listID: .v7(), schoolID: school, day: today - 5, balances: balances, setAsideNumbers: ["0041200739"],
            sentBy: .derived(from: school, "head"), sentAt: now + Double(minute * 60))
    }

    fileprivate func hear(_ list: OpeningListSent) async throws {
        try await database.transaction { try WhenOpeningListIsSent.remember(list, in: $0, outbox) }
    }

    /// Returns the refusal, if there is one.
    @discardableResult
    fileprivate func answer(
        _ list: OpeningListSent, _ decision: DecideOpeningList.Decision = .confirm(formerOperator: formerOperator), by: UUID? = nil
    ) async throws -> DecideOpeningList.Refusal? {
        try await hear(list)
        let decide: DecideOpeningList = DecideOpeningList(list: list.listID, school: school, decision: decision, by: by ?? accountant)
        do {
            try await database.transaction { try decide.run(in: $0, outbox, at: now) }
            return nil
        } catch let refusal as DecideOpeningList.Refusal {
            return refusal
        }
    }

    fileprivate func wholeRoubles() async throws -> [Int64] {
        var sums: [Int64] = []
        for child in children { sums.append((try await account(child)?.balance.kopecks ?? 0) / 100) }
        return sums
    }

    fileprivate func holderDebts() async throws -> [HolderDebt] {
        try await database.read { try HolderDebt.all(under: SupplyTerms(of: school, in: $0), on: today, in: $0) }
    }
}

@Suite("Opening balances", .database(LedgerService.migrations)) struct OpeningTests {
    let school = SchoolOfTests()

    @Test("IN-5: the desk finds a former number, and tells of another school's accounts and tasks only an accountant who works there")
    func atTheDesk() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let second: UUID = .v7()
            let told = SchoolChanged(
                schoolID: second, version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            let roles: [RoleHeld] = [school.school, second].map { RoleHeld(schoolID: $0, role: .accountant, classID: nil) }
            let rights: [Told<RightsChanged>] = [
                Told(RightsChanged(personID: school.accountant, version: 2, roles: roles, children: [], ended: false)),
                Told(RightsChanged(personID: cabinet.otherAccountant, version: 2, roles: [roles[1]], children: [], ended: false)),
            ]
            try await school.database.transaction { tx in
                try Directory.apply([Told(told)], in: tx)
                try Directory.apply(rights, in: tx)
            }
            let stranger: Browser = try await cabinet.reader(cabinet.otherAccountant, sections: ["desk"])
            let (here, there): (String, String) = ("/ledger/desk?school=\(school.school.text)", "/ledger/desk?school=\(second.text)")
            let list: OpeningListSent = school.list([350, 10, 20], numbers: ["0041200731", "0041200732", "41200732"])
            try await school.hear(list)
            try await expect(accountant.get(there).body.contains("Подтвердить остатки из прежней системы · Школа"))
            try await expect(!stranger.get(there).body.contains("Подтвердить остатки"))
            try await expect(school.answer(list) == nil)
            try await expect(!accountant.get(there).body.contains("Подтвердить остатки"))

            let found: String = try await accountant.get("\(here)&code=41200731").body
            expect(found.contains("I44F2EUE1") && found.contains("найден по номеру из прежней системы"))
            let shared: String = try await accountant.get("\(here)&code=0041200732").body
            expect(shared.contains("у нескольких счетов") && !shared.contains("I44F2EUE"))
            for code in ["0270000001", "0041200731"] {
                let page: String = try await accountant.get("\(there)&code=\(code)").body
                expect(page.contains("в другой вашей школе: Школа") && page.contains("Открыть счёт") && !page.contains("I44F2EUE1"))
                try await expect(stranger.get("\(there)&code=\(code)").body.contains("Счёта с таким номером или ИДН нет"))
            }
        }
    }

    @Test("IN-1, IN-2, IN-3: the accountant confirms numbers and sums, nobody is alerted, and the former operator owes the total")
    func confirming() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let root: String = "/ledger/schools/\(school.school.text)"
            let list: OpeningListSent = school.list([350, -128, 0], numbers: ["0041200731"])
            try await expectEqual(school.answer(list, by: list.sentBy), .ownList)
            try await expect(accountant.get("/ledger/desk").body.contains("Подтвердить остатки"))
            let page: String = try await accountant.get("\(root)/opening-balances").body
            expect(page.contains("0041200731") && page.contains("222,00"))
            try await expectEqual(school.wholeRoubles(), [0, 0, 0])

            var form: [String: String] = ["list": list.listID.text, "held-by": "operator"]
            try await expectEqual(accountant.post("\(root)/opening-balances", form).status, .unprocessableContent)
            form.merge(["name": formerOperator.name, "inn": formerOperator.inn]) { $1 }
            for _ in 1...2 { try await expectEqual(accountant.post("\(root)/opening-balances", form).status, .seeOther) }
            try await expectEqual(accountant.post("\(root)/opening-balances/refusal", form).status, .unprocessableContent)
            try await expectEqual(school.wholeRoubles(), [350, -128, 0])
            try await expect(!accountant.get("/ledger/desk").body.contains("Подтвердить остатки"))
            try await expect(accountant.get("/ledger/children/\(school.egor.text)/statement").body.contains("Остаток из прежней системы"))
            let published: [String] = try await school.database.rows("select distinct type from outbox", as: String.self)
            expect(Set(published).isDisjoint(with: [TopUpPosted.name, MoneyMoved.name, BalanceLow.name]))

            let debts: [HolderDebt] = try await school.holderDebts()
            expectEqual(debts.map { "\($0.debtor.name) \($0.unpaid)" }, ["Аксиома 222.00"])
            let orders: String = try "\(root)/holders/debts/\(#require(debts.first).id.text)/orders"
            let order: [String: String] = ["id": UUID.v7().text, "amount": "222", "number": "1", "day": "20.11.2026"]
            _ = try await accountant.post(orders, SupplierPaymentTests.payer.merging(order) { $1 })
            let made: HolderOrder? = try await school.holderDebts().first?.orders.first
            _ = try await accountant.post("\(orders)/\(#require(made).id.text)/payment", [:])
            try await expectEqual(school.holderDebts().map(\.unpaid), [.zero])
        }
    }

    @Test("IN-3, IN-4: a correction follows an account to its new school, and the last list says who held the money")
    func correcting() async throws {
        try await school.open()
        try await school.answer(school.list([350, 20]))
        try await school.decide([school.charge(school.masha, 100)])
        let moved: PupilChanged = PupilChanged(
            personID: school.masha, version: 5, schoolID: .v7(), accountNumber: "0270000001", pupilCode: "I44F2EUE1")
        try await school.database.transaction {
            try WhenPupilAppears(pupil: moved, version: 5).react(in: $0, school.outbox, at: school.now)
        }
        try await school.answer(school.list([300], minute: 1))
        try await expectEqual(school.wholeRoubles(), [200, 20, 0])
        try await expectEqual(school.holderDebts().map(\.unpaid), [Money(roubles: 320), Money(roubles: 200)])
        try await school.answer(school.list([300], minute: 2), .confirm(formerOperator: nil))
        try await expectEqual(school.holderDebts().map(\.unpaid), [Money(roubles: 200)])
    }

    @Test(
        "IN-4, IN-5: the former number and the opening day do not depend on the order of confirmations",
        arguments: [[2, 1, 0], [0, 2, 1]])
    func outOfOrder(order: [Int]) async throws {
        try await school.open()
        let last: OpeningListSent = OpeningListSent(
            listID: .v7(), schoolID: school.school, day: school.today - 9, balances: school.list([300]).balances, setAsideNumbers: [],
            sentBy: .v7(), sentAt: school.now + 120)
        let lists: [OpeningListSent] = [school.list([350], numbers: ["11111"]), school.list([320], numbers: ["22222"], minute: 1), last]
        for place in order { try await school.answer(lists[place]) }
        try await expectEqual(school.wholeRoubles(), [300, 0, 0])
        try await expectEqual(school.database.rows("select former_number from opening_balance", as: String.self), ["22222"])
        try await expectEqual(school.database.rows("select day from opening_balance", as: Day.self), [school.today - 5])
    }

    @Test("IN-4: a leaver's raised balance first repays his written-off debt") func raisedAfterWriteOff() async throws {
        let school: SchoolOfTests = school
        try await school.open()
        try await school.answer(school.list([-128]))
        try await school.database.transaction { tx in
            try tx.execute("update meals_account set is_open = false where person_id = \(school.masha)")
            guard let account = try tx.account(of: school.masha, at: school.now) else { return }
            try WriteOff(of: account, in: tx).post(reason: "Приказ 5", by: school.accountant, in: tx, school.outbox, at: school.now)
        }
        try await school.answer(school.list([-28], minute: 1))
        try await expectEqual(school.wholeRoubles(), [0, 0, 0])
        try await school.answer(school.list([50], minute: 2))
        try await expectEqual(school.wholeRoubles(), [50, 0, 0])
        try await expectNil(school.firstDifference())
    }

    @Test("IN-4: lowering an opening balance pauses automatic top-up, and raising it does not") func pausing() async throws {
        try await school.open()
        try await school.database.execute(
            """
            insert into auto_top_up (id, account_id, person_id, by_id, school_id, shop, below, amount, fee, cap, terms, agreed_at,
                state, by_sbp, method, check_at)
            values (\(UUID.v7()), \(Account.id(of: school.masha)), \(school.masha), \(school.mother), \(school.school), '1',
                10000, 50000, 0, 500000, '', \(school.now), 'active', false, 'card', \(school.now))
            """)
        for (minute, (sum, state)) in [(350, "active"), (400, "active"), (300, "paused")].enumerated() {
            try await school.answer(school.list([Int64(sum)], minute: minute))
            try await expectEqual(school.database.rows("select state from auto_top_up", as: String.self), [state])
        }
    }

    @Test("IN-4: no list, repeated message or repeated decision moves money twice, in any order", arguments: Seeds.of(UInt64(1)...3))
    func once(seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        try await school.open()
        let sums: [[Int64?]] = (0..<6).map { _ in (0..<3).map { _ in dice.chance(25) ? nil : Int64(dice.below(5) * 100 - 100) } }
        let lists: [OpeningListSent] = sums.enumerated().map { school.list($1, minute: $0) }
        var confirmed: [Int: Bool] = [:]
        for _ in 1...14 {
            let place: Int = dice.below(lists.count)
            let confirms: Bool = dice.chance(80)
            let decision: DecideOpeningList.Decision = confirms ? .confirm(formerOperator: formerOperator) : .decline
            async let twin: DecideOpeningList.Refusal? = school.answer(lists[place], decision)
            let refusals: [DecideOpeningList.Refusal?] = try await [school.answer(lists[place], decision), twin]
            confirmed[place] = confirmed[place] ?? confirms
            expect(refusals.allSatisfy { $0 == (confirmed[place] == confirms ? nil : .decidedOtherwise) })
            let standing: [[Int64?]] = sums.indices.filter { confirmed[$0] == true }.map { sums[$0] }
            let expected: [Int64] = (0..<3).map { child in standing.compactMap { $0[child] }.last ?? 0 }
            try await expectEqual(school.wholeRoubles(), expected)
            try await expectEqual(school.holderDebts().map(\.unpaid).total, Money(roubles: abs(expected.reduce(0, +))))
        }
        try await expectNil(school.firstDifference())
    }

    @Test("IN-1: the checklist offers opening balances until a list is confirmed or money moves", arguments: [true, false])
    func offering(hasList: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let head: UUID = .v7()
            let told: SchoolChanged = SchoolChanged(
                schoolID: school.school, version: 9, name: "Школа", timeZone: "Europe/Moscow", modules: ["wallet", "canteen"], contacts: [])
            let rights: RightsChanged = RightsChanged(
                personID: head, version: 1, roles: [RoleHeld(schoolID: school.school, role: .director)], children: [])
            try await school.database.transaction { tx in
                try Directory.apply([Told(told)], in: tx)
                try Directory.apply([Told(rights)], in: tx)
            }
            let director: Browser = try await cabinet.reader(head)
            let address: String = "/ledger/schools/\(school.school.text)/needs"
            try await expect(director.get(address).body.contains("/canteen/schools/\(school.school.text)/opening-balances"))
            if hasList { try await school.answer(school.list([350])) } else { try await school.topUp(school.masha, 100) }
            let after: String = try await director.get(address).body
            expect(!after.contains("/opening-balances"))
            expectEqual(after.contains("openingBalances"), hasList)
        }
    }

    @Test("IN-5: the accountant is warned of a former number of two accounts, and a family sees only one that works")
    func sharing() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let page: String = "/ledger/schools/\(school.school.text)/opening-balances"
            let account: Account = try #require(try await school.account(school.children[0]))
            try await school.answer(school.list([350], numbers: ["0041200731"]))
            try await expectEqual(school.database.read { try FormerNumber.working(for: account, in: $0) }, "0041200731")
            let swapped: OpeningListSent = school.list([300, 5], numbers: ["77777", "41200731"], minute: 1)
            try await school.hear(swapped)
            let correction: String = try await accountant.get(page).body
            expect(correction.contains("→") && !correction.contains("у нескольких счетов"))
            try await school.answer(swapped, .decline)
            let second: OpeningListSent = school.list([nil, 5], numbers: ["", "41200731"], minute: 2)
            try await school.hear(second)
            try await expect(accountant.get(page).body.contains("41200731 окажется у нескольких счетов"))
            try await school.answer(second)
            try await expectNil(school.database.read { try FormerNumber.working(for: account, in: $0) })
        }
    }

    @Test("IN-5: a former number finds the child, unless it fits two accounts or the payment is not after the opening day")
    func formerNumbers() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let accountant: Browser = try await cabinet.bookkeeper()
            let root: String = "/ledger/schools/\(school.school.text)"
            let paid: [(day: Int, account: String)] = [
                (20, "0041200731"), (20, "555555"), (15, "0041200731"), (20, "0270000001"), (19, "0041200739"),
            ]
            let documents: [String] = paid.enumerated().map { place, payment in
                """
                СекцияДокумент=Платежное поручение
                Номер=\(place + 1)
                Дата=\(payment.day).11.2026
                Сумма=\(place + 1)0.00
                НазначениеПлатежа=Питание, л/с \(payment.account)
                КонецДокумента

                """
            }
            let file: Data = Data("1CClientBankExchange\nВерсияФормата=1.03\n\(documents.joined())КонецФайла\n".utf8)
            // The statement comes before the list, and again after it.
            for _ in 1...2 {
                let upload: Browser.Seen = try await accountant.post(
                    root + "/register-lists", ["about": SchoolBank.choice], file: "file", named: "kl_to_1c.txt", file)
                _ = try await accountant.post(try #require(upload.location))
                try await school.answer(school.list([0, 0, 0], numbers: ["41200731", "555555", "0270000001"]))
                _ = try await accountant.post(root + "/register-credits")
                try await expectEqual(school.wholeRoubles(), [10, 20, 0])
            }
            let (queue, differences) = try await school.database.read { tx in
                try (PaymentQueue(at: school.school, in: tx, at: school.now), tx.registerDifferences(schools: [school.school]))
            }
            expectEqual(queue.unclear.map(\.doubt), [.beforeOpening, .setAside, .sharedFormerNumber])
            expect(differences.allSatisfy { $0.ours == nil })
        }
    }
}
