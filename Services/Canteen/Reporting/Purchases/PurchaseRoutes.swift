import Directory
import Foundation
import Messaging
import Paper
import Postgres
import Web

/// Routes for single purchases, complaints, and the reports that compare sales with Ledger's charges.
struct PurchaseRoutes {
    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let database = database
        book.page("/canteen/till/day", .sellAtTill, about: .anySchool, inputs: DayReportPage.query) {
            try await DayReportPage(for: $0, .sellAtTill, database)
        }
        book.page("/canteen/sales", .seePurchases, about: .anySchool, inputs: DayReportPage.query) {
            try await DayReportPage(for: $0, .seePurchases, database)
        }
        book.post(
            "/canteen/schools/{school}/drawer-reviews", .topUpAtDesk, about: .school(parameter: "school"), inputs: DrawerReview.inputs
        ) { try await DrawerReview.mark($0, database) }
        book.page("/canteen/staff-accounts", .topUpAtDesk, about: .anySchool) {
            try await StaffAccountsPage(for: $0, database)
        }
        book.page("/canteen/children/{child}/account-owner", .topUpAtDesk, about: .child(parameter: "child")) {
            try await AccountOwnerPage(for: $0, database)
        }
        let repeated = RepeatedMealForm(database: database, outbox: outbox)
        book.post(
            "/canteen/schools/{school}/sales/{sale}/repetition", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: RepeatedMealForm.inputs
        ) { try await repeated.decide($0) }
        book.page("/canteen/till/goods", .sellAtTill, about: .anySchool, inputs: ShiftGoods.query) {
            try await ShiftGoodsPage(ShiftGoods(for: $0, database), $0)
        }
        book.file("/canteen/till/goods.pdf", .sellAtTill, about: .anySchool, holding: .noNames, inputs: ShiftGoods.query) {
            try await ShiftGoods(for: $0, database).paper($0).answer(.pdf, $0)
        }
        book.file("/canteen/till/goods.xlsx", .sellAtTill, about: .anySchool, holding: .noNames, inputs: ShiftGoods.query) {
            try await ShiftGoods(for: $0, database).paper($0).answer(.xlsx, $0)
        }
        let form = ComplaintForm(database: database, outbox: outbox)
        let child = RouteSubject.child(parameter: "child")
        book.page("/canteen/children/{child}/purchases/{sale}", .seePurchases, about: child) { try await PurchasePage(for: $0, database) }
        book.form(
            "/canteen/children/{child}/purchases/{sale}", .complainOfPurchases, about: child, inputs: ComplaintForm.inputs,
            again: { try await PurchasePage(for: $0, database, errors: $1) }
        ) { try await form.complain($0) }
        book.page("/canteen/complaints", .editMenu, about: .anySchool) { try await ComplaintsPage(for: $0, database) }
        book.form(
            "/canteen/complaints/{complaint}", .editMenu, about: .anySchool, inputs: ComplaintForm.answer,
            again: { try await ComplaintsPage(for: $0, database, errors: $1) }
        ) { try await form.answer($0) }
        book.page("/canteen/sales/differences", .seePurchases, about: .anySchool) { try await DifferencesPage(for: $0, database) }
        book.post("/canteen/sales/differences/{sale}/checked", .topUpAtDesk, about: .anySchool) {
            try await DifferenceForm.markChecked($0, database)
        }
    }
}
