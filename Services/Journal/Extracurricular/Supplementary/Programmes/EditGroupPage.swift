import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page for adding or editing a programme's group: its period, weekly times and places.
struct EditGroupPage: Page {
    struct Weekday: Encodable, Sendable, Equatable {
        let title: String
        let fields: [Field]
    }

    static let template = "programmes/group"
    let title: String
    let section = "groups"
    let programme: String
    let back: String
    let address: String
    let fields: [Field]
    let weekdays: [Weekday]
    let openField: Field
    /// The URL of the study group's page, with its teachers, pupils and gradebook; nil for a new group.
    let people: String?
}

extension EditGroupPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let isNew = (try? visit.parameter("group")) == nil
        let (programme, known) = try await database.read { tx -> (Programme, ProgrammeGroup?) in
            let programme = try Programme.named(visit, in: tx)
            return (programme, try isNew ? nil : ProgrammeGroup.named(visit, of: programme, in: tx))
        }
        let school = programme.organisationID
        title = known?.title ?? visit.tr("New group")
        self.programme = programme.title
        back = programme.desk
        address =
            known.map { Routes.address("/journal/schools/{school}/programmes/{programme}/groups/{group}", school, programme.id, $0.id) }
            ?? Routes.address("/journal/schools/{school}/programmes/{programme}/groups", school, programme.id)
        people = known.map { Routes.address("/journal/groups/{group}", $0.id) }
        let inputs = ProgrammeForms.group
        fields = [
            form.field(inputs.title, known?.title), form.field(inputs.period.first, known?.starts),
            form.field(inputs.period.last, known?.ends), form.field(inputs.places, known?.places),
        ]
        weekdays = (1...7).map { number -> Weekday in
            let time = known?.times.first { $0.weekday == number }
            let day = visit.format.weekday(number: number)
            return Weekday(
                title: visit.format.weekday(number: number).capitalized,
                fields: [
                    form.field(inputs.from.row(number), time?.starts, label: "\(day): \(visit.tr("begins"))"),
                    form.field(inputs.until.row(number), time?.ends, label: "\(day): \(visit.tr("is over"))"),
                ])
        }
        openField = form.field(inputs.isOpen, known?.isOpen)
    }
}

extension ProgrammeGroup {
    /// Returns the group in the request's path; throws `notFound` unless it belongs to the programme.
    static func named(_ visit: Visit, of programme: Programme, in transaction: borrowing Transaction) throws -> ProgrammeGroup {
        guard let group = try one(try visit.uuid("group"), on: visit.today, in: transaction), group.programmeID == programme.id else {
            throw Problem.notFound
        }
        return group
    }
}
