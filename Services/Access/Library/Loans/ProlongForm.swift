import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the form with which a reader, or a pupil's family, prolongs a loan.
struct ProlongForm {
    /// The query parameter that makes the next page confirm the prolongation.
    static let done = Input.tick("done", value: "prolonged")

    let database: Database
    let outbox: Outbox

    func prolong(_ visit: Visit) async throws -> Answer {
        let loan = try visit.uuid("loan")
        let today = visit.today
        let outbox = outbox
        let isDone = try await database.transaction { tx in try LibraryCounter.prolong(loan, on: today, outbox, in: tx) }
        return .seeOther(isDone ? "/access/library?done=prolonged" : "/access/library")
    }

    /// Prolongs the viewer's own loan. Another person's loan is not found.
    func prolongOwn(_ visit: Visit) async throws -> Answer {
        let loan = try visit.uuid("loan")
        let person = visit.viewer.personID
        let today = visit.today
        let outbox = outbox
        let isDone = try await database.transaction { tx -> Bool in
            guard try Loan.person(of: loan, in: tx) == person else { throw Problem.notFound }
            return try LibraryCounter.prolong(loan, on: today, outbox, in: tx)
        }
        return .seeOther(isDone ? "/access/my-books?done=prolonged" : "/access/my-books")
    }
}
