import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Web

/// The routes of cards and their permissions.
struct CardRoutes {
    let parts: Parts
    let reviewLists: CardForm.ListReview

    func add(to book: inout RouteBook) {
        let database = parts.database
        let outbox = parts.outbox
        family(&book, database, outbox)
        school(&book, database)
        row(&book, database, outbox)
        child(&book, database, outbox)
        temporary(&book, database, outbox)
        CardTasksForm(database: database).add(to: &book)
    }

    private static let ofCard = RouteSubject.resolved { visit, tx in try Card.person(of: visit.uuid("card"), in: tx).map(Subject.child) }

    private func family(_ book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let form = LostCardForm(database: database, outbox: outbox)
        book.page("/access/security", .seeCards, about: .oneself, inputs: SecurityPage.done) {
            try await SecurityPage(for: $0, database)
        }
        book.get("/access/children/{child}/blocked-cards", .seeCards, about: .child(parameter: "child")) { [parts] in
            try await BlockedCards.answer($0, database, parts.pages)
        }
        book.post("/access/cards/{card}/lost", .blockCards, about: Self.ofCard) { try await form.say(.blocked, $0) }
        book.post("/access/cards/{card}/found", .blockCards, about: Self.ofCard) { try await form.say(.active, $0) }
    }

    private func school(_ book: inout RouteBook, _ database: Database) {
        book.get("/access/cards", .manageCards, about: .anySchool) { visit in
            let school: SchoolRecord = try await database.read { try visit.school(.manageCards, in: $0) }
            return .seeOther(Routes.address("/access/schools/{school}/cards", school.id))
        }
        book.page("/access/schools/{school}/cards", .manageCards, about: .school(parameter: "school"), inputs: SchoolCardsPage.query) {
            try await SchoolCardsPage(for: $0, database)
        }
    }

    private func row(_ book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let form = CardRowForm(database: database, outbox: outbox)
        let school: RouteSubject = .school(parameter: "school")
        let path = "/access/schools/{school}/card-row"
        let row: any Inputs = CardRow.query.schoolClass.and(CardRow.query.isOfStaff).inQuery
        book.page(path, .manageCards, about: school, inputs: CardRow.query) { try await CardRowPage(for: $0, database) }
        book.form(
            path, .manageCards, about: school, inputs: CardForm.inputs.number.and(CardRowForm.person, row),
            again: { try await CardRowPage(for: $0, database, errors: $1) }
        ) { try await form.give($0) }
        book.post(path + "/return", .manageCards, about: school, inputs: CardRowForm.card.and(row)) {
            try await form.takeBack($0)
        }
    }

    private func child(_ book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let form = CardForm(database: database, outbox: outbox, reviewLists: reviewLists)
        let child = RouteSubject.child(parameter: "child")
        book.page("/access/children/{child}/cards", .manageCards, about: child, inputs: CardsPage.done) {
            try await CardsPage(for: $0, database)
        }
        book.post("/access/children/{child}/cards", .manageCards, about: child, inputs: CardForm.inputs) { try await form.assign($0) }
        book.form(
            "/access/children/{child}/temporary-card", .manageCards, about: child, inputs: CardForm.temporary,
            again: { try await CardsPage(for: $0, database, errors: $1) }
        ) { try await form.giveTemporary($0) }
        book.post("/access/cards/{card}/status", .manageCards, about: Self.ofCard, inputs: CardForm.status) { try await form.change($0) }
    }

    private func temporary(_ book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let form = TemporaryCardsForm(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        let ofSpare = RouteSubject.resolved { visit, tx in try SpareCard.school(of: visit.uuid("spare"), in: tx).map(Subject.school) }
        let path = "/access/schools/{school}/temporary-cards"
        book.page(path, .manageCards, about: school, inputs: TemporaryCardsPage.label) { try await TemporaryCardsPage(for: $0, database) }
        book.form(
            path, .manageCards, about: school, inputs: TemporaryCardsForm.number,
            again: { try await TemporaryCardsPage(for: $0, database, errors: $1) }
        ) { try await form.add($0) }
        book.post("/access/temporary-cards/{spare}/return", .manageCards, about: ofSpare) { try await form.takeBack($0, isLost: false) }
        book.post("/access/temporary-cards/{spare}/end", .manageCards, about: ofSpare) { try await form.takeBack($0, isLost: true) }
    }
}
