import Foundation
import Kernel
import Postgres

/// The organisation that debits a payer's card, as the terms of a consent name it.
struct DebitingPayee: Sendable {
    /// Empty where the shop belongs to another organisation than the holder of the parents' money: the acquirer tells only its ИНН.
    let name: String
    let inn: String?

    init(of account: Account, _ shops: CardShops?, in tx: borrowing Transaction) throws {
        let holder: MoneyHolder = try tx.holder(of: account.schoolID, on: account.today)
        let shop: SchoolShop? = try tx.schoolShop(of: account.schoolID, among: shops)
        let owner: String? = shop?.isPlay == true ? nil : shop?.standing?.inn
        inn = owner ?? holder.inn
        name = holder.inn == nil || holder.inn == inn ? holder.name : ""
    }
}
