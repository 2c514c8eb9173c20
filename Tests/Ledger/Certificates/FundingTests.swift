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

@Suite("Money of certificates", .database(LedgerService.migrations)) struct FundingTests {
    let town = TownOfTests()

    private func day(_ iso: String) -> Day { TownOfTests.day(iso) }

    private func dues(_ child: UUID) async throws -> [String] {
        try await town.database.rows(
            """
            select period || ' ' || state || ' ' || amount from service_due where account_id = \(Account.id(of: child))
            order by period, amount desc
            """, as: String.self)
    }

    @Test("CE-4, CE-5, CE-6, CE-7, CE-8, CE-9, CE-10, CE-11, CE-12: a contract over two financial years, to the kopeck")
    func twoYears() async throws {
        try await town.open()
        let child = try await town.child(with: 300_000)
        try await expectEqual(town.certificate(of: child, 2026, on: "2026-09-01"), [0, 0, 333_333])
        let autumn = ContractOfTests(child: child, organisation: town.robots, agreed: 149_304)
        var answer = try await town.hear(autumn, on: "2026-09-01")
        expectEqual(answer.state, .reserved)
        expectEqual([answer.price, answer.normativeCost].map(\.kopecks), [482_637, 386_109])
        expectEqual([answer.certificatePart, answer.parentsPart].map(\.kopecks), [333_333, 149_304])
        expectEqual(answer.months.map(\.certificate.kopecks), [81_969, 83_788, 83_788, 83_788])
        expectEqual(answer.months.map(\.parents.kopecks), [36_717, 37_529, 37_529, 37_529])
        try await expectEqual(town.certificate(of: child, 2026, on: "2026-09-01"), [251_364, 81_969, 0])
        try await expectEqual(town.round(on: "2026-09-30"), 0)
        for month in ["10", "11", "12"] {
            try await expectEqual(town.round(on: "2026-\(month)-01"), 1)
            try await expectEqual(town.round(on: "2026-\(month)-02"), 0)
        }
        try await expectEqual(town.register(of: town.robots, "2026-10").map { [$0.advance.kopecks, $0.due.kopecks] }, [[67_030, 16_758]])

        let spring = ContractOfTests(
            child: child, organisation: town.robots, from: day("2027-01-01"), confirmedOn: day("2026-12-10"), agreed: 119_472)
        answer = try await town.hear(spring, on: "2026-12-10")
        expectEqual([answer.price, answer.normativeCost].map(\.kopecks), [597_362, 477_890])
        expectEqual(answer.months.map(\.certificate.kopecks), [98_110, 94_945, 94_945, 94_945, 94_945])
        expectEqual(answer.months.map(\.parents.kopecks), [24_528, 23_736, 23_736, 23_736, 23_736])
        try await expectEqual(town.certificate(of: child, 2026, on: "2026-12-31"), [0, 333_333, 0])
        try await expectEqual(town.certificate(of: child, 2027, on: "2026-12-31"), [477_890, 0, 622_110])
        try await expectEqual(town.balance(of: child), 150_696)
        for month in ["01", "02", "03"] { try await expectEqual(town.round(on: "2027-\(month)-01"), 1) }

        answer = try await town.hear(spring.changed { $0.endsOn = day("2027-03-31") }, on: "2027-03-10")
        expect(answer.state == .ended && answer.returned.kopecks == 189_890)
        expectEqual(answer.months.map(\.parents).total.kopecks, 72_000)
        try await expectEqual(town.round(on: "2027-04-01"), 0)
        try await expectEqual(town.balance(of: child), 78_696)
        try await expectEqual(town.certificate(of: child, 2027, on: "2027-12-31"), [0, 288_000, 812_000])
        try await expectEqual(town.certificate(of: child, 2027, on: "2028-01-01"), [0, 288_000, 0])
        try await expect(town.firstDifference() == nil)

        // The settlement knows the parents' money alone.
        let settlement = try await town.database.read { [town] in
            try $0.settlement(of: town.school, from: town.noon("2026-01-01"), until: town.noon("2028-01-01"))
        }
        expect(settlement.dueToSupplier == .zero && settlement.moved == .zero)
        expectEqual(settlement.dueToProviders.map { "\($0.name) \($0.amount.kopecks)" }, ["Дом техники 221304"])
    }

    @Test("CE-3, CE-7, CE-12, CE-13: nothing is reserved without an active certificate, a nominal, room under the cap and the parent's yes")
    func refusals() async throws {
        try await town.open()
        let child = try await town.child(with: 100_000)
        let issued = try await town.child(action: .issue)
        for other in [issued, .v7()] {
            try await expectEqual(town.hear(ContractOfTests(child: other, organisation: town.robots), on: "2026-09-01").refusal, .notActive)
        }
        let lapsed = ContractOfTests(child: child, organisation: town.robots, confirmedOn: day("2027-01-01"), agreed: 999_999)
        try await expectEqual(town.hear(lapsed, on: "2027-01-01").refusal, .noNominal)
        let over = ContractOfTests(child: child, organisation: town.robots, from: day("2027-06-01"))
        try await expectEqual(town.hear(over, on: "2026-09-01").refusal, .noDays)

        try await town.cap(333_332, in: 2026)
        var contract = ContractOfTests(child: child, organisation: town.robots, agreed: 149_303)
        try await expectEqual(town.hear(contract, on: "2026-09-01").refusal, .cap)
        try await town.cap(333_333, in: 2026)
        contract = contract.changed { _ in }
        let asked = try await town.hear(contract, on: "2026-09-01")
        expect(asked.state == .needsConsent && asked.parentsPart.kopecks == 149_304 && asked.months.count == 4)
        // Not frozen either.
        try await expectEqual(town.certificate(of: child, 2026, on: "2026-10-01"), [0, 0, 250_000])
        try await expectEqual(town.balance(of: child), 100_000)
        let agreed = try await town.hear(contract.changed { $0.agreed = 149_304 }, on: "2026-09-02")
        expect(agreed.state == .reserved && agreed.version == 3 && agreed.requestVersion == 3)
        // A running contract goes on under a cap that is lowered.
        try await town.cap(0, in: 2026)
        try await town.round(on: "2026-10-01")
        try await expectEqual(town.certificate(of: child, 2026, on: "2026-10-01"), [167_576, 165_757, 0])
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-9: a month that begins after a pupil has left waits for the order to stand or be cancelled", arguments: [false, true])
    func leaver(isCancelled: Bool) async throws {
        try await town.open()
        let child = try await town.child(with: 200_000)
        let contract = ContractOfTests(child: child, organisation: town.robots, agreed: 149_304)
        try await town.hear(contract, on: "2026-09-01")
        try await town.database.execute("update meals_account set is_open = false, left_on = '2026-09-29' where person_id = \(child)")
        try await expectEqual(town.round(on: "2026-10-01"), 0)
        if isCancelled {
            try await town.database.execute("update meals_account set is_open = true, left_on = null where person_id = \(child)")
        } else {
            try await town.hear(contract.changed { $0.endsOn = day("2026-09-30") }, on: "2026-10-06")
        }
        try await town.round(on: "2026-10-06")
        try await expectEqual(dues(child), ["2026-09 paid 36717"] + (isCancelled ? ["2026-10 paid 37529"] : []))
        try await expect(town.firstDifference() == nil)
    }

    @Test("ID-35: a month that begins when the organisation is closed is paid neither by the parents nor by the certificate")
    func closedOrganisation() async throws {
        try await town.open()
        let child: UUID = try await town.child(with: 200_000)
        try await town.hear(ContractOfTests(child: child, organisation: town.robots, agreed: 149_304), on: "2026-09-01")
        let closed: SchoolChanged = SchoolChanged(
            schoolID: town.robots, version: 2, name: "Дом техники", timeZone: "Europe/Moscow", modules: [], contacts: [],
            closedOn: day("2026-11-01"))
        try await town.database.transaction { try Directory.apply([Told(closed)], in: $0) }
        try await expectEqual([town.round(on: "2026-11-01"), town.round(on: "2026-12-01")], [1, 0])
        try await expectEqual(dues(child), ["2026-09 paid 36717", "2026-10 paid 37529"])
        try await expectEqual(town.certificate(of: child, 2026, on: "2026-12-01"), [167_576, 165_757, 0])
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-10, CE-11: a late termination and a share that was not delivered bring back what was paid, to certificate and parents")
    func goesBack() async throws {
        try await town.open()
        let child = try await town.child(with: 200_000)
        var contract = ContractOfTests(child: child, organisation: town.robots, agreed: 149_304)
        try await town.hear(contract, on: "2026-09-01")
        try await expectEqual(town.round(on: "2026-11-01"), 1)
        contract = contract.changed { $0.endsOn = day("2026-10-31") }
        try await expectEqual(town.hear(contract, on: "2026-11-10").returned.kopecks, 167_576)
        contract = contract.changed { $0.undelivered = [UndeliveredShare(month: day("2026-10-15"), percent: 25)] }
        let answer = try await town.hear(contract, on: "2026-11-11")
        expectEqual(answer.months.map { [$0.certificate.kopecks, $0.parents.kopecks] }, [[81_969, 36_717], [62_841, 28_146]])
        try await expectEqual(town.certificate(of: child, 2026, on: "2026-11-11"), [0, 144_810, 188_523])
        try await expectEqual(town.balance(of: child), 135_137)
        for (month, line) in [("2026-10", [75, 62_841, 67_030, -4_189] as [Int64]), ("2026-11", [0, 0, 67_030, -67_030])] {
            let lines = try await town.register(of: town.robots, month)
            expectEqual(lines.map { [Int64($0.delivered), $0.sum.kopecks, $0.advance.kopecks, $0.due.kopecks] }, [line])
        }
        try await expect(town.register(of: town.robots, "2026-12").isEmpty)
        // What has gone back is not taken again.
        let again = try await town.hear(contract.changed { ($0.endsOn, $0.undelivered) = (nil, []) }, on: "2026-12-01")
        expect(again.state == .ended && again.months == answer.months)
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-12: a withdrawal frees what was reserved ahead, and also holds when it comes before its request") func withdrawals()
        async throws
    {
        try await town.open()
        let child = try await town.child()
        for isReversed in [false, true] {
            let contract = ContractOfTests(
                child: child, organisation: town.robots, from: day("2027-01-01"), confirmedOn: day("2026-12-10"), agreed: 119_472)
            let messages = [contract, contract, contract.changed { $0.isWithdrawn = true }, contract]
            for message in isReversed ? Array(messages.dropFirst(2)) : messages { try await town.hear(message, on: "2026-12-12") }
            let answer = try await town.answer(to: contract)
            expect(answer.state == .ended && answer.months.isEmpty && answer.version == (isReversed ? 1 : 2))
        }
        try await expectEqual(town.round(on: "2027-01-01"), 0)
        try await expectEqual(town.certificate(of: child, 2027, on: "2027-01-01"), [0, 0, 1_100_000])
        try await expect(dues(child).isEmpty)
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-9, ID-35: the parents' part stays owed past its month and at another school, and the family cannot cancel it")
    func unpaid() async throws {
        try await town.open()
        let child = try await town.child()
        let contract = ContractOfTests(child: child, organisation: town.robots, agreed: 149_304)
        try await town.hear(contract, on: "2026-09-01")
        try await town.round(on: "2026-10-01")
        let subscription = try #require(try await town.database.read { try $0.subscriptions(.accounts([Account.id(of: child)])) }.first)
        await #expect(throws: SubscriptionRefused.noService) {
            try await town.database.transaction { [town] in
                try EndSubscription(id: subscription.id, child: child, by: .v7()).run(in: $0, town.outbox, at: town.noon("2026-10-02"))
            }
        }
        let half = UndeliveredShare(month: day("2026-10-01"), percent: 50)
        try await town.hear(contract.changed { $0.undelivered = [half] }, on: "2026-10-30")
        let other = UUID.v7()
        try await town.enrol(child, at: other, version: 2)
        try await town.round(on: "2026-11-01")
        try await expectEqual(ChargeSubscriptions.bringUpToDate(town.database, town.outbox, at: town.noon("2026-11-01")), 0)
        try await expectEqual(dues(child), ["2026-09 due 36717", "2026-10 lapsed 37529", "2026-10 due 18764", "2026-11 due 37529"])
        try await expect(town.firstDifference() == nil)
        try await town.topUp(child, 100_000, at: town.noon("2026-11-05"))
        try await expectEqual(ChargeSubscriptions.bringUpToDate(town.database, town.outbox, at: town.noon("2026-11-05")), 3)
        try await expectEqual(town.balance(of: child), 6_990)
        let settlement = try await town.database.read { [town] in
            try $0.settlement(of: other, from: town.noon("2026-11-02"), until: town.noon("2026-12-01"))
        }
        expect(settlement.dueToProviders.map(\.amount.kopecks) == [93_010] && settlement.moved == .zero)
        // The reserve stays with the register that made it.
        try await expectEqual(town.register(of: town.robots, "2026-11").map(\.sum.kopecks), [83_788])
        try await expect(town.database.read { try $0.subscriptions(.page(KeysetPage(limit: 10))) }.isEmpty)
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-13: a contract that runs already gets what balance and cap allow, and its family pays no more than it agreed to")
    func running() async throws {
        try await town.open()
        try await town.cap(400_000, in: 2026)
        let first = try await town.child(with: 1)
        let second = try await town.child(with: 200_000)
        let third = try await town.child(with: 1)
        func inherited(_ child: UUID) -> ContractOfTests {
            ContractOfTests(child: child, organisation: town.robots, confirmedOn: day("2026-11-20"), chargedFrom: day("2026-12-01"))
        }
        var answer = try await town.hear(inherited(first), on: "2026-11-20")
        expectEqual(
            answer.months, [FundedMonth(month: day("2026-12-01"), certificate: Money(kopecks: 98_109), parents: .zero, isPaid: false)])
        // Ledger was restored from before this one's reserve, and the cap has filled meanwhile.
        let lost = ContractOfTests(child: second, organisation: town.dance, version: 4, agreed: 149_304, reservedBefore: 333_333)
        answer = try await town.hear(lost, on: "2026-11-20")
        expectEqual([answer.certificatePart, answer.parentsPart].map(\.kopecks), [301_891, 149_304])
        expectEqual(answer.months.map(\.isPaid), [true, true, true, false])
        answer = try await town.hear(inherited(third), on: "2026-11-20")
        expect(answer.state == .reserved && answer.certificatePart == .zero && answer.parentsPart == .zero)
        await #expect(throws: NotYet.self) { try await town.hear(inherited(.v7()), on: "2026-11-20") }
        try await town.round(on: "2026-12-01")
        try await expectEqual(dues(first) + dues(third), [])
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-10: a contract that a restored Journal no longer names ends with the month") func unnamed() async throws {
        try await town.open()
        var contracts: [ContractOfTests] = []
        for heard in ["2026-09-01", "2026-09-01", "2026-10-11"] {
            contracts.append(ContractOfTests(child: try await town.child(), organisation: town.robots, agreed: 149_304))
            try await town.hear(try #require(contracts.last), on: heard)
        }
        let run = UUID.v7(at: town.noon("2026-10-10"))
        let named = contracts[0].id
        try await town.database.transaction { [town] tx in
            try tx.execute("insert into republished (run_id, queue, aggregate_id) values (\(run), 'ledger.funding', \(named))")
            try WhenFundingIsAsked.endUnnamed(in: ClosedRun(id: run, key: "ledger.funding"), tx, at: town.noon("2026-10-12"))
        }
        try await town.round(on: "2026-10-12")
        let told = try await town.database.read { try Funding.page(KeysetPage(limit: 10), in: $0) }.map(\.changed)
        expectEqual(contracts.map { contract in told.first { $0.contractID == contract.id }?.months.count }, [4, 2, 4])
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-10: the contracts of an erased child end with the month, though Journal says nothing") func erased() async throws {
        try await town.open()
        let child = try await town.child()
        let other = try await town.child()
        let contracts = [child, other].map { ContractOfTests(child: $0, organisation: town.robots, agreed: 149_304) }
        for contract in contracts { try await town.hear(contract, on: "2026-09-01") }
        try await town.database.transaction { [town] in
            try WhenChildIsForgotten.react(to: child, in: $0, town.outbox, at: town.noon("2026-10-12"))
        }
        try await town.round(on: "2026-12-01")
        try await expectEqual(town.answer(to: contracts[0]).months.map(\.certificate.kopecks), [81_969, 83_788])
        try await expectEqual(town.answer(to: contracts[1]).months.count(where: \.isPaid), 4)
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-9: a month begins by the register's clock, and several copies pay it once") func midnight() async throws {
        let town = TownOfTests(zone: try #require(SchoolZone("Asia/Vladivostok")))
        try await town.open()
        for _ in 1...5 {
            let contract = ContractOfTests(child: try await town.child(with: 100_000), organisation: town.robots, agreed: 149_304)
            try await town.hear(contract, on: "2026-09-01")
        }
        let midnight = town.zone.start(of: day("2026-10-01"))
        try await expectEqual(PayContracts.bringUpToDate(town.database, town.outbox, at: midnight - 1), 0)
        async let one = PayContracts.bringUpToDate(town.database, town.outbox, at: midnight)
        async let other = PayContracts.bringUpToDate(town.database, town.outbox, at: midnight)
        try await expectEqual(one + other, 5)
        try await expectEqual(town.register(of: town.robots, "2026-10").map(\.sum).total.kopecks, 418_940)
        try await expect(town.firstDifference() == nil)
    }

    @Test("CE-6, CE-13: of two organisations that confirm at once against the last of a balance or of the cap, exactly one succeeds")
    func atOnce() async throws {
        let town = town
        try await town.open()
        for round in 1...12 {
            let isCap = round > 6
            let child = try await town.child()
            // Each contract takes 268,131 kopecks: a balance has room for one, and so has the cap.
            if isCap { try await town.cap(Int64(round) * 268_131 + 1_000, in: 2026) }
            let first = ContractOfTests(child: child, organisation: town.robots, price: 600_000)
            let second = ContractOfTests(child: isCap ? try await town.child() : child, organisation: town.dance, price: 600_000)
            async let one = town.hear(first, on: "2026-09-01")
            async let other = town.hear(second, on: "2026-09-01")
            let answers = try await [one, other].map { $0.refusal?.rawValue ?? $0.state.rawValue }
            expectEqual(answers.sorted(), [isCap ? "cap" : "needsConsent", "reserved"])
        }
        try await expect(town.firstDifference() == nil)
    }

    @Test("BY-02: movements cannot be changed, and verify finds every balance that is not theirs") func damaged() async throws {
        struct Found: Error { let difference: String? }
        try await town.open()
        try await town.hear(ContractOfTests(child: try await town.child(), organisation: town.robots, agreed: 149_304), on: "2026-09-01")
        let changes: [SQL] = ["update funding_movement set amount = 1", "delete from funding_movement", "delete from funding_refund"]
        for change in changes { await #expect(throws: PostgresError.self) { try await town.database.execute(change) } }
        let damages: [SQL] = [
            "update funding_month set paid = paid - 1 where is_paid", "update funding set next_on = null",
            "update funding set certificate_part = certificate_part - 1", "update funding_budget set reserved = reserved + 1",
            "update service_due set state = 'lapsed', ended_at = now()",
            """
            insert into closed_register
            select register_id, organisation_id, month, paid, '', '', contract_id, now() from funding_month where is_paid
            """,
        ]
        expectEqual(damages.count, VerifyBooks.claimsOfCertificates.count)
        for (damage, claim) in zip(damages, VerifyBooks.claimsOfCertificates) {
            let found = await #expect(throws: Found.self) {
                try await town.database.transaction { tx -> Void in
                    try tx.execute(damage)
                    throw Found(difference: try VerifyBooks.firstDifference(in: tx))
                }
            }
            expectEqual(found?.difference?.hasPrefix(claim.text), true, "\(found?.difference ?? "nothing found")")
        }
    }
}
