import Events
import Foundation
import Kernel
import Messaging
import Postgres

@testable import Canteen
@testable import Ledger

/// Two children with accounts, and tea for them, in Canteen's and Ledger's databases.
struct Buffet: Sendable {
    static let price = Money(kopecks: 1_500)

    let world = World()
    let cashier = UUID.v7()

    var children: [UUID] { [world.child, world.classmate] }
    private var tea: UUID { .derived(from: world.school, "product Чай") }

    var prices: PriceList {
        let item = PriceList.Item(item: tea, name: "Чай", title: "Чай", group: "Напитки", price: Self.price, meal: nil, parts: [])
        return PriceList(school: world.school, day: Day(daysSince1970: 20_000), items: [item])
    }

    /// - Parameter paid: what each child has on the account.
    func open(canteen: Database, ledger: Database, ledgerOutbox: Outbox, paid: Money) async throws {
        try await world.settle(in: canteen)
        try await canteen.transaction { tx in
            _ = try Product.put("Чай", group: "Напитки", price: Self.price, school: world.school, in: tx)
            try PriceList.keep([prices], in: tx, at: Date())
        }
        try await ledger.transaction { tx in
            try tx.openBooks(of: world.school, version: 1, zone: .moscow, at: Date())
            for (index, child) in children.enumerated() {
                let pupil = PupilChanged(
                    personID: child, version: 1, schoolID: world.school, accountNumber: "000000000\(index)", pupilCode: "I0000000\(index)",
                    ended: false)
                try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, ledgerOutbox, at: Date())
                _ = try TopUpAtDesk(id: .v7(), child: child, amount: paid, receipt: "\(index)", by: cashier).run(
                    in: tx, ledgerOutbox, at: Date())
            }
        }
    }

    func selling(_ sale: UUID, to child: UUID) -> SellGoods {
        SellGoods(
            saleID: sale, school: world.school, till: nil, buyer: .person(child),
            basket: Basket(lines: [Basket.Line(item: tea, quantity: 1)]),
            kind: .personal, soldAt: nil, localSequence: nil, soldBy: cashier)
    }
}
