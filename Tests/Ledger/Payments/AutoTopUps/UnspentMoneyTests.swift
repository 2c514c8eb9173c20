import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Automatic top-up replaces only what was spent", .database(LedgerService.migrations)) struct UnspentMoneyTests {
    let family = PayingFamily()
    private var school: SchoolOfTests { family.school }
    private static let ways: [AutoTopUpIntervention] = [.chargeback, .cardRefund, .cashOut, .familyTransfer]

    /// Takes money off Masha's account without spending it. Returns the payer of the latest debit; nil if there was nothing to take.
    private func withdraw(by way: AutoTopUpIntervention, at hours: Double) async throws -> UUID? {
        let now: Date = family.moment(hours)
        let id: UUID = .v7()
        let payer: UUID? = try await school.database.transaction { tx in
            guard let latest = try tx.first("select id from card_payment order by made_at desc limit 1", as: UUID.self),
                let payment = try tx.cardPayment(.id(latest)), let account = try tx.account(of: school.masha, at: now)
            else { return nil }
            let sum: Money = min(account.available, RefundShare(leftOf: payment, after: try tx.cardRefunds(of: [latest])).amount)
            guard sum > .zero, way != .cashOut || account.holds.cashOuts == .zero else { return nil }
            switch way {
            case .chargeback:
                try EnterChargeback(id: id, paymentID: latest, schoolID: school.school, total: sum, reason: "№ 1", by: school.accountant)
                    .run(in: tx, school.outbox, at: now)
            case .cardRefund:
                _ = try AskCardRefund(
                    id: id, paymentID: latest, schoolID: school.school, amount: sum, reason: "Просили", email: nil, by: school.accountant
                ).run(in: tx, school.outbox, at: now)
            case .cashOut:
                try AskCashOut(id: id, child: school.masha, amount: sum, way: .cashDesk, details: "", by: family.father)
                    .run(in: tx, school.outbox, at: now)
            default:
                _ = try TransferInFamily(id: id, from: school.masha, to: school.egor, amount: sum, by: family.father)
                    .run(in: tx, school.outbox, at: now)
            }
            return payment.by
        }
        try await family.settle.refunds.run(id, at: now)
        return payer
    }

    private func sayYes(_ payer: UUID) async throws {
        try await school.database.transaction { try AutoTopUp.resume(of: payer, for: school.masha, in: $0) }
    }

    @Test("The payer is told once; a yes resumes it, but not after her chargeback", arguments: ways)
    func eachWay(_ way: AutoTopUpIntervention) async throws {
        try await family.open()
        try await family.agree(school.mother)
        try await family.live(day: 0)
        try await expectEqual(withdraw(by: way, at: 5), school.mother)
        try await family.live(day: 1)
        try await expectEqual(family.told(), ["warning", "debited", "\(way == .chargeback ? "ended" : "paused") \(way.rawValue)"])
        let outlook: AccountOutlook = try await school.database.read { try $0.outlook(of: Account.id(of: school.masha), on: school.today) }
        expectEqual(outlook.pausedPayers, way == .chargeback ? [] : [school.mother])
        try await sayYes(school.mother)
        try await family.live(day: 2)
        await expectEqual(family.debits, way == .chargeback ? 1 : 2)
        try await expectEqual(published("ended", of: AutoTopUpPauseChanged.name), way == .chargeback ? [] : ["false", "true"])
        try await expectEqual(published("isChargeback", of: MoneyMoved.name), way == .chargeback ? ["true"] : [])
    }

    private func published(_ field: String, of event: String) async throws -> [String] {
        let values: [String?] = try await school.database.rows(
            "select convert_from(body, 'utf8')::jsonb -> 'data' ->> \(field)::text from outbox where type = \(event) order by seq",
            as: String?.self)
        return values.compactMap { $0 }
    }

    @Test("An upgrade pauses or ends a stored consent whose money has left, and drops its announced debit", arguments: ways)
    func migrated(_ way: AutoTopUpIntervention) async throws {
        try await family.open()
        try await family.agree(school.mother)
        try await family.live(day: 0)
        _ = try await withdraw(by: way, at: 5)
        try await school.database.execute(
            "update auto_top_up set state = 'active', intervention = null, is_untold = false, ended_at = null, check_at = agreed_at")
        try await family.round(at: 24)
        let migration = try String(contentsOf: Repository.file("Services/Ledger/Migrations/1160-paused-top-ups.sql"), encoding: .utf8)
        for statement in migration.components(separatedBy: ";\n") where statement.contains("\nupdate ") {
            try await school.database.execute("\(unescaped: statement)")
        }
        try await family.round(at: 27)
        try await expectEqual(family.told().last, "\(way == .chargeback ? "ended" : "paused") \(way.rawValue)")
        await expectEqual(family.debits, 1)
    }

    @Test("Nobody is debited who has not said yes since money last left unspent", arguments: Seeds.of(UInt64(1)...8))
    func seeded(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        var consenting: Set<UUID> = []
        var willing: Set<UUID> = []
        var withdrawals = 0
        try await family.open()
        for day in 0..<24 {
            let noon = Double(day) * 24
            let before: Int = try await family.payers().count
            let payer: UUID = Bool.random(using: &dice) ? school.mother : family.father
            if Bool.random(using: &dice) {
                try await sayYes(payer)
                if consenting.insert(payer).inserted { try await family.agree(payer, cap: 100_000, at: noon - 2) }
                willing.insert(payer)
            }
            try await family.spend(.random(in: 50...300, using: &dice), day: day)
            // Money leaves before the warning, between it and the debit, or not at all.
            for hours in [noon, noon + 3] {
                if Int.random(in: 0..<4, using: &dice) == 0, let way = Self.ways.randomElement(using: &dice),
                    let disputer = try await withdraw(by: way, at: hours - 0.5)
                {
                    withdrawals += 1
                    willing = []
                    if way == .chargeback { consenting.remove(disputer) }
                }
                try await family.round(at: hours)
            }
            let debited: [UUID] = try await Array(family.payers().dropFirst(before))
            let free: Money = try await school.account(school.masha)?.free ?? .zero
            #expect(debited.count <= 1 && willing.isSuperset(of: debited), "day \(day)")
            #expect(willing.isEmpty || free >= .roubles(300), "what was spent is replaced on day \(day)")
        }
        #expect(withdrawals > 0)
        try await expect(school.firstDifference() == nil)
    }

    @Test("The accountant tells a debit from a payment, reads its consent and stops it; another school's does neither")
    func accountant() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await cabinet.bookkeeper()
            let stranger: Browser = try await cabinet.reader(cabinet.otherAccountant)
            try await family.agree(school.mother, at: -24)
            try await family.live(day: -1)
            _ = try await withdraw(by: .cashOut, at: -2)
            let own = "/ledger/children/\(school.masha.text)"
            try await expect(cabinet.mother().get(own + "/auto-top-up").body.contains("Семья подала заявление на выплату"))
            try await expect(accountant.get(own + "/statement.json").body.contains("Автопополнение"))
            try await expect(accountant.get("/ledger/desk/cards").body.contains(">автопополнение<"))
            let list: String = try await accountant.get("/ledger/desk/auto-top-ups?code=I44F2EUE1").body
            #expect(list.contains("ждёт подтверждения плательщика") && list.contains("Условия"))
            try await expect(!stranger.get("/ledger/desk/auto-top-ups?code=I44F2EUE1").body.contains("Условия"))
            let stop = String(try #require(list.firstMatch(of: /action="([^"]+stop)"/)).1)
            try await expectEqual(stranger.post(stop, [:]).status, .notFound)
            for _ in 1...2 { try await expectEqual(accountant.post(stop, [:]).status, .seeOther) }
            try await sayYes(school.mother)
            try await family.live(day: 1)
            try await expectEqual(family.told(), ["warning", "debited", "ended stoppedBySchool"])
        }
    }
}
