import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Handles the forms by which a teacher exempts a pupil from a subject, or ends an exemption early.
struct ReleaseForms {
    struct Fields: Inputs {
        let pupil = Input.identifier("pupil", .tr("Pupil")).explained(.tr("Choose a pupil."))
        let subject = Input.storedName("subject", .tr("Subject")).explained(.tr("Choose a subject."))
        let days = PeriodInput(
            Input.day("from", .tr("From")).within(days: -longest...longest), .day("until", .tr("To")), maximumDays: longest,
            error: .tr("The last day: not before the first, and at most a year later."))
    }

    static let inputs = Fields()
    /// Asks to delete a release with its past days.
    static let mistake: Input<Bool> = Input.yesWhenSent("mistake", value: "1")
    let database: Database

    /// The longest release, in days: it is given anew for each school year.
    static let longest = 370

    static func add(to book: inout RouteBook, _ database: Database) {
        let forms = ReleaseForms(database: database)
        let schoolClass = RouteSubject.schoolClass(parameter: "class")
        let group: RouteSubject = .group(parameter: "group")
        let query: any Inputs = ReleasesPage.done.and(inputs.subject)
        book.page("/journal/classes/{class}/releases", .enterLessons, about: schoolClass, inputs: query) {
            try await ReleasesPage(for: $0, database)
        }
        book.form(
            "/journal/classes/{class}/releases", .enterLessons, about: schoolClass, inputs: inputs,
            again: { try await ReleasesPage(for: $0, database, errors: $1) }
        ) { try await forms.give($0) }
        book.post("/journal/classes/{class}/releases/{release}/end", .enterLessons, about: schoolClass, inputs: mistake) {
            try await forms.end($0)
        }
        book.page("/journal/groups/{group}/releases", .enterLessons, about: group, inputs: query) {
            try await ReleasesPage(for: $0, database)
        }
        book.form(
            "/journal/groups/{group}/releases", .enterLessons, about: group, inputs: inputs,
            again: { try await ReleasesPage(for: $0, database, errors: $1) }
        ) { try await forms.give($0) }
        book.post("/journal/groups/{group}/releases/{release}/end", .enterLessons, about: group, inputs: mistake) {
            try await forms.end($0)
        }
    }

    private func give(_ visit: Visit) async throws -> Answer {
        let (pupil, subject, days) = try await visit.formReader().read(Self.inputs.pupil, Self.inputs.subject, Self.inputs.days)
        let from = days.lowerBound
        let until = days.upperBound
        let address: String = try await database.transaction { tx in
            let place: ReleasePlace = try ReleasePlace(visit, in: tx)
            guard place.pupils.contains(where: { $0.id == pupil }), place.subjects.contains(subject) else { throw Problem.notFound }
            try tx.execute(
                """
                insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
                select \(UUID.v7(at: visit.now)), \(pupil), \(subject), \(from), \(until), \(visit.viewer.personID), \(visit.now)
                where not exists (
                    select from lesson_release
                    where person_id = \(pupil) and subject = \(subject) and from_on <= \(from) and until_on >= \(until))
                """)
            try WarnOfTermRisks.check(Set(place.pupils.compactMap(\.classID)), in: tx)
            return place.address(isDone: true)
        }
        return .seeOther(address)
    }

    /// Ends a release as of yesterday, or deletes it if it was a mistake or starts today or later. Idempotent.
    private func end(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("release")
        let isMistake: Bool = (try? await visit.formReader())?.has(Self.mistake) ?? false
        let address: String = try await database.transaction { tx in
            let place: ReleasePlace = try ReleasePlace(visit, in: tx)
            guard let release = try place.releases(today: visit.today, in: tx).first(where: { $0.id == id }) else { return place.address() }
            if isMistake || release.from >= visit.today {
                try tx.execute("delete from lesson_release where id = \(id)")
            } else {
                try tx.execute("update lesson_release set until_on = \(visit.today - 1) where id = \(id) and until_on >= \(visit.today)")
            }
            try WarnOfTermRisks.check(Set(place.pupils.compactMap(\.classID)), in: tx)
            return place.address()
        }
        return .seeOther(address)
    }
}
