import Foundation
import Kernel

/// One account's part of a card payment. The acquirer keeps the shares with the payment, so they outlive a loss of our own rows.
struct CardShare: Codable, Equatable, Sendable {
    let accountID: UUID
    let amount: Money
    let fee: Money

    /// Returns `ACCOUNT:SUM:FEE` in kopecks for each share, with commas between. Six shares take at most 324 of ЮKassa's 512 characters.
    static func text(of shares: [CardShare]) -> String {
        shares.map { "\($0.accountID.text):\($0.amount.kopecks):\($0.fee.kopecks)" }.joined(separator: ",")
    }

    /// Reads ``text(of:)``. Returns none unless the shares are of different accounts and add up to what was paid.
    static func read(_ text: String, ofTotal total: Money?) -> [CardShare] {
        var shares: [CardShare] = []
        for part in text.split(separator: ",") {
            let words: [Substring] = part.split(separator: ":")
            guard words.count == 3, let id = UUID(uuidString: String(words[0])), let amount = UInt32(words[1]), let fee = UInt32(words[2]),
                amount > 0, shares.count < CardRules.mostChildren, !shares.contains(where: { $0.accountID == id })
            else { return [] }
            shares.append(CardShare(accountID: id, amount: Money(kopecks: Int64(amount)), fee: Money(kopecks: Int64(fee))))
        }
        return shares.map { $0.amount + $0.fee }.total == total ? shares : []
    }
}
