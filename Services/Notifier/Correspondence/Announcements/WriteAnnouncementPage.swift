import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Where an announcement is written: to whom, what, and until when it is news.
struct WriteAnnouncementPage: Page {
    struct Box: Encodable, Sendable, Equatable {
        let id: String
        let value: String
        let title: String
        let isTicked: Bool
    }

    static let template = "announcements/write"
    let title: String
    let section = "announcements"
    let people: [Box]
    let wrongPeople: String?
    /// The checkboxes of the classes; empty if the author has only one.
    let classes: [Box]
    let wrongClasses: String?
    let hasClasses: Bool
    let isNarrowed: Bool
    let place: String?
    let school: Field?
    let headline: Field
    let text: Field
    let until: Field
    let asksConfirmation: Bool
    let kinds: LinkRow?
}

extension WriteAnnouncementPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = WriteAnnouncement.inputs
        let places = try await database.read { try AnnouncementPlaces(of: visit.viewer, in: $0) }
        let people = form.reader.map { $0[inputs.people] ?? [] } ?? [.guardians]
        let chosen = (form.reader ?? visit.queryReader)[inputs.classes] ?? []
        let only = places.classes.count == 1 && places.schools.isEmpty ? places.classes.first : nil
        self.init(
            title: visit.tr("New announcement"),
            people: places.kinds.map {
                Box(
                    id: "people-\($0.rawValue)", value: $0.rawValue, title: visit.name(of: $0), isTicked: people.contains($0))
            }, wrongPeople: errors[inputs.people],
            classes: only == nil
                ? places.classes.map {
                    Box(id: "class-\($0.id.text)", value: $0.id.text, title: $0.name.text, isTicked: chosen.contains($0.id))
                }
                : [],
            wrongClasses: errors[inputs.classes],
            hasClasses: only == nil && !places.classes.isEmpty, isNarrowed: !chosen.isEmpty, place: only?.name.text,
            school: places.schools.count > 1
                ? form.field(inputs.school, among: places.schools.map { (value: $0.id, title: $0.name) }) : nil,
            headline: form.field(inputs.headline), text: form.field(inputs.text), until: form.field(inputs.lastDay, visit.today + 14),
            asksConfirmation: form.reader?.has(inputs.asksConfirmation) ?? false, kinds: visit.kindTabs(.plain))
    }
}

/// The schools and classes that a user may address in an announcement.
struct AnnouncementPlaces: Sendable {
    /// The schools that the user may address as a whole.
    let schools: [SchoolRecord]
    let classes: [ClassRecord]

    init(of viewer: Viewer, in tx: borrowing Transaction) throws {
        let places = try Directory.places(of: viewer, .writeAnnouncements, in: tx)
        schools = try Directory.schools(Array(Set(places.filter { $0.classID == nil }.map(\.schoolID))), in: tx)
        let own = try Directory.classes(places.compactMap(\.classID), in: tx).filter { !$0.hasEnded }
        let bySchool = try Directory.classes(ofSchools: schools.map(\.id), in: tx)
        let whole = schools.flatMap { bySchool[$0.id] ?? [] }
        classes = whole + own.filter { one in !whole.contains { $0.id == one.id } }.sorted { $0.name < $1.name }
    }

    /// The kinds of people the user may address; a class teacher only families and the class's teachers.
    var kinds: [Audience.People] { schools.isEmpty ? [.guardians, .pupils, .subjectTeachers] : Audience.announced }
}
