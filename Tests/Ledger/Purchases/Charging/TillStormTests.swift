import Foundation
import Kernel
import Postgres
import Support
import Testing

extension StormTests {
    /// Five tills come back after two days without a network, each with what it sold, and tell it three times over and in any order, while
    /// everything that hears them is killed. How fast anything is decides nothing here either.
    @Test(
        "BY-01: 1,000 sales of five tills, two days late and told thrice through kill -9 of everything, are paid once, each under its own day"
    )
    func tillsComeBack() async throws {
        let site = try await StormSite()
        do {
            try await comeBack(to: site)
        } catch {
            await site.end()
            throw error
        }
        await site.end()
    }

    private func comeBack(to site: StormSite) async throws {
        let now = Date()
        let canteen = try await CanteenOfStorm(site, tills: 5, at: now)
        for copy in 0...3 { try site.start(copy) }
        var dice = SeededGenerator(seed: 22)
        let memories = canteen.tills.map { canteen.sell(200, at: $0, before: now, &dice) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (place, till) in canteen.tills.enumerated() {
                let sold = memories[place].map(\.sold)
                group.addTask {
                    var dice = SeededGenerator(seed: place)
                    // Told to the end, the till has lost what it was answered, and begins again.
                    for _ in 1...3 {
                        var waiting = sold.shuffled(using: &dice)
                        while !waiting.isEmpty {
                            let some = Array(waiting.prefix(1 + dice.below(30)))
                            let gone = try await canteen.settle((some + dice.some(of: some, percent: 20)).shuffled(using: &dice), by: till)
                            waiting.removeAll { gone.contains($0.saleID) }
                            waiting.shuffle(using: &dice)
                        }
                    }
                }
            }
            group.addTask { try await self.killEverything(site, canteen) }
            try await group.waitForAll()
        }
        let expected = memories.flatMap { $0.map(\.kept) }
        try await eventually(within: StormSite.patience, "every sale is paid") {
            try await canteen.count("select count(*) from sale where state = 'completed'") == expected.count
        }
        for database in [canteen.database, site.ledger] {
            try await eventually(within: StormSite.patience, "nothing waits to be said") {
                try await canteen.count("select count(*) from outbox", in: database) == 0
            }
        }
        // Each sale once, under its own day, at its day's price; so the sums of every child, till and day are equal too.
        let kept = try await canteen.kept()
        let charged = try await canteen.charged()
        expect(kept.count == expected.count && Set(kept) == Set(expected))
        expect(charged.count == expected.count && Set(charged) == Set(expected))
        expectEqual(charged.map(\.amount).total, expected.map(\.amount).total)
        // Nobody had a kopeck: what was eaten is a debt.
        let balances = try await canteen.ask(site.ledger) {
            try $0.rows("select person_id, balance from meals_account", as: UUID.self, Money.self)
        }
        for (child, balance) in balances {
            let eaten = expected.filter { $0.child == child }.map(\.amount).total
            expectEqual(balance, -eaten, "child \(child.text)")
        }
        for copy in 0...3 { try await eventually(within: StormSite.patience, "copy \(copy) serves") { await site.isServing(copy) } }
        let ends = try await site.stop()
        #expect(ends.allSatisfy { $0 == .exited(0) }, "all leave in peace: \((0...3).map { site.log($0).suffix(2_000) })")
        try await expect(site.verify().hasPrefix("The books are right"))
        await canteen.database.close()
    }

    /// Canteen, Ledger, broker and database, each while the others are at work.
    private func killEverything(_ site: StormSite, _ canteen: CanteenOfStorm) async throws {
        func paid(_ count: Int) async throws {
            try await eventually(within: StormSite.patience, "\(count) sales are paid") {
                try await canteen.count("select count(*) from sale where state = 'completed'") >= count
            }
        }
        try await paid(100)
        site.kill(2)
        try await paid(200)
        try site.start(2)
        try await site.restart("postgres")
        try await paid(400)
        site.kill(0)
        site.kill(3)
        try await site.restart("rabbitmq")
        for copy in [0, 3] { try site.start(copy) }
        try await paid(600)
        for copy in 0...3 { site.kill(copy) }
        for copy in 0...3 { try site.start(copy) }
        try await paid(800)
        site.kill(1)
        site.kill(2)
        for copy in [1, 2] { try site.start(copy) }
    }
}
