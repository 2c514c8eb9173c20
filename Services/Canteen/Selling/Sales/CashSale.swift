import Events
import Foundation
import Kernel
import Postgres

/// Something that was paid in cash. It asks nobody and is complete at once; Ledger is only told of it.
struct CashSale: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    let tillName: String
    /// Nil for a buyer without a card.
    let personID: UUID?
    let amount: Money
    let items: [SoldItem]
    let portions: [SoldPortions]
    let basket: [Basket.Line]
    let soldBy: UUID
    let soldAt: Date
    let day: Day
    let isOffline: Bool
    let receivedAt: Date
    /// When the money was given back.
    let undoneAt: Date?
    let undoingReceivedAt: Date?

    static let list: SQL = """
        id, school_id, till_name, person_id, amount_kopecks, items, portions, basket, sold_by, sold_at, day, is_offline,
        received_at, undone_at, undoing_received_at
        """

    var isUndone: Bool { undoneAt != nil }

    var event: CashSaleChanged {
        CashSaleChanged(
            saleID: id, schoolID: schoolID, personID: personID, day: day, amount: amount,
            what: Basket.Priced(items: items, amount: amount, meal: nil, goods: []).description,
            portions: portions.isEmpty ? nil : portions, soldAt: soldAt, by: soldBy, isUndone: isUndone)
    }

    static func locked(_ id: UUID, in transaction: borrowing Transaction) throws -> CashSale? {
        try transaction.record("select \(list) from cash_sale where id = \(id) for update", as: CashSale.self)
    }

    static func exists(_ id: UUID, in transaction: borrowing Transaction) throws -> Bool {
        try transaction.first("select id from cash_sale where id = \(id)", as: UUID.self) != nil
    }

    /// Returns a school's cash sales of a day, the undone ones too.
    static func all(at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [CashSale] {
        try transaction.records(
            "select \(list) from cash_sale where school_id = \(school) and day = \(day) order by sold_at, id",
            as: CashSale.self)
    }

    /// Returns a page of all cash sales, for republishing.
    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [CashSaleChanged] {
        try transaction.records(
            """
            select \(list) from cash_sale where \(page.rows(by: "id"))
            """, as: CashSale.self
        ).map(\.event)
    }
}

extension CashSale: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], schoolID: row["school_id"], tillName: row["till_name"], personID: row["person_id"],
            amount: row["amount_kopecks"], items: row["items", as: JSON<[SoldItem]>.self].value,
            portions: row["portions", as: JSON<[SoldPortions]>.self].value,
            basket: row["basket", as: JSON<[Basket.Line]>.self].value, soldBy: row["sold_by"], soldAt: row["sold_at"],
            day: row["day"], isOffline: row["is_offline"], receivedAt: row["received_at"], undoneAt: row["undone_at"],
            undoingReceivedAt: row["undoing_received_at"])
    }
}
