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
            let release: Release = Release(id: .v7(at: visit.now), personID: pupil, subject: subject, from: from, until: until)
            try Self.save(release, place, visit, in: tx)
            try WarnOfTermRisks.check(Set(place.pupils.compactMap(\.classID)), in: tx)
            return place.address(isDone: true)
        }
        return .seeOther(address)
    }

    /// Stores a release. It corrects a stored one with its first day, or with its last day and a later first one.
    ///
    /// One that lies within another is refused.
    private static func save(_ release: Release, _ place: ReleasePlace, _ visit: Visit, in tx: borrowing Transaction) throws {
        try tx.lock(.releases, of: release.personID)
        let known: [Release] = try Releases(of: [release.personID], from: release.from, to: release.until, in: tx).all
            .filter { $0.subject == release.subject }
        guard !known.contains(where: { $0.from == release.from && $0.until == release.until }) else { return }
        let same: Release? = known.last { $0.from == release.from }
        let extended: Release? = known.last { $0.until == release.until && release.from < $0.from }
        let firstChanged: Day = same.map { min($0.until, release.until) + 1 } ?? release.from
        if let last = place.lastDaysElsewhere[release.personID], firstChanged <= last {
            let text: String = visit.tr("Until %@ the pupil was at another school. Choose later days.", visit.format.date(last))
            throw FieldErrors(inputs.days.first, text)
        }
        if let wider = known.first(where: { $0.id != same?.id && $0.from <= release.from && release.until <= $0.until }) {
            let text: String = visit.tr(
                "Not saved: the pupil is already released for %@. To change its last day, enter the same first day.",
                visit.format.days(wider.from, wider.until))
            throw FieldErrors(inputs.days.first, text)
        }
        try tx.execute(
            """
            insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
            values (\((same ?? extended ?? release).id), \(release.personID), \(release.subject), \(release.from), \(release.until),
                \(visit.viewer.personID), \(visit.now))
            on conflict (id) do update set from_on = excluded.from_on, until_on = excluded.until_on
            """)
    }

    /// Ends a release as of yesterday, or deletes it if it was a mistake or starts today or later. Its days at a former school stay.
    private func end(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("release")
        let isMistake: Bool = (try? await visit.formReader())?.has(Self.mistake) ?? false
        let address: String = try await database.transaction { tx in
            let place: ReleasePlace = try ReleasePlace(visit, in: tx)
            guard let release = try place.releases(today: visit.today, in: tx).first(where: { $0.id == id }) else { return place.address() }
            let asked: Day = isMistake ? release.from - 1 : visit.today - 1
            let last: Day = max(asked, place.lastDaysElsewhere[release.personID] ?? asked)
            if last < release.from {
                try tx.execute("delete from lesson_release where id = \(id)")
            } else {
                try tx.execute("update lesson_release set until_on = \(last) where id = \(id) and until_on > \(last)")
            }
            try WarnOfTermRisks.check(Set(place.pupils.compactMap(\.classID)), in: tx)
            return place.address()
        }
        return .seeOther(address)
    }
}

extension AdvisoryLock {
    fileprivate static let releases: AdvisoryLock = AdvisoryLock("releases of a pupil")
}
