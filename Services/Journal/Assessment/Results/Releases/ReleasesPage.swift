import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page that lists the pupils of a class or group who are exempt from a subject, and until when.
struct ReleasesPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        /// The address of the pupil's page; nil where the reader may not open it.
        let profile: String?
        let subject: String
        let days: String
        /// The address that ends the release.
        let ending: String?
        /// Whether it began at this school; the days at a former one stay.
        let isDeletable: Bool
    }

    struct Giving: Encodable, Sendable, Equatable {
        let address: String
        let pupil: Field
        let subject: Field
        let from: Field
        let until: Field
    }

    static let template = "releases/show"
    let title: String
    let section: String
    let className: String
    /// The address of the class's page; nil where the reader may not open it.
    let classPage: String?
    let links: LinkRow
    let done: String?
    let rows: [Row]
    /// The releases of this school year that are over.
    let past: [Row]
    let isEmpty: Bool
    let giving: Giving?

    static let done = Input.tick("done", value: "1")

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let today = visit.today
        let (place, releases, pages): (ReleasePlace, [Release], StaffLinks) = try await database.read { tx in
            let place: ReleasePlace = try ReleasePlace(visit, in: tx)
            let releases: [Release] = try place.releases(today: today, in: tx)
            return (place, releases, try StaffLinks(visit, pupils: releases.map(\.personID), in: tx))
        }
        // A club or a course in which nobody takes a subject has nothing to release from.
        if place.pupils.isEmpty, let purpose = place.purpose, purpose != .individual { throw Problem.notFound }
        let inputs = ReleaseForms.inputs
        let id: UUID = place.group.id
        let asked: String? = place.subjects.first { $0 == visit.query(inputs.subject) }
        let subject: String? = asked ?? (place.seesClass ? nil : place.subjects.first(where: SubjectHabits.isSport) ?? place.subjects.first)
        title = visit.tr("Releases")
        className = place.title
        classPage = place.classPage
        if let subject {
            section = "gradebook"
            links = GradebookTab.releases.row(id, group: place.group.kind == .wholeClass ? nil : id, purpose: place.purpose, subject, visit)
        } else {
            section = "class"
            links = place.seesClass ? .ofClass(id, current: "releases", visit) : LinkRow(title, [])
        }
        done = visit.isAsked(Self.done) ? visit.tr("«осв» stands in the register by itself until then.") : nil
        let names = Dictionary(place.pupils.map { ($0.id, $0.listedName) }, uniquingKeysWith: { first, _ in first })
        func row(_ release: Release) -> Row {
            Row(
                name: names[release.personID] ?? "", profile: pages.pupil(release.personID), subject: release.subject,
                days: visit.format.days(release.from, release.until),
                ending: place.ending(release), isDeletable: place.lastDaysElsewhere[release.personID].map { $0 < release.from } ?? true)
        }
        rows = releases.filter { $0.until >= today }.map(row)
        past = releases.filter { $0.until < today }.map(row)
        isEmpty = rows.isEmpty
        let blank = visit.tr("Choose")
        giving = Giving(
            address: place.address(), pupil: form.field(inputs.pupil, among: place.pupils.map { ($0.id, $0.listedName) }, blank: blank),
            subject: form.field(inputs.subject, subject, among: place.subjects.map { ($0, $0) }, blank: blank),
            from: form.field(inputs.days.first, today), until: form.field(inputs.days.last))
    }
}
