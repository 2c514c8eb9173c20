import Directory
import Foundation
import Kernel

/// A child's money as it stands on a day.
struct ChildAccount: Sendable {
    /// Something that could not be charged and waits for money.
    struct Due: Sendable, Codable {
        let title: String
        let amount: Money
        let isTrip: Bool
    }

    let balance: Money
    /// What is on its way out of the account, so that the child cannot spend it.
    let held: Money
    let limit: Money?
    let spent: Money
    /// How long the money lasts; nil where no coming school day costs the family anything.
    var forecast: MoneyForecast?
    var dues: [Due] = []

    var free: Money { balance - held }
    var owed: Money { dues.map(\.amount).total }

    func topUp(for child: UUID) -> TopUpOffer { TopUpOffer(child: child, free: free - owed, forecast: forecast) }
}
