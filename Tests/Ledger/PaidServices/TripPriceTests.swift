import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Ledger

@Suite("The price of a trip", .database(LedgerService.migrations)) struct TripPriceTests {
    let school = SchoolOfTests()

    private func place(_ id: UUID, of child: UUID, version: Int64, owed roubles: Int64, days: Int = 1) -> TripPlaceChanged {
        TripPlaceChanged(
            placeID: id, version: version, tripID: school.till, schoolID: school.school, personID: child,
            title: "Планетарий", destination: "", from: school.today + 5, until: school.today + 4 + days, leavesAt: .midnight,
            returnsAt: .midnight, owed: .roubles(roubles), cancelsMeals: false, leaderID: school.accountant,
            at: school.now, ended: roubles == 0)
    }

    private func hear(_ place: TripPlaceChanged) async throws {
        try await school.database.transaction { [school] in
            try WhenTripPlaceChanges.react(to: place, version: place.version, in: $0, school.outbox, at: school.now)
        }
    }

    private func round(afterDays days: Double = 0) async throws {
        _ = try await ChargeSubscriptions.bringUpToDate(school.database, school.outbox, at: school.now + days * 86_400)
    }

    private func nameSchool() async throws {
        let named = SchoolChanged(
            schoolID: school.school, version: 1, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [],
            contacts: [])
        try await school.database.transaction { try Directory.apply([Told(named)], in: $0) }
    }

    private func moveOrClose(_ child: UUID, to target: UUID, version: Int64, ended: Bool) async throws {
        let pupil = PupilChanged(
            personID: child, version: version, schoolID: target, accountNumber: "0270000001", pupilCode: "I44F2EUE1",
            ended: ended)
        try await school.database.transaction { [school] in
            try WhenPupilAppears(pupil: pupil, version: version).react(in: $0, school.outbox, at: school.now)
        }
    }

    /// What was last published of a place: paid and unpaid.
    private func payment(_ id: UUID) async throws -> [Money] {
        struct Letter: Decodable { let data: TripPaymentChanged }
        let bodies: [Data] = try await school.database.rows(
            "select body from outbox where type = \(TripPaymentChanged.name) order by seq", as: Data.self)
        let told: [TripPaymentChanged] = try bodies.map { try EventCoding.decoder.decode(Letter.self, from: $0).data }
        return told.last { $0.placeID == id }.map { [$0.paid, $0.unpaid] } ?? [.zero, .zero]
    }

    @Test("An English reader gets a due's day in English, and its title as it was typed") func englishDay() {
        for day in (0..<366).map({ school.today + $0 }) {
            let stored: String = PaidService.words("Парад, 9 мая", on: day)
            for format in [Format(.english), Format(.russian)] { expectEqual(format.dueTitle(stored), "Парад, 9 мая, \(format.date(day))") }
        }
        expectEqual(Format(.english).dueTitle("Парад, 9 мая"), "Парад, 9 мая")
    }

    @Test("Shuffled and repeated versions cost what the last one owes", arguments: Seeds.of(UInt64(1)...6))
    func shuffled(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        let ids: [UUID] = [.v7(), .v7(), .v7()]
        let prices: [Int64] = [0, 0, 300, 450, 450, 700]
        let histories: [[TripPlaceChanged]] = ids.map { id in
            (Int64(1)...6).map {
                place(id, of: school.masha, version: $0, owed: prices.randomElement(using: &dice) ?? 0)
            }
        }
        // Early versions tend to come early, or most would be passed over.
        let messages: [TripPlaceChanged] = (histories + histories).joined()
            .map { (turn: $0.version + Int64.random(in: 0...3, using: &dice), place: $0) }
            .sorted { $0.turn < $1.turn }.map(\.place)
        var paidIn: Int64 = 0
        for (step, message) in messages.enumerated() {
            if step == 3 { try await school.open() }
            if step == 5 { try await nameSchool() }
            if step == 20 { try await moveOrClose(school.masha, to: dice.uuid(), version: 2, ended: false) }
            async let rival: Void = round()
            try await hear(message)
            try await rival
            if step > 3, step < 20, Int.random(in: 0...3, using: &dice) == 0 {
                try await school.topUp(school.masha, 400)
                paidIn += 400
            }
        }
        try await school.topUp(school.masha, 2_100)
        // Long after the trip: what is unpaid does not lapse.
        try await round(afterDays: 60)
        let owed: [Money] = histories.map { $0[5].owed }
        let left: Money = .roubles(paidIn + 2_100) - owed.total
        try await expectEqual(school.account(school.masha)?.balance, left, "seed \(seed)")
        for (id, sum) in zip(ids, owed) { try await expectEqual(payment(id), [sum, .zero], "seed \(seed)") }
        try await expect(school.firstDifference() == nil, "seed \(seed)")
    }

    @Test("It is not owed for a trip from the school's closing on, and is owed again after a reopening") func closing() async throws {
        try await school.open()
        try await nameSchool()
        try await school.topUp(school.masha, 1_000)
        try await hear(place(.v7(), of: school.masha, version: 1, owed: 450, days: 2))
        let today: Day = school.today
        let steps: [(closedOn: Day?, left: Int64)] = [(today + 5, 1_000), (today + 7, 250), (today + 6, 700), (today, 1_000), (nil, 250)]
        for (index, step) in steps.enumerated() {
            let changed: SchoolChanged = SchoolChanged(
                schoolID: school.school, version: Int64(index + 2), name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [],
                closedOn: step.closedOn)
            try await school.database.transaction { try Directory.apply([Told(changed)], in: $0) }
            if index == 0 { try await hear(place(.v7(), of: school.masha, version: 1, owed: 300)) }
            try await round()
            try await expectEqual(school.account(school.masha)?.balance, .roubles(step.left), "step \(index)")
        }
        try await expect(school.firstDifference() == nil)
    }

    @Test("It comes back when a restored Notifier has lost the consent, however late Ledger heard of that consent")
    func lostConsent() async throws {
        try await school.open()
        try await nameSchool()
        try await school.topUp(school.masha, 500)
        let lost: TripPlaceChanged = place(.v7(), of: school.masha, version: 1, owed: 450)
        for (begun, left) in [(school.now - 1, Money.roubles(50)), (school.now + 600, .roubles(500))] {
            try await school.database.transaction { [school] tx in
                try WhenTripPlaceChanges.react(to: lost, version: 1, in: tx, school.outbox, at: school.now + 900)
                try WhenTripPlaceChanges.endUnnamed(in: ClosedRun(id: .v7(at: begun), key: "q"), tx, at: school.now + 900)
            }
            try await round(afterDays: 1)
            try await expectEqual(school.account(school.masha)?.balance, left)
        }
    }

    @Test("A lost consent frees a trip until its first day begins at the school", arguments: ["Asia/Kamchatka", "Europe/Kaliningrad"])
    func lostConsentFarAway(zoneName: String) async throws {
        try await school.open()
        let zone: SchoolZone = try #require(SchoolZone(zoneName))
        try await school.database.transaction { [school] in try $0.openBooks(of: school.school, version: 2, zone: zone, at: school.now) }
        try await hear(place(.v7(), of: school.masha, version: 1, owed: 450))
        let midnight: Date = zone.start(of: school.today + 5)
        for (now, count) in [(midnight, 0), (midnight - 1, 1)] {
            let ended: Int = try await school.database.transaction { tx in
                try WhenTripPlaceChanges.endUnnamed(in: ClosedRun(id: .v7(at: now), key: "q"), tx, at: now)
            }
            expectEqual(ended, count)
        }
    }

    @Test("It waits for money, is among the family's services, and comes back by itself alone")
    func story() async throws {
        try await Cabinet.story(school) { cabinet in
            try await cabinet.introduceSchool()
            let id: UUID = .v7()
            let child = "/ledger/children/\(school.masha.text)"
            let mother: Browser = try await cabinet.mother()
            try await hear(place(id, of: school.masha, version: 1, owed: 450))
            try await expectEqual(payment(id), [.zero, .roubles(450)])
            try await expect(school.said().contains(ServiceDeclined.name))
            try await expect(mother.get("\(child)/services").body.contains("как только на счёте хватит денег"))
            try await school.topUp(school.masha, 500)
            try await round()
            try await expectEqual(payment(id), [.roubles(450), .zero])
            let statement: String = try await mother.get("\(child)/statement").body
            #expect(statement.contains("Планетарий, 25"))
            let catalogue: [PaidService] = try await school.database.read { [school] in
                try $0.paidServices(.schools([school.school]), on: school.today)
            }
            #expect(catalogue.isEmpty)

            let charges: [UUID] = try await school.database.rows("select charge_id from service_due", as: UUID.self)
            let refund = "\(child)/charges/\(try #require(charges.first).text)/refund"
            let asked: Browser.Seen = try await mother.post(refund, ["amount": "450", "reason": "Болела"])
            expect(asked.status == .unprocessableContent && asked.body.contains("Она вернётся сама"))

            try await moveOrClose(school.masha, to: school.school, version: 2, ended: true)
            try await hear(place(id, of: school.masha, version: 2, owed: 0))
            try await expectEqual(school.account(school.masha)?.balance, .roubles(500))
            try await expect(mother.get("\(child)/statement").body.contains("Возврат: Планетарий"))
            try await expectEqual(payment(id), [.zero, .zero])

            // A leaver's unpaid trip is a debt, and once written off it is not owed anew.
            try await hear(place(id, of: school.masha, version: 3, owed: 900))
            let account: Account = try #require(try await school.account(school.masha))
            let debt: Money = try await school.database.transaction { [school] tx in
                let debt: Money = try tx.debt(of: account)
                try WriteOff(of: account, in: tx).post(
                    reason: "Выбыла", by: school.accountant, in: tx, school.outbox, at: school.now)
                return debt
            }
            try await round()
            expectEqual(debt, .roubles(400))
            try await expectEqual(payment(id), [.zero, .zero])
            try await expect(school.firstDifference() == nil)
        }
    }
}
