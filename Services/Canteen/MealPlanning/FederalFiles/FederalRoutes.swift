import Directory
import Foundation
import HTTPTypes
import Messaging
import Postgres
import Web

/// What the federal monitoring reads, and the kitchen's page about it.
struct FederalRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database = database
        let form = FederalForm(database: database, outbox: outbox)
        let again: @Sendable (Visit, FieldErrors) async throws -> FederalPage = { try await FederalPage(for: $0, database, errors: $1) }
        book.open(.get, "/canteen/food/{school}/{file}") { try await FoodFolder.file($0, database) }
        book.page(FederalPage.path, .editMenu, about: .anySchool, inputs: Input.saved) { try await FederalPage(for: $0, database) }
        book.form(
            FederalPage.path + "/breaks", .editMenu, about: .anySchool, inputs: FederalForm.pause, again: again
        ) { try await form.pause($0) }
        book.post(FederalPage.path + "/breaks/{day}/end", .editMenu, about: .anySchool) { try await form.endPause($0) }
        book.form(
            FederalPage.path + "/index", .editMenu, about: .anySchool, inputs: FederalForm.index, again: again
        ) { try await form.answer($0) }
    }
}
