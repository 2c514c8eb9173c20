import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen
@testable import Ledger
@testable import Messaging

/// Random histories of Canteen and Ledger over their real databases: messages come late, twice and in any order, comparisons run in the
/// middle of it all, and databases go back in time.
@Suite("Money is never moved twice") struct ComparisonStormTests {
    enum Loser: CaseIterable, Sendable {
        case nobody, ledger, canteen, both
    }

    @Test("BY-01: in the end every sale is paid once, and every other charge is listed", arguments: Loser.allCases, Seeds.of(1...5))
    func storm(loser: Loser, seed: Int) async throws {
        try await TestDatabase.with(CanteenService.migrations) { canteen in
            try await TestDatabase.with(LedgerService.migrations) { ledger in
                var storm = try await Storm(canteen: canteen.database, ledger: ledger.database, seed: seed)
                for _ in 1...3 {
                    try await storm.play(steps: 25)
                    let before = (canteen: try await Snapshot(canteen.database), ledger: try await Snapshot(ledger.database))
                    try await storm.play(steps: 35)
                    if loser == .ledger || loser == .both { try await storm.rewind(LedgerService.self, storm.ledger, to: before.ledger) }
                    if loser == .canteen || loser == .both, loser != .both || storm.dice.chance(70) {
                        try await storm.rewind(CanteenService.self, storm.canteen, to: before.canteen)
                    }
                }
                try await storm.calmDown()
                try await storm.expectAgreement()
                let found = try await canteen.database.rows("select kind from sale_difference", as: String.self)
                if loser == .nobody { #expect(found.isEmpty, "what is on its way is no difference") }
                if loser == .ledger { #expect(!found.contains("unknownSale") && !found.contains("undone"), "Canteen has lost nothing") }

                let movements = try await ledger.database.rows("select count(*) from movement", as: Int.self)
                try await storm.calmDown()
                try await expectEqual(ledger.database.rows("select count(*) from movement", as: Int.self), movements, "comparing again")
            }
        }
    }
}

private struct Storm {
    struct Side: Sendable {
        let database: Database
        let outbox: Outbox
        let subscriptions: [Messaging.Subscription]
    }

    struct Message: Sendable {
        let type: String
        let body: [UInt8]
    }

    /// Enough for a few teas, so that some are declined.
    private static let paid = Money(kopecks: 9_000)

    let canteen: Side
    let ledger: Side
    var dice: SeededGenerator
    private let buffet = Buffet()
    /// The broker, which never goes back.
    private var queued: [Message] = []
    /// What tills have sent, and may send again.
    private var sales: [SellGoods] = []

    init(canteen: Database, ledger: Database, seed: Int) async throws {
        func side<S: SchoolService>(_ service: S.Type, _ database: Database) async throws -> Side {
            let parts = try await S.parts(database: database)
            let hearings = S.hearings(parts).filter { ["canteen.ledger", "ledger.charges"].contains($0.queue) }
            return Side(database: database, outbox: parts.outbox, subscriptions: hearings.flatMap(\.subscriptions))
        }
        self.canteen = try await side(CanteenService.self, canteen)
        self.ledger = try await side(LedgerService.self, ledger)
        dice = SeededGenerator(seed: seed)
        try await buffet.open(canteen: canteen, ledger: ledger, ledgerOutbox: self.ledger.outbox, paid: Self.paid)
    }

    mutating func play(steps: Int) async throws {
        for _ in 0..<steps {
            switch dice.below(100) {
            case ..<22: try await sell()
            case ..<27: try await undo()
            case ..<31: try await giveUp(limit: 1)
            case ..<37: try await compare()
            default:
                try await relay()
                guard !queued.isEmpty else { continue }
                let place = dice.below(queued.count)
                let isRepeated = dice.chance(15)
                if try await deliver(queued[place]), !isRepeated { queued.remove(at: place) }
            }
        }
    }

    func rewind<S: SchoolService>(_ service: S.Type, _ side: Side, to snapshot: Snapshot) async throws {
        try await snapshot.restore(side.database)
        side.outbox.adopt(epoch: side.outbox.epoch + 1)
        try await side.database.transaction {
            try S.afterLosing(DateInterval(start: Date() - 600, end: Date()), in: $0, outbox: side.outbox)
        }
    }

    /// Everything is delivered, and compared twice as after a failover.
    mutating func calmDown() async throws {
        try await drain()
        try await giveUp(limit: 1000)
        try await drain()
        // Whatever was planned is replaced, so that exactly two are left.
        try await canteen.database.execute("delete from sales_comparison")
        for _ in 1...2 {
            try await compare()
            try await drain()
        }
    }

    func expectAgreement() async throws {
        let posted = try await ledger.database.rows(
            "select sale_id, person_id from charge where state = 'posted'", as: UUID.self, UUID.self)
        let states = try await canteen.database.rows("select id, state from sale", as: UUID.self, String.self)
        let open = try await canteen.database.rows(
            "select sale_id, kind from sale_difference where \(SaleDifference.isOpen)", as: UUID.self, String.self)
        let charged = Set(posted.map(\.0))
        let unknown = Set(open.filter { $0.1 == "unknownSale" }.map(\.0))
        let completed = Set(states.filter { $0.1 == "completed" }.map(\.0))
        expectEqual(charged.count, posted.count, "a sale is paid once")
        #expect(completed.subtracting(charged).isEmpty, "what was sold is paid")
        #expect(charged.subtracting(completed).subtracting(unknown).isEmpty, "what is paid was sold, or is listed")
        #expect(unknown.subtracting(charged).isEmpty, "what is listed as charged is charged")
        // A sale that Ledger has paid under an attempt which Canteen has lost can end no other way: it is the accountant's.
        #expect(states.filter { $0.1 == "pending" && !unknown.contains($0.0) }.isEmpty, "no sale waits for ever")
        #expect(open.filter { $0.1 != "notPaid" && !unknown.contains($0.0) }.isEmpty, "everything else is settled")
        for child in buffet.children {
            let balance = try await ledger.database.rows("select balance from meals_account where person_id = \(child)", as: Money.self)
            expectEqual(balance, [Self.paid - Buffet.price * posted.count { $0.1 == child }])
        }
        try await expect(ledger.database.read { try VerifyBooks.firstDifference(in: $0) } == nil)
        try await expectEqual(canteen.database.rows("select count(*) from sales_comparison where finished_at is null", as: Int.self), [0])
    }

    /// A new sale or one that was sent before, at the till or without the network.
    private mutating func sell() async throws {
        if sales.isEmpty || dice.chance(75) { sales.append(buffet.selling(dice.uuid(), to: buffet.children[dice.below(2)])) }
        let sale = sales[dice.chance(75) ? sales.count - 1 : dice.below(sales.count)]
        // The dice say whether the charge comes too late, not the speed of the machine.
        let now = Date() + (dice.chance(15) ? -5 : 300)
        let isOffline = dice.chance(30)
        let age = Double(dice.below(60))
        let prices = buffet.prices.id
        let outbox = canteen.outbox
        try await canteen.database.transaction { tx in
            if isOffline {
                _ = try SettleSale(sale: sale, prices: prices).run(now: now, in: tx, outbox: outbox)
            } else {
                _ = try sale.run(now: now, in: tx, outbox: outbox)
            }
            // Spread over time, they are compared in several slices.
            try tx.execute("update attempt set asked_at = now() - make_interval(secs => \(age)) where sale_id = \(sale.saleID)")
        }
    }

    private func undo() async throws {
        try await canteen.database.transaction { [cashier = buffet.cashier, outbox = canteen.outbox] tx in
            guard let last = try RecentSale.of(cashier, at: Date(), in: tx).first else { return }
            try UndoSale(saleID: last.id, reason: "не тот товар", by: cashier).run(in: tx, outbox: outbox, at: Date())
        }
    }

    private func giveUp(limit: Int) async throws {
        try await canteen.database.transaction { [outbox = canteen.outbox] tx in
            let waiting = try tx.rows(
                "select id from sale where state = 'pending' and not is_offline order by id limit \(limit)", as: UUID.self)
            for sale in waiting { _ = try GiveUpSale(saleID: sale).run(in: tx, outbox: outbox) }
        }
    }

    private func compare() async throws {
        try await canteen.database.transaction { [outbox = canteen.outbox] tx in
            try SalesComparison.plan(since: Date() - 3600, in: tx)
            _ = try SalesComparison.advance(pageSize: 6, in: tx, outbox: outbox)
        }
    }

    private mutating func relay() async throws {
        let heard = (canteen.subscriptions + ledger.subscriptions).map(\.name) + [ChargesQueried.name, ChargesReported.name]
        for side in [canteen, ledger] {
            queued += try await side.database.rows(
                "with sent as (delete from outbox returning *) select type, body from sent where type = any(\(heard)) order by seq",
                as: String.self, Bytes.self
            ).map { Message(type: $0.0, body: $0.1.bytes) }
        }
    }

    /// Until nothing more can be delivered.
    private mutating func drain() async throws {
        var hasMoved = true
        while hasMoved {
            try await relay()
            let all = queued.shuffled(using: &dice)
            queued = []
            for message in all where try await !deliver(message) { queued.append(message) }
            hasMoved = queued.count < all.count
        }
    }

    /// - Returns: false when it has to wait.
    private func deliver(_ message: Message) async throws -> Bool {
        let canteen = canteen
        let ledger = ledger
        switch message.type {
        case ChargesQueried.name:
            let query = try Envelope.decode(message.body, as: ChargesQueried.self, with: EventCoding.decoder).event
            try await ledger.database.transaction {
                try ledger.outbox.publish(ReportCharges(query: query, maximumUnnamed: 3).run(in: $0), in: $0)
            }
        case ChargesReported.name:
            let report = try Envelope.decode(message.body, as: ChargesReported.self, with: EventCoding.decoder).event
            try await canteen.database.transaction { try SalesComparison.receive(report, pageSize: 6, in: $0, outbox: canteen.outbox) }
        default:
            for side in [canteen, ledger] {
                guard let subscription = side.subscriptions.first(where: { $0.name == message.type }) else { continue }
                do {
                    try await side.database.transaction { try subscription.deliver(message.body, in: $0, side.outbox) }
                } catch is NotYet {
                    return false
                }
            }
        }
        return true
    }
}

extension Messaging.Subscription {
    /// Hands one message to the consumer, without a broker.
    func deliver(_ body: [UInt8], in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let content = try read(Arrived(body: body, routingKey: name, receivedAt: Date()), EventCoding.decoder)
        try handle([content], "test", transaction, outbox)
    }
}
