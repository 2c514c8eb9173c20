import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// Undoes a class's meal charges for the tutor, on the day they were made; later only a refund can (AC-12).
struct UndoMeal {
    /// The reason stored with the sale; in Russian, since families read it and the accounts are kept in Russian.
    static let reason = "отмечено по ошибке"

    let schoolClass: UUID
    let day: Day
    let meal: MealKind
    /// The sales to undo; naming sales rather than children keeps a resent form from undoing a later charge.
    let sales: Set<UUID>

    /// - Returns: how many of the sales are taken back, by this call or an earlier one.
    @discardableResult
    func run(in transaction: borrowing Transaction, outbox: Outbox, at now: Date) throws -> Int {
        guard let record = try Directory.schoolClass(schoolClass, in: transaction) else { return 0 }
        let today = try Directory.zone(of: record.schoolID, in: transaction).day(of: now)
        let bills = try Places(of: record, on: day, in: transaction).of(meal).compactMap(\.bill).filter { sales.contains($0.sale) }
        let ids = bills.filter { $0.canBeUndone(on: today) }.map(\.sale)
        for sale in try Sale.found("\(Sale.columns) where id = any(\(ids)) order by id for update", in: transaction) {
            try UndoSale.withdraw(sale, because: Self.reason, note: "the tutor undid it", in: transaction, outbox: outbox)
        }
        return ids.count + bills.count(where: \.isTakenBack)
    }
}

extension Place.Bill {
    func canBeUndone(on today: Day) -> Bool { isPaid && chargedOn == today }
}
