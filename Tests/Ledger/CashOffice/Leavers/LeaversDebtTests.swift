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

@Suite("A leaver's debts", .database(LedgerService.migrations)) struct LeaversDebtTests {
    let school = SchoolOfTests()
    let town = TownOfTests()

    @Test("BY-04: a debt is written off once, with a reason, and only as the page showed it")
    func writeOff() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let told = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: []
            )
            try await school.database.transaction { try Directory.apply([Told(told)], in: $0) }
            try await school.decide([school.charge(school.masha, 80, offline: school.today)])
            let accountant: Browser = try await cabinet.accountant()
            let path = "/ledger/schools/\(school.school.text)/leavers/0270000001/write-off"
            try await expectEqual(accountant.get(path).status, .notFound)
            let gone: PupilChanged = school.pupil(school.masha, number: 1, version: 2, ended: true)
            try await school.database.transaction {
                try WhenPupilAppears(pupil: gone, version: 2).react(in: $0, school.outbox, at: school.now)
            }
            try await expect(accountant.get("/ledger/leavers?code=0270000001").body.contains(path))
            func seen() async throws -> String {
                String(
                    try #require(try await accountant.get(path).body.firstMatch(of: /name="seen" value="([^"]+)"/)).1)
            }
            let stale: String = try await seen()
            try await school.topUp(school.masha, 30)
            try await expect(accountant.post(path, ["seen": stale, "reason": "Приказ 5"]).body.contains("изменился"))
            let form: [String: String] = ["seen": try await seen(), "reason": "Приказ 5"]
            try await expectEqual(accountant.post(path, ["seen": try await seen()]).status, .unprocessableContent)
            try await expectEqual(cabinet.reader(cabinet.otherAccountant).post(path, form).status, .notFound)
            for _ in 1...2 { try await expectEqual(accountant.post(path, form).status, .seeOther) }
            try await expectEqual(school.account(school.masha)?.balance, .zero)
            let settlement: Settlement = try await school.database.read {
                try $0.settlement(of: school.school, from: school.now - 60, until: school.now + 60)
            }
            expect(settlement.dueToSupplier == .roubles(80) && settlement.moved == .zero)
            expectEqual(settlement.lines.filter { $0.side == "writeOffs" }.map(\.amount), [.roubles(50)])
            let statement: Browser.Seen = try await cabinet.mother().get(
                "/ledger/children/\(school.masha.text)/statement")
            #expect(statement.body.contains("Долг списан") && statement.body.contains("Приказ 5"))
            try await expect(school.firstDifference() == nil)
        }
    }

    /// Returns a pupil who has left with September's 367.17 roubles of a contract unpaid.
    private func leaver(owing organisation: UUID) async throws -> UUID {
        let town: TownOfTests = town
        try await town.open()
        let child: UUID = try await town.child()
        let contract = ContractOfTests(child: child, organisation: organisation, agreed: 149_304)
        try await town.hear(contract, on: "2026-09-01")
        try await town.round(on: "2026-09-02")
        let gone = PupilChanged(
            personID: child, version: 2, schoolID: town.school, accountNumber: "0270000009", pupilCode: "I9",
            ended: true)
        try await town.database.transaction {
            try WhenPupilAppears(pupil: gone, version: 2).react(in: $0, town.outbox, at: town.noon("2026-09-10"))
        }
        return child
    }

    private func dues() async throws -> [String] {
        try await town.database.rows("select period || ' ' || state from service_due order by 1", as: String.self)
    }

    @Test("CE-9: another organisation's unpaid month cannot be written off, and a bank's payment pays it at once")
    func paidByBank() async throws {
        let town: TownOfTests = town
        let child: UUID = try await leaver(owing: town.robots)
        let now: Date = town.noon("2026-09-11")
        let partner: Partner = TerminalOfTests.partner(.osmp)
        try await town.database.transaction { tx in
            try tx.keep(partner, at: now)
            guard let account = try tx.account(of: child, at: now) else { throw PartnerRefusal.accountNotFound }
            let writable: Money = try WriteOff(of: account, in: tx).total
            expectEqual(writable, .zero)
        }
        func pay(_ kopecks: Int64) async throws {
            let payment = PartnerPay(
                number: "\(kopecks)", account: "0270000009", amount: Money(kopecks: kopecks), dated: "",
                day: TownOfTests.day("2026-09-11"))
            _ = try await town.database.transaction {
                try TakePartnerPayment(partner: partner, payment: payment).run(in: $0, town.outbox, at: now)
            }
        }
        await #expect(throws: PartnerRefusal.accountClosed) { try await pay(36_718) }
        try await pay(30_000)
        try await expectEqual(dues(), ["2026-09 due"])
        try await pay(6_717)
        try await expectEqual(dues(), ["2026-09 paid"])
        try await expectEqual(town.balance(of: child), 0)
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-9: a month of the school's own programme is written off, and is not owed anew")
    func ownMonth() async throws {
        let town: TownOfTests = town
        let child: UUID = try await leaver(owing: town.school)
        let now: Date = town.noon("2026-09-11")
        try await town.database.transaction { tx in
            guard let account = try tx.lockedAccount(.child(child), at: now) else { return }
            try WriteOff(of: account, in: tx).post(reason: "Приказ 6", by: .v7(), in: tx, town.outbox, at: now)
        }
        // A month that begins after the pupil has left waits two weeks for the end of his contract.
        try await town.round(on: "2026-10-15")
        try await expectEqual(dues(), ["2026-09 lapsed", "2026-10 due"])
        try await expectEqual(town.balance(of: child), 0)
        try await expect(town.firstDifference() == nil)
    }
}
