import Directory
import Foundation
import Lists
import Messaging
import Postgres
import Web

/// A caterer's cyclic menu and price list, and the ways in which they reach his schools (CT-7).
struct CateringRoutes {
    let database: Database
    let outbox: Outbox
    let pages: Pages
    private let caterer: RouteSubject = .school(parameter: "caterer")

    func add(to book: inout RouteBook) {
        let database: Database = database
        let form: CatererMenuForm = CatererMenuForm(database: database, outbox: outbox)
        let again: @Sendable (Visit, FieldErrors) async throws -> CatererMenuPage = {
            try await CatererMenuPage(for: $0, database, errors: $1)
        }
        book.page("/canteen/caterer/menu", .runCatering, about: .anySchool, inputs: CatererMenuPage.query) {
            try await CatererMenuPage(for: $0, database)
        }
        book.page("/canteen/caterers/{caterer}/menu", .runCatering, about: caterer, inputs: CatererMenuPage.query) {
            try await CatererMenuPage(for: $0, database)
        }
        book.form("/canteen/caterers/{caterer}/menu", .runCatering, about: caterer, inputs: CatererMenuForm.publishing, again: again) {
            try await form.publish($0)
        }
        book.form("/canteen/caterers/{caterer}/products", .runCatering, about: caterer, inputs: KitchenInputs.ofProduct, again: again) {
            try await form.put($0)
        }
        book.post("/canteen/caterers/{caterer}/products/{product}/end", .runCatering, about: caterer) {
            try await form.set(isEnded: true, $0)
        }
        book.post("/canteen/caterers/{caterer}/products/{product}/return", .runCatering, about: caterer) {
            try await form.set(isEnded: false, $0)
        }
        ListDoor.catererProducts.add(to: &book, database, outbox, pages)
        changedDay(in: &book)
        cycle(in: &book)
        cycleFiles(in: &book)
        takeover(in: &book)
    }

    private func changedDay(in book: inout RouteBook) {
        let database: Database = database
        let form: CatererDayForm = CatererDayForm(database: database, outbox: outbox)
        let path: String = "/canteen/caterers/{caterer}/menu/day"
        let again: @Sendable (Visit, FieldErrors) async throws -> CatererDayPage = {
            try await CatererDayPage(for: $0, database, errors: $1)
        }
        book.page(path, .runCatering, about: caterer, inputs: CatererDayPage.query) { try await CatererDayPage(for: $0, database) }
        book.form(path, .runCatering, about: caterer, inputs: CatererDayForm.fields, again: again) { try await form.save($0) }
        book.form(path + "/end", .runCatering, about: caterer, inputs: CanteenInputs.day.and(CatererMenuPage.week), again: again) {
            try await form.returnToCycle($0)
        }
    }

    private func cycle(in book: inout RouteBook) {
        let database: Database = database
        let form: CycleForm = CycleForm(database: database)
        book.page("/canteen/caterers/{caterer}/cyclic-menu", .runCatering, about: caterer, inputs: CyclePage.query) {
            try await CyclePage(for: $0, database)
        }
        book.form(
            "/canteen/caterers/{caterer}/cyclic-menu/rations", .runCatering, about: caterer, inputs: CycleForm.ration,
            again: { try await CyclePage(for: $0, database, errors: $1) }
        ) { try await form.begin($0) }
        book.post("/canteen/caterers/{caterer}/cyclic-menu/end", .runCatering, about: caterer, inputs: CyclePage.query.ration.inQuery) {
            try await form.end($0)
        }
        book.page("/canteen/caterers/{caterer}/cyclic-menu/day", .runCatering, about: caterer, inputs: CycleDayPage.query) {
            try await CycleDayPage(for: $0, database)
        }
        book.form(
            "/canteen/caterers/{caterer}/cyclic-menu/meals", .runCatering, about: caterer,
            inputs: CycleForm.meal.and(CycleForm.meal.kind.conditional), again: { try await CycleDayPage(for: $0, database, errors: $1) }
        ) { try await form.save($0) }
    }

    private func cycleFiles(in book: inout RouteBook) {
        let database: Database = database
        let files: MenuFileForms = MenuFileForms(database: database)
        let path: String = "/canteen/caterers/{caterer}/cycle-lists"
        book.form(
            path, .runCatering, about: caterer, most: ImportEndpoint.maximumBytes,
            inputs: DraftForm.upload.ration.and(DraftForm.upload.list),
            again: { try await CatererMenuPage(for: $0, database, errors: $1) }
        ) { try await files.bring($0) }
        book.page(path + "/{list}", .runCatering, about: caterer) { try await files.page($0) }
        book.post(path + "/{list}", .runCatering, about: caterer) { try await files.take($0) }
        let columns: String = path + "/{list}/columns"
        book.page(columns, .runCatering, about: caterer, inputs: ColumnQuestion.inputs.kind) { try await files.columns($0) }
        let askAgain: @Sendable (Visit, FieldErrors) async throws -> ColumnsPage = { try await files.columns($0, errors: $1) }
        book.form(columns, .runCatering, about: caterer, inputs: ColumnQuestion.inputs.conditional, again: askAgain) {
            try await files.name($0)
        }
        book.markImport(from: path, database)
    }

    private func takeover(in book: inout RouteBook) {
        let database: Database = database
        let form: CatererPricesForm = CatererPricesForm(database: database, outbox: outbox)
        let school: RouteSubject = .school(parameter: "school")
        let again: @Sendable (Visit, FieldErrors) async throws -> CatererPricesPage = { visit, _ in
            try await CatererPricesPage(for: visit, database)
        }
        book.page("/canteen/schools/{school}/caterer-prices", .editMenu, about: school, inputs: Input.saved) {
            try await CatererPricesPage(for: $0, database)
        }
        book.form("/canteen/schools/{school}/caterer-prices", .editMenu, about: school, inputs: CatererPricesForm.taking, again: again) {
            try await form.take($0)
        }
        book.form(
            "/canteen/schools/{school}/caterer-prices/refusal", .editMenu, about: school, inputs: CatererPricesForm.declining, again: again
        ) { try await form.decline($0) }
    }
}
