import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Settlement", .database(LedgerService.migrations)) struct SettlementTests {
    let school = SchoolOfTests()

    private func month(_ iso: String) async throws -> Settlement {
        let month = try #require(Month(iso))
        return try await school.database.read { [school] in
            try $0.settlement(
                of: school.school, from: SchoolZone.moscow.start(of: month.first), until: SchoolZone.moscow.start(of: month.next.first))
        }
    }

    @Test("SC-08, AC-14: what came, what the supplier is due, what went back, and what is owed to the payers fit together")
    func fits() async throws {
        try await school.open()
        let october = school.now - 30 * 86_400
        try await school.topUp(school.masha, 200, at: october)
        try await school.decide([school.charge(school.masha, 50)], at: october)
        try await school.topUp(school.masha, 300)
        let (bun, lunch) = (school.charge(school.masha, 45), school.charge(school.masha, 128, .collective))
        try await school.decide([bun, lunch])
        try await school.withdraw([bun])
        try await school.move(school.masha, school.egor, 100)
        let grant = GrantSubsidy(
            id: .v7(), child: school.egor, title: "Питание", certificate: "1", issuer: "УСЗН", validFrom: school.today,
            validUntil: school.today, purpose: .collective, amount: .roubles(70), rhythm: .once, by: school.accountant)
        try await school.database.transaction { [now = school.now] in try grant.run(in: $0, at: now) }
        let november = try await month("2026-11")
        #expect(november.opening == .roubles(150))
        #expect(november.came == .roubles(370))
        #expect(november.dueToSupplier == .roubles(128))
        #expect(november.went == .zero && november.moved == .zero)
        #expect(november.closing == .roubles(392))
        #expect(november.lines.first { $0.kind == "charge" && $0.purchase == "personal" }?.amount == .roubles(-45))
        let before = try await month("2026-10")
        #expect(before.opening == .zero && before.came == .roubles(200) && before.dueToSupplier == .roubles(50) && before.closing == .roubles(150))
    }

    @Test("SC-08: the budget's part of refunds, payouts and reversed top-ups are summed apart") func outflows() {
        func line(_ side: String, _ kind: String, _ roubles: Int64) -> Settlement.Line {
            Settlement.Line(side: side, kind: kind, purchase: nil, count: 1, amount: .roubles(roubles))
        }
        let lines: [Settlement.Line] = [
            line("supplier", "refund", 130), line("municipality", "refund", -100), line("cashDesk", "return", -500),
            line("cashDesk", "payout", -7), line("acquiring", "return", -2),
        ]
        let settlement: Settlement = Settlement(lines: lines, opening: .zero, closing: .zero)
        expectEqual(Settlement.Outflow.allCases.map { settlement.went(to: $0) }, [.roubles(100), .roubles(9), .roubles(500)])
        expectEqual(settlement.went, .roubles(609))
        expectEqual(settlement.refundedToAccounts, .roubles(30))
    }

    @Test("What is owed at each end of a period is the sum of the lines before it, also for pupils who changed the school")
    func owedAcrossSchools() async throws {
        try await school.open()
        let (other, october, december) = (UUID.v7(), school.now - 30 * 86_400, school.now + 30 * 86_400)
        for child in school.children { try await school.topUp(child, 300, at: october) }
        try await school.decide([school.charge(school.masha, 11), school.charge(school.egor, 13)], at: october)
        try await school.move(school.masha, school.timur, 17)
        let moved = PupilChanged(personID: school.egor, version: 2, schoolID: other, accountNumber: "0270000002", pupilCode: "I44F2EUE2")
        let grant = GrantSubsidy(
            id: .v7(), child: school.masha, title: "Питание", certificate: "1", issuer: "УСЗН", validFrom: school.today,
            validUntil: school.today + 60, purpose: .collective, amount: .roubles(70), rhythm: .once, by: school.accountant)
        try await school.database.transaction { [school] tx in
            try WhenPupilAppears(pupil: moved, version: 2).react(in: tx, school.outbox, at: school.now)
            try grant.run(in: tx, at: school.now)
        }
        try await school.move(school.masha, school.egor, 19)
        let shared = school.charge(school.masha, 128, .collective)
        try await school.decide([shared, school.charge(school.egor, 23)])
        try await school.withdraw([shared], at: december)
        try await school.decide([school.charge(school.timur, 29)], at: december)
        func pupils(of id: UUID, at moment: Date) -> [UUID] {
            school.children.filter { ($0 == school.egor && moment > school.now ? other : school.school) == id }
        }
        for (id, iso) in [school.school, other].flatMap({ id in ["2026-10", "2026-11", "2026-12"].map { (id, $0) } }) {
            let month = try #require(Month(iso))
            let (from, until) = (SchoolZone.moscow.start(of: month.first), SchoolZone.moscow.start(of: month.next.first))
            let settlement = try await school.database.read { try $0.settlement(of: id, from: from, until: until) }
            let plain = try await school.database.rows(
                """
                select coalesce(sum(moved) filter (where made_at < \(from) and a.person_id = any(\(pupils(of: id, at: from)))), 0)::bigint,
                    coalesce(sum(moved) filter (where a.person_id = any(\(pupils(of: id, at: until)))), 0)::bigint
                from account_line l join account a on a.id = l.line_of where made_at < \(until)
                """, as: Money.self, Money.self)
            #expect(settlement.opening == plain.first?.0 && settlement.closing == plain.first?.1, "\(iso)")
            expectEqual(settlement.closing == .zero, id == other && iso == "2026-10")
        }
        // What the pupil ate before he moved stays with the supplier who served it.
        try await expectEqual(month("2026-10").dueToSupplier, .roubles(24))
    }

    @Test("SC-08, SM-6: a move stands in its own month and changes no earlier one, even if the account is empty", arguments: [0, 300])
    func laterMove(spent: Int) async throws {
        try await school.open()
        let (other, december): (UUID, Date) = (UUID.v7(), school.now + 12 * 86_400)
        let left: Int64 = Int64(300 - spent)
        try await school.topUp(school.egor, 100, at: school.now - 30 * 86_400)
        try await school.topUp(school.egor, 200)
        if spent > 0 { try await school.decide([school.charge(school.egor, Int64(spent), .collective)], at: december - 60) }
        func move(to target: UUID, version: Int64, at moment: Date) async throws {
            let pupil = PupilChanged(
                personID: school.egor, version: version, schoolID: target, accountNumber: "0270000002", pupilCode: "I44F2EUE2")
            try await school.database.transaction { [school] in
                try WhenPupilAppears(pupil: pupil, version: version).react(in: $0, school.outbox, at: moment)
            }
        }
        /// Returns the opening, the moved and the closing roubles, and the pupil's balance on the meal sheet if he is on it.
        func figures(_ id: UUID, _ iso: String) async throws -> [Int64] {
            let month: Month = try #require(Month(iso))
            let sums: [Money] = try await school.database.read { [school] tx -> [Money] in
                let found: Settlement = try tx.settlement(of: id, in: month, .moscow)
                let sheet: [MealMonthAccount] = try MonthBooks.of(id, in: tx)?.accounts(in: month, tx) ?? []
                let balances: [Money] = sheet.filter { $0.personID == school.egor }.map(\.balance)
                return [found.opening, found.moved, found.closing] + balances
            }
            return sums.map { $0.kopecks / 100 }
        }
        try await move(to: other, version: 2, at: december)
        for isBack in [false, true] {
            if isBack { try await move(to: school.school, version: 3, at: december + 31 * 86_400) }
            try await expectEqual(figures(school.school, "2026-11"), [100, 0, 300, 300])
            for iso in ["2026-10", "2026-11"] { try await expectEqual(figures(other, iso), [0, 0, 0]) }
            try await expectEqual(figures(school.school, "2026-12"), [300, -left, 0])
            try await expectEqual(figures(other, "2026-12"), [0, left, left, left])
        }
        try await expectEqual(figures(school.school, "2027-01"), [0, left, left, left])
    }

    @Test("What was booked for meals on a day is told when it has changed, and once more when the day is over")
    func bookedDays() async throws {
        try await school.open()
        try await school.topUp(school.masha, 500)
        let (bun, lunch) = (school.charge(school.masha, 45), school.charge(school.masha, 128, .collective))
        try await school.decide([bun, lunch])
        try await school.withdraw([bun])
        let days = PublishBookedDays(context: JobContext(school.database, school.outbox))
        try await expectEqual(days.round(at: school.now + 60), 1)
        try await expectEqual(days.round(at: school.now + 120), 0)
        try await expectEqual(days.round(at: school.now + 86_400), 1)
        try await expectEqual(days.round(at: school.now + 86_460), 0)
        let told = try await school.database.read { try PublishBookedDays.told(KeysetPage(limit: 9), in: $0) }
        #expect(told.map(\.count) == [1] && told.map(\.amount) == [.roubles(128)] && told.map(\.version) == [2])
        #expect(told.first?.until == SchoolZone.moscow.start(of: school.today + 1))
        try await expectEqual(school.said().filter { $0 == DayBooked.name }.count, 2)
    }

    @Test("Each movement behind a day's sum is named once, in pages; a day that is over begins anew when one was written late")
    func namedCharges() async throws {
        struct Letter: Decodable { let data: ChargesBooked }
        try await school.open()
        try await school.topUp(school.masha, 500)
        let charges = (1...5).map { school.charge(school.masha, Int64($0) * 10) }
        try await school.decide(charges)
        try await school.withdraw([charges[1]])
        let days = PublishBookedDays(context: JobContext(school.database, school.outbox))
        let list = ListBookedCharges(context: JobContext(school.database, school.outbox))
        func named() async throws -> [BookedCharge] {
            try await school.database.rows("select body from outbox where type = \(ChargesBooked.name) order by seq", as: Data.self)
                .flatMap { try EventCoding.decoder.decode(Letter.self, from: $0).data.charges }
        }
        try await expect(list.nameNext() == nil)
        _ = try await days.round(at: school.now + 60)
        for count in [4, 2, nil] as [Int?] { try await expectEqual(list.nameNext(4), count) }
        let told = try await named()
        #expect(Set(told.map(\.movementID)).count == 6 && told.map(\.amount).total == .roubles(130))
        #expect(told.filter { $0.chargeID == charges[1].chargeID }.map(\.amount).total == .zero)
        #expect(told.allSatisfy { $0.personID == school.masha && $0.soldOn == school.today && $0.what == "Обед № 2" })

        try await school.decide([school.charge(school.masha, 60)], at: school.now - 30)
        _ = try await days.round(at: school.now + 86_400)
        try await expectEqual(list.round(), 7)
        try await expectEqual(list.round(), 0)
        let all = try await named()
        #expect(all.count == 13 && Set(all.map(\.movementID)).count == 7)
        let period = DateInterval(start: school.now - 60, duration: 120)
        let again = try await school.database.read { try ListBookedCharges.told(period, KeysetPage(limit: 9), in: $0) }
        #expect(Set(again.flatMap(\.charges).map(\.movementID)) == Set(all.map(\.movementID)))
    }

    @Test("SC-08: the accountant reads it for his school, takes it as a file; another school's he does not find, a mother none")
    func page() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            try await school.topUp(school.masha, 300)
            try await school.decide([school.charge(school.masha, 128, .collective)])
            let accountant = try await cabinet.accountant()
            let page = try await accountant.get("/ledger/settlement")
            #expect(page.status == .ok)
            for text in ["128\u{a0}₽", "172\u{a0}₽", "Наличные в кассе", "Питание по заявке класса", "+300,00"] {
                #expect(page.body.contains(text), "\(text)")
            }
            #expect(!page.body.contains("{{") && !page.body.contains("[["))
            try await expect(accountant.get("/ledger/settlement.json").body.contains(#""dueToSupplier":12800"#))
            try await expectEqual(accountant.get("/ledger/settlement.xlsx").status, .ok)
            try await expectEqual(accountant.get("/ledger/settlement?school=\(UUID.v7().text)").status, .notFound)
            try await expectEqual(cabinet.mother().get("/ledger/settlement").status, .notFound)
        }
    }
}
