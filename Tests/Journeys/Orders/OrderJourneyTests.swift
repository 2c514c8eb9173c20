import Support
import Testing

@Suite("Orders through all six services", .serialized) struct OrderJourneyTests {
    @Test(
        "orders about pupils, parents and teachers hold from their days, and cancelling them leaves everything as it was",
        arguments: Seeds.of(0..<8))
    func orders(seed: Int) async throws {
        try await OrderSchool.with { school in
            var dice = SeededGenerator(seed: 8500 + seed)
            var model = OrderModel()
            let family = try await OrderFamily(in: school)
            let before: [String] = try await family.belongings()
            try #require(before.contains("funding reserved") && before.contains { $0.hasPrefix("meeting") }, "\(before)")
            func compare() async throws {
                try await school.six.carry(using: &dice)
                let seen: Set<OrderModel.Fact> = try await school.facts()
                let wrong: [String] = seen.subtracting(model.facts).map { "wrong \($0)" }
                let missing: [String] = model.facts.subtracting(seen).map { "missing \($0)" }
                try #require((wrong + missing).sorted() == [], "seed \(seed), \(model.orders)")
            }
            try await compare()
            for round in 0..<2 {
                var cancellations: [(order: OrderModel.Order, address: String)] = []
                for (number, order) in OrderModel.someOrders(using: &dice).enumerated() {
                    cancellations.append((order, try #require(try await school.issue(order, number: round * 10 + number + 1))))
                    model.orders.append(order)
                    try await compare()
                }
                for (order, address) in cancellations.shuffled(using: &dice) {
                    try await school.post(as: "HEAD", address)
                    model.orders.removeAll { $0 == order }
                    try await compare()
                }
                try await expectEqual(family.belongings(), before, "seed \(seed), \(cancellations.map(\.order))")
            }
            // Another school takes the first pupil in, at noon today or from a later day.
            model.orders = [.move(pupil: 0, to: .otherSchool, from: seed % 2 * 2)]
            try await school.issue(model.orders[0], number: 0)
            try await compare()
        }
    }
}
