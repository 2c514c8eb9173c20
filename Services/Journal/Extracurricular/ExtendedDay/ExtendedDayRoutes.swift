import Directory
import Events
import Messaging
import Paper
import Postgres
import Web

/// The routes of an extended-day group: its teacher's list and sheet, and the guardians' page.
package enum ExtendedDayRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let door: DoorForm = DoorForm(database: database, outbox: outbox)
        let meeting: String = "/journal/groups/{group}/extended-day/{day}/{number}"
        book.page("/journal/groups/{group}/extended-day", .enterLessons, about: DoorMeeting.subject, inputs: DoorMeeting.Choice.day) {
            try await DoorPage(for: $0, database)
        }
        book.page(meeting, .enterLessons, about: DoorMeeting.subject) { try await DoorPage(for: $0, database) }
        book.post(meeting, .enterLessons, about: DoorMeeting.subject, inputs: PressAtDoor.inputs) { try await door.press($0) }

        let group: RouteSubject = .group(parameter: "group")
        book.page("/journal/groups/{group}/month-sheet", .enterLessons, about: group, inputs: MonthSheet.month) {
            try await MonthSheetPage(for: $0, database)
        }
        book.file(
            "/journal/groups/{group}/month-sheet.pdf", .enterLessons, about: group, holding: .names(.report), inputs: MonthSheet.month
        ) { try await MonthSheet.paper($0, database).answer(.pdf, $0) }
        book.file(
            "/journal/groups/{group}/month-sheet.xlsx", .enterLessons, about: group, holding: .names(.report), inputs: MonthSheet.month
        ) { try await MonthSheet.paper($0, database).answer(.xlsx, $0) }

        let forms: PickupForms = PickupForms(database: database, outbox: outbox)
        let child: RouteSubject = .child(parameter: "child")
        let again: @Sendable (Visit, FieldErrors) async throws -> PickupPage = { try await PickupPage(for: $0, database, errors: $1) }
        book.page("/journal/children/{child}/pickup", .representChild, about: child, inputs: Input.saved) {
            try await PickupPage(for: $0, database)
        }
        book.form(
            "/journal/children/{child}/pickup/collectors", .representChild, about: child, inputs: PickupForms.collector, again: again
        ) { try await forms.addCollector($0) }
        book.form(
            "/journal/children/{child}/pickup/alone", .representChild, about: child, inputs: PickupForms.aloneFrom, again: again
        ) { try await forms.allowAlone($0) }
        book.form(
            "/journal/children/{child}/pickup/phone", .representChild, about: child, inputs: PickupForms.ownPhone, again: again
        ) { try await forms.setOwnPhone($0) }
        book.form(
            "/journal/children/{child}/pickup/withdrawal", .representChild, about: child, inputs: PickupForms.permission, again: again
        ) { try await forms.withdraw($0) }
    }
}
