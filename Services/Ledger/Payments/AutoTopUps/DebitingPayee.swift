import Directory
import Foundation
import Postgres

/// The organisation that debits a payer's card, as the terms of a consent name it.
struct DebitingPayee: Sendable {
    let name: String
    let inn: String?

    init(of account: Account, _ shops: CardShops?, in tx: borrowing Transaction) throws {
        name = try Directory.school(account.schoolID, in: tx)?.name ?? ""
        inn = try tx.schoolShop(of: account.schoolID, among: shops)?.standing?.inn
    }
}
