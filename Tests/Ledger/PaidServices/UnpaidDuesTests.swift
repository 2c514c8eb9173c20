import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

extension SchoolOfTests {
    /// Tells Ledger what Masha's place on a trip costs; nothing cancels it.
    func trip(_ place: UUID, costs roubles: Int64, inDays days: Int = 5, version: Int64 = 1, at moment: Date? = nil) async throws {
        let named = SchoolChanged(schoolID: school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [])
        let changed = TripPlaceChanged(
            placeID: place, version: version, tripID: place, schoolID: school, personID: masha, title: "Планетарий", destination: "",
            from: today + days, until: today + days, leavesAt: .midnight, returnsAt: .midnight, owed: .roubles(roubles),
            cancelsMeals: false, leaderID: accountant, at: now, ended: roubles == 0)
        try await database.transaction { tx in
            try Directory.apply([Told(named)], in: tx)
            try WhenTripPlaceChanges.react(to: changed, version: version, in: tx, outbox, at: moment ?? now)
        }
    }
}

@Suite("What an account's money will go to", .database(LedgerService.migrations)) struct UnpaidDuesTests {
    let school = SchoolOfTests()

    private func outlook() async throws -> AccountOutlook {
        try await school.database.read { try $0.outlook(of: Account.id(of: school.masha), on: school.today) }
    }

    @Test("A top-up pays what was foretold, and the published list is that of the pages", arguments: Seeds.of(UInt64(1)...8))
    func foretold(_ seed: UInt64) async throws {
        struct Letter: Decodable { let data: UnpaidDuesChanged }
        var dice = SeededGenerator(seed: seed)
        let places: [UUID] = (0..<4).map { _ in dice.uuid() }
        try await school.open()
        for version in Int64(1)...12 {
            let price: Int64 = .random(in: 0...4, using: &dice) * 300
            try await school.trip(places[Int(version) % places.count], costs: price, version: version)
            let sum: Int64 = .random(in: 10...400, using: &dice)
            let account: Account = try #require(try await school.account(school.masha))
            let use = try await TopUpUse(of: .roubles(sum), on: account, dues: outlook().dues)
            try await school.topUp(school.masha, sum)
            _ = try await ChargeSubscriptions.bringUpToDate(school.database, school.outbox, at: school.now)
            try await expectEqual(school.account(school.masha)?.free, use.left)
            let told: [UnpaidDuesChanged] = try await school.database.rows(
                "select body from outbox where type = \(UnpaidDuesChanged.name) order by seq", as: Data.self
            ).map { try EventCoding.decoder.decode(Letter.self, from: $0).data }
            expectEqual(told.last?.dues ?? [], use.unpaid)
            expectEqual(told.map(\.version), Set(told.map(\.version)).sorted())
        }
    }

    @Test("A waiting trip stands beside the balance and in the accountant's list until it is cancelled") func pages() async throws {
        try await Cabinet.story(school) { cabinet in
            let place: UUID = .v7()
            let child = "/ledger/children/\(school.masha.text)"
            let mother: Browser = try await cabinet.mother()
            try await school.topUp(school.masha, 100)
            try await school.trip(place, costs: 900)
            for path in ["/ledger/money", child + "/statement", child + "/top-up", child + "/balance", child + "/auto-top-up"] {
                try await expect(mother.get(path).body.contains("Ждёт оплаты: 900"), "\(path)")
            }
            try await expect(mother.get(child + "/top-up?amount=850").body.contains("На питание останется 50"))
            let shared = "/ledger/children/\(school.egor.text)/top-up?amount=100&for-\(school.masha.text)=200"
            try await expect(mother.get(shared).body.contains("Маша. На оплату «Планетарий"))
            try await expect(cabinet.accountant().get("/ledger/desk/debts").body.contains("Счетов: 1. Общий долг: 900"))
            try await expect(cabinet.reader(cabinet.otherAccountant).get("/ledger/desk/debts").body.contains("Долгов нет"))
            try await school.trip(place, costs: 0, version: 2)
            try await expect(!mother.get("/ledger/money").body.contains("Ждёт оплаты"))
            try await expect(cabinet.accountant().get("/ledger/desk/debts").body.contains("Долгов нет"))
        }
    }

    @Test("AC-08: the forecast counts a benefit that holds on the next school day, before any meal was eaten by it")
    func benefit() async throws {
        let meals = RecountSchool(books: school)
        try await school.open()
        try await meals.seat()
        try await meals.rate(10_000, of: meals.poor)
        try await meals.eat(school.masha, on: school.today - 1, juice: true)
        let account: Account = try #require(try await school.account(school.masha))
        // Today is a Friday.
        for (days, cost) in [(1, 40), (3, 40), (10, 140)] as [(Int, Int64)] {
            try await meals.document(of: school.masha, from: school.today + days, version: Int64(days))
            try await expectEqual(account.forecast(by: outlook())?.dailyCost, .roubles(cost))
        }
    }
}
