import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What a pupil may still spend today: a fragment of his home page, and the only sum of his account that he can see.
///
/// It is empty unless a parent has allowed it (AC-06).
struct SpendingForPupil: Encodable, Sendable {
    static let isShown = Input.tick("shown")

    let sum: String

    static func add(to book: inout RouteBook, _ database: Database, _ pages: Pages) {
        book.get("/ledger/left-today", .seePurchases, about: .oneself) { visit in
            let left: Money? = try await left(for: visit, database)
            let text: String? = left.flatMap {
                pages.render(SpendingForPupil(sum: visit.money($0)), template: "limit/left", language: visit.language)
            }
            return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
        }
        book.form(
            "/ledger/children/{child}/left-today", .setLimit, about: .child(parameter: "child"), inputs: isShown,
            again: { try await LimitPage(for: $0, database, wrong: $1) }
        ) { try await allow($0, database) }
    }

    static func isAllowed(to child: UUID, in tx: borrowing Transaction) throws -> Bool {
        try tx.first("select shows_pupil_left from meals_account where id = \(Account.id(of: child))", as: Bool.self) ?? false
    }

    private static func left(for visit: Visit, _ database: Database) async throws -> Money? {
        let child: UUID = visit.viewer.personID
        guard visit.viewer.isPupil else { return nil }
        return try await database.read { tx -> Money? in
            guard try isAllowed(to: child, in: tx), let account = try tx.account(of: child, at: visit.now), account.isOpen
            else { return nil }
            return max(.zero, min(account.limit.left ?? account.free, account.free))
        }
    }

    private static func allow(_ visit: Visit, _ database: Database) async throws -> Answer {
        let child: UUID = try visit.uuid("child")
        let shown: Bool = try await visit.formReader().read(isShown)
        let changed: Int = try await database.transaction {
            try $0.execute("update meals_account set shows_pupil_left = \(shown) where id = \(Account.id(of: child))")
        }
        guard changed == 1 else { throw Problem.notFound }
        return .seeOther(Routes.address("/ledger/children/{child}/limit", child, fragment: "pupil"))
    }
}
