import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page on which a member of staff sets the hours for messages.
struct MessageHoursPage: Page {
    struct Weekday: Encodable, Sendable {
        let number: Int
        let name: String
        let isTicked: Bool
    }

    static let template: String = "messages/hours"
    let title: String
    let section: String = "messages"
    /// The hours that hold now.
    let current: String?
    let weekdays: [Weekday]
    let wrongDays: String?
    let begins: Field
    let ends: Field
    let done: String?

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let reader: UUID = visit.viewer.personID
        let hours: MessageHours? = try await database.read { tx in
            try SetMessageHours.requireStaff(reader, in: tx)
            return try MessageHours.of([reader], in: tx)[reader]
        }
        let inputs: SetMessageHours.Fields = SetMessageHours.inputs
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let ticked: Set<Int> = form.reader.map { Set($0[inputs.weekdays] ?? []) } ?? hours?.weekdays ?? Set(1...5)
        title = visit.tr("Hours for messages")
        current = hours?.text(visit.format)
        weekdays = (1...7).map { Weekday(number: $0, name: visit.format.weekday(number: $0), isTicked: ticked.contains($0)) }
        wrongDays = form.errors[inputs.weekdays]
        begins = form.field(inputs.begins, hours?.begins ?? TimeOfDay(hour: 8, minute: 0))
        ends = form.field(inputs.ends, hours?.ends ?? TimeOfDay(hour: 19, minute: 0))
        done = visit.isAsked(.saved) ? visit.tr("Saved.") : nil
    }
}
