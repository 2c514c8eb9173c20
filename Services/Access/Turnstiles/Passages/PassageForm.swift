import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The guard corrects a passage or takes it back.
struct PassageForm {
    struct Fields: Inputs {
        let direction = Input.choice("direction", .tr("Entry or exit"), of: [Direction.entered, .left]) {
            $0 == .entered ? .tr("Entry") : .tr("Exit")
        }
        let time = Input.time("at", .tr("At what time")).optional
        let reason = Input.line(
            "reason", .tr("Why it is corrected"), maximumLength: 200,
            hint: .tr("It is kept with your name. The family sees that the guard has corrected it.")
        ).ifEmpty(.tr("Write why."))
        /// Cancels the passage; direction and time are then not read.
        let takeBack = Input.tick("take-back")
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func save(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let passage = try visit.uuid("passage")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let outbox = outbox
        let now = visit.now
        let change: CorrectPassage.Change
        if try reader.read(inputs.takeBack) {
            change = .takeBack
        } else {
            let (direction, time, _) = try reader.read(inputs.direction, inputs.time, inputs.reason)
            change = .set(direction, time)
        }
        let correction = CorrectPassage(
            passage: passage, school: school, change: change, reason: try reader.read(inputs.reason), by: visit.viewer.personID)
        let outcome: CorrectPassage.Outcome
        do {
            outcome = try await database.transaction { try correction.run(at: now, in: $0, outbox: outbox) }
        } catch CorrectPassage.Refused.unknown {
            throw Problem.notFound
        } catch CorrectPassage.Refused.notYet {
            throw FieldErrors(inputs.time, visit.tr("Write a time that has passed today."))
        }
        await GateNews.tell(school, database)
        return .seeOther(Routes.address("/access/schools/{school}/passages/{passage}", school, passage, query: ["done": outcome.rawValue]))
    }

    func add(to book: inout RouteBook) {
        let form = self
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let path = "/access/schools/{school}/passages/{passage}"
        book.page(path, .watchGate, about: school, inputs: PassagePage.done) { try await PassagePage(for: $0, database) }
        // A passage is taken back without its direction.
        let fields: any Inputs = Self.inputs.and(Self.inputs.direction.conditional)
        book.form(path, .watchGate, about: school, inputs: fields, again: { try await PassagePage(for: $0, database, errors: $1) }) {
            try await form.save($0)
        }
    }
}
