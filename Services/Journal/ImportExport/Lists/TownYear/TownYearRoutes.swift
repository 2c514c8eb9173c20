import Directory
import Foundation
import Messaging
import Postgres
import Web

/// The routes by which a municipality enters a school year, and its schools take it over.
package enum TownYearRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let town: RouteSubject = .school(parameter: "municipality")
        let year: Input<Int?> = TownYearInputs.shownYear
        book.get("/journal/department/terms", .setTownRules, about: .anySchool) { visit in
            .seeOther(TownYearPage.address(try await database.read { try visit.school(.setTownRules, in: $0).id }))
        }
        book.page("/journal/municipalities/{municipality}/terms", .setTownRules, about: town, inputs: year.and(Input.saved)) {
            try await TownYearPage(for: $0, database)
        }
        book.file("/journal/municipalities/{municipality}/terms.xlsx", .setTownRules, about: town, holding: .noNames, inputs: year) {
            visit in
            try await database.read { try TownYearReport(for: visit, year: visit.query(year), in: $0) }.file(visit)
        }
        book.form(
            "/journal/municipalities/{municipality}/terms", .setTownRules, about: town, inputs: TownYearForm.inputs,
            again: { try await TownYearPage(for: $0, database, errors: $1) }
        ) { try await TownYearForm(database: database).save($0) }

        let school: RouteSubject = .school(parameter: "school")
        let forms: TakeTownYear = TakeTownYear(database: database, outbox: outbox)
        book.page("/journal/schools/{school}/town-year", .manageTimetable, about: school, inputs: year.and(Input.saved)) {
            try await OfferedYearPage(for: $0, FormRenderer(for: $0, typed: nil), database)
        }
        book.form(
            "/journal/schools/{school}/town-year", .manageTimetable, about: school, inputs: TakeTownYear.inputs,
            again: { try await OfferedYearPage(for: $0, FormRenderer(for: $0, errors: $1), database) }
        ) { try await forms.take($0) }
        book.form(
            "/journal/schools/{school}/town-year/keep", .manageTimetable, about: school,
            inputs: TownYearForm.inputs.year.and(TownYearForm.inputs.version),
            again: { visit, _ in try await OfferedYearPage(for: visit, FormRenderer(for: visit, typed: nil), database) }
        ) { try await forms.keepOwn($0) }
    }
}
