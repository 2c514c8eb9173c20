import Directory
import Events
import Foundation
import Kernel
import Logging
import Postgres
import RabbitMQ
import Service
import Support
import Testing

@testable import Canteen
@testable import Ledger
@testable import Messaging
@testable import Notifier

/// One service of a sale. Its messages are carried by hand, so that nothing is counted but the sale.
private struct Stop: Sendable {
    let database: Database
    let outbox: Outbox
    let hearing: Hearing

    init<S: SchoolService>(_ service: S.Type, _ database: Database, hearing queue: String) async throws {
        self.database = database
        outbox = Outbox(service: S.name)
        let all: [Hearing] = S.hearings(try await S.parts(database: database, outbox: outbox))
        let found: Hearing? = all.first { $0.queue == queue }
        hearing = try #require(found)
    }

    /// Empties the outbox.
    func said() async throws -> [Delivery] {
        try await database.records("delete from outbox returning event_id, type, body") { row in
            let type: String = try row["type"]
            var properties = MessageProperties()
            properties.messageID = try row["event_id", as: UUID.self].text
            properties.type = type
            return Delivery(
                tag: 1, generation: 0, isRedelivered: false, exchange: "school.events", routingKey: type,
                body: try row["body", as: Bytes.self].bytes, properties: properties)
        }
    }

    /// Hears messages as one batch, and gives the round trips until its commit and after it.
    func hear(_ deliveries: [Delivery]) async throws -> [Int] {
        let broker = try BrokerConfiguration(url: TestServers.amqp, name: "test")
        let loop = HearingLoop(
            hearing, outbox: outbox, database: database, broker: broker, logger: Logger(label: "test"))
        // What is to be told after a commit is kept for the whole process, and earlier tests leave theirs there.
        await hearing.afterBatch?(database)
        return [
            try await roundTrips { try await database.transaction { try loop.apply(loop.taken(deliveries), in: $0) } },
            try await roundTrips { await hearing.afterBatch?(database) },
        ]
    }
}

private func roundTrips(of work: () async throws -> Void) async throws -> Int {
    let log = StatementLog()
    try await log.noting(work)
    return log.roundTrips
}

/// Besides these a sale's three messages cost their relay two each (`RelayTests`), of which the till waits for two.
@Suite("A sale's round trips to the database") struct SaleRoundTripTests {
    private let school: UUID = .v7()
    private let child: UUID = .v7()
    private let card = "04A2B3C4D5"

    @Test("A purchase at the buffet makes five at the till, two in Ledger, four to end, and four in Notifier")
    func purchase() async throws {
        try await TestDatabase.with(CanteenService.migrations) { canteen in
            try await TestDatabase.with(LedgerService.migrations) { ledger in
                try await TestDatabase.with(NotifierService.migrations) { notifier in
                    try await sell(
                        Stop(CanteenService.self, canteen.database, hearing: "canteen.ledger"),
                        Stop(LedgerService.self, ledger.database, hearing: "ledger.charges"),
                        Stop(NotifierService.self, notifier.database, hearing: "notifier.feed"))
                }
            }
        }
    }

    private func sell(_ canteen: Stop, _ ledger: Stop, _ notifier: Stop) async throws {
        let key: String = try await open(canteen, ledger, notifier)
        let tea: [UUID] = try await canteen.database.rows("select id from product", as: UUID.self)
        let basket = Basket(lines: tea.map { Basket.Line(item: $0, quantity: 1) })
        let id: UUID = .v7()
        let awaited = AwaitedSale(id)
        let atTill: Int = try await roundTrips {
            let till: Till? = try await Till.presenting(key, canteen.database)
            let sell = SellGoods(
                saleID: id, school: school, till: till, buyer: .card(card), basket: basket, kind: .personal,
                soldAt: nil, localSequence: nil, soldBy: nil)
            // An hour ahead, so that the charge is in time on any machine.
            _ = try await canteen.database.transaction {
                try sell.run(now: Date() + 3600, in: $0, outbox: canteen.outbox)
            }
        }
        expectEqual(atTill, 5)
        try await expectEqual(ledger.hear(canteen.said()), [2, 0])
        let accepted: [Delivery] = try await ledger.said()
        expectNil(awaited.completed)
        // What follows a commit tells the other copies; a test beside this one may have done it already.
        let ending: [Int] = try await canteen.hear(accepted)
        expect(ending[0] == 3 && ending[1] <= 1, "\(ending)")
        let stored: Sale? = try await Sale.sale(id, canteen.database)
        expectEqual(stored?.state, .completed)
        expectEqual(awaited.completed, stored)
        let telling: [Int] = try await notifier.hear(accepted + canteen.said())
        expect(telling[0] == 3 && telling[1] <= 1, "\(telling)")
        try await expectEqual(notifier.database.rows("select kind from notice", as: String.self), ["purchase"])
        try await expectEqual(notifier.database.rows("select balance_kopecks from child_account", as: Int.self), [8_500])
    }

    /// A pupil with a card and 100 roubles, and tea for 15; gives the key of the till.
    private func open(_ canteen: Stop, _ ledger: Stop, _ notifier: Stop) async throws -> String {
        let place = SchoolChanged(
            schoolID: school, version: 1, name: "Школа № 7", timeZone: "Europe/Moscow", modules: [], contacts: [])
        let pupil = PupilChanged(
            personID: child, version: 1, schoolID: school, accountNumber: "0270000001", pupilCode: "I44F2EUE1",
            ended: false)
        let issued = CardChanged(
            cardID: .v7(), version: 1, personID: child, number: card, kind: .serviceCard, status: .active,
            validUntil: nil, ended: false)
        for stop in [canteen, notifier] {
            try await stop.database.transaction { tx in
                try Directory.apply([Told(place)], in: tx)
                try Directory.apply([Told(pupil)], in: tx)
            }
        }
        try await ledger.database.transaction { tx in
            try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, ledger.outbox, at: Date())
            let cash = TopUpAtDesk(id: .v7(), child: child, amount: Money(kopecks: 10_000), receipt: "1", by: .v7())
            _ = try cash.run(in: tx, ledger.outbox, at: Date())
        }
        let key: Till.Key = try await canteen.database.transaction { tx in
            try KnownCard.remember([Received(issued)], in: tx)
            _ = try Product.put("Чай", group: "Напитки", price: Money(kopecks: 1_500), school: school, in: tx)
            return try RegisterTill(school: school, name: "Касса 1").run(in: tx, outbox: canteen.outbox)
        }
        for stop in [canteen, ledger] { _ = try await stop.said() }
        return key.key
    }
}
