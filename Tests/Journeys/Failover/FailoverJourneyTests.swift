import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Support
import Testing

@testable import Canteen
@testable import Ledger
@testable import Service

/// From a database that goes back in time, through the broker, to the till and the family's feed.
@Suite("Journey of a failover") struct FailoverJourneyTests {
    private static let queues = ["canteen.ledger", "canteen.comparisons", "ledger.charges", "ledger.comparisons", "notifier.feed"]
    private let buffet = Buffet()
    private let logger = NotedLog().logger

    private func watch<S: SchoolService>(_ service: S.Type, _ six: SixServices) async throws -> DatabaseWatch {
        let member = six.member(S.name)
        let watch = DatabaseWatch(database: member.database, outbox: member.outbox, logger: logger, republishDelay: 0) {
            try S.afterLosing($0, in: $1, outbox: $2)
        }
        try await watch.look()
        return watch
    }

    private func open(_ six: SixServices) async throws {
        let ledger = six.member("ledger")
        try await buffet.open(
            canteen: six.member("canteen").database, ledger: ledger.database, ledgerOutbox: ledger.outbox, paid: Money(kopecks: 9_000))
    }

    /// Without the network, so that no speed decides whether it is paid.
    private func sell(_ six: SixServices, sale: UUID = .v7(), inFeed count: Int) async throws {
        let canteen = six.member("canteen")
        try await canteen.database.transaction { [buffet] in
            _ = try SettleSale(sale: buffet.selling(sale, to: buffet.world.child), prices: buffet.prices.id)
                .run(now: Date(), in: $0, outbox: canteen.outbox)
        }
        try await eventually("the purchase is in the feed") { try await purchasesInFeed(six) == count }
    }

    private func snapshot(_ name: String, _ six: SixServices) async throws -> Snapshot {
        let database = six.member(name).database
        try await eventually("the outbox is empty") { try await database.rows("select count(*) from outbox", as: Int.self) == [0] }
        return try await Snapshot(database)
    }

    /// Puts a database back behind its last heartbeat and lets the service notice.
    private func rewind(_ name: String, to snapshot: Snapshot, _ watch: DatabaseWatch, _ six: SixServices) async throws {
        try await watch.look()
        await six.stop(name)
        try await snapshot.restore(six.member(name).database)
        try await expect(watch.look() != .unchanged)
        try await expectEqual(six.member(name).database.rows("select count(*) > 0 from lost_writes", as: Bool.self), [true])
        await six.start(name)
    }

    private func compare(_ six: SixServices) async throws {
        let canteen = six.member("canteen")
        let work = CompareSales(context: JobContext(canteen.database, canteen.outbox, logger: logger), zone: .moscow)
        try await eventually("a comparison has ended") {
            _ = try await work.round()
            return try await canteen.database.rows(
                "select exists (select from sales_comparison where night is null and finished_at is not null)", as: Bool.self) == [true]
        }
    }

    private func purchasesInFeed(_ six: SixServices) async throws -> Int? {
        try await six.member("notifier").database.rows("select count(*) from notice where kind = 'purchase' and not ended", as: Int.self)
            .first
    }

    /// In Ledger, at the till and on the family's home page.
    private func expectBalance(_ kopecks: Int64, _ six: SixServices) async throws {
        let child = buffet.world.child
        let queries: [String: SQL] = [
            "ledger": "select balance from meals_account where person_id = \(child)",
            "canteen": "select balance_kopecks from account_hint where person_id = \(child)",
            "notifier": "select balance_kopecks from child_account where child_id = \(child)",
        ]
        for (name, query) in queries {
            try await eventually("\(name) has the balance \(kopecks)") {
                try await six.member(name).database.rows(query, as: Int64.self) == [kopecks]
            }
        }
    }

    @Test("Ledger loses two charges and an allowance: the till follows its books, and the sales are charged again")
    func ledgerGoesBack() async throws {
        try await SixServices.with(hears: { Self.queues.contains($0) }) { six in
            let ledger = six.member("ledger")
            let canteen = six.member("canteen").database
            try await open(six)
            let watch = try await watch(LedgerService.self, six)
            try await sell(six, inFeed: 1)
            let before = try await snapshot("ledger", six)
            for count in 2...3 { try await sell(six, inFeed: count) }
            try await ledger.database.transaction { try ledger.outbox.publish(AllowanceChanged.example, in: $0) }
            try await eventually { try await canteen.rows("select count(*) from known_allowance", as: Int.self) == [1] }
            try await expectBalance(4_500, six)

            try await rewind("ledger", to: before, watch, six)
            _ = try await RepublishStates(
                context: JobContext(ledger.database, ledger.outbox, logger: logger), republications: LedgerService.republications,
                copyID: watch.copyID
            ).round()
            try await expectBalance(7_500, six)
            try await eventually { try await canteen.rows("select count(*) from known_allowance", as: Int.self) == [0] }

            try await compare(six)
            try await expectBalance(4_500, six)
            try await eventually {
                try await canteen.rows("select kind from sale_difference where settled_at is not null", as: String.self)
                    == ["notCharged", "notCharged"]
            }
            try await expectEqual(purchasesInFeed(six), 3)
        }
    }

    @Test("A purchase that both lose leaves the feed until its till sends it again; one that Ledger still charges stays and is listed")
    func bothGoBack() async throws {
        try await SixServices.with(hears: { Self.queues.contains($0) }) { six in
            try await open(six)
            let ledgerWatch = try await watch(LedgerService.self, six)
            let canteenWatch = try await watch(CanteenService.self, six)
            try await sell(six, inFeed: 1)
            let canteenBefore = try await snapshot("canteen", six)
            try await sell(six, inFeed: 2)
            let ledgerBefore = try await snapshot("ledger", six)
            let lost = UUID.v7()
            try await sell(six, sale: lost, inFeed: 3)
            try await rewind("canteen", to: canteenBefore, canteenWatch, six)
            try await rewind("ledger", to: ledgerBefore, ledgerWatch, six)

            try await compare(six)
            try await eventually("the lost purchase has left the feed") { try await purchasesInFeed(six) == 2 }
            try await expectEqual(six.member("canteen").database.rows("select kind from sale_difference", as: String.self), ["unknownSale"])
            try await sell(six, sale: lost, inFeed: 3)
            try await expectBalance(4_500, six)
        }
    }
}
