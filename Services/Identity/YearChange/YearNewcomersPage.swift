import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres
import Tables
import Web

/// Step 5: the children who come with the change, by class.
struct YearNewcomersPage: Page {
    static let template = "year-change/newcomers"

    struct Child: Encodable, Sendable {
        let id: UUID
        let name: String
        let words: String
        let alarm: String?
    }

    struct SchoolClass: Encodable, Sendable {
        let name: String
        let count: String
        let isAlarmed: Bool
        let children: [Child]
    }

    let title: String
    let section = "year-change"
    let head: YearDesk.Head
    let action: String
    let removal: String?
    /// The URL of the import of newcomers; nil if the user may not add people or the change is applied.
    let list: String?
    let invitations: String?
    let classes: [SchoolClass]
    let isTyping: Bool
    let fields: [Field]

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let today = visit.today
        let viewer = visit.viewer
        let inputs = YearChangeRoutes.newcomer
        let (desk, expected, mayEnter) = try await database.read { tx in
            let desk = try YearDesk(of: school, on: today, in: tx)
            return try (
                desk, ExpectedPupil.all(of: desk.change, in: tx),
                Directory.schools(of: viewer, .managePeople, in: tx).contains { $0.id == school }
            )
        }
        let form = try await FormRenderer.trimming(for: visit, errors: errors ?? FieldErrors())
        let isOpen = desk.plan != nil
        title = visit.tr("Newcomers")
        head = desk.head(visit)
        action = Routes.address("/identity/schools/{school}/year-change/newcomers", school)
        removal = isOpen ? Routes.address("/identity/schools/{school}/year-change/newcomers/removal", school) : nil
        list = isOpen && mayEnter ? Routes.address("/identity/schools/{school}/lists", school, query: ["newcomers": "yes"]) : nil
        let isKnown: Bool = !isOpen || desk.change.state == .scheduled
        invitations = isKnown && !expected.isEmpty && visit.sections.contains("invitations") ? "/identity/invitations" : nil
        classes = Dictionary(grouping: expected, by: \.className).sorted { $0.key < $1.key }.map { name, children in
            SchoolClass(
                name: name.description, count: visit.trn(children.count, "%d pupil", "%d pupils"),
                isAlarmed: children.contains { $0.refusal != nil }, children: children.map { Self.child($0, isOpen: isOpen, visit) })
        }
        isTyping = errors != nil || visit.isAsked(.saved)
        let person = PersonFields(form, numberHint: visit.tr("May be left empty."))
        let surname = form.field(inputs.person.surname, hint: visit.tr("The whole name may be pasted here: it is taken apart."))
        fields = [
            surname, person.given, person.patronymic, form.field(inputs.birth), form.field(inputs.schoolClass), person.gender,
            person.number,
            form.field(inputs.parent), form.field(inputs.relation), form.field(inputs.phone), form.field(inputs.email),
        ]
    }

    private static func child(_ pupil: ExpectedPupil, isOpen: Bool, _ visit: Visit) -> Child {
        let adults = pupil.adults.isEmpty ? [visit.tr("no parent is named")] : pupil.adults.map(\.name.initials)
        let there = isOpen && pupil.isPresent ? visit.tr("Learns at the school already, and is not entered again.") : nil
        return Child(
            id: pupil.id, name: pupil.name.full,
            words: ([visit.format.date(pupil.birthDate, thisYear: 0)] + adults).joined(separator: " · "),
            alarm: pupil.refusal.map { visit.tr("A parent was not entered: %@", visit.tr($0)) } ?? there)
    }
}
