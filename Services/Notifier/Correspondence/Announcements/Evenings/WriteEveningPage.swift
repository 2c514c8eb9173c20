import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The form that announces a parents' evening; it can be sent as it stands.
struct WriteEveningPage: Page {
    static let template = "evenings/write"
    let title: String
    let section = "announcements"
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
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs: EveningInputs = OrganiseEvening.inputs
        let (places, days): (AnnouncementPlaces, SchoolDays) = try await database.read { tx in
            let places = try AnnouncementPlaces(of: visit.viewer, in: tx)
            guard let school = places.classes.first?.schoolID else { return (places, SchoolDays()) }
            return (places, try Directory.schoolDays(of: school, in: tx))
        }
        let chosen: [UUID] = form.reader?[inputs.classes] ?? []
        let only: ClassRecord? = places.classes.count == 1 && places.schools.isEmpty ? places.classes.first : nil
        // The first day from Monday to Friday that is at least a week ahead, and on which the pupils are at school.
        let named: [ClassRecord] = places.classes.filter { $0.schoolID == places.classes.first?.schoolID }
        let coming: [Day] = (7...366).map { visit.today + $0 }
        let day: Day =
            coming.first { day in day.weekday <= 5 && named.allSatisfy { days.learningDay(day, of: $0.id).isExpectedAtSchool } }
            ?? coming[0]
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
