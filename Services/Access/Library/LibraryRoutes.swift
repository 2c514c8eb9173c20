import Directory
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import Service
import Web

/// The routes of the school's library and their permissions.
struct LibraryRoutes {
    let parts: Parts

    func add(to book: inout RouteBook) {
        let database = parts.database
        let outbox = parts.outbox
        family(&book, database, outbox)
        catalogue(&book, database)
        counter(&book, database, outbox)
        classes(&book, database, outbox)
        for door in [ListDoor.books, .loans] { door.add(to: &book, database, outbox, parts.pages) }
    }

    private func family(_ book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let prolong = ProlongForm(database: database, outbox: outbox)
        book.page("/access/library", .seeLoans, about: .oneself, inputs: ProlongForm.done) {
            try await FamilyLibraryPage(for: $0, database)
        }
        book.post(
            "/access/library-loans/{loan}/prolongation", .seeLoans,
            about: .resolved { visit, tx in
                try Loan.person(of: visit.uuid("loan"), in: tx).map(Subject.child)
            }
        ) { try await prolong.prolong($0) }
        book.page("/access/my-books", .seeOneself, about: .oneself, inputs: ProlongForm.done) { try await OwnBooksPage(for: $0, database) }
        book.post("/access/my-books/{loan}/prolongation", .seeOneself, about: .oneself) { try await prolong.prolongOwn($0) }
    }

    private func catalogue(_ book: inout RouteBook, _ database: Database) {
        let school = RouteSubject.school(parameter: "school")
        let form = BookForm(database: database)
        let ofBook = RouteSubject.resolved { visit, tx in try Book.school(of: visit.uuid("book"), in: tx).map(Subject.school) }
        let ofCopy = RouteSubject.resolved { visit, tx in try Copy.school(of: visit.uuid("copy"), in: tx).map(Subject.school) }
        book.page("/access/schools/{school}/books", .searchLibrary, about: school, inputs: CataloguePage.query) {
            try await CataloguePage(for: $0, database)
        }
        book.form(
            "/access/schools/{school}/books", .keepLibrary, about: school, inputs: BookForm.inputs.and(BookForm.copies),
            again: { try await CataloguePage(for: $0, database, errors: $1) }
        ) { try await form.add($0) }
        book.page("/access/library-books/{book}", .keepLibrary, about: ofBook, inputs: BookPage.done) {
            try await BookPage(for: $0, database)
        }
        book.form(
            "/access/library-books/{book}", .keepLibrary, about: ofBook, inputs: BookForm.inputs,
            again: { try await BookPage(for: $0, database, errors: $1) }
        ) { try await form.change($0) }
        book.form(
            "/access/library-books/{book}/copies", .keepLibrary, about: ofBook, inputs: BookForm.copies,
            again: { try await BookPage(for: $0, database, errors: $1) }
        ) { try await form.addCopies($0) }
        book.post("/access/library-copies/{copy}/end", .keepLibrary, about: ofCopy) { try await form.endCopy($0) }
    }

    private func counter(_ book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let school = RouteSubject.school(parameter: "school")
        let form = CounterForm(database: database, outbox: outbox)
        let rules = RulesForm(database: database)
        let ofLoan = RouteSubject.resolved { visit, tx in try Loan.school(of: visit.uuid("loan"), in: tx).map(Subject.school) }
        book.get("/access/library-counter", .keepLibrary, about: .anySchool) { visit in
            let school: SchoolRecord = try await database.read { try visit.school(.keepLibrary, in: $0) }
            return .seeOther(Routes.address("/access/schools/{school}/library", school.id))
        }
        book.page("/access/schools/{school}/library", .keepLibrary, about: school, inputs: CounterPage.query) {
            try await CounterPage(for: $0, database)
        }
        book.form(
            "/access/schools/{school}/library/loans", .keepLibrary, about: school, inputs: CounterForm.inputs,
            again: { try await CounterPage(for: $0, database, errors: $1) }
        ) { try await form.lend($0) }
        book.form(
            "/access/schools/{school}/library/returns", .keepLibrary, about: school, inputs: CounterForm.copy,
            again: { try await CounterPage(for: $0, database, errors: $1) }
        ) { try await form.takeBack($0) }
        book.post("/access/library-loans/{loan}/return", .keepLibrary, about: ofLoan) { try await form.takeBackOne($0) }
        book.post("/access/library-loans/{loan}/loss", .keepLibrary, about: ofLoan) { try await form.recordLoss($0) }
        book.post("/access/library-loans/{loan}/extension", .keepLibrary, about: ofLoan) { try await form.extend($0) }
        book.page("/access/schools/{school}/library/overdue", .keepLibrary, about: school) {
            try await OverduePage(forSchool: $0, database)
        }
        book.page("/access/schools/{school}/library/last-year", .keepLibrary, about: school) {
            try await LeftoverBooksPage(for: $0, database)
        }
        book.page("/access/schools/{school}/library/rules", .keepLibrary, about: school, inputs: RulesPage.done) {
            try await RulesPage(for: $0, database)
        }
        book.form(
            "/access/schools/{school}/library/rules", .keepLibrary, about: school, inputs: RulesForm.inputs,
            again: { try await RulesPage(for: $0, database, errors: $1) }
        ) { try await rules.save($0) }
    }

    private func classes(_ book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let ofClass = RouteSubject.schoolClass(parameter: "class")
        let form = ClassTextbooksForm(database: database, outbox: outbox)
        book.page("/access/classes/{class}/textbooks", .keepLibrary, about: ofClass, inputs: ClassTextbooksPage.query) {
            try await ClassTextbooksPage(for: $0, database)
        }
        book.form(
            "/access/classes/{class}/textbooks", .keepLibrary, about: ofClass, inputs: ClassTextbooksForm.inputs,
            again: { try await ClassTextbooksPage(for: $0, database, errors: $1) }
        ) { try await form.lend($0) }
        book.post("/access/classes/{class}/textbooks/return", .keepLibrary, about: ofClass, inputs: ClassTextbooksForm.loans) {
            try await form.takeBack($0)
        }
        book.get("/access/class-books", .seeClassBooks, about: .anySchool) { visit in
            let places = try await database.read { try Directory.places(of: visit.viewer, .seeClassBooks, in: $0) }
            guard let own = places.compactMap(\.classID).first else { throw Problem.notFound }
            return .seeOther(Routes.address("/access/classes/{class}/books", own))
        }
        book.page("/access/classes/{class}/books", .seeClassBooks, about: ofClass) { try await OverduePage(forClass: $0, database) }
    }
}
