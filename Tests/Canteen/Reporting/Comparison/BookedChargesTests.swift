import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

/// A day's sales, what Canteen was told of their charges, and what the books have: the same but for one.
@Suite("Charges that the books have otherwise", .database(CanteenService.migrations)) struct BookedChargesTests {
    let canteen = CanteenOfTests()

    private enum Planted: CaseIterable {
        case nothing, answerLost, notBooked, otherSum, otherDay, notSold, refusedHere
    }

    private static let price = Money(kopecks: 1_500)

    private func movement(_ sale: UUID, _ amount: Money = Self.price) -> BookedCharge {
        let charge = Attempt.chargeID(of: sale, number: 1)
        return BookedCharge(
            movementID: charge, chargeID: charge, saleID: sale, personID: canteen.masha, amount: amount, what: "Чай",
            soldOn: canteen.today, at: canteen.now)
    }

    private func report(_ day: Day) async throws -> [DayReport.Difference] {
        try await canteen.database.read { [canteen] in try DayReport(school: canteen.school, day: day, in: $0).differences }
    }

    /// Ledger's sum of a day and the movements behind it, some of them twice, in any order and in several messages.
    private func book(_ day: Day, _ movements: [BookedCharge], _ dice: inout SeededGenerator) async throws {
        let booked = DayBooked(
            bookID: .v7(), version: 2, schoolID: canteen.school, day: day, count: movements.count, amount: movements.map(\.amount).total,
            until: SchoolZone.moscow.start(of: day + 1))
        let told = (movements + movements.filter { _ in Bool.random(using: &dice) }).shuffled(using: &dice)
        let half = told.count / 2
        let lists = [Array(told[..<half]), Array(told[half...])].map {
            Received(ChargesBooked(bookID: booked.bookID, schoolID: canteen.school, day: day, charges: $0))
        }
        try await canteen.database.transaction { tx in
            for list in lists { try BookedCharges.remember([list], in: tx) }
            try BookedDay.remember(Received(booked), in: tx)
        }
    }

    @Test("Whatever single charge the books have otherwise is the one that is listed, and none where they agree", arguments: 1...14)
    func oneIsListed(seed: Int) async throws {
        try await canteen.open()
        var dice = SeededGenerator(seed: UInt64(seed))
        let planted = Planted.allCases[seed % Planted.allCases.count]
        let sales = (0..<Int.random(in: 2...6, using: &dice)).map { _ in UUID.v7() }
        let odd = try #require(sales.randomElement(using: &dice))
        for sale in sales {
            try await canteen.sell(sale)
            switch planted {
            case .answerLost where sale == odd: break
            case .refusedHere where sale == odd: try await canteen.decline(sale)
            default: try await canteen.accept(sale)
            }
        }
        var movements = sales.map { movement($0) }
        let tomorrow = canteen.today + 1
        let expected: (sale: UUID?, kind: DayReport.Difference.Kind)?
        switch planted {
        case .nothing: expected = nil
        case .answerLost: expected = (odd, .notHeard)
        case .refusedHere: expected = (odd, .notSold)
        case .notBooked:
            movements.removeAll { $0.saleID == odd }
            expected = (odd, .notInBooks)
        case .otherSum:
            movements = sales.map { movement($0, $0 == odd ? Money(kopecks: 1_700) : Self.price) }
            expected = (odd, .told(Self.price))
        case .otherDay:
            movements.removeAll { $0.saleID == odd }
            try await book(tomorrow, [onNextDay(movement(odd))], &dice)
            expected = (odd, .chargedOn(tomorrow))
        case .notSold:
            movements.append(movement(.v7()))
            expected = (nil, .unknown("Чай"))
        }
        try await book(canteen.today, movements, &dice)
        let found = try await report(canteen.today)
        expectEqual(found.map(\.sale), expected.map { [$0.sale] } ?? [], "\(planted)")
        expectEqual(found.map(\.kind), expected.map { [$0.kind] } ?? [], "\(planted)")
        if planted == .otherDay { try await expectEqual(report(tomorrow).map(\.kind), [.soldOn(canteen.today)]) }
    }

    private func onNextDay(_ one: BookedCharge) -> BookedCharge {
        BookedCharge(
            movementID: one.movementID, chargeID: one.chargeID, saleID: one.saleID, personID: one.personID, amount: one.amount,
            what: one.what, soldOn: one.soldOn, at: one.at + 86_400)
    }

    @Test("While some charges have not been named nobody is accused; a purchase that was taken back is no difference")
    func halfAList() async throws {
        try await canteen.open()
        let tea = UUID.v7()
        let undone = UUID.v7()
        for sale in [tea, undone] { try await canteen.sell(sale) }
        try await canteen.accept(tea)
        try await canteen.giveUp(undone)
        try await canteen.withdraw(undone, wasPosted: true)
        let back = BookedCharge(
            movementID: .v7(), chargeID: Attempt.chargeID(of: undone, number: 1), saleID: undone, personID: canteen.masha,
            amount: .zero - Self.price, what: "Чай", soldOn: canteen.today, at: canteen.now)
        let booked = DayBooked(
            bookID: .v7(), version: 1, schoolID: canteen.school, day: canteen.today, count: 1, amount: Self.price, until: canteen.now + 60)
        try await canteen.database.transaction { try BookedDay.remember(Received(booked), in: $0) }
        for movement in [back, movement(undone), movement(tea)] {
            let list = Received(
                ChargesBooked(bookID: booked.bookID, schoolID: canteen.school, day: canteen.today, charges: [movement]))
            try await canteen.database.transaction { try BookedCharges.remember([list], in: $0) }
            try await expect(report(canteen.today).isEmpty)
        }
    }
}
