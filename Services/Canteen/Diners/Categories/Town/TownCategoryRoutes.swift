import Directory
import Messaging
import Postgres
import Service
import Web

/// A municipality's categories of free meals, and the forms by which a school follows them (CT-5).
struct TownCategoryRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        addOfMunicipality(to: &book)
        addOfSchool(to: &book)
    }

    private func addOfMunicipality(to book: inout RouteBook) {
        let database: Database = database
        let form = TownCategoryForm(database: database, outbox: outbox)
        let town = RouteSubject.school(parameter: "municipality")
        book.page("/canteen/department/categories", .setTownRules, about: .anySchool) {
            try await TownCategoriesPage(for: $0, municipality: nil, database)
        }
        book.page("/canteen/municipalities/{municipality}/categories", .setTownRules, about: town) {
            try await TownCategoriesPage(for: $0, municipality: $0.uuid("municipality"), database)
        }
        book.file("/canteen/municipalities/{municipality}/categories.xlsx", .setTownRules, about: town, holding: .noNames) {
            try await TownCategoriesPage.workbook($0, database)
        }
        book.form(
            "/canteen/municipalities/{municipality}/categories", .setTownRules, about: town, inputs: CategoryForm.making,
            again: { try await TownCategoriesPage(for: $0, municipality: $0.uuid("municipality"), database, errors: $1) }
        ) { try await form.make($0) }
        book.page("/canteen/municipalities/{municipality}/categories/{category}", .setTownRules, about: town, inputs: Input.saved) {
            try await TownCategoryPage(for: $0, database)
        }
        book.form(
            "/canteen/municipalities/{municipality}/categories/{category}", .setTownRules, about: town, inputs: CategoryForm.changing,
            again: { try await TownCategoryPage(for: $0, database, refused: .category, errors: $1) }
        ) { try await form.change($0) }
        book.form(
            "/canteen/municipalities/{municipality}/categories/{category}/rates", .setTownRules, about: town,
            inputs: CategoryForm.rate.conditional, again: { try await TownCategoryPage(for: $0, database, refused: .rate, errors: $1) }
        ) { try await form.setRate($0) }
        book.form(
            "/canteen/municipalities/{municipality}/categories/{category}/deletion", .setTownRules, about: town,
            again: { try await TownCategoryPage(for: $0, database, refused: .deletion, errors: $1) }
        ) { try await form.delete($0) }
    }

    private func addOfSchool(to book: inout RouteBook) {
        let database: Database = database
        let follow = FollowTown(database: database, outbox: outbox)
        let following: any Inputs = FollowTown.town.and(FollowTown.from)
        let school = RouteSubject.school(parameter: "school")
        book.form(
            "/canteen/schools/{school}/town-categories", .keepMealCategories, about: school, inputs: following,
            again: { try await CategoriesPage(for: $0, school: $0.uuid("school"), database, errors: $1) }
        ) { try await follow.take($0) }
        let offers: OfferedDocumentForm = OfferedDocumentForm(database: database, outbox: outbox)
        book.form(
            "/canteen/schools/{school}/offered-documents", .giveMealCategories, about: school, inputs: OfferedDocumentForm.document,
            again: { try await CategoriesPage(for: $0, school: $0.uuid("school"), database, errors: $1) }
        ) { try await offers.confirm($0) }
        book.form(
            "/canteen/schools/{school}/categories/{category}/link", .keepMealCategories, about: school,
            inputs: following.and(TermsQuestion.confirmed),
            again: { try await CategoryPage(for: $0, database, refused: .link, errors: $1) }
        ) { try await follow.link($0) }
        book.post("/canteen/schools/{school}/categories/{category}/link/end", .keepMealCategories, about: school) {
            try await follow.unlink($0)
        }
    }
}
