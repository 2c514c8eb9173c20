import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The form that announces a parents' evening; it can be sent as it stands.
struct WriteEveningPage: Page {
    static let template: String = "evenings/write"
    let title: String
    let section: String = "announcements"
    let kinds: LinkRow
    /// The author's only class.
    let place: String?
    let school: Field?
    /// Empty if the author has only one class.
    let classes: [WriteAnnouncementPage.Box]
    let isNarrowed: Bool
    let wrongClasses: String?
    let main: [Field]
    /// The fields that are folded, unless one of them is wrong.
    let further: [Field]
    let isUnfolded: Bool
}

extension WriteEveningPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: EveningInputs = OrganiseEvening.inputs
        let places: AnnouncementPlaces = try await database.read { try AnnouncementPlaces(of: visit.viewer, in: $0) }
        let chosen: [UUID] = form.reader?[inputs.classes] ?? []
        let only: ClassRecord? = places.classes.count == 1 && places.schools.isEmpty ? places.classes.first : nil
        // In a week, or on the Monday after if that is a weekend.
        let day: Day = visit.today + (visit.today.weekday > 5 ? 15 - visit.today.weekday : 7)
        let further: [Field] = [
            form.field(inputs.slotMinutes), form.field(inputs.walkMinutes), form.field(inputs.meetingsPerFamily),
            form.field(inputs.deadline), form.field(inputs.headline, visit.name(of: AnnouncementKind.evening)),
            form.field(inputs.text),
        ]
        self.init(
            title: visit.name(of: AnnouncementKind.evening), kinds: visit.kindTabs(.evening), place: only?.name.text,
            school: places.schools.count > 1
                ? form.field(inputs.school, among: places.schools.map { (value: $0.id, title: $0.name) }) : nil,
            classes: (only == nil ? places.classes : []).map {
                WriteAnnouncementPage.Box(
                    id: "class-\($0.id.text)", value: $0.id.text, title: $0.name.text, isTicked: chosen.contains($0.id))
            }, isNarrowed: !chosen.isEmpty, wrongClasses: errors[inputs.classes],
            main: [form.field(inputs.day, day), form.field(inputs.begins), form.field(inputs.ends)], further: further,
            isUnfolded: further.contains { $0.wrong != nil })
    }
}
