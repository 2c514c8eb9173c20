import Directory
import Foundation
import Kernel
import Web

/// The sum that alerts, letters and the home page fill in on Ledger's page of payment.
struct TopUpOffer: Sendable, Equatable {
    private static let schoolDays = 10
    /// What is offered where the family has lately paid nothing.
    private static let usual = Money(roubles: 500)
    private static let step = Money(roubles: 100)
    /// Ledger takes no more in one payment.
    private static let maximum = Money(roubles: 15_000)

    let sum: Money
    let path: String

    /// The debt and ten school days, rounded up to a hundred roubles.
    init(child: UUID, free: Money, forecast: MoneyForecast?) {
        let ahead: Money = forecast.map { $0.dailyCost * Self.schoolDays } ?? Self.usual
        let needed: Money = min(Self.maximum, ahead + max(.zero, -free))
        sum = Self.step * Int((needed.kopecks + Self.step.kopecks - 1) / Self.step.kopecks)
        path = Routes.address("/ledger/children/{child}/top-up", child, query: ["amount": Int(sum.kopecks / 100)])
    }
}
