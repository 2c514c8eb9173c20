import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

extension SchoolOfTests {
    /// A charge for meals, each with its price in kopecks and the categories that cover it, and for goods of the buffet.
    func meals(
        _ child: UUID, _ portions: [(meal: String, kopecks: Int64, covers: [MealCover])], goods: Int64 = 0,
        _ kind: PurchaseKind = .personal,
        on day: Day? = nil, offline: Bool = false, id: UUID = .v7()
    ) -> Charge {
        let covered = portions.filter { !$0.covers.isEmpty }.map {
            CoveredPortion(meal: $0.meal, price: Money(kopecks: $0.kopecks), covers: $0.covers)
        }
        return Charge(
            chargeID: id, saleID: .derived(from: id, "sale"), attempt: 1, personID: child,
            amount: Money(kopecks: portions.map(\.kopecks).reduce(goods, +)), kind: kind, what: "Обед", soldAt: now,
            offlineDay: offline ? day ?? today : nil, mealDay: day ?? today,
            benefit: covered.isEmpty ? nil : MealBenefit(schoolID: school, grade: 3, portions: covered))
    }

    fileprivate func giveBack(_ amount: Money, of charge: Charge) async throws {
        let ask = AskRefund(id: .v7(), chargeID: charge.chargeID, child: charge.personID, amount: amount, reason: "Ошибка", by: mother)
        let decide = DecideRefund(id: ask.id, child: charge.personID, refusal: nil, by: accountant)
        try await database.transaction { [outbox, now] tx in
            try ask.run(in: tx, at: now)
            try decide.run(in: tx, outbox, at: now)
        }
    }
}

