import Directory
import Events
import Foundation
import HTTPTypes
import Lists
import Messaging
import Postgres
import Service
import Web

/// Every address of Canteen and who may use it.
struct CanteenRoutes {
    let database: Database
    let outbox: Outbox
    let pages: Pages

    var book: RouteBook {
        let (database, pages) = (database, pages)
        let api = TillAPI(database: database, outbox: outbox)
        let till = TillForm(database: database, outbox: outbox)
        let kitchen = KitchenForm(database: database)
        let presented: @Sendable (String) async throws -> PresentedDevice? = Till.door(database)
        var book = RouteBook(service: "/canteen", logFile: { [outbox] in try outbox.publish($0, in: $1) })
        book.page("/canteen/meals", .seeMenu, about: .oneself, inputs: MealsPage.query) {
            try await MealsPage(for: $0, children: nil, database)
        }
        book.page("/canteen/children/{child}/menu", .seeMenu, about: .child(parameter: "child"), inputs: MealsPage.query) {
            try await MealsPage(for: $0, children: [$0.uuid("child")], database)
        }
        book.get("/canteen/children/{child}/today", .seeMeals, about: .child(parameter: "child")) {
            try await MealsOfToday.answer($0, database, pages)
        }
        book.get("/canteen/children/{child}/meals-in-short", .seeMeals, about: .child(parameter: "child"), inputs: CanteenInputs.day) {
            try await MealsOfToday.answer($0, on: $0.query(CanteenInputs.day) ?? $0.today, database, pages)
        }
        book.get("/canteen/family-in-short", .representChild, about: .oneself, inputs: FamilyMealsInShort.query) {
            try await FamilyMealsInShort.answer($0, database, pages)
        }
        book.page(
            "/canteen/children/{child}/purchases", .seePurchases, about: .child(parameter: "child"), inputs: PurchasesPage.askedMonth
        ) { try await PurchasesPage(for: $0, database) }
        let bans = BansForm(database: database, outbox: outbox)
        book.page("/canteen/children/{child}/bans", .seeBans, about: .child(parameter: "child")) { try await BansPage(for: $0, database) }
        book.form(
            "/canteen/children/{child}/bans", .setBans, about: .child(parameter: "child"), inputs: BansForm.inputs,
            again: { try await BansPage(for: $0, database, wrong: $1) }
        ) { try await bans.set($0) }
        book.post("/canteen/children/{child}/bans/{ban}/end", .setBans, about: .child(parameter: "child")) { try await bans.lift($0) }
        book.page("/canteen/schools/{school}/menu", .seeMenu, about: .school(parameter: "school"), inputs: CanteenInputs.day) {
            try await MealsPage(for: $0, children: [], school: $0.uuid("school"), database)
        }
        book.device(.get, "/canteen/tills/self/buyers", inputs: TillAPI.buyerQuery, presented) { try await api.buyer($0) }
        book.device(.get, "/canteen/tills/self/goods", presented) { try await api.goods($0) }
        book.device(.post, "/canteen/tills/self/sales", presented) { try await api.sell($0) }
        book.device(.get, "/canteen/tills/self/sales/{sale}", presented) { try await api.sale($0) }
        book.kiosk("/canteen/kiosk") { try await KioskMenuPage(for: $0, $1, database) }
        book.page("/canteen/till", .sellAtTill, about: .anySchool, inputs: TillPage.query) { try await TillPage(for: $0, database) }
        book.post("/canteen/till/sales", .sellAtTill, about: .anySchool, inputs: TillForm.saleInputs) { try await till.sell($0) }
        book.post("/canteen/till/scans", .sellAtTill, about: .anySchool, inputs: TillForm.scanInputs) {
            try await till.scan($0)
        }
        book.post("/canteen/till/cash-sales", .sellAtTill, about: .anySchool, inputs: TillForm.cashInputs) {
            try await till.sellForCash($0)
        }
        book.post("/canteen/till/sales/{sale}/undoing", .sellAtTill, about: .anySchool, inputs: TillForm.reason) {
            try await till.undo($0)
        }
        book.post("/canteen/till/choice", .sellAtTill, about: .anySchool, inputs: TillForm.till) { try await till.choose($0) }
        book.page("/canteen/kitchen", .editMenu, about: .anySchool, inputs: KitchenPage.query) { try await KitchenPage(for: $0, database) }
        book.form(
            "/canteen/kitchen/products", .editMenu, about: .anySchool, inputs: KitchenInputs.ofProduct,
            again: { try await KitchenPage(for: $0, database, errors: $1) }
        ) { try await kitchen.put($0) }
        book.post("/canteen/kitchen/products/{product}/end", .editMenu, about: .anySchool) { try await kitchen.set(isEnded: true, $0) }
        book.post("/canteen/kitchen/products/{product}/return", .editMenu, about: .anySchool) { try await kitchen.set(isEnded: false, $0) }
        for door in [ListDoor.menus, .products] { door.add(to: &book, database, outbox, pages) }
        book.form(
            "/canteen/kitchen/lending", .editMenu, about: .anySchool, inputs: KitchenInputs.lend,
            again: { try await KitchenPage(for: $0, database, errors: $1) }
        ) { try await kitchen.lend($0) }
        let rations = RationsForm(database: database)
        book.page("/canteen/rations", .editMenu, about: .anySchool, inputs: Input.saved) { try await RationsPage(for: $0, database) }
        let subsidised = SubsidyRationsForm(database: database)
        book.post("/canteen/rations", .editMenu, about: .anySchool, inputs: SubsidyRationsForm.inputs) { try await subsidised.save($0) }
        book.page("/canteen/classes/{class}/rations", .requestClassMeals, about: .schoolClass(parameter: "class"), inputs: Input.saved) {
            try await ClassRationsPage(for: $0, database)
        }
        book.form(
            "/canteen/classes/{class}/rations", .requestClassMeals, about: .schoolClass(parameter: "class"), inputs: RationsForm.inputs,
            again: { try await ClassRationsPage(for: $0, database, errors: $1) }
        ) { try await rations.choose($0) }
        RequestRoutes(database: database, outbox: outbox, pages: pages).add(to: &book)
        let ofSchool = RouteSubject.school(parameter: "school")
        book.page("/canteen/schools/{school}/today", .seeSchoolToday, about: ofSchool) { try await SchoolMealsPage(for: $0, database) }
        book.page("/canteen/schools/{school}/today/line", .seeSchoolToday, about: ofSchool) { try await SchoolMealsLine(for: $0, database) }
        book.page("/canteen/children/{child}/overview", .seePupilPage, about: .child(parameter: "child")) { visit in
            try await database.read { try PupilAtMeals(for: visit, in: $0) }
        }
        book.page("/canteen/schools/{school}/needs", .seeSchoolNeeds, about: ofSchool) {
            try await CanteenNeeds.page(for: $0, database)
        }
        PortionRoutes(database: database).add(to: &book)
        MealsAPI.add(to: &book)
        TillsForm(database: database, outbox: outbox).add(to: &book)
        KitchenRoutes(database: database, outbox: outbox).add(to: &book)
        CateringRoutes(database: database, outbox: outbox, pages: pages).add(to: &book)
        MenuTemplate.endpoint.add(to: &book, database, outbox)
        OfflineRoutes(database: database, outbox: outbox).add(to: &book)
        FederalRoutes(database: database, outbox: outbox).add(to: &book)
        DietRoutes(database: database, outbox: outbox).add(to: &book)
        CategoryRoutes(database: database, outbox: outbox, pages: pages).add(to: &book)
        OpeningBalanceRoutes(database: database, outbox: outbox, pages: pages).add(to: &book)
        MonthRoutes(database: database, outbox: outbox).add(to: &book)
        HotMealRoutes(database: database).add(to: &book)
        PurchaseRoutes(database: database, outbox: outbox).add(to: &book)
        YearChangeRoutes(database: database).add(to: &book)
        let export = ExportCanteen(database: database)
        book.file("/canteen/schools/{school}/export.zip", .exportSchool, about: ofSchool, holding: .schoolData) { try await export.answer($0) }
        book.kept(WhatIsKept.book, of: "canteen", in: database)
        CanteenService.protections.add(to: &book, database, outbox)
        book.askAgain(before: .get, "/canteen/schools/{school}/export.zip")
        return book
    }
}
