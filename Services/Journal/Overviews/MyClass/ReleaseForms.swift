import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// Handles the forms by which a class teacher exempts a pupil from a subject, or ends an exemption early.
struct ReleaseForms {
    struct Fields: Inputs {
        let pupil = Input.identifier("pupil", .tr("Pupil")).explained(.tr("Choose a pupil."))
        let subject = Input.storedName("subject", .tr("Subject")).explained(.tr("Choose a subject."))
        let days = PeriodInput(
            Input.day("from", .tr("From")).within(days: -longest...longest), .day("until", .tr("To")), maximumDays: longest,
            error: .tr("The last day: not before the first, and at most a year later."))
    }

    static let inputs = Fields()
    let database: Database

    /// The longest release, in days: it is given anew for each school year.
    private static let longest = 370

    static func add(to book: inout RouteBook, _ database: Database) {
        let forms = ReleaseForms(database: database)
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        book.page("/journal/classes/{class}/releases", .seeClassToday, about: schoolClass, inputs: ReleasesPage.done) {
            try await ReleasesPage(for: $0, database)
        }
        book.form(
            "/journal/classes/{class}/releases", .giveReasons, about: schoolClass, inputs: inputs,
            again: { try await ReleasesPage(for: $0, database, errors: $1) }
        ) { try await forms.give($0) }
        book.post("/journal/classes/{class}/releases/{release}/end", .giveReasons, about: schoolClass) { try await forms.end($0) }
    }

    private func give(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let (pupil, subject, days) = try await visit.formReader().read(Self.inputs.pupil, Self.inputs.subject, Self.inputs.days)
        let from = days.lowerBound
        let until = days.upperBound
        try await database.transaction { tx in
            guard try Directory.pupils(of: schoolClass, in: tx).contains(where: { $0.id == pupil }),
                try ReleasesPage.subjects(of: schoolClass, on: visit.today, in: tx).contains(subject)
            else { throw Problem.notFound }
            try tx.execute(
                """
                insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
                select \(UUID.v7(at: visit.now)), \(pupil), \(subject), \(from), \(until), \(visit.viewer.personID), \(visit.now)
                where not exists (
                    select from lesson_release
                    where person_id = \(pupil) and subject = \(subject) and from_on <= \(from) and until_on >= \(until))
                """)
        }
        return .seeOther(Routes.address("/journal/classes/{class}/releases", schoolClass, query: ["done": 1]))
    }

    /// Ends a release as of yesterday, or deletes it if it starts today or later. Idempotent.
    private func end(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let id = try visit.uuid("release")
        try await database.transaction { tx in
            let pupils = try Directory.pupils(of: schoolClass, in: tx).map(\.id)
            try tx.execute("delete from lesson_release where id = \(id) and person_id = any(\(pupils)) and from_on >= \(visit.today)")
            try tx.execute(
                """
                update lesson_release set until_on = \(visit.today - 1)
                where id = \(id) and person_id = any(\(pupils)) and until_on >= \(visit.today)
                """)
        }
        return .seeOther(Routes.address("/journal/classes/{class}/releases", schoolClass))
    }
}
