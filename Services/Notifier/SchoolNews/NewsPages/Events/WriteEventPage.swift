import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where an event is written, or changed.
struct WriteEventPage: Page {
    static let template = "events/write"
    let title: String
    let section = "announcements"
    /// Where the form goes.
    let address: String
    /// The school selector; nil when editing, or if the user publishes for only one school.
    let school: Field?
    let fields: [Field]
    let isNew: Bool
}

extension WriteEventPage {
    /// - Parameter id: of the event that is changed; nil for a new one.
    init(for visit: Visit, _ database: Database, changing id: UUID? = nil, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = HoldEvent.inputs
        let (known, right) = try await database.read { tx -> (EventPage.Found?, PublishingRight) in
            (try id.map { try EventPage.Found($0, for: visit.viewer, in: tx) }, try PublishingRight(of: visit.viewer, in: tx))
        }
        try known?.checkChangeable(at: visit.now)
        if let known { visit.shows(school: known.event.schoolID) }
        let facts = known?.event.facts
        let zone = known?.school?.zone ?? visit.zone
        let fields: [Field] = [
            form.field(inputs.headline, facts?.title), form.field(inputs.day, facts.map { zone.day(of: $0.begins) }),
            form.field(inputs.begins, facts.map { zone.timeOfDay(of: $0.begins) }),
            form.field(inputs.ends, facts.map { zone.timeOfDay(of: $0.ends) }), form.field(inputs.place, facts?.place),
            form.field(inputs.people, facts?.people), form.field(inputs.text, facts?.text),
        ]
        self.init(
            title: id == nil ? visit.tr("New event") : visit.tr("Change the event"),
            address: id.map { Routes.address("/notifier/events/{event}/change", $0) } ?? "/notifier/events",
            school: known == nil && right.schools.count > 1
                ? form.field(HoldEvent.school, among: right.schools.map { (value: $0.id, title: $0.name) }) : nil,
            fields: fields, isNew: id == nil)
    }
}
