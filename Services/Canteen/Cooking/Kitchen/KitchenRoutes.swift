import Directory
import Foundation
import Lists
import Messaging
import Paper
import Postgres
import Web

/// Writing, publishing, printing and withdrawing menus.
struct KitchenRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database = database
        let draft = DraftForm(database: database, outbox: outbox)
        let files = MenuFileForms(database: database)
        let again: @Sendable (Visit, FieldErrors) async throws -> DraftPage = { try await DraftPage(for: $0, database, errors: $1) }
        book.page(DraftPage.path, .editMenu, about: .anySchool, inputs: DraftPage.query) { try await DraftPage(for: $0, database) }
        book.form(DraftPage.path + "/cycle", .editMenu, about: .anySchool, inputs: DraftForm.cycle, again: again) {
            try await draft.compose($0)
        }
        // A meal is dropped by its key alone.
        let meal: any Inputs = DraftForm.meal.and(DraftForm.meal.kind.conditional)
        book.form(DraftPage.path + "/meals", .editMenu, about: .anySchool, inputs: meal, again: again) {
            try await draft.save($0)
        }
        book.form(DraftPage.path + "/publication", .editMenu, about: .anySchool, inputs: CanteenInputs.day, again: again) {
            try await draft.publish($0)
        }
        book.form("/canteen/kitchen/cycle", .editMenu, about: .anySchool, inputs: DraftForm.upload, again: again) {
            try await files.load($0)
        }
        book.markImport(from: "/canteen/kitchen/cycle", database)
        book.form(
            MenuFileForms.path, .editMenu, about: .anySchool, most: ImportEndpoint.maximumBytes,
            inputs: DraftForm.upload, again: again
        ) { try await files.bring($0) }
        book.page(MenuFileForms.path + "/{list}", .editMenu, about: .anySchool) { try await files.page($0) }
        book.post(MenuFileForms.path + "/{list}", .editMenu, about: .anySchool) { try await files.take($0) }
        let columns = MenuFileForms.path + "/{list}/columns"
        book.page(columns, .editMenu, about: .anySchool, inputs: ColumnQuestion.inputs.kind) { try await files.columns($0) }
        let askAgain: @Sendable (Visit, FieldErrors) async throws -> ColumnsPage = { try await files.columns($0, errors: $1) }
        book.form(columns, .editMenu, about: .anySchool, inputs: ColumnQuestion.inputs.conditional, again: askAgain) {
            try await files.name($0)
        }
        book.markImport(from: MenuFileForms.path, database)
        book.post(DraftPage.path + "/{day}/withdrawal", .editMenu, about: .anySchool) { try await draft.withdraw($0) }
        book.post(DraftPage.path + "/{day}/end", .editMenu, about: .anySchool) { try await draft.drop($0) }
        book.file("/canteen/kitchen/day.pdf", .editMenu, about: .anySchool, holding: .noNames, inputs: CanteenInputs.day) {
            try await PrintedMenu.paper(for: $0, database).answer(.pdf, $0)
        }
        cycle(in: &book)
        week(in: &book)
    }

    private func cycle(in book: inout RouteBook) {
        let database = database
        let form = CycleForm(database: database)
        book.page("/canteen/kitchen/cyclic-menu", .editMenu, about: .anySchool, inputs: CyclePage.query) {
            try await CyclePage(for: $0, database)
        }
        book.form(
            "/canteen/kitchen/cyclic-menu/rations", .editMenu, about: .anySchool, inputs: CycleForm.ration,
            again: { try await CyclePage(for: $0, database, errors: $1) }
        ) { try await form.begin($0) }
        book.post("/canteen/kitchen/cyclic-menu/end", .editMenu, about: .anySchool, inputs: CyclePage.query.ration.inQuery) {
            try await form.end($0)
        }
        book.page("/canteen/kitchen/cyclic-menu/day", .editMenu, about: .anySchool, inputs: CycleDayPage.query) {
            try await CycleDayPage(for: $0, database)
        }
        book.form(
            "/canteen/kitchen/cyclic-menu/meals", .editMenu, about: .anySchool, inputs: CycleForm.meal.and(CycleForm.meal.kind.conditional),
            again: { try await CycleDayPage(for: $0, database, errors: $1) }
        ) { try await form.save($0) }
    }

    private func week(in book: inout RouteBook) {
        let database = database
        let form = MenuWeekForm(database: database, outbox: outbox)
        let again: @Sendable (Visit, FieldErrors) async throws -> MenuWeekPage = { try await MenuWeekPage(for: $0, database, errors: $1) }
        book.page("/canteen/kitchen/week", .editMenu, about: .anySchool, inputs: MenuWeekPage.query) {
            try await MenuWeekPage(for: $0, database)
        }
        book.form("/canteen/kitchen/week/drafts", .editMenu, about: .anySchool, inputs: MenuWeekForm.filling, again: again) {
            try await form.fill($0)
        }
        book.form("/canteen/kitchen/week/publication", .editMenu, about: .anySchool, inputs: MenuWeekForm.publishing, again: again) {
            try await form.publish($0)
        }
    }
}
