import Directory
import Lists
import Messaging
import Postgres
import Web

/// The routes by which a head brings in the balances of the school's former system.
struct OpeningBalanceRoutes {
    let database: Database
    let outbox: Outbox
    let pages: Pages

    func add(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = .school(parameter: "school")
        book.page("/canteen/schools/{school}/opening-balances", .loadOpeningBalances, about: school) {
            try await OpeningBalancesPage(for: $0, database)
        }
        book.form(
            "/canteen/schools/{school}/opening-balances", .loadOpeningBalances, about: school, inputs: SendOpeningList.inputs,
            again: { try await OpeningBalancesPage(for: $0, database, errors: $1) }
        ) { [outbox] in try await SendOpeningList.send($0, database, outbox) }
        ListDoor.openingBalances.add(to: &book, database, outbox, pages)
    }
}
