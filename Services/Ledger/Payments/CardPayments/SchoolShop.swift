import Foundation
import Kernel
import Postgres

/// The shop of a school's new payments, as pages need it.
struct SchoolShop: Equatable, Sendable {
    let number: String
    /// False for the installation's.
    let isOwn: Bool
    /// Whether Ledger can read its secret.
    let hasSecret: Bool
    /// Nil until the acquirer has answered once.
    let standing: ShopStanding?
    let isTrial: Bool

    var trouble: ShopStanding.Trouble? { hasSecret ? standing?.trouble(isTrial: isTrial) : .secret }
    var takesPayments: Bool { trouble == nil }
    var takesSBP: Bool { standing?.takesSBP ?? true }
    /// Whether pages say that no real money moves.
    var isPlay: Bool { isTrial && standing?.isTest != false }
}

extension Transaction {
    /// Nil for a school that has neither a shop of its own nor the installation's.
    func schoolShop(of school: UUID, among shops: CardShops?) throws -> SchoolShop? {
        let own: StoredShop? = try ownShop(of: school)
        guard let number: String = own?.number ?? shops?.installation?.number else { return nil }
        return SchoolShop(
            number: number, isOwn: own != nil,
            hasSecret: number == shops?.installation?.number || own.flatMap { shops?.open($0) } != nil,
            standing: try standing(ofShop: number), isTrial: shops?.isTrial ?? false)
    }
}
