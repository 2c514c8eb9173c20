import Directory
import Foundation
import Messaging
import Postgres
import Web

/// The routes by which an accountant reads the consents to automatic top-ups, and stops one.
struct ConsentRoutes: Sendable {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        book.page("/ledger/desk/auto-top-ups", .topUpAtDesk, about: .anySchool, inputs: AccountSearch.input.and(LatestRows.page)) {
            try await ConsentsPage(for: $0, database)
        }
        book.post("/ledger/schools/{school}/auto-top-ups/{consent}/stop", .topUpAtDesk, about: .school(parameter: "school")) {
            try await stop($0)
        }
    }

    private func stop(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("consent")
        let number: String = try await database.transaction { tx in
            guard let (topUp, account) = try AutoTopUp.one(id, in: tx)?.locked(in: tx, at: visit.now), account.schoolID == school else {
                throw Problem.notFound
            }
            try topUp.stop(by: visit.viewer.personID, in: tx, at: visit.now)
            try AutoTopUp.tellInterventions(on: account, in: tx, outbox, at: visit.now)
            return account.number
        }
        return .seeOther(Routes.address("/ledger/desk/auto-top-ups", query: ["code": number]))
    }
}
