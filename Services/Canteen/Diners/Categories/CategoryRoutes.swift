import Directory
import Lists
import Messaging
import Postgres
import Service
import Web

/// Categories of free meals and who has them (SM-2, SM-3).
struct CategoryRoutes {
    let database: Database
    let outbox: Outbox
    let pages: Pages

    func add(to book: inout RouteBook) {
        let database = database
        let form = CategoryForm(database: database, outbox: outbox)
        let documents = DocumentForm(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        book.page("/canteen/categories", .keepMealCategories, about: .anySchool, inputs: Input.saved) {
            try await CategoriesPage(for: $0, school: nil, database)
        }
        book.page("/canteen/schools/{school}/categories", .keepMealCategories, about: school, inputs: Input.saved) {
            try await CategoriesPage(for: $0, school: $0.uuid("school"), database)
        }
        book.form(
            "/canteen/schools/{school}/categories", .keepMealCategories, about: school, inputs: CategoryForm.making,
            again: { try await CategoriesPage(for: $0, school: $0.uuid("school"), database, errors: $1) }
        ) { try await form.make($0) }
        book.page(
            "/canteen/schools/{school}/categories/{category}", .keepMealCategories, about: school,
            inputs: Input.saved.and(CategoryPage.given, CategoryPage.pupil)
        ) { try await CategoryPage(for: $0, database) }
        book.form(
            "/canteen/schools/{school}/categories/{category}", .keepMealCategories, about: school, inputs: CategoryForm.changing,
            again: { try await CategoryPage(for: $0, database, refused: .category, errors: $1) }
        ) { try await form.change($0) }
        book.form(
            "/canteen/schools/{school}/categories/{category}/rates", .keepMealCategories, about: school,
            inputs: CategoryForm.rate.conditional,
            again: { try await CategoryPage(for: $0, database, refused: .rate, errors: $1) }
        ) { try await form.setRate($0) }
        book.form(
            "/canteen/schools/{school}/categories/{category}/deletion", .keepMealCategories, about: school,
            again: { try await CategoryPage(for: $0, database, refused: .deletion, errors: $1) }
        ) { try await form.delete($0) }
        book.form(
            "/canteen/schools/{school}/categories/{category}/documents", .giveMealCategories, about: school, inputs: DocumentForm.inputs,
            again: { try await CategoryPage(for: $0, database, refused: .document, errors: $1) }
        ) { try await documents.give($0) }
        book.page("/canteen/schools/{school}/categories/{category}/documents/{document}", .giveMealCategories, about: school) {
            try await DocumentPage(for: $0, database)
        }
        book.form(
            "/canteen/schools/{school}/categories/{category}/documents/{document}", .giveMealCategories, about: school,
            inputs: DocumentForm.correcting, again: { try await DocumentPage(for: $0, database, errors: $1) }
        ) { try await documents.correct($0) }
        book.post("/canteen/schools/{school}/categories/{category}/documents/{document}/deletion", .giveMealCategories, about: school) {
            try await documents.delete($0)
        }
        TownCategoryRoutes(database: database, outbox: outbox).add(to: &book)
        ListDoor.categories.add(to: &book, database, outbox, pages)
    }
}
