import Foundation
import Kernel
import Postgres

/// A shop that an accountant has entered, as it is stored.
struct StoredShop: Equatable, Sendable {
    let number: String
    let sealedSecret: Data
    let changedAt: Date
}

extension StoredShop: Record {
    init(row: DatabaseRow) throws {
        try self.init(number: row["number"], sealedSecret: row["sealed_secret"], changedAt: row["changed_at"])
    }
}

extension Transaction {
    private static let shopRows: SQL = "select number, sealed_secret, changed_at from card_shop"

    func storedShop(_ number: String) throws -> StoredShop? {
        try record("\(Self.shopRows) where number = \(number)", as: StoredShop.self)
    }

    func storedShops() throws -> [StoredShop] { try records("\(Self.shopRows) order by number", as: StoredShop.self) }

    /// Nil for a school whose payments go to the installation's shop.
    func ownShop(of school: UUID) throws -> StoredShop? {
        try record(
            "\(Self.shopRows) where number = (select shop from school_shop where school_id = \(school))",
            as: StoredShop.self)
    }

    func save(_ shop: StoredShop) throws {
        try execute(
            """
            insert into card_shop (number, sealed_secret, changed_at)
            values (\(shop.number), \(shop.sealedSecret), \(shop.changedAt))
            on conflict (number) do update set sealed_secret = excluded.sealed_secret, changed_at = excluded.changed_at
            """)
    }

    /// Seals every secret with the current key. Returns the shops whose secret no key opens.
    func resealShops(with secrets: ShopSecrets?) throws -> [String] {
        var unreadable: [String] = []
        for shop in try records("\(Self.shopRows) order by number for update", as: StoredShop.self) {
            guard let secrets, let secret = secrets.open(shop.sealedSecret, of: shop.number) else {
                unreadable.append(shop.number)
                continue
            }
            let sealed: Data = try secrets.seal(secret, for: shop.number)
            try save(StoredShop(number: shop.number, sealedSecret: sealed, changedAt: shop.changedAt))
        }
        return unreadable
    }

    /// Sends a school's new payments to a stored shop, or with nil to the installation's. Returns whether that is news.
    @discardableResult
    func chooseShop(_ number: String?, for school: UUID) throws -> Bool {
        guard let number else { return try execute("delete from school_shop where school_id = \(school)") == 1 }
        return try execute(
            """
            insert into school_shop (school_id, shop) values (\(school), \(number))
            on conflict (school_id) do update set shop = excluded.shop where school_shop.shop <> excluded.shop
            """) == 1
    }
}
