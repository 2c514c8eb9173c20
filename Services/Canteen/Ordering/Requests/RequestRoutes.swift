import Directory
import Foundation
import Messaging
import Postgres
import Web

/// Routes for ordering meals, counting portions and confirming who ate.
struct RequestRoutes {
    let database: Database
    let outbox: Outbox
    let pages: Pages

    func add(to book: inout RouteBook) {
        let database = database
        let pages = pages
        let orders = ClassMealsForm(database: database)
        let eaten = EatenForm(database: database, outbox: outbox)
        let rules = OrderRulesForm(database: database, outbox: outbox)
        let ofClass = RouteSubject.schoolClass(parameter: "class")
        let family = FamilyOrderForm(database: database, outbox: outbox)
        book.post("/canteen/children/{child}/orders", .orderMeals, about: .child(parameter: "child"), inputs: FamilyOrderForm.inputs) {
            try await family.order($0)
        }
        book.post(
            "/canteen/children/{child}/orders/undoing", .orderMeals, about: .child(parameter: "child"), inputs: FamilyOrderForm.undoInputs
        ) { try await family.undo($0) }
        book.get("/canteen/class-meals", .requestClassMeals, about: .anySchool, inputs: CanteenInputs.day) { visit in
            let page = try await ClassesPage(for: visit, database)
            return page.only.map { .seeOther($0) } ?? .page(page)
        }
        book.page("/canteen/classes/{class}/meals", .requestClassMeals, about: ofClass, inputs: ClassMealsPage.query) {
            try await ClassMealsPage(for: $0, database)
        }
        book.form(
            "/canteen/classes/{class}/meals", .requestClassMeals, about: ofClass, inputs: ClassMealsForm.inputs,
            again: { try await ClassMealsPage(for: $0, database, errors: $1) }
        ) { try await orders.order($0) }
        book.page(
            "/canteen/coming-classes/{class}/meals", .seeOneself, about: RequestAhead.subject,
            inputs: ClassMealsPage.query
        ) { try await ClassMealsPage(for: $0, database, isComing: true) }
        book.form(
            "/canteen/coming-classes/{class}/meals", .seeOneself, about: RequestAhead.subject,
            inputs: ClassMealsForm.inputs,
            again: { try await ClassMealsPage(for: $0, database, isComing: true, errors: $1) }
        ) { try await ClassMealsForm(database: database, isComing: true).order($0) }
        book.get("/canteen/classes/{class}/today", .requestClassMeals, about: ofClass) {
            try await EatersOfToday.answer($0, database, pages)
        }
        // The same fragment for those who see each pupil's orders but make none: the heads.
        book.get("/canteen/classes/{class}/eaters", .seeMeals, about: ofClass) { try await EatersOfToday.answer($0, database, pages) }
        book.page("/canteen/classes/{class}/eaten", .confirmClassMeals, about: ofClass, inputs: CanteenInputs.day.and(CanteenInputs.meal)) {
            try await EatenPage(for: $0, database)
        }
        book.form(
            "/canteen/classes/{class}/eaten", .confirmClassMeals, about: ofClass, inputs: EatenForm.inputs,
            again: { try await EatenPage(for: $0, database, errors: $1) }
        ) { try await eaten.confirm($0) }
        book.form(
            "/canteen/classes/{class}/eaten/undoing", .confirmClassMeals, about: ofClass, inputs: EatenForm.undoInputs,
            again: { try await EatenPage(for: $0, database, errors: $1) }
        ) { try await eaten.undo($0) }
        book.get(
            "/canteen/schools/{school}/home-portions", .manageTimetable, about: .school(parameter: "school"), inputs: HomePortions.query
        ) {
            try await HomePortions.answer($0, database, pages)
        }
        book.page("/canteen/kitchen/portions", .editMenu, about: .anySchool, inputs: CanteenInputs.day.and(Input.saved)) {
            try await PortionsPage(for: $0, database)
        }
        book.live("/canteen/kitchen/portions/live", .editMenu, about: .anySchool, inputs: CanteenInputs.day) {
            try await PortionsPage.live($0, database, pages)
        }
        book.form(
            "/canteen/kitchen/orders", .editMenu, about: .anySchool, inputs: OrderRulesForm.inputs,
            again: { try await PortionsPage(for: $0, database, errors: $1) }
        ) { try await rules.save($0) }
    }
}
