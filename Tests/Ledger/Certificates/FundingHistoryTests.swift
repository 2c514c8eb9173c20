import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

/// Seeded histories from August to the next summer, in which messages come late, twice and out of order, and rounds are missed.
@Suite("Histories of certificate money", .database(LedgerService.migrations)) struct FundingHistoryTests {
    private struct History {
        static let paidIn: Int64 = 10_000_000

        let town = TownOfTests()
        var dice: SeededGenerator
        var model = NaiveFunding()
        var children: [UUID] = []
        var today = TownOfTests.day("2026-08-25")
        /// As Journal holds them.
        var contracts: [ContractOfTests] = []
        var underway: [ContractOfTests] = []
        var seen: Set<String> = []

        mutating func roll(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &dice) }

        mutating func run() async throws {
            try await town.open()
            for _ in 1...4 { children.append(try await town.child(with: Self.paidIn)) }
            children.append(try await town.child(with: Self.paidIn, action: .issue))
            model.inactive = [children[4]]
            while today < TownOfTests.day("2027-05-20") {
                try await act()
                while !underway.isEmpty, roll(1...4) > 1 { try await deliver(keeping: roll(1...4) == 1) }
                if roll(1...8) == 1 { try await compare() }
                today = today + roll(0...(today.year == 2026 ? 5 : 12))
            }
            while !underway.isEmpty { try await deliver(keeping: false) }
            today = TownOfTests.day("2027-07-01")
            try await compare()
        }

        private mutating func act() async throws {
            let action = roll(1...10)
            let today = today
            if action <= 3 || contracts.isEmpty {
                let isAhead = today.month == 12 && roll(0...1) == 0
                let from = max(today + roll(0...9), ContractOfTests.groupFrom)
                let contract = ContractOfTests(
                    child: children[roll(0...4)], organisation: roll(0...1) == 0 ? town.robots : town.dance,
                    direction: roll(0...1) == 0 ? "technical" : "arts", price: Int64(roll(1...1_500_000)), hours: roll(1...120),
                    from: isAhead ? TownOfTests.day("2027-01-01") : from, confirmedOn: today, agreed: roll(0...2) == 0 ? 0 : 2_000_000)
                contracts.append(contract)
                return underway.append(contract)
            }
            if action == 4 {
                let year = (today + 30).year
                let cap = roll(0...3) == 0 ? nil : Int64(roll(0...2_000_000))
                model.caps[year] = cap
                return try await town.cap(cap, in: year)
            }
            let place = roll(max(contracts.count - 6, 0)...contracts.count - 1)
            let former = contracts[place]
            let percent = roll(1...100)
            guard !former.isWithdrawn else { return }
            contracts[place] = former.changed { contract in
                switch action {
                case 5, 6: contract.agreed = 2_000_000
                case 7: contract.isWithdrawn = true
                case 8: contract.endsOn = contract.endsOn ?? Month(of: today).next.first - 1
                default:
                    guard today.year == contract.from.year, !contract.undelivered.contains(where: { $0.month.month == today.month })
                    else { return }
                    contract.undelivered.append(UndeliveredShare(month: today, percent: percent))
                }
            }
            underway.append(contracts[place])
        }

        private mutating func deliver(keeping: Bool) async throws {
            let place = roll(0...underway.count - 1)
            let message = keeping ? underway[place] : underway.remove(at: place)
            if let known = model.contracts[message.id]?.said.version, known >= message.version {
                seen.insert(known == message.version ? "repeat" : "disorder")
            }
            model.hear(message)
            let answer = try await town.hear(message, at: town.noon(today))
            let expected = try #require(model.contracts[message.id])
            try #require(answer.refusal?.rawValue ?? answer.state.rawValue == expected.answer, "\(today): \(message)")
            seen.insert(expected.answer)
            if answer.state == .reserved, answer.year > today.year { seen.insert("ahead") }
            guard answer.state != .needsConsent else { return }
            expectEqual(answer.months.map(\.certificate.kopecks), expected.owed.map(\.certificate), "\(today): \(message)")
            expectEqual(answer.months.map(\.parents.kopecks), expected.owed.map(\.parents), "\(today): \(message)")
        }

        private func compare() async throws {
            try await town.round(on: today.iso)
            func sums(_ months: [NaiveFunding.Instalment]) -> [Int64] {
                [false, true].map { isPaid in months.filter { ($0.firstDay <= today) == isPaid }.map(\.certificate).reduce(0, +) }
            }
            let budgets = try await town.database.read { [town] in try FundingSums.of(registers: [town.municipality], in: $0) }
            for year in [2026, 2027] {
                let budget = budgets[town.municipality]?[year] ?? FundingSums()
                expectEqual([budget.reserved.kopecks, budget.paid.kopecks], sums(model.months(in: year)), "\(today)")
                for child in children {
                    let free = year < today.year ? 0 : model.balance(of: child, in: year, on: today)
                    let held = try await town.certificate(of: child, year, on: today.iso)
                    expectEqual(held, sums(model.months(of: child, in: year)) + [free], "\(today)")
                }
            }
            for child in children {
                let begun = (model.months(of: child, in: 2026) + model.months(of: child, in: 2027)).filter { $0.firstDay <= today }
                try await expectEqual(town.balance(of: child), Self.paidIn - begun.map(\.parents).reduce(0, +), "\(today)")
            }
        }
    }

    @Test("CE-6, CE-7, CE-9, CE-10, CE-12, CE-13: Ledger answers and books as the naive rules do, and the books stay right")
    func histories() async throws {
        var seen: Set<String> = []
        for seed in UInt64(1)...6 {
            var history = History(dice: SeededGenerator(seed: seed))
            try await history.run()
            try await expect(history.town.firstDifference() == nil, "seed \(seed)")
            seen.formUnion(history.seen)
        }
        expectEqual(seen, ["reserved", "needsConsent", "cap", "notActive", "ended", "ahead", "repeat", "disorder"])
    }
}