@Suite("The budget's part of meals", .serialized, .database(LedgerService.migrations)) struct BudgetTests {
    let school = SchoolOfTests()
    let primary = MealCover(categoryID: .v7(), rate: Money(kopecks: 7_109))
    let health = MealCover(categoryID: .v7(), rate: Money(kopecks: 16_804))
    let poor = MealCover(categoryID: .v7(), rate: Money(kopecks: 8_200))

    private func paid(_ charge: Charge) async throws -> Int64? {
        try await school.decide([charge]).first.flatMap { $0?.state == .posted ? $0?.booking.budget?.amount.kopecks ?? 0 : nil }
    }

    @Test("SM-3, SM-5: a rate pays once for a meal, up to itself over the day, and nothing carries over") func rates() async throws {
        try await school.open()
        try await school.topUp(school.masha, 1000)
        let both = [primary, health]
        try await expectEqual(paid(school.meals(school.masha, [("breakfast", 7_000, both)])), 7_000)
        try await expectEqual(paid(school.meals(school.masha, [("breakfast", 7_000, both)])), 0)
        try await expectEqual(paid(school.meals(school.masha, [("lunch", 11_000, both)], goods: 3_000)), 11_000)
        try await expectEqual(paid(school.meals(school.masha, [("snack", 9_000, both)])), 5_804)
        try await expectEqual(paid(school.meals(school.masha, [("lunch", 11_000, [poor])], on: school.today - 1)), 8_200)
        let byCategory = try await school.database.rows(
            "select sum(amount)::bigint from budget_part group by category_id order by 1", as: Int64.self)
        expectEqual(byCategory, [7_000, 8_200, 16_804])
        try await expectEqual(school.account(school.masha)?.balance, Money(kopecks: 100_000 - 7_000 - 3_000 - 3_196 - 2_800))
        try await expect(school.firstDifference() == nil)
    }

    @Test("SM-1, AC-07: neither a debt nor a limit of nothing keeps a child from his free meal") func withoutMoney() async throws {
        try await school.open()
        try await school.limit(school.masha, 0)
        try await school.decide([school.charge(school.masha, 50, offline: school.today)])
        try await expect(paid(school.meals(school.masha, [("lunch", 7_109, [primary])], goods: 1)) == nil)
        try await expectEqual(paid(school.meals(school.masha, [("lunch", 7_109, [primary])])), 7_109)
        let account = try await school.account(school.masha)
        expect(account?.balance == .roubles(-50) && account?.spentToday == .roubles(50))
        try await expect(school.firstDifference() == nil)
    }

    @Test("SM-12: a late meal stands in its own month while that is open, and then in the first open one") func months() async throws {
        try await school.open()
        try await school.topUp(school.masha, 500)
        let october = try #require(Day("2026-10-01"))
        let november = try #require(Day("2026-11-01"))
        let early = school.meals(school.masha, [("lunch", 11_000, [poor])], .collective, on: october + 29)
        try await expectEqual(school.decide([early]).first??.booking.month, october)
        try await school.database.execute(
            "insert into closed_month (school_id, month, closed_at) values (\(school.school), \(october), now())")
        for covers in [[poor], []] {
            let late = school.meals(school.masha, [("lunch", 11_000, covers)], on: october + 28, offline: true)
            try await expectEqual(school.decide([late]).first??.booking.month, november)
        }
        for _ in 1...2 {
            let back = try await school.withdraw([early]).first??.booking
            expect(back?.month == november && back?.budget == [BudgetPart(categoryID: poor.categoryID, meal: "lunch", amount: poor.rate)])
        }
        let supplier = OrganisationAccount.supplier.id(of: school.school)
        let lines = try await school.database.rows(
            "select sum(budget)::bigint, sum(own)::bigint from meal_line where supplier_id = \(supplier) group by month order by month",
            as: Int64.self, Int64.self)
        expect(lines.map(\.0) == [8_200, 0] && lines.map(\.1) == [2_800, 11_000])
        try await expect(school.firstDifference() == nil)
    }

    @Test(
        "SM-3, SM-5, BY-02, AC-12: whatever is eaten, taken back and refunded, the books answer as the plain rules do",
        arguments: Seeds.of(UInt64(1)...4))
    func histories(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        try await school.open()
        var naive = NaiveBooks()
        for (child, roubles) in zip(school.children, [0, 300, 3_000] as [Int64]) {
            if roubles > 0 { try await school.topUp(child, roubles) }
            naive.purses[child] = NaiveBooks.Purse(balance: .roubles(roubles), limit: .roubles(250))
            try await school.limit(child, 250)
        }
        var asked: [Charge] = []
        for step in 1...40 {
            let standing = asked.filter { naive.known[$0.chargeID]?.state == .posted && naive.left(of: $0) > .zero }
            switch (dice.below(5), standing.randomElement(using: &dice)) {
            case (0, let charge?):
                let outcome = try await school.withdraw([charge]).first ?? nil
                let budget = naive.known[charge.chargeID]?.parts.amount
                expectEqual(
                    outcome?.answer, naive.withdraw(school.withdrawal(of: charge), today: school.today), "seed \(seed), step \(step)")
                expectEqual(outcome?.booking.budget?.amount ?? .zero, budget, "seed \(seed), step \(step)")
            case (1, let charge?):
                let part =
                    dice.chance(40) ? naive.left(of: charge) : Money(kopecks: 1 + Int64(dice.below(Int(naive.left(of: charge).kopecks))))
                try await school.giveBack(part, of: charge)
                naive.refund(part, of: charge)
            default:
                let batch = (0...dice.below(4)).map { _ in random(using: &dice) }
                for (charge, outcome) in zip(batch, try await school.decide(batch)) {
                    expectEqual(outcome?.answer, naive.charge(charge, at: school.now, today: school.today), "seed \(seed), step \(step)")
                    expectEqual(outcome?.booking.budget ?? [], naive.known[charge.chargeID]?.parts, "seed \(seed), step \(step)")
                }
                asked += batch
            }
            for child in school.children {
                let account = try #require(try await school.account(child))
                expectEqual(account.balance, naive.purses[child]?.balance, "seed \(seed), step \(step)")
                expectEqual(account.spentToday, naive.purses[child]?.spent[school.today] ?? .zero, "seed \(seed), step \(step)")
            }
        }
        let claimed = try await school.database.rows("select sum(amount)::bigint from budget_part", as: Money.self).first
        expect(claimed == naive.known.values.filter { $0.state == .posted }.map(\.parts.amount).total && claimed != .zero, "seed \(seed)")
        try await expect(school.firstDifference() == nil, "seed \(seed)")
    }

    private func random(using dice: inout SeededGenerator) -> Charge {
        var portions: [(meal: String, kopecks: Int64, covers: [MealCover])] = []
        for meal in ["breakfast", "lunch", "snack"] where dice.chance(50) {
            portions.append((meal, Int64(3_000 + dice.below(9_000)), dice.some(of: [primary, poor, health])))
        }
        return school.meals(
            school.children[dice.below(3)], portions, goods: portions.isEmpty || dice.chance(25) ? 2_500 : 0,
            dice.chance(50) ? .personal : .collective, on: school.today - dice.below(4), offline: dice.chance(15), id: dice.uuid())
    }

    @Test("AC-08: the family reads its category, the document's term, and who paid which part") func pages() async throws {
        let poor = poor
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let schoolClass = UUID.v7()
            let category = MealCategoryChanged(
                categoryID: poor.categoryID, version: 1, schoolID: school.school, title: "Малоимущие <семьи>", kind: .document,
                gradeFrom: 5,
                gradeTo: 11, meals: ["lunch"], budget: .municipal, rates: [MealRate(from: school.today - 30, amount: poor.rate)])
            let document = MealEntitlementChanged(
                entitlementID: .v7(), version: 1, categoryID: poor.categoryID, personID: school.masha, schoolID: school.school,
                validFrom: school.today - 30, validUntil: school.today + 10)
            let pupil = PupilChanged(
                personID: school.masha, version: 2, schoolID: school.school, classID: schoolClass, accountNumber: "0270000001",
                pupilCode: "I44F2EUE1")
            try await school.database.transaction { tx in
                try Directory.apply(
                    [Told(ClassChanged(classID: schoolClass, schoolID: school.school, version: 1, grade: 7, letter: "Б"))], in: tx)
                try Directory.apply([Told(pupil)], in: tx)
                try KnownCategories.remember(Received(category), in: tx)
                try KnownCategories.remember(Received(document), in: tx)
            }
            // Paid in at noon, and a sale of the morning comes after it.
            try await school.topUp(school.masha, 100)
            let morning = Charge(
                chargeID: .v7(), saleID: .v7(), attempt: 1, personID: school.masha, amount: .roubles(30), kind: .personal, what: "Булочка",
                soldAt: school.now - 4 * 3600)
            try await school.decide([
                morning, school.meals(school.masha, [("lunch", 11_000, [poor])]),
                school.meals(school.masha, [("lunch", 8_000, [poor])], on: school.today - 1),
            ])
            let mother = try await cabinet.mother()
            let money = try await mother.get("/ledger/money").body
            expectEqual(money.components(separatedBy: "Малоимущие &lt;семьи&gt;").count, 2)
            for words in ["до 82", "обед", "по 30", "нужен новый документ"] { #expect(money.contains(words), "\(words)") }
            let path = "/ledger/children/\(school.masha.text)/statement"
            let statement = try await mother.get(path).body.replacing("\u{A0}", with: " ")
            for words in ["цена 110 ₽, из них из бюджета 82 ₽ (Малоимущие", "семья не платит; цена 80 ₽"] {
                #expect(statement.contains(words), "\(words)")
            }
            try await expect(!mother.get(path + ".json").body.contains(/"balance" ?: ?-/))
            try await Self.othersRead(category, in: cabinet)
        }
    }

    /// An adult who was let in reads sums without their grounds, and nobody but a parent reads of compensation at home.
    private static func othersRead(_ category: MealCategoryChanged, in cabinet: Cabinet) async throws {
        let school = cabinet.school
        let person = UUID.v7()
        let grant = Guardianship(childID: school.masha, topics: [.money], isPrimary: false, until: nil, isLegal: false)
        let home = MealCategoryChanged(
            categoryID: .v7(), version: 1, schoolID: school.school, title: "Дети-инвалиды", kind: .home, gradeFrom: 1, gradeTo: 11,
            meals: [], budget: .regional, rates: category.rates)
        let document = MealEntitlementChanged(
            entitlementID: .v7(), version: 1, categoryID: home.categoryID, personID: school.masha, schoolID: school.school,
            validFrom: school.today - 30)
        let subsidy = GrantSubsidy(
            id: .v7(), child: school.masha, title: "Сироты", certificate: "У-17", issuer: "Опека", validFrom: school.today,
            validUntil: school.today + 20, purpose: .any, amount: .roubles(150), rhythm: .once, by: school.accountant)
        try await school.database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: person, version: 1, roles: [], children: [grant]))], in: tx)
            try KnownCategories.remember(Received(home), in: tx)
            try KnownCategories.remember(Received(document), in: tx)
            try subsidy.run(in: tx, at: school.now)
        }
        let grounds = ["Малоимущие", "Сироты", "У-17", "Опека"]
        let atHome = ["Дети-инвалиды", "Компенсация"]
        let paths = ["/ledger/money"] + ["statement", "subsidies"].map { "/ledger/children/\(school.masha.text)/\($0)" }
        let readers = try await [(cabinet.mother(), grounds + atHome), (cabinet.accountant(), grounds), (cabinet.reader(person), [])]
        for (reader, expected) in readers {
            var read = ""
            for path in paths + paths.map({ $0 + ".json" }) { read += try await reader.get(path).body.replacing("\u{A0}", with: " ") }
            expectEqual((grounds + atHome).filter { read.contains($0) }, expected)
            for sum in ["до 82 ₽", "из бюджета 82 ₽", "150 ₽"] { #expect(read.contains(sum), "\(sum)") }
        }
    }

    @Test("a document that Canteen has deleted is nobody's, also when its earlier state arrives late") func deletedDocument() async throws {
        let id = UUID.v7()
        for version in [1, 2, 1] as [Int64] {
            let state = MealEntitlementChanged(
                entitlementID: id, version: version, categoryID: poor.categoryID, personID: school.masha, schoolID: school.school,
                validFrom: school.today, ended: version == 2)
            try await school.database.transaction { try KnownCategories.remember(Received(state), in: $0) }
        }
        try await expectEqual(school.database.rows("select person_id is null from meal_entitlement", as: Bool.self), [true])
    }
}
